package codec.json;

import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.util.Objects;

/**
 * Converts objects to JSON and back, as specified by {@link codec.Codec}. The kit calls this class
 * directly, so that it does not depend on a name that a solution might use for its own class.
 *
 * <p>Null fields are omitted. A {@code byte[]} is a base64 string, an {@code Optional} is an array
 * of zero or one elements, and a map with non-string keys is an array of pairs. NaN and infinity
 * are strings. If the declared type does not determine a value's class, the value is tagged, as in
 * {@code {"Put":{...}}}; strings and booleans are never tagged. The output contains no newlines.
 *
 * <p>Threading: thread-safe.
 */
public final class Json {

  private static final int EXCERPT_CHARACTERS = 120;
  private static final int MAX_COPIED_BYTES = 1 << 20;

  private Json() {}

  /** Implements {@link codec.Codec#register}. */
  public static void register(Class<?>... types) {
    for (Class<?> type : types) {
      RegisteredTypes.register(TypeAnalyzer.enumOrSelf(type));
    }
  }

  /** Implements {@link codec.Codec#encode}. */
  public static byte[] encode(Object value) {
    return encodeAs(
        TypeAnalyzer.classOf(Objects.requireNonNull(value, "null cannot be encoded")), value);
  }

  /**
   * Serializes a value as if it were in a field of the given declared type. If that type does not
   * determine the value's class, the value is tagged with its class.
   *
   * @throws IllegalArgumentException if the value contains something that cannot be serialized or
   *     is not registered
   */
  public static byte[] encodeAs(Type declared, Object value) {
    TypeAdapter<Object> adapter = TypeAnalyzer.adapterFor(declared);
    QuickWriter out = QuickWriter.acquire();
    try {
      adapter.write(out, value);
    } catch (IOException e) {
      throw new IllegalStateException("writing to memory failed", e);
    }
    return out.finish();
  }

  /** Implements {@link codec.Codec#decode}. */
  public static <T> T decode(byte[] bytes, Class<T> type) {
    return TypeAnalyzer.<T>boxed(type).cast(decodeAs(type, bytes));
  }

  /**
   * Deserializes a value of the given declared type from bytes produced by {@link #encodeAs}.
   *
   * @throws IllegalArgumentException if the bytes do not encode a value of that type
   */
  public static Object decodeAs(Type declared, byte[] bytes) {
    TypeAdapter<Object> adapter = TypeAnalyzer.adapterFor(declared);
    try {
      return read(adapter, new JsonReader(readerOf(bytes)));
    } catch (IOException | RuntimeException e) {
      throw undecodable(bytes, declared, e);
    }
  }

  /** A String is faster, but would be one more copy of a large snapshot. */
  private static Reader readerOf(byte[] bytes) {
    return bytes.length <= MAX_COPIED_BYTES
        ? Reader.of(new String(bytes, StandardCharsets.UTF_8))
        : new InputStreamReader(new ByteArrayInputStream(bytes), StandardCharsets.UTF_8);
  }

  private static Object read(TypeAdapter<Object> adapter, JsonReader in) throws IOException {
    Object value = adapter.read(in);
    if (value == null) {
      throw new IllegalArgumentException("null");
    }
    if (in.peek() != JsonToken.END_DOCUMENT) {
      throw new IllegalArgumentException("unexpected data after the value");
    }
    return value;
  }

  /** Implements {@link codec.Codec#check}. */
  public static void check(Class<?> type) {
    TypeAnalyzer.adapterFor(type);
  }

  /** Whether a class belongs to the JDK. */
  public static boolean isOfTheJdk(Class<?> type) {
    return TypeAnalyzer.isJdkClass(type);
  }

  private static IllegalArgumentException undecodable(byte[] json, Type type, Exception cause) {
    String text = new String(json, StandardCharsets.UTF_8);
    String excerpt =
        text.length() <= EXCERPT_CHARACTERS ? text : text.substring(0, EXCERPT_CHARACTERS) + "...";
    return new IllegalArgumentException(
        "cannot decode "
            + TypeAnalyzer.nameOf(type)
            + ": "
            + cause.getMessage()
            + " (data: "
            + excerpt
            + ")",
        cause);
  }
}
