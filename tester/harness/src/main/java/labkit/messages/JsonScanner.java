package labkit.messages;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Scans JSON byte by byte without creating objects, since a run has hundreds of thousands of
 * messages. It does not validate, but throws {@link EndOfJsonException} if it cannot go on.
 */
final class JsonScanner {

  static final class EndOfJsonException extends RuntimeException {

    private EndOfJsonException() {
      super("", null, /* enableSuppression= */ false, /* writableStackTrace= */ false);
    }
  }

  @SuppressWarnings("StaticAssignmentOfThrowable") // it has no stack trace
  private static final EndOfJsonException END_OF_JSON = new EndOfJsonException();

  private static final int MAX_DIGITS = 9; // always fits in an int
  private static final int HASHED_EDGE_BYTES = 200;

  private final byte[] bytes;
  private int offset;

  JsonScanner(byte[] bytes) {
    this.bytes = bytes;
  }

  int position() {
    return offset;
  }

  int length() {
    return bytes.length;
  }

  byte[] slice(int from, int to) {
    return Arrays.copyOfRange(bytes, from, to);
  }

  byte byteAt(int position) {
    if (position >= bytes.length) {
      throw END_OF_JSON;
    }
    return bytes[position];
  }

  /** Skips whitespace, and returns the next byte without consuming it. */
  byte peek() {
    while (byteAt(offset) <= ' ' && bytes[offset] >= 0) { // non-ASCII bytes are negative
      offset++;
    }
    return bytes[offset];
  }

  boolean tryConsume(char expected) {
    if (peek() == expected) {
      offset++;
      return true;
    }
    return false;
  }

  void consume(char expected) {
    if (!tryConsume(expected)) {
      throw END_OF_JSON;
    }
  }

  /** Returns the position just after the opening quote. */
  int skipString() {
    consume('"');
    int start = offset;
    while (byteAt(offset) != '"') {
      offset += bytes[offset] == '\\' ? 2 : 1;
    }
    offset++;
    return start;
  }

  void skipValue() {
    switch (peek()) {
      case '"' -> skipString();
      case '{', '[' -> skipNested();
      default -> skipLiteral();
    }
  }

  private void skipNested() {
    int depth = 0;
    do {
      switch (byteAt(offset)) {
        case '"' -> {
          skipString();
          continue;
        }
        case '{', '[' -> depth++;
        case '}', ']' -> depth--;
        default -> {}
      }
      offset++;
    } while (depth > 0);
  }

  private void skipLiteral() {
    int start = offset;
    while (isLiteralByte(byteAt(offset))) {
      offset++;
    }
    if (offset == start) {
      throw END_OF_JSON;
    }
  }

  private static boolean isLiteralByte(byte b) {
    return b != ',' && b != '}' && b != ']' && b != ':' && (b > ' ' || b < 0);
  }

  String text(int from, int to) {
    return new String(bytes, from, to - from, StandardCharsets.UTF_8);
  }

  /** Whether [from, to), lowercased and without underscores, equals {@code normalized}. */
  boolean nameEquals(int from, int to, String normalized) {
    int matched = 0;
    for (int i = from; i < to; i++) {
      int b = bytes[i];
      if (b == '_') {
        continue;
      }
      int lowerCase = b >= 'A' && b <= 'Z' ? b + ('a' - 'A') : b;
      if (matched == normalized.length() || lowerCase != normalized.charAt(matched)) {
        return false;
      }
      matched++;
    }
    return matched == normalized.length();
  }

  /** A nonzero hash of [from, to). Of a long range, only the two edges are hashed. */
  int hash(int from, int to) {
    int hash = to - from;
    for (int i = from; i < to; i++) {
      hash = 31 * hash + bytes[i];
      if (i == from + HASHED_EDGE_BYTES && to - i > HASHED_EDGE_BYTES) {
        i = to - HASHED_EDGE_BYTES;
      }
    }
    return hash == 0 ? 1 : hash;
  }

  boolean endsWithTerm(int from, int to) {
    return to - from >= 4 && nameEquals(to - 4, to, "term");
  }

  /** Parses up to nine digits at [from, to), allowing ".0". Returns -1 for anything else. */
  int parseInt(int from, int to) {
    int end = to - from > 2 && bytes[to - 2] == '.' && bytes[to - 1] == '0' ? to - 2 : to;
    if (end - from > MAX_DIGITS || end <= from) {
      return -1;
    }
    int number = 0;
    for (int i = from; i < end; i++) {
      if (bytes[i] < '0' || bytes[i] > '9') {
        return -1;
      }
      number = 10 * number + bytes[i] - '0';
    }
    return number;
  }
}
