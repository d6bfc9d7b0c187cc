package labkit.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.serve.Response.Refusal;

/**
 * The HTTP/1.1 messages on one connection (RFC 9112). The JDK's server will not do, because it
 * takes the end of the stream for the end of the headers: a handler cannot tell a PUT that was cut
 * off from one that stores an empty value.
 *
 * <p>Threading: one thread at a time.
 */
final class HttpStream {

  private static final int MAX_HEAD_BYTES = 32 * 1024;

  private static final String TOKEN = "([-!#$%&'*+.^_`|~0-9A-Za-z]+)";
  private static final Pattern REQUEST_LINE =
      Pattern.compile(TOKEN + " ([^\\x00-\\x20]+) HTTP/1\\.([0-9])");
  private static final Pattern FIELD = Pattern.compile(TOKEN + ":([^\\x00\\r]*)");
  private static final Pattern ABSOLUTE_TARGET = Pattern.compile("(?is)http://([^/]*)(.*)");
  private static final Pattern LENGTH = Pattern.compile("([0-9]{1,18})");
  private static final Pattern CHUNK_SIZE =
      Pattern.compile("(?s)0*(\\p{XDigit}{1,15})[ \\t]*(;.*)?");

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);

  /**
   * A complete request. Each character of its strings stands for one byte.
   *
   * @param headers names are case-insensitive, and repeated headers are joined with commas
   */
  record Message(String method, String target, Map<String, String> headers, byte[] body) {}

  private final Socket socket;
  private final InputStream in;

  // About the current request.
  private int lineBytesLeft;
  private boolean isHead;
  private boolean keepsAlive = true;

  HttpStream(Socket socket) throws IOException {
    this.socket = socket;
    socket.setTcpNoDelay(true);
    in = new BufferedInputStream(socket.getInputStream());
  }

  /** Waits for a request to begin. Returns false if there will be no more. */
  boolean awaitRequest() throws IOException {
    if (!keepsAlive) {
      return false;
    }
    in.mark(1);
    int first = in.read();
    in.reset();
    return first >= 0;
  }

  /** Reads a request. A refusal ends the connection, since the next request could be anywhere. */
  Message read() throws IOException, Refusal {
    keepsAlive = false;
    isHead = false;
    lineBytesLeft = MAX_HEAD_BYTES;
    String line;
    do {
      line = readLine(HttpStatus.URI_TOO_LONG);
    } while (line.isEmpty());
    Matcher start = parse(REQUEST_LINE, line, "The request line");
    isHead = start.group(1).equals("HEAD");
    boolean isHttp10 = start.group(3).equals("0");
    Map<String, String> headers = readFields();
    String host = headers.get("Host");
    if (host == null || host.contains(",")) {
      throw new Refusal(HttpStatus.BAD_REQUEST, "A request needs exactly one Host header.");
    }
    String target = start.group(2);
    Matcher absolute = ABSOLUTE_TARGET.matcher(target);
    if (absolute.matches()) {
      headers.put("Host", absolute.group(1));
      target = absolute.group(2);
    }
    if (!isHttp10 && "100-continue".equalsIgnoreCase(headers.get("Expect"))) {
      socket.getOutputStream().write("HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1));
    }
    byte[] body = readBody(headers);
    String options = headers.getOrDefault("Connection", "").toLowerCase(Locale.ROOT);
    keepsAlive = isHttp10 ? options.contains("keep-alive") : !options.contains("close");
    return new Message(start.group(1), target, headers, body);
  }

  private Map<String, String> readFields() throws IOException, Refusal {
    Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    while (true) {
      String line = readLine(HttpStatus.HEADERS_TOO_LARGE);
      if (line.isEmpty()) {
        return fields;
      }
      Matcher field = parse(FIELD, line, "A header");
      fields.merge(field.group(1), field.group(2).strip(), (first, next) -> first + "," + next);
    }
  }

  private byte[] readBody(Map<String, String> headers) throws IOException, Refusal {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    String coding = headers.get("Transfer-Encoding");
    if (coding == null) {
      Matcher length = parse(LENGTH, headers.getOrDefault("Content-Length", "0"), "Content-Length");
      readInto(body, Long.parseLong(length.group(1)));
    } else if (headers.containsKey("Content-Length")) {
      throw new Refusal(
          HttpStatus.BAD_REQUEST, "Send Content-Length or Transfer-Encoding, not both.");
    } else if (coding.equalsIgnoreCase("chunked")) {
      readChunksInto(body);
    } else {
      throw new Refusal(HttpStatus.NOT_IMPLEMENTED, "Transfer-Encoding must be chunked.");
    }
    return body.toByteArray();
  }

  private void readChunksInto(ByteArrayOutputStream body) throws IOException, Refusal {
    while (true) {
      lineBytesLeft = MAX_HEAD_BYTES;
      Matcher line = parse(CHUNK_SIZE, readLine(HttpStatus.BAD_REQUEST), "A chunk's size");
      long size = Long.parseLong(line.group(1), 16);
      if (size == 0) {
        readFields(); // the trailers
        return;
      }
      readInto(body, size);
      if (!readLine(HttpStatus.BAD_REQUEST).isEmpty()) {
        throw new Refusal(HttpStatus.BAD_REQUEST, "A chunk is longer than its stated size.");
      }
    }
  }

  private void readInto(ByteArrayOutputStream body, long length) throws IOException, Refusal {
    if (body.size() + length > Request.MAX_VALUE_BYTES) {
      throw new Refusal(
          HttpStatus.CONTENT_TOO_LARGE,
          "A value is limited to " + Request.MAX_VALUE_BYTES + " bytes.");
    }
    byte[] bytes = in.readNBytes((int) length);
    if (bytes.length < length) {
      throw cutOff();
    }
    body.writeBytes(bytes);
  }

  private String readLine(HttpStatus statusIfTooLong) throws IOException, Refusal {
    StringBuilder line = new StringBuilder();
    while (lineBytesLeft-- > 0) {
      int next = in.read();
      if (next < 0) {
        throw cutOff();
      }
      if (next == '\n') {
        int last = line.length() - 1;
        return last >= 0 && line.charAt(last) == '\r' ? line.substring(0, last) : line.toString();
      }
      line.append((char) next);
    }
    throw new Refusal(
        statusIfTooLong, "The URL and headers are limited to " + MAX_HEAD_BYTES + " bytes.");
  }

  private static Matcher parse(Pattern syntax, String text, String what) throws Refusal {
    Matcher matcher = syntax.matcher(text);
    if (!matcher.matches()) {
      throw new Refusal(HttpStatus.BAD_REQUEST, what + " is malformed.");
    }
    return matcher;
  }

  private static Refusal cutOff() {
    return new Refusal(HttpStatus.BAD_REQUEST, "The request was cut off, so it was not executed.");
  }

  /** Answers the current request. The response's own headers override the defaults. */
  void write(Response response, Map<String, String> defaultHeaders) throws IOException {
    byte[] body = response.body().getBytes(UTF_8);
    Map<String, String> headers = new TreeMap<>(defaultHeaders);
    headers.putAll(response.headers());
    headers.put("Date", DATE.format(Instant.now()));
    headers.put("Connection", keepsAlive ? "keep-alive" : "close");
    if (response.status() != HttpStatus.NOT_MODIFIED) {
      headers.put("Content-Length", String.valueOf(body.length));
    }
    StringBuilder head = new StringBuilder("HTTP/1.1 ");
    head.append(response.status().code).append(' ').append(response.status().reason).append("\r\n");
    headers.forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    message.writeBytes(head.append("\r\n").toString().getBytes(ISO_8859_1));
    if (!isHead) {
      message.writeBytes(body);
    }
    message.writeTo(socket.getOutputStream());
    if (!keepsAlive) {
      // Closing with unread input would reset the connection, and could discard the response.
      socket.shutdownOutput();
      in.transferTo(OutputStream.nullOutputStream());
    }
  }
}
