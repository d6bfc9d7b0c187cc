package labkit.serve;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.serve.Response.Refusal;

/**
 * Parses HTTP/1.1 requests. Section numbers refer to RFC 9112. These libraries fail {@code
 * HttpConformanceTest}:
 *
 * <ul>
 *   <li>The JDK's server takes the end of the stream for the end of the headers, so a handler
 *       cannot tell a PUT that was cut off from one that stores an empty value.
 *   <li>Jetty 12.1 may close the connection instead of answering a request that is cut off or too
 *       large, and answers oversized trailers and chunk extensions with 400. It also rejects keys
 *       such as {@code ../../a}.
 *   <li>HttpCore 5.4 accepts malformed chunks, so a PUT could store a corrupted value.
 * </ul>
 *
 * <p>After a refusal, the next request could start anywhere, so the caller must stop reading.
 */
final class HttpReader {

  static final int MAX_HEAD_BYTES = 32 * 1024;

  // Repeated groups are possessive, or a long line would overflow the stack.
  private static final String TOKEN = "[-!#$%&'*+.^_`|~0-9A-Za-z]++";
  private static final String SPACE = "[ \\t]*+";
  private static final String QUOTED = "\"(?:[^\"\\\\]|\\\\.)*+\"";
  private static final String EXTENSION =
      SPACE + ";" + SPACE + TOKEN + "(?:" + SPACE + "=" + SPACE + "(?:" + TOKEN + "|" + QUOTED
          + "))?+";

  private static final Pattern REQUEST_LINE =
      Pattern.compile("(" + TOKEN + ") ([^ \\t]+) HTTP/([0-9])\\.([0-9])");
  private static final Pattern FIELD = Pattern.compile("(?s)(" + TOKEN + "):(.*)");
  private static final Pattern LENGTH = Pattern.compile("[0-9]+");
  private static final Pattern CHUNK_SIZE =
      Pattern.compile("(?s)(\\p{XDigit}++)((?:" + EXTENSION + ")*+)");

  /** The parts of a request that consist of lines. */
  private enum Part {
    REQUEST_LINE("The request line", HttpStatus.URI_TOO_LONG),
    HEADERS("The header section", HttpStatus.HEADERS_TOO_LARGE),
    CHUNK_SIZES("The chunk framing", HttpStatus.CONTENT_TOO_LARGE),
    TRAILERS("The trailer section", HttpStatus.HEADERS_TOO_LARGE);

    final String subject;
    final HttpStatus statusIfTooLong;

    Part(String subject, HttpStatus statusIfTooLong) {
      this.subject = subject;
      this.statusIfTooLong = statusIfTooLong;
    }

    /** Only the head may use a bare LF (§2.2). In a body, the CR may have been taken for data. */
    boolean allowsBareLineFeed() {
      return this == REQUEST_LINE || this == HEADERS;
    }

    Refusal malformed(String problem) {
      return new Refusal(HttpStatus.BAD_REQUEST, subject + " " + problem + ".");
    }
  }

  private final InputStream in;
  private final StringBuilder line = new StringBuilder();

  // About the current request.
  private int lineBytesLeft;
  private boolean isHead;

  HttpReader(InputStream in) {
    this.in = new BufferedInputStream(in);
  }

  /** Waits for a request to begin, skipping empty lines (§2.2). False if the stream ends first. */
  boolean awaitRequest() throws IOException {
    isHead = false;
    while (true) {
      in.mark(2);
      int first = in.read();
      if (first != '\n' && (first != '\r' || in.read() != '\n')) {
        in.reset();
        return first >= 0;
      }
    }
  }

  /** Whether the current request's method is HEAD, even if the rest of it is unreadable. */
  boolean isHead() {
    return isHead;
  }

  RequestHead readHead() throws IOException, Refusal {
    lineBytesLeft = MAX_HEAD_BYTES;
    Matcher start;
    try {
      start = REQUEST_LINE.matcher(readLine(Part.REQUEST_LINE));
    } finally {
      isHead = line.indexOf("HEAD ") == 0;
    }
    if (!start.matches()) {
      throw Part.REQUEST_LINE.malformed("must have the form GET /kv/KEY HTTP/1.1");
    }
    if (!start.group(3).equals("1")) {
      throw new Refusal(HttpStatus.VERSION_NOT_SUPPORTED, "Use HTTP/1.1 or HTTP/1.0.");
    }
    boolean isHttp10 = start.group(4).equals("0");
    return RequestHead.of(start.group(1), start.group(2), isHttp10, readFields(Part.HEADERS));
  }

  private Map<String, String> readFields(Part part) throws IOException, Refusal {
    Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    for (String text = readLine(part); !text.isEmpty(); text = readLine(part)) {
      Matcher field = FIELD.matcher(text);
      if (!field.matches()) {
        throw part.malformed("has a line that does not start with a name and a colon");
      }
      fields.merge(field.group(1), field.group(2).strip(), (first, next) -> first + ", " + next);
    }
    return fields;
  }

  /** Whether a body follows this head. Refuses one that the head shows to be unacceptable. */
  static boolean hasBody(RequestHead head) throws Refusal {
    return head.isChunked() || contentLength(head) > 0;
  }

  byte[] readBody(RequestHead head) throws IOException, Refusal {
    return head.isChunked() ? readChunks() : readExactly(contentLength(head));
  }

  private static int contentLength(RequestHead head) throws Refusal {
    String digits = head.headers().getOrDefault("Content-Length", "0");
    if (!LENGTH.matcher(digits).matches()) {
      throw new Refusal(HttpStatus.BAD_REQUEST, "Content-Length must be a single number.");
    }
    return parseSize(digits, 10, Request.MAX_VALUE_BYTES);
  }

  /** A size may have any number of digits, so this stops before it can overflow. */
  private static int parseSize(String digits, int radix, int max) throws Refusal {
    int size = 0;
    for (int i = 0; i < digits.length(); i++) {
      size = size * radix + Character.digit(digits.charAt(i), radix);
      if (size > max) {
        throw new Refusal(
            HttpStatus.CONTENT_TOO_LARGE,
            "A value is limited to " + Request.MAX_VALUE_BYTES + " bytes.");
      }
    }
    return size;
  }

  /** Decodes a chunked body, and discards its extensions and trailers (§7.1). */
  private byte[] readChunks() throws IOException, Refusal {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    int extensionBytes = 0;
    while (true) {
      // Only extensions add up, so that a value may come in any number of chunks.
      lineBytesLeft = MAX_HEAD_BYTES - extensionBytes;
      Matcher start = CHUNK_SIZE.matcher(readLine(Part.CHUNK_SIZES));
      if (!start.matches()) {
        throw Part.CHUNK_SIZES.malformed("has an invalid size or extension");
      }
      extensionBytes += start.group(2).length();
      int size = parseSize(start.group(1), 16, Request.MAX_VALUE_BYTES - body.size());
      if (size == 0) {
        lineBytesLeft = MAX_HEAD_BYTES;
        readFields(Part.TRAILERS);
        return body.toByteArray();
      }
      body.writeBytes(readExactly(size));
      if (readByte() != '\r' || readByte() != '\n') {
        throw new Refusal(
            HttpStatus.BAD_REQUEST, "A chunk must have its stated size, and be followed by CRLF.");
      }
    }
  }

  /** Returns a line without its ending. It has no control characters other than tabs. */
  private String readLine(Part part) throws IOException, Refusal {
    line.setLength(0);
    while (true) {
      int next = readLineByte(part);
      if ((next == '\r' && readLineByte(part) == '\n')
          || (next == '\n' && part.allowsBareLineFeed())) {
        return line.toString();
      }
      if (next == '\r' || next == '\n') {
        throw part.malformed("has a line ending other than CRLF");
      }
      if ((next < ' ' && next != '\t') || next == 0x7f) {
        throw part.malformed("contains a control character");
      }
      line.append((char) next);
    }
  }

  private int readLineByte(Part part) throws IOException, Refusal {
    if (lineBytesLeft-- <= 0) {
      throw new Refusal(
          part.statusIfTooLong,
          part.subject + " exceeds the limit of " + MAX_HEAD_BYTES + " bytes.");
    }
    return readByte();
  }

  private int readByte() throws IOException, Refusal {
    int next = in.read();
    if (next < 0) {
      throw cutOff();
    }
    return next;
  }

  private byte[] readExactly(int length) throws IOException, Refusal {
    byte[] bytes = in.readNBytes(length);
    if (bytes.length < length) {
      throw cutOff();
    }
    return bytes;
  }

  private static Refusal cutOff() {
    return new Refusal(HttpStatus.BAD_REQUEST, "The request was cut off, so it was not executed.");
  }
}
