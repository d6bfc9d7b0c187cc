package codec.json;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.stream.JsonWriter;
import java.io.Writer;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/**
 * A fast JSON writer that produces the same output as Gson's, but writes directly to bytes. Speed
 * matters because simulations spend much of their time serializing messages. It rejects values that
 * are nested too deeply to be read back, such as an object that contains itself.
 *
 * <p>A run cannot observe the spare buffer, so the simulator leaves this class alone.
 *
 * <p>Threading: not thread-safe. Each caller gets its own instance from {@link #acquire}.
 */
final class QuickWriter extends JsonWriter {

  /** The default nesting limit of {@link com.google.gson.stream.JsonReader}. */
  private static final int MAX_DEPTH = 255;

  private static final int INITIAL_BYTES = 512;
  private static final int MAX_SPARE_BYTES = 1 << 20;

  /** Limits the room that a long string reserves for escapes. */
  private static final int MAX_ASCII_PREFIX = 1 << 16;

  /** A multiple of 3, so that only the last chunk is padded. */
  private static final int BASE64_CHUNK_BYTES = 3 << 12;

  /** An instance that the next {@link #acquire} can reuse, or null. */
  private static @Nullable QuickWriter spare;

  private byte[] out = new byte[INITIAL_BYTES];
  private int size;
  private int depth;

  /** Whether a comma must precede the next name or value. */
  private boolean needsComma;

  private QuickWriter() {
    super(Writer.nullWriter());
  }

  static synchronized QuickWriter acquire() {
    QuickWriter writer = spare == null ? new QuickWriter() : spare;
    spare = null;
    writer.size = 0;
    writer.depth = 0;
    writer.needsComma = false;
    return writer;
  }

  private static synchronized void recycle(QuickWriter writer) {
    spare = writer.out.length <= MAX_SPARE_BYTES ? writer : null;
  }

  /** Returns the output and releases this writer for reuse. The caller must not use it again. */
  byte[] finish() {
    byte[] written = Arrays.copyOf(out, size);
    recycle(this);
    return written;
  }

  int size() {
    return size;
  }

  int depth() {
    return depth;
  }

  /** Copies the output from {@code start} on into an array. */
  void copyTo(int start, byte[] destination, int offset) {
    System.arraycopy(out, start, destination, offset, size - start);
  }

  /** Writes a base64 string in chunks, so that a large snapshot needs no large temporary array. */
  void base64(byte[] data) {
    begin(4 * Math.ceilDiv(data.length, 3) + 2);
    add('"');
    for (int start = 0; start < data.length; start += BASE64_CHUNK_BYTES) {
      int end = Math.min(data.length, start + BASE64_CHUNK_BYTES);
      byte[] encoded = Base64.getEncoder().encode(Arrays.copyOfRange(data, start, end));
      append(encoded, 0, encoded.length);
    }
    add('"');
  }

  /** Encodes a name and its colon in advance, for use with {@link #quotedName}. */
  static byte[] quoted(String name) {
    QuickWriter writer = acquire();
    writer.string(name);
    writer.add(':');
    return writer.finish();
  }

  /** A faster {@link #name}, for a name that {@link #quoted} has already encoded. */
  void quotedName(byte[] quoted) {
    begin(quoted.length);
    System.arraycopy(quoted, 0, out, size, quoted.length);
    size += quoted.length;
    needsComma = false;
  }

  @Override
  public JsonWriter beginObject() {
    return open('{');
  }

  @Override
  public JsonWriter endObject() {
    return close('}');
  }

  @Override
  public JsonWriter beginArray() {
    return open('[');
  }

  @Override
  public JsonWriter endArray() {
    return close(']');
  }

  private JsonWriter open(char bracket) {
    depth++;
    if (depth > MAX_DEPTH) {
      throw new IllegalArgumentException(
          "an object nested deeper than "
              + MAX_DEPTH
              + " levels cannot be sent in an RPC; does it contain itself?");
    }
    begin(1);
    add(bracket);
    needsComma = false;
    return this;
  }

  private JsonWriter close(char bracket) {
    depth--;
    add(bracket);
    needsComma = true;
    return this;
  }

  @Override
  public JsonWriter name(String name) {
    begin(0);
    string(name);
    add(':');
    needsComma = false;
    return this;
  }

  @Override
  public JsonWriter value(@Nullable String value) {
    if (value == null) {
      return nullValue();
    }
    begin(0);
    string(value);
    return this;
  }

  @Override
  public JsonWriter value(long value) {
    if (value < 0 || value > Integer.MAX_VALUE) {
      return literal(Long.toString(value));
    }
    // Terms and indexes make up much of a message, so they are written without a String.
    int length = 1;
    for (long limit = 10; limit <= value; limit *= 10) {
      length++;
    }
    begin(length);
    for (int i = length - 1, rest = (int) value; i >= 0; i--, rest /= 10) {
      out[size + i] = (byte) ('0' + rest % 10);
    }
    size += length;
    return this;
  }

  @Override
  public JsonWriter value(@Nullable Number value) {
    return value == null ? nullValue() : literal(value.toString());
  }

  @Override
  public JsonWriter value(double value) {
    return literal(Double.toString(value));
  }

  @Override
  public JsonWriter value(boolean value) {
    return literal(value ? "true" : "false");
  }

  @Override
  public JsonWriter value(@Nullable Boolean value) {
    return value == null ? nullValue() : value(value.booleanValue());
  }

  @Override
  public JsonWriter nullValue() {
    return literal("null");
  }

  private JsonWriter literal(String ascii) {
    begin(ascii.length());
    for (int i = 0; i < ascii.length(); i++) {
      out[size++] = (byte) ascii.charAt(i);
    }
    return this;
  }

  /** Makes room for a name or value of this length, and writes a comma if one is needed. */
  private void begin(int bytes) {
    ensureCapacity(bytes + 1);
    if (needsComma) {
      out[size++] = ',';
    }
    needsComma = true;
  }

  private void string(String text) {
    add('"');
    int ascii = writeAsciiPrefix(text);
    if (ascii < text.length()) {
      writeUnicode(text.substring(ascii));
    }
    add('"');
  }

  /** Returns the number of characters written. */
  private int writeAsciiPrefix(String text) {
    int length = Math.min(text.length(), MAX_ASCII_PREFIX);
    ensureCapacity(2 * length); // as if every character needed a backslash
    byte[] bytes = out;
    int end = size;
    int written = 0;
    for (; written < length; written++) {
      char current = text.charAt(written);
      if (current < ' ' || current > '~') {
        break;
      }
      if (current == '"' || current == '\\') {
        bytes[end++] = '\\';
      }
      bytes[end++] = (byte) current;
    }
    size = end;
    return written;
  }

  private void writeUnicode(String text) {
    int unwritten = 0;
    for (int i = 0; i < text.length(); i++) {
      if (!Character.isSurrogate(text.charAt(i))) {
        continue;
      }
      if (Character.isSupplementaryCodePoint(text.codePointAt(i))) {
        i++;
      } else { // UTF-8 would turn an unpaired surrogate into a question mark
        writeEscaped(text.substring(unwritten, i));
        escape(text.charAt(i));
        unwritten = i + 1;
      }
    }
    writeEscaped(text.substring(unwritten));
  }

  private void writeEscaped(String text) {
    byte[] bytes = text.getBytes(UTF_8);
    int unwritten = 0; // the first byte that has not been written yet
    for (int i = 0; i < bytes.length; i++) {
      byte current = bytes[i];
      boolean isSeparator = current == (byte) 0xE2 && isLineSeparator(bytes, i);
      if ((current >= 0 && current < ' ') || current == '"' || current == '\\' || isSeparator) {
        append(bytes, unwritten, i);
        escape(isSeparator ? 0x2000 | (bytes[i + 2] & 0x3F) : current);
        i += isSeparator ? 2 : 0;
        unwritten = i + 1;
      }
    }
    append(bytes, unwritten, bytes.length);
  }

  /** Adds bytes to the output as they are. */
  void append(byte[] from, int begin, int end) {
    ensureCapacity(end - begin);
    System.arraycopy(from, begin, out, size, end - begin);
    size += end - begin;
  }

  /** Whether the character here is U+2028 or U+2029, which JavaScript treats as line breaks. */
  private static boolean isLineSeparator(byte[] utf8, int i) {
    return utf8[i + 1] == (byte) 0x80 && (utf8[i + 2] == (byte) 0xA8 || utf8[i + 2] == (byte) 0xA9);
  }

  private void escape(int character) {
    int letter = "\b\t\n\f\r\"\\".indexOf(character);
    add('\\');
    if (letter >= 0) {
      add("btnfr\"\\".charAt(letter));
      return;
    }
    add('u');
    for (int shift = 12; shift >= 0; shift -= 4) {
      add(Character.forDigit((character >> shift) & 0xF, 16));
    }
  }

  private void add(char ascii) {
    ensureCapacity(1);
    out[size++] = (byte) ascii;
  }

  private void ensureCapacity(int bytes) {
    if (size + bytes > out.length) {
      grow(bytes); // a separate method, so that this one is small enough to inline
    }
  }

  /** Leaves room to spare, so that the bracket after a large value does not double the buffer. */
  private void grow(int bytes) {
    out = Arrays.copyOf(out, Math.max(2 * out.length, size + bytes + INITIAL_BYTES));
  }
}
