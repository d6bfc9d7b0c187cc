package labrpc.json;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.Reader;
import org.jspecify.annotations.Nullable;

/**
 * A fast JSON reader that works directly on bytes, and accepts only the exact format that {@link
 * QuickWriter} produces. On anything else, even whitespace, it throws {@link FallbackException},
 * and the caller starts over with Gson's reader.
 *
 * <p>Threading: not thread-safe. Each caller gets its own instance from {@link #acquire}.
 */
final class QuickReader extends JsonReader {

  /** The input is either malformed, or valid JSON that QuickWriter would not have produced. */
  static final class FallbackException extends RuntimeException {

    private static final long serialVersionUID = 1;

    private FallbackException() {
      super("", null, false, false);
    }
  }

  private static final byte[] NO_INPUT = {};

  /** An instance that the next {@link #acquire} can reuse, or null. */
  private static @Nullable QuickReader spare;

  private byte[] in = NO_INPUT;
  private int position;
  private int depth;

  /** Whether a comma must precede the next name or value. */
  private boolean needsComma;

  private QuickReader() {
    super(Reader.nullReader());
  }

  static synchronized QuickReader acquire(byte[] json) {
    QuickReader reader = spare == null ? new QuickReader() : spare;
    spare = null;
    reader.in = json;
    reader.position = 0;
    reader.depth = 0;
    reader.needsComma = false;
    return reader;
  }

  /** Releases this reader for reuse. The caller must not use it again. */
  void release() {
    in = NO_INPUT;
    recycle(this);
  }

  private static synchronized void recycle(QuickReader reader) {
    spare = reader;
  }

  /** Skips the next name if it equals {@code name}, and returns whether it did. */
  boolean trySkipName(String name) {
    int from = position + (needsComma ? 1 : 0);
    int length = name.length();
    if (from + length + 2 >= in.length || (needsComma && in[position] != ',') || in[from] != '"') {
      return false;
    }
    for (int i = 0; i < length; i++) {
      if (in[from + 1 + i] != name.charAt(i)) { // a non-ASCII name never matches
        return false;
      }
    }
    if (in[from + length + 1] != '"' || in[from + length + 2] != ':') {
      return false;
    }
    position = from + length + 3;
    needsComma = false;
    return true;
  }

  /** The first byte of the next name or value. */
  private byte next() {
    if (needsComma) {
      skip(',');
      needsComma = false;
    }
    return byteAt(position);
  }

  private byte byteAt(int index) {
    if (index >= in.length) {
      throw new FallbackException();
    }
    return in[index];
  }

  private void skip(char expected) {
    if (byteAt(position) != expected) {
      throw new FallbackException();
    }
    position++;
  }

  private void begin(char bracket) {
    next();
    skip(bracket);
    depth++;
    if (depth > QuickWriter.MAX_DEPTH) {
      throw new FallbackException();
    }
  }

  private void end(char bracket) {
    skip(bracket);
    depth--;
    needsComma = true;
  }

  @Override
  public void beginArray() {
    begin('[');
  }

  @Override
  public void endArray() {
    end(']');
  }

  @Override
  public void beginObject() {
    begin('{');
  }

  @Override
  public void endObject() {
    end('}');
  }

  @Override
  public boolean hasNext() {
    byte next = byteAt(position);
    return next != '}' && next != ']';
  }

  @Override
  public JsonToken peek() {
    if (position == in.length && depth == 0 && needsComma) {
      return JsonToken.END_DOCUMENT;
    }
    return switch (next()) {
      case '"' -> JsonToken.STRING;
      case '{' -> JsonToken.BEGIN_OBJECT;
      case '[' -> JsonToken.BEGIN_ARRAY;
      case 't', 'f' -> JsonToken.BOOLEAN;
      case 'n' -> JsonToken.NULL;
      case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> JsonToken.NUMBER;
      default -> throw new FallbackException();
    };
  }

  @Override
  public String nextName() {
    String name = string();
    skip(':');
    needsComma = false;
    return name;
  }

  @Override
  public String nextString() {
    return next() == '"' ? string() : number();
  }

  @Override
  public boolean nextBoolean() {
    boolean isTrue = next() == 't';
    skipLiteral(isTrue ? "true" : "false");
    return isTrue;
  }

  @Override
  public void nextNull() {
    next();
    skipLiteral("null");
  }

  private void skipLiteral(String word) {
    for (int i = 0; i < word.length(); i++) {
      skip(word.charAt(i));
    }
    needsComma = true;
  }

  @Override
  public int nextInt() {
    long number = nextLong();
    if (number != (int) number) {
      throw new FallbackException();
    }
    return (int) number;
  }

  @Override
  public long nextLong() {
    boolean isNegative = next() == '-';
    int from = isNegative ? position + 1 : position;
    int end = from;
    long negated = 0; // negative, because Long.MIN_VALUE has no positive counterpart
    while (end < in.length && in[end] >= '0' && in[end] <= '9') {
      int digit = in[end] - '0';
      if (negated < (Long.MIN_VALUE + digit) / 10) {
        throw new FallbackException();
      }
      negated = 10 * negated - digit;
      end++;
    }
    boolean isFloatingPoint = end < in.length && ".eE".indexOf(in[end]) >= 0;
    boolean hasLeadingZero = end > from + 1 && in[from] == '0';
    boolean isNegativeZero = isNegative && negated == 0;
    if (end == from
        || isFloatingPoint
        || hasLeadingZero
        || isNegativeZero
        || (!isNegative && negated == Long.MIN_VALUE)) {
      throw new FallbackException();
    }
    position = end;
    needsComma = true;
    return isNegative ? negated : -negated;
  }

  /** Reads a number as text, without converting it. */
  private String number() {
    int end = position;
    while (end < in.length && "+-.0123456789eE".indexOf(in[end]) >= 0) {
      end++;
    }
    String number = new String(in, position, end - position, ISO_8859_1);
    if (!number.matches("-?(0|[1-9][0-9]*)(\\.[0-9]+)?([eE][+-]?[0-9]+)?") || number.equals("-0")) {
      throw new FallbackException();
    }
    position = end;
    needsComma = true;
    return number;
  }

  private String string() {
    next();
    skip('"');
    int from = position;
    int bits = 0; // becomes negative if any byte is not ASCII
    boolean isEscaped = false;
    byte current = byteAt(position);
    while (current != '"') {
      if (current == '\\') {
        isEscaped = true;
        position++;
      }
      bits |= current;
      position++;
      current = byteAt(position);
    }
    String text = new String(in, from, position - from, bits < 0 ? UTF_8 : ISO_8859_1);
    position++;
    needsComma = true;
    return isEscaped ? unescaped(text) : text;
  }

  private static String unescaped(String text) {
    StringBuilder plain = new StringBuilder(text.length());
    int from = 0;
    for (int escape = text.indexOf('\\'); escape >= 0; escape = text.indexOf('\\', from)) {
      plain.append(text, from, escape);
      char letter = text.charAt(escape + 1);
      from = escape + 2;
      if (letter == 'u') {
        from += 4;
        plain.append(unicode(text, escape + 2));
      } else {
        int known = "btnfr\"\\/".indexOf(letter);
        if (known < 0) {
          throw new FallbackException();
        }
        plain.append("\b\t\n\f\r\"\\/".charAt(known));
      }
    }
    return plain.append(text, from, text.length()).toString();
  }

  private static char unicode(String text, int from) {
    int code = 0;
    for (int i = from; i < from + 4; i++) {
      int digit = i < text.length() ? Character.digit(text.charAt(i), 16) : -1;
      if (digit < 0) {
        throw new FallbackException();
      }
      code = 16 * code + digit;
    }
    return (char) code;
  }

  // ---- Unsupported, because no adapter calls these methods.

  @Override
  public double nextDouble() {
    throw new FallbackException();
  }

  @Override
  public void skipValue() {
    throw new FallbackException();
  }

  @Override
  public String getPath() {
    throw new FallbackException();
  }

  @Override
  public String getPreviousPath() {
    throw new FallbackException();
  }
}
