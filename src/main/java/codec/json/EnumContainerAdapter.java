package codec.json;

import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.Collection;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;

/**
 * Serializes an EnumMap or EnumSet like any other map or set. Creating one takes the enum's class,
 * which comes from the declared type, or else from the first key.
 */
final class EnumContainerAdapter extends NullSafeAdapter {

  private final String where;
  private final Class<?> declaredKeyType;
  private final TypeAdapter<Object> delegate;

  EnumContainerAdapter(String where, Class<?> declaredKeyType, TypeAdapter<Object> delegate) {
    this.where = where;
    this.declaredKeyType = declaredKeyType;
    this.delegate = delegate;
  }

  @Override
  void writeNonNull(JsonWriter out, Object value) throws IOException {
    Class<?> _ = enumOf(value); // fails now if decoding would
    delegate.write(out, value);
  }

  @Override
  @SuppressWarnings({"unchecked", "rawtypes"}) // both containers check their keys at run time
  Object readNonNull(JsonReader in) throws IOException {
    Object plain = delegate.read(in);
    Class enumType = enumOf(plain);
    if (plain instanceof Map entries) {
      Map map = new EnumMap(enumType);
      map.putAll(entries);
      return map;
    }
    Collection set = EnumSet.noneOf(enumType);
    set.addAll((Collection) plain);
    return set;
  }

  private Class<?> enumOf(Object container) {
    if (declaredKeyType.isEnum()) {
      return declaredKeyType;
    }
    Collection<?> keys =
        container instanceof Map<?, ?> map ? map.keySet() : (Collection<?>) container;
    if (keys.isEmpty()) {
      throw new IllegalArgumentException(
          where
              + ": an empty EnumMap or EnumSet must be in a field whose type names the enum,"
              + " such as EnumSet<Color>");
    }
    return TypeAnalyzer.classOf(keys.iterator().next());
  }
}
