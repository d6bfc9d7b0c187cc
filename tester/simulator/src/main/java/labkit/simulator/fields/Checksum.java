package labkit.simulator.fields;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalLong;
import labkit.simulator.fields.Shape.Contents;
import labkit.simulator.fields.Shape.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Summarizes a value and what it leads to, so that two checksums differ only if something in it has
 * changed. Objects that a {@link Shape} cannot read, such as loggers, executors, locks and random
 * number generators, count as constant.
 */
final class Checksum {

  /** The values nearest to the root come first. This limit also ends a cycle. */
  private static final int MAX_VALUES = 2_000;

  private final Shape.Cache shapes;

  Checksum(SolutionOutline solution) {
    shapes = new Shape.Cache(solution);
  }

  /** Empty if a part cannot be read now, as when a suspended thread holds a queue's lock. */
  OptionalLong of(@Nullable Object root) {
    List<@Nullable Object> values = new ArrayList<>();
    values.add(root);
    long sum = 0;
    for (int i = 0; i < values.size() && i < MAX_VALUES; i++) {
      Object value = values.get(i);
      List<@Nullable Object> parts = value == null ? List.of() : partsOf(value);
      if (parts == null) {
        return OptionalLong.empty();
      }
      sum = 31 * (31 * sum + (value == null ? 0 : ownHash(value))) + parts.size();
      values.addAll(parts.subList(0, Math.clamp(MAX_VALUES - values.size(), 0, parts.size())));
    }
    return OptionalLong.of(sum);
  }

  private int ownHash(Object value) {
    if (value instanceof Enum<?> constant) {
      return constant.name().hashCode();
    }
    Shape shape = shapes.of(value);
    return shape.kind == Kind.SCALAR ? value.hashCode() : shape.name.hashCode();
  }

  private @Nullable List<@Nullable Object> partsOf(Object value) {
    Shape shape = shapes.of(value);
    List<@Nullable Object> parts = new ArrayList<>();
    if (value instanceof Enum<?>) { // it can be a singleton with state
      Shape.instanceFields(value.getClass())
          .filter(field -> field.getDeclaringClass() != Enum.class)
          .forEach(field -> parts.add(Shape.valueOf(field, value)));
    } else if (shape.delegate.isPresent()) {
      parts.add(Shape.valueOf(shape.delegate.get(), value));
    } else if (shape.kind != Kind.SCALAR && shape.kind != Kind.OPAQUE) {
      Contents contents = shape.read(value, Integer.MAX_VALUE);
      if (contents == null) {
        return null;
      }
      parts.addAll(Arrays.asList(contents.values()));
      if (shape.kind == Kind.MAP) {
        parts.addAll(Arrays.asList(contents.keys()));
      }
    }
    return parts;
  }
}
