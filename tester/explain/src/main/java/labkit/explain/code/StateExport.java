package labkit.explain.code;

import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import labkit.events.OneLine;
import labkit.explain.code.ObjectHistory.Part;
import labkit.timeline.CodeTrace;
import org.jspecify.annotations.Nullable;

/** Converts object histories for a {@link CodeTrace}, without what none of its steps saw. */
final class StateExport {
  /** The most deeply nested objects are left out first. */
  private static final int MAX_PARTS = 30_000;

  private static final int MAX_TEXT_LENGTH = 200;

  private final Previews previews;
  private final int[] stepNumbers;
  private final int lastNumber;
  private final List<ObjectHistory> objects = new ArrayList<>();

  StateExport(Recording recording, List<Step> kept) {
    previews = recording.previews();
    stepNumbers = kept.stream().mapToInt(it -> it.number).toArray();
    lastNumber = recording.steps().getLast().number;
  }

  /** Returns its index. */
  int include(@Nullable ObjectHistory history) {
    if (history != null && history.index == CodeTrace.OMITTED) {
      history.index = objects.size();
      objects.add(history);
    }
    return history == null ? CodeTrace.ABSENT : history.index;
  }

  /** Those that were included, and those that they refer to. */
  List<CodeTrace.State> states() {
    List<CodeTrace.State> states = new ArrayList<>();
    for (int room = MAX_PARTS; states.size() < objects.size(); ) {
      ObjectHistory history = objects.get(states.size());
      CodeTrace.Shape shape = shapeOf(history);
      List<CodeTrace.Part> parts =
          Stream.concat(history.past.stream(), history.current.stream())
              .limit(room > 0 ? Long.MAX_VALUE : 0)
              .filter(it -> momentOf(it.since) < momentOf(it.until))
              .filter(it -> it.item instanceof ObjectHistory || Previews.isState(it.item))
              .sorted(Comparator.comparingInt(it -> it.position))
              .map(it -> convert(it, shape))
              .toList();
      states.add(new CodeTrace.State(history.type, shape, parts));
      room -= parts.size();
    }
    return states;
  }

  private static CodeTrace.Shape shapeOf(ObjectHistory history) {
    return switch (history.shape.kind) {
      case DATA, OBJECT -> CodeTrace.Shape.OBJECT;
      case SEQUENCE -> CodeTrace.Shape.LIST;
      case SET -> CodeTrace.Shape.SET;
      case MAP -> CodeTrace.Shape.MAP;
      case BOX, SCALAR -> CodeTrace.Shape.ATOMIC;
      case OPAQUE -> CodeTrace.Shape.FUTURE; // no other opaque object is followed
    };
  }

  private CodeTrace.Part convert(Part part, CodeTrace.Shape shape) {
    ObjectHistory inner = part.item instanceof ObjectHistory history ? history : null;
    String key =
        ObjectHistory.SUMMARY.equals(part.key) || shape == CodeTrace.Shape.ATOMIC
            ? ""
            : part.key instanceof Field field ? field.getName() : format(previews.of(part.key, 2));
    int writer = part.writer == null ? -1 : Arrays.binarySearch(stepNumbers, part.writer.number);
    return new CodeTrace.Part(
        key,
        inner == null ? format(part.item) : "",
        include(inner),
        part.writer == null ? CodeTrace.ABSENT : writer < 0 ? CodeTrace.OMITTED : writer,
        momentOf(part.since),
        momentOf(part.until));
  }

  private static String format(@Nullable Object preview) {
    return OneLine.withoutMiddle(Previews.format(preview), MAX_TEXT_LENGTH);
  }

  /** See {@link CodeTrace.Part}. */
  private int momentOf(int number) {
    int found = Arrays.binarySearch(stepNumbers, number);
    return number > lastNumber
        ? 2 * stepNumbers.length + 1
        : found >= 0 ? 2 * found + 1 : -2 * (found + 1);
  }
}
