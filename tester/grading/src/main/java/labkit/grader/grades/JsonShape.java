package labkit.grader.grades;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.annotations.SerializedName;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * Checks that JSON has exactly a record's fields, with the right types and no negative integers.
 * Only {@code @Nullable} fields may be missing. Gson alone would read a missing field as null or 0
 * and ignore unknown ones.
 */
final class JsonShape {

  private static final Gson GSON = new Gson();
  private static final int MAX_EXCERPT_LENGTH = 40;
  private static final int MAX_MAP_KEY_LENGTH = 80;

  private record Field(String name, Type type, boolean isOptional) {

    static Field of(RecordComponent component) {
      SerializedName key = component.getAccessor().getAnnotation(SerializedName.class);
      return new Field(
          key == null ? component.getName() : key.value(),
          component.getGenericType(),
          component.getAnnotatedType().isAnnotationPresent(Nullable.class));
    }
  }

  /** Cached, because every line of the grader's journal of runs is checked. */
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Arrays.stream(type.getRecordComponents()).map(Field::of).toList();
        }
      };

  private final List<String> problems = new ArrayList<>();

  private JsonShape() {}

  /** Returns one message per mismatch, each with the path of the field. */
  static List<String> problems(JsonElement json, Class<? extends Record> type) {
    return problems(json, type, "");
  }

  static List<String> problems(JsonElement json, Type type, String rootPath) {
    JsonShape shape = new JsonShape();
    shape.check(json, type, () -> rootPath);
    return shape.problems;
  }

  /** Only a problem needs its path, and making one safe to print costs more than the check. */
  private void check(JsonElement json, Type type, Supplier<String> path) {
    if (type instanceof ParameterizedType map && map.getRawType() == Map.class) {
      checkMap(json, map.getActualTypeArguments()[1], path);
    } else if (type instanceof ParameterizedType list) {
      checkList(json, list.getActualTypeArguments()[0], path);
    } else if (type == OptionalDouble.class) {
      expect(json.isJsonNull() || isNumber(json), path, "a number", json);
    } else if (type == int.class || type == long.class) {
      long max = type == int.class ? Integer.MAX_VALUE : Long.MAX_VALUE;
      if (!isIntegerInRange(json, 0, max)) {
        boolean isTooLarge = isNumber(json) && json.getAsDouble() > max;
        expect(false, path, isTooLarge ? "an integer up to " + max : "a nonnegative integer", json);
      }
    } else if (type == double.class || type == Double.class) {
      expect(isNumber(json), path, "a number", json);
    } else if (type == Boolean.class || type == boolean.class) {
      expect(json instanceof JsonPrimitive value && value.isBoolean(), path, "true or false", json);
    } else if (type == String.class) {
      expect(isString(json), path, "a string", json);
    } else if (type instanceof Class<?> enumType && enumType.isEnum()) {
      if (!isString(json) || GSON.fromJson(json, enumType) == null) {
        expect(false, path, "one of " + jsonNames(enumType), json);
      }
    } else if (json instanceof JsonObject object) {
      checkFields(object, FIELDS.get((Class<?>) type), path);
    } else {
      expect(
          false,
          () -> StringUtils.defaultIfEmpty(path.get(), "the top-level value"),
          "an object",
          json);
    }
  }

  private void expect(
      boolean condition, Supplier<String> path, String expected, JsonElement found) {
    if (!condition) {
      problems.add(
          "%s must be %s, not %s".formatted(path.get(), expected, excerpt(found.toString())));
    }
  }

  /** Shortens text from a file, and makes it safe to quote in a message. */
  static String excerpt(String text) {
    return PlainText.sanitizeLine(text, MAX_EXCERPT_LENGTH);
  }

  private void checkFields(JsonObject object, List<Field> fields, Supplier<String> path) {
    Supplier<String> prefix = () -> path.get().isEmpty() ? "" : path.get() + ".";
    Set<String> unknown = new LinkedHashSet<>(object.keySet());
    for (Field field : fields) {
      if (unknown.remove(field.name)) {
        check(object.get(field.name), field.type, () -> prefix.get() + field.name);
      } else if (!field.isOptional) {
        problems.add(prefix.get() + field.name + " is missing");
      }
    }
    unknown.forEach(name -> problems.add("unknown field " + prefix.get() + excerpt(name)));
  }

  private void checkMap(JsonElement json, Type valueType, Supplier<String> path) {
    expect(json.isJsonObject(), path, "an object", json);
    if (json instanceof JsonObject object) {
      for (String key : object.keySet()) {
        check(
            object.get(key),
            valueType,
            () -> path.get() + "." + PlainText.sanitizeLine(key, MAX_MAP_KEY_LENGTH));
      }
    }
  }

  private void checkList(JsonElement json, Type elementType, Supplier<String> path) {
    if (!(json instanceof JsonArray array)) {
      expect(false, path, "a list", json);
      return;
    }
    for (int i = 0; i < array.size(); i++) {
      int index = i;
      check(array.get(i), elementType, () -> path.get() + "[" + nameOf(array, index) + "]");
    }
  }

  /** Messages identify an element by its name if it has one, and otherwise by its index. */
  private static String nameOf(JsonArray array, int index) {
    JsonElement name = array.get(index) instanceof JsonObject object ? object.get("name") : null;
    return name != null && isString(name) ? excerpt(name.getAsString()) : String.valueOf(index);
  }

  private static boolean isString(JsonElement json) {
    return json instanceof JsonPrimitive primitive && primitive.isString();
  }

  private static boolean isNumber(JsonElement json) {
    return json instanceof JsonPrimitive primitive
        && primitive.isNumber()
        && Double.isFinite(primitive.getAsDouble());
  }

  /** {@code min} must not be negative, because -1 stands for a value that is not a number. */
  static boolean isIntegerInRange(JsonElement json, long min, long max) {
    try {
      long value = isNumber(json) ? new BigDecimal(json.getAsString()).longValueExact() : -1;
      return min <= value && value <= max;
    } catch (ArithmeticException | NumberFormatException _) {
      return false; // a fraction, or too large for a long
    }
  }

  private static Set<String> jsonNames(Class<?> enumType) {
    return Arrays.stream(enumType.getEnumConstants())
        .map(constant -> GSON.toJsonTree(constant).getAsString())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
