package codec.json;

import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.invoke.MethodHandle;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Writes a record or class as a JSON object, omitting null fields: {@code {"term":3}}. */
final class StructAdapter extends NullSafeAdapter {

  /**
   * A record component or a field.
   *
   * @param quotedName see {@link QuickWriter#quotedName}
   * @param getter takes the object and returns the value, both as Object
   */
  record Property(
      String name,
      byte[] quotedName,
      boolean primitive,
      MethodHandle getter,
      TypeAdapter<Object> adapter) {

    Property(String name, boolean primitive, MethodHandle getter, TypeAdapter<Object> adapter) {
      this(name, QuickWriter.quoted(name), primitive, getter, adapter);
    }
  }

  /** Creates an object from the values of its properties. */
  @FunctionalInterface
  interface Factory {
    Object create(@Nullable Object[] values) throws Throwable;
  }

  private final Class<?> type;
  private final Property[] properties;
  private final Map<String, Integer> positions = new HashMap<>();
  private final Factory factory;

  StructAdapter(Class<?> type, List<Property> properties, Factory factory) {
    this.type = type;
    this.properties = properties.toArray(Property[]::new);
    this.factory = factory;
    for (Property property : properties) {
      if (positions.put(property.name(), positions.size()) != null) {
        throw new IllegalArgumentException(
            type.getName() + " has two fields named " + property.name());
      }
    }
  }

  @Override
  void writeNonNull(JsonWriter out, Object value) throws IOException {
    if (value.getClass() != type) {
      throw new IllegalArgumentException(
          "the declared type is %s, but the value is a %s, whose extra fields an RPC would drop; use an interface as the declared type"
              .formatted(type.getName(), value.getClass().getName()));
    }
    out.beginObject();
    for (Property property : properties) {
      Object propertyValue = get(property, value);
      if (propertyValue != null) {
        ((QuickWriter) out).quotedName(property.quotedName());
        property.adapter().write(out, propertyValue);
      }
    }
    out.endObject();
  }

  @Override
  Object readNonNull(JsonReader in) throws IOException {
    @Nullable Object[] values = new @Nullable Object[properties.length];
    in.beginObject();
    int next = 0;
    while (in.hasNext()) {
      int position = position(in.nextName(), next);
      values[position] = properties[position].adapter().read(in);
      next = position + 1;
    }
    in.endObject();
    for (int i = 0; i < properties.length; i++) {
      if (values[i] == null && properties[i].primitive()) {
        throw new IllegalArgumentException(
            type.getSimpleName() + "." + properties[i].name() + " has no value");
      }
    }
    return create(values);
  }

  /**
   * Finds a property by name. Properties usually arrive in order, so {@code expected} is tried
   * first.
   */
  private int position(String name, int expected) {
    if (expected < properties.length && properties[expected].name().equals(name)) {
      return expected;
    }
    Integer position = positions.get(name);
    if (position == null) {
      throw new IllegalArgumentException(type.getSimpleName() + " has no field named " + name);
    }
    return position;
  }

  private @Nullable Object get(Property property, Object value) {
    try {
      return (Object) property.getter().invokeExact(value);
    } catch (Throwable e) {
      throw new IllegalArgumentException(
          type.getSimpleName() + "." + property.name() + " cannot be read: " + e, e);
    }
  }

  private Object create(@Nullable Object[] values) {
    try {
      return factory.create(values);
    } catch (Throwable e) {
      throw new IllegalArgumentException(
          "the constructor of " + type.getSimpleName() + " threw " + e, e);
    }
  }
}
