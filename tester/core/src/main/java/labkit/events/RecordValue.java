package labkit.events;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An operation that a test passes to submit(), or its result. The tester cannot import the tests'
 * records, so it knows them by name.
 *
 * @param type the simple name of the record's class, such as Inc
 */
public record RecordValue(String type, Map<String, String> fields) implements Request, Response {

  public RecordValue {
    fields = Collections.unmodifiableMap(new TreeMap<>(fields));
  }

  /** Reads a record's fields. Any other object is known only by its text. */
  public static RecordValue of(Object value) {
    if (!(value instanceof Record)) {
      return new RecordValue(value.toString(), Map.of());
    }
    Map<String, String> fields = new TreeMap<>();
    for (Field field : value.getClass().getDeclaredFields()) {
      try {
        if (!Modifier.isStatic(field.getModifiers()) && field.trySetAccessible()) {
          fields.put(field.getName(), String.valueOf(field.get(value)));
        }
      } catch (IllegalAccessException e) {
        throw new IllegalArgumentException("cannot read " + value.getClass(), e);
      }
    }
    return new RecordValue(value.getClass().getSimpleName(), fields);
  }

  /** The number of a {@link NumberedRequest}. Calling its accessor could take virtual time. */
  public static OptionalInt numberOf(@Nullable Object request) {
    return request instanceof NumberedRequest
        ? OptionalInt.of(Integer.parseInt(of(request).fields.getOrDefault("number", "0")))
        : OptionalInt.empty();
  }

  @Override
  public String toString() {
    return fields.isEmpty() ? type : type + fields.entrySet();
  }
}
