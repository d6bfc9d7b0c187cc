package labkit.timeline;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * Scans JSON byte by byte without creating objects, since a run has hundreds of thousands of
 * messages. It throws {@link EndException} where the JSON ends or is malformed.
 */
final class JsonScanner {

  /** The JSON was cut or is malformed. */
  static final class EndException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private EndException() {
      super("", null, false, false);
    }
  }

  @SuppressWarnings("StaticAssignmentOfThrowable") // it has no stack trace
  private static final EndException END = new EndException();

  private static final int MAX_DIGITS = 9;
  private static final int HASHED = 200;

  private final byte[] bytes;
  private int at;

  JsonScanner(byte[] bytes) {
    this.bytes = bytes;
  }

  int position() {
    return at;
  }

  int end() {
    return bytes.length;
  }

  byte[] part(int from, int to) {
    return Arrays.copyOfRange(bytes, from, to);
  }

  byte at(int position) {
    if (position >= bytes.length) {
      throw END;
    }
    return bytes[position];
  }

  /** Skips blanks and returns the next byte without passing it. */
  byte peek() {
    while (at(at) <= ' ' && bytes[at] >= 0) {
      at++;
    }
    return bytes[at];
  }

  /** Passes the next byte if it is the wanted one. */
  boolean passes(char wanted) {
    if (peek() == wanted) {
      at++;
      return true;
    }
    return false;
  }

  /** Passes the next byte, which must be the wanted one. */
  void pass(char wanted) {
    if (!passes(wanted)) {
      throw END;
    }
  }

  void skipString() {
    pass('"');
    while (at(at) != '"') {
      at += bytes[at] == '\\' ? 2 : 1;
    }
    at++;
  }

  void skipValue() {
    switch (peek()) {
      case '"' -> skipString();
      case '{', '[' -> skipNested();
      default -> skipWord();
    }
  }

  private void skipNested() {
    int depth = 0;
    do {
      switch (at(at)) {
        case '"' -> {
          skipString();
          continue;
        }
        case '{', '[' -> depth++;
        case '}', ']' -> depth--;
        default -> {}
      }
      at++;
    } while (depth > 0);
  }

  private void skipWord() {
    int start = at;
    while (isOfWord(at(at))) {
      at++;
    }
    if (at == start) {
      throw END;
    }
  }

  private static boolean isOfWord(byte b) {
    return b != ',' && b != '}' && b != ']' && b != ':' && (b > ' ' || b < 0);
  }

  String text(int from, int to) {
    return new String(bytes, from, to - from, StandardCharsets.UTF_8);
  }

  /** Whether the name at [from, to) equals {@code plain}, ignoring case and underscores. */
  boolean isName(int from, int to, String plain) {
    int matched = 0;
    for (int i = from; i < to; i++) {
      int b = bytes[i];
      if (b == '_') {
        continue;
      }
      int small = b >= 'A' && b <= 'Z' ? b + ('a' - 'A') : b;
      if (matched == plain.length() || small != plain.charAt(matched)) {
        return false;
      }
      matched++;
    }
    return matched == plain.length();
  }

  /** A number that is not 0 and depends on the beginning and the end of [from, to). */
  int hash(int from, int to) {
    int hash = to - from;
    for (int i = from; i < to; i++) {
      hash = 31 * hash + bytes[i];
      if (i == from + HASHED && to - i > HASHED) {
        i = to - HASHED;
      }
    }
    return hash == 0 ? 1 : hash;
  }

  /** Whether the name at [from, to) ends with "term", in any case. */
  boolean endsWithTerm(int from, int to) {
    return to - from >= 4 && isName(to - 4, to, "term");
  }

  /** The number at [from, to), which may end with .0; -1 if it is no integer, negative or large. */
  int number(int from, int to) {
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
