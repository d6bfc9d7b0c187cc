package codec.json;

import codec.json.RegisteredTypes.Registered;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Handles values whose class is not determined by their declared type, by tagging them with it:
 * {@code {"Put":{...}}}. The tag comes first, so that the reader knows what to expect.
 */
final class TaggedAdapter extends NullSafeAdapter {

  /** The tags for lists, sets and maps. Their elements are tagged too. */
  static final Set<String> CONTAINER_TAGS = Set.of("List", "Set", "Map");

  private final String where;
  private final Class<?> declared;
  // If the declared type is sealed, the classes that it permits, by simple name.
  private final Map<String, Registered> permitted;
  private final TypeAdapter<Object> lists;
  private final TypeAdapter<Object> sets;
  private final TypeAdapter<Object> maps;

  /**
   * Creates an adapter for one field.
   *
   * @param where the field's name, for error messages
   * @param declared the field's type, which every value must have
   * @param permitted the classes that need no registration in this field, by simple name
   */
  TaggedAdapter(String where, Class<?> declared, Map<String, Registered> permitted) {
    this.where = where;
    this.declared = declared;
    this.permitted = permitted;
    TaggedAdapter elements =
        declared == Object.class ? this : new TaggedAdapter(where, Object.class, Map.of());
    LossCheck check = new LossCheck(where, declared);
    lists = Adapters.collection(ArrayList::new, elements, check);
    sets = Adapters.collection(LinkedHashSet::new, elements, check);
    maps = Adapters.map(LinkedHashMap::new, elements, elements, check);
  }

  @Override
  void writeNonNull(JsonWriter out, Object value) throws IOException {
    if (value instanceof String string) {
      out.value(string);
      return;
    }
    if (value instanceof Boolean bool) {
      out.value(bool);
      return;
    }
    Class<?> type = TypeAnalyzer.classOf(value);
    Registered registered = registered(type);
    out.beginObject();
    if (registered != null) {
      ((QuickWriter) out).quotedName(registered.quotedTag());
      registered.adapter().write(out, value);
    } else {
      String tag = containerTag(value, type);
      out.name(tag);
      container(tag).write(out, value);
    }
    out.endObject();
  }

  @Override
  Object readNonNull(JsonReader in) throws IOException {
    JsonToken token = in.peek();
    if (token == JsonToken.STRING) {
      return checkType(in.nextString());
    }
    if (token == JsonToken.BOOLEAN) {
      return checkType(in.nextBoolean());
    }
    if (token != JsonToken.BEGIN_OBJECT) {
      throw new IllegalArgumentException(
          where + ": expected {\"Type\":value}, a string or a boolean, not " + token);
    }
    in.beginObject();
    Object value = adapterForNextTag(in).read(in);
    in.endObject();
    if (value == null) {
      throw new IllegalArgumentException(where + ": a type tag has no value");
    }
    return checkType(value);
  }

  private TypeAdapter<Object> adapterForNextTag(JsonReader in) throws IOException {
    String tag = in.nextName();
    Registered registered = permitted.get(tag);
    if (registered == null) {
      registered = RegisteredTypes.ofTag(tag);
    }
    if (registered != null) {
      return registered.adapter();
    }
    if (CONTAINER_TAGS.contains(tag)) {
      return container(tag);
    }
    // A tag is its object's only key, and unlike a field's name it is capitalized or an array type.
    in.skipValue();
    if (in.hasNext() || !tag.matches("\\p{Lu}.*|.*]")) {
      throw new IllegalArgumentException(
          where
              + ": these bytes start with \""
              + tag
              + "\", which seems to be a field, so they name no class; decode them as the class that was encoded, instead of as "
              + declared.getSimpleName()
              + ".class");
    }
    throw new IllegalArgumentException(
        where + ": no type " + tag + " is registered; " + RegisteredTypes.advice(tag));
  }

  private @Nullable Registered registered(Class<?> type) {
    if (!permitted.isEmpty()) {
      Registered entry = permitted.get(type.getSimpleName());
      if (entry != null && entry.type() == type) {
        return entry;
      }
    }
    return RegisteredTypes.ofType(type);
  }

  private String containerTag(Object value, Class<?> type) {
    if (value instanceof List) {
      return "List";
    }
    if (value instanceof Set) {
      return "Set";
    }
    if (value instanceof Map) {
      return "Map";
    }
    if (type == Object.class) {
      throw TypeAnalyzer.notSerializable(where, "a bare Object", "");
    }
    TypeAnalyzer.check(type, where); // if registering it would not help, report that instead
    throw new IllegalArgumentException(
        where
            + " holds a "
            + type.getName()
            + ", which is not registered; "
            + RegisteredTypes.advice(type.getSimpleName()));
  }

  private TypeAdapter<Object> container(String tag) {
    return switch (tag) {
      case "List" -> lists;
      case "Set" -> sets;
      default -> maps;
    };
  }

  private Object checkType(Object value) {
    if (!declared.isInstance(value)) {
      throw new IllegalArgumentException(
          where + ": a " + value.getClass().getName() + " is not a " + declared.getSimpleName());
    }
    return value;
  }
}
