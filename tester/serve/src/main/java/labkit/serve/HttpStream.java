package labkit.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import labkit.serve.Deadlines.Deadline;
import labkit.serve.Response.Refusal;
import org.apache.commons.io.IOUtils;

/**
 * The requests and responses on one HTTP connection. Every wait for the client has a time limit.
 *
 * <p>Threading: one thread at a time.
 */
final class HttpStream {

  private static final byte[] CONTINUE = "HTTP/1.1 100 Continue\r\n\r\n".getBytes(ISO_8859_1);

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US)
          .withZone(ZoneOffset.UTC);

  private final Socket socket;
  private final HttpApi.Limits limits;
  private final Deadlines deadlines;
  private final TimedInput in;
  private final HttpReader reader;

  /** Whether the last request was read to its end, and its client wants to send another. */
  private boolean keepsAlive;

  HttpStream(Socket socket, HttpApi.Limits limits, Deadlines deadlines) throws IOException {
    this.socket = socket;
    this.limits = limits;
    this.deadlines = deadlines;
    socket.setTcpNoDelay(true);
    in = new TimedInput(socket.getInputStream());
    reader = new HttpReader(in);
  }

  /** Whether to read another request. If a response could not be sent, the answer is no. */
  boolean keepsAlive() {
    return keepsAlive && !socket.isClosed();
  }

  /** Reads a complete request. Empty if the client has ended the connection instead. */
  Optional<Request> read() throws IOException, Refusal {
    keepsAlive = false;
    if (!awaitRequest()) {
      return Optional.empty();
    }
    in.limitTo(limits.transferTime());
    try {
      RequestHead head = reader.readHead();
      if (head.expectsContinue() && HttpReader.hasBody(head)) {
        Request.checkHead(head);
        transmit(CONTINUE);
      }
      byte[] body = reader.readBody(head);
      keepsAlive = head.keepsAlive();
      return Optional.of(Request.of(head, body));
    } catch (SocketTimeoutException _) {
      throw new Refusal(
          HttpStatus.REQUEST_TIMEOUT,
          "The request was still incomplete after %s seconds, so it was not executed."
              .formatted(limits.transferTime().toSeconds()));
    }
  }

  // Not a socket timeout, which would wake the JDK's timer thread for every request.
  private boolean awaitRequest() throws IOException, Refusal {
    in.removeLimit();
    Deadline deadline = deadlines.after(limits.idleTime(), this::stopReading);
    try {
      boolean hasRequest = reader.awaitRequest();
      if (!deadline.cancel()) {
        throw new Refusal(
            HttpStatus.REQUEST_TIMEOUT,
            "The connection was idle for %s seconds. Send the request on a new one."
                .formatted(limits.idleTime().toSeconds()));
      }
      return hasRequest;
    } finally {
      deadline.cancel();
    }
  }

  private void stopReading() {
    try {
      socket.shutdownInput();
    } catch (IOException _) {
      close();
    }
  }

  /** Reads just enough of a request that will be refused anyway to answer it in the right form. */
  void skipHead(Duration timeout) throws IOException {
    in.limitTo(timeout);
    try {
      if (reader.awaitRequest()) {
        reader.readHead();
      }
    } catch (Refusal | SocketTimeoutException _) {
      // The caller has a reason of its own to refuse.
    }
  }

  /** Answers the current request. The response's own headers override the defaults. */
  void write(Response response, Map<String, String> defaultHeaders) throws IOException {
    byte[] body = response.body().getBytes(UTF_8);
    Map<String, String> headers = new TreeMap<>(defaultHeaders);
    headers.putAll(response.headers());
    headers.put("Date", DATE.format(Instant.now()));
    headers.put("Connection", keepsAlive ? "keep-alive" : "close");
    if (response.status() == HttpStatus.NOT_MODIFIED) {
      headers.remove("Content-Type");
    } else {
      headers.put("Content-Length", String.valueOf(body.length));
    }
    StringBuilder head = new StringBuilder("HTTP/1.1 ");
    head.append(response.status().code).append(' ').append(response.status().reason).append("\r\n");
    headers.forEach((name, value) -> head.append(name).append(": ").append(value).append("\r\n"));
    ByteArrayOutputStream message = new ByteArrayOutputStream();
    message.writeBytes(head.append("\r\n").toString().getBytes(ISO_8859_1));
    if (!reader.isHead()) {
      message.writeBytes(body);
    }
    transmit(message.toByteArray());
  }

  private void transmit(byte[] bytes) throws IOException {
    Deadline deadline = deadlines.after(limits.transferTime(), this::close);
    try {
      socket.getOutputStream().write(bytes);
    } finally {
      deadline.cancel();
    }
  }

  /**
   * Waits for the client to close its end. Closing with unread input would reset the connection,
   * and could discard the last response (RFC 9112, section 9.6).
   */
  void linger() throws IOException {
    socket.shutdownOutput();
    in.limitTo(limits.transferTime());
    in.transferTo(OutputStream.nullOutputStream());
  }

  /** Any thread may call this. */
  void close() {
    IOUtils.closeQuietly(socket);
  }

  /** Limits the total time of many reads, so that a trickle of bytes cannot extend it. */
  private final class TimedInput extends FilterInputStream {

    private OptionalLong dueNanos = OptionalLong.empty();

    TimedInput(InputStream in) {
      super(in);
    }

    void limitTo(Duration time) {
      dueNanos = OptionalLong.of(System.nanoTime() + time.toNanos());
    }

    void removeLimit() {
      dueNanos = OptionalLong.empty();
    }

    @Override
    public int read() throws IOException {
      setTimeout();
      return super.read();
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
      setTimeout();
      return super.read(bytes, offset, length);
    }

    private void setTimeout() throws IOException {
      long leftMs = 0; // no timeout
      if (dueNanos.isPresent()) {
        leftMs = Duration.ofNanos(dueNanos.getAsLong() - System.nanoTime()).toMillis();
        if (leftMs <= 0) {
          throw new SocketTimeoutException();
        }
      }
      socket.setSoTimeout(Math.toIntExact(leftMs));
    }
  }
}
