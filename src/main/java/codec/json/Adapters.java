package codec.json;

import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collection;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Adapters for arrays, collections, maps, enums, Optional and floating-point numbers. */
final class Adapters {

  private Adapters() {}

  /** Writes a byte[] as a base64 string. */
  static TypeAdapter<Object> base64() {
    return new NullSafeAdapter() {
      @Override
      void writeNonNull(JsonWriter out, Object value) throws IOException {
        ((QuickWriter) out).base64((byte[]) value);
      }

      @Override
      Object readNonNull(JsonReader in) throws IOException {
        return Base64.getDecoder().decode(in.nextString());
      }
    };
  }

  /** Writes a Double or Float as a number, except for NaN and infinity, which become strings. */
  static TypeAdapter<Object> floating(Class<?> boxedType) {
    return new NullSafeAdapter() {
      @Override
      void writeNonNull(JsonWriter out, Object value) throws IOException {
        if (Double.isFinite(((Number) value).doubleValue())) {
          out.value((Number) value);
        } else {
          out.value(value.toString());
        }
      }

      @Override
      Object readNonNull(JsonReader in) throws IOException {
        String number = in.nextString();
        if (boxedType == Float.class) {
          return Float.valueOf(number);
        }
        return Double.valueOf(number);
      }
    };
  }

  /** Writes an enum constant as its name. */
  static TypeAdapter<Object> enumeration(Class<?> type) {
    Map<String, Object> constants = new LinkedHashMap<>();
    for (Object constant : type.getEnumConstants()) {
      constants.put(((Enum<?>) constant).name(), constant);
    }
    return new NullSafeAdapter() {
      @Override
      void writeNonNull(JsonWriter out, Object value) throws IOException {
        out.value(((Enum<?>) value).name());
      }

      @Override
      Object readNonNull(JsonReader in) throws IOException {
        String name = in.nextString();
        Object constant = constants.get(name);
        if (constant == null) {
          throw new IllegalArgumentException(type.getSimpleName() + " has no constant " + name);
        }
        return constant;
      }
    };
  }

  /** Writes an Optional as an array of zero or one elements. */
  static TypeAdapter<Object> optional(TypeAdapter<Object> element) {
    return new NullSafeAdapter() {
      @Override
      void writeNonNull(JsonWriter out, Object value) throws IOException {
        out.beginArray();
        if (((Optional<?>) value).isPresent()) {
          element.write(out, ((Optional<?>) value).get());
        }
        out.endArray();
      }

      @Override
      Object readNonNull(JsonReader in) throws IOException {
        in.beginArray();
        Optional<Object> value =
            in.hasNext() ? Optional.ofNullable(element.read(in)) : Optional.empty();
        in.endArray();
        return value;
      }
    };
  }

  /** Writes any array except a byte[]. */
  static TypeAdapter<Object> array(Class<?> componentType, TypeAdapter<Object> element) {
    return new NullSafeAdapter() {
      @Override
      void writeNonNull(JsonWriter out, Object value) throws IOException {
        out.beginArray();
        for (int i = 0; i < Array.getLength(value); i++) {
          element.write(out, Array.get(value, i));
        }
        out.endArray();
      }

      @Override
      Object readNonNull(JsonReader in) throws IOException {
        List<Object> elements = new ArrayList<>();
        in.beginArray();
        while (in.hasNext()) {
          elements.add(element.read(in));
        }
        in.endArray();
        Object array = Array.newInstance(componentType, elements.size());
        for (int i = 0; i < elements.size(); i++) {
          Array.set(array, i, elements.get(i));
        }
        return array;
      }
    };
  }

  /** Writes a list, set or queue as an array, in iteration order. */
  static TypeAdapter<Object> collection(
      Supplier<Collection<Object>> factory, TypeAdapter<Object> element, LossCheck check) {
    return new NullSafeAdapter() {
      @Override
      void writeNonNull(JsonWriter out, Object value) throws IOException {
        check.warnIfLossy(value);
        out.beginArray();
        Iterator<?> remaining = ((Collection<?>) value).iterator();
        boolean holdsRecords = false; // other elements are either mutable or cheap to encode
        while (remaining.hasNext()) {
          if (holdsRecords) {
            EncodedElements.writeRemaining((QuickWriter) out, this, element, remaining);
            break;
          }
          Object next = remaining.next();
          element.write(out, next);
          holdsRecords = next instanceof Record;
        }
        out.endArray();
      }

      @Override
      Object readNonNull(JsonReader in) throws IOException {
        Collection<Object> elements = factory.get();
        in.beginArray();
        while (in.hasNext()) {
          elements.add(element.read(in));
        }
        in.endArray();
        return elements;
      }
    };
  }

  /** Writes a map with string keys as an object. */
  static TypeAdapter<Object> stringMap(
      Supplier<Map<Object, Object>> factory, TypeAdapter<Object> values, LossCheck check) {
    return new NullSafeAdapter() {
      @Override
      void writeNonNull(JsonWriter out, Object value) throws IOException {
        check.warnIfLossy(value);
        out.beginObject();
        for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
          if (!(entry.getKey() instanceof String key)) {
            throw new IllegalArgumentException("a map with a null key cannot be sent in an RPC");
          }
          out.name(key);
          values.write(out, entry.getValue());
        }
        out.endObject();
      }

      @Override
      Object readNonNull(JsonReader in) throws IOException {
        Map<Object, Object> map = factory.get();
        in.beginObject();
        while (in.hasNext()) {
          map.put(in.nextName(), values.read(in));
        }
        in.endObject();
        return map;
      }
    };
  }

  /** Writes a map with other keys as an array of pairs: {@code [[1,"a"],[2,"b"]]}. */
  static TypeAdapter<Object> map(
      Supplier<Map<Object, Object>> factory,
      TypeAdapter<Object> keys,
      TypeAdapter<Object> values,
      LossCheck check) {
    return new NullSafeAdapter() {
      @Override
      void writeNonNull(JsonWriter out, Object value) throws IOException {
        check.warnIfLossy(value);
        out.beginArray();
        for (Map.Entry<?, ?> entry : ((Map<?, ?>) value).entrySet()) {
          out.beginArray();
          keys.write(out, entry.getKey());
          values.write(out, entry.getValue());
          out.endArray();
        }
        out.endArray();
      }

      @Override
      Object readNonNull(JsonReader in) throws IOException {
        Map<Object, Object> map = factory.get();
        in.beginArray();
        while (in.hasNext()) {
          in.beginArray();
          map.put(keys.read(in), values.read(in));
          in.endArray();
        }
        in.endArray();
        return map;
      }
    };
  }
}
