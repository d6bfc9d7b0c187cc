package labkit.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * One HTTP connection. Unlike the JDK's clients, it never retries, sends any header, and costs too
 * little CPU time to distort a benchmark.
 */
final class HttpConnection implements Closeable {

  private static final int READ_TIMEOUT_MS = 30_000;

  /** The header names are in lowercase. */
  record Reply(int status, Map<String, String> headers, String body) {

    long version() {
      return Long.parseLong(headers.getOrDefault("etag", "").replace("\"", ""));
    }
  }

  private final Socket socket = new Socket(Proxy.NO_PROXY);
  private final InputStream in;

  HttpConnection(InetSocketAddress address) throws IOException {
    try {
      socket.connect(address);
      socket.setTcpNoDelay(true);
      socket.setSoTimeout(READ_TIMEOUT_MS);
      in = new BufferedInputStream(socket.getInputStream());
    } catch (IOException e) {
      socket.close();
      throw e;
    }
  }

  Reply get(String key) throws IOException {
    return send("GET", "/kv/" + key, new byte[0]);
  }

  Reply put(String key, String value, long version) throws IOException {
    return send("PUT", "/kv/" + key, value.getBytes(UTF_8), "If-Match: \"" + version + "\"");
  }

  /** Adds Host and Content-Length headers, unless they are among the given ones. */
  Reply send(String method, String path, byte[] body, String... headers) throws IOException {
    StringBuilder head = new StringBuilder(method + " " + path + " HTTP/1.1\r\n");
    if (Stream.of(headers).noneMatch(header -> header.startsWith("Host:"))) {
      head.append("Host: 127.0.0.1:").append(socket.getPort()).append("\r\n");
    }
    if (Stream.of(headers).noneMatch(header -> header.startsWith("Content-Length:"))) {
      head.append("Content-Length: ").append(body.length).append("\r\n");
    }
    Stream.of(headers).forEach(header -> head.append(header).append("\r\n"));
    ByteArrayOutputStream request = new ByteArrayOutputStream();
    request.writeBytes(head.append("\r\n").toString().getBytes(UTF_8));
    request.writeBytes(body);
    request.writeTo(socket.getOutputStream());
    return readReply(method);
  }

  /** Sends exactly this text, ends the stream, and returns all that the server sends back. */
  String sendRaw(String text) throws IOException {
    write(text);
    socket.shutdownOutput();
    return readToEnd();
  }

  void write(String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(UTF_8));
  }

  boolean hasInput() throws IOException {
    return in.available() > 0;
  }

  String readToEnd() throws IOException {
    return new String(in.readAllBytes(), UTF_8);
  }

  Reply readReply(String method) throws IOException {
    int status = Integer.parseInt(readLine().substring("HTTP/1.1 ".length()).substring(0, 3));
    Map<String, String> headers = new HashMap<>();
    for (String line = readLine(); !line.isEmpty(); line = readLine()) {
      int colon = line.indexOf(':');
      headers.put(
          line.substring(0, colon).toLowerCase(Locale.ROOT), line.substring(colon + 1).strip());
    }
    int length =
        method.equals("HEAD") ? 0 : Integer.parseInt(headers.getOrDefault("content-length", "0"));
    byte[] body = in.readNBytes(length);
    if (body.length < length) {
      throw new EOFException();
    }
    return new Reply(status, headers, new String(body, UTF_8));
  }

  private String readLine() throws IOException {
    byte[] line = new byte[256];
    int length = 0;
    for (int next = in.read(); next != '\n'; next = in.read()) {
      if (next < 0) {
        throw new EOFException();
      }
      line[length++] = (byte) next;
    }
    return new String(line, 0, length - 1, ISO_8859_1);
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
