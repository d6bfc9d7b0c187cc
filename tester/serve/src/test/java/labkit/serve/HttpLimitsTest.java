package labkit.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import kvraft.rpc.GetArgs;
import kvraft.rpc.PutArgs;
import labkit.serve.HttpApi.Limits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a client sees at each limit on connections. A test lowers only the limit that it needs. */
class HttpLimitsTest {

  private static final Duration SHORT = Duration.ofMillis(200);
  private static final Duration LONG = Duration.ofMinutes(5);
  private static final String PUT = "PUT /kv/k HTTP/1.1\r\nHost: localhost\r\n";

  private final Layout layout;
  private final List<Closeable> opened = new ArrayList<>();
  private final List<FakeSolution.Server> servers = new ArrayList<>();

  HttpLimitsTest(@TempDir Path data) {
    layout = FreePorts.layout(1, data);
  }

  private void start(Limits limits) throws ServeException {
    Replica.Solution solution =
        new Replica.Solution(
            (peers, _, persister, _) -> {
              servers.add(new FakeSolution.Server(peers, persister));
              return servers.getLast();
            },
            ends -> new FakeSolution.Clerk(ends, Set.of()),
            "");
    opened.add(Replica.start(layout, 0, solution, new VolatileStorage(), limits, _ -> {}));
  }

  private HttpConnection connect() throws IOException {
    HttpConnection connection = new HttpConnection(layout.httpAddress(0));
    opened.add(connection);
    return connection;
  }

  @AfterEach
  void stop() throws IOException {
    for (Closeable resource : opened.reversed()) {
      resource.close();
    }
  }

  private void assertEndsWithoutExecuting(HttpConnection http, int status) throws IOException {
    assertThat(http.readToEnd()).startsWith("HTTP/1.1 " + status).contains("Connection: close");
    assertThat(servers.getFirst().get(new GetArgs("k")).version()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PU",
        PUT,
        PUT + "Content-Length: 3\r\n\r\nne",
        PUT + "Transfer-Encoding: chunked\r\n\r\n3\r\nnew\r\n"
      })
  void stalledRequestTimesOut(String start) throws Exception {
    start(new Limits(1, LONG, SHORT));
    HttpConnection http = connect();
    http.write(start);
    assertEndsWithoutExecuting(http, 408);
  }

  @Test
  void tricklingDoesNotExtendTheTime() throws Exception {
    start(new Limits(1, LONG, SHORT));
    HttpConnection http = connect();
    http.write(PUT + "Cookie: ");
    await()
        .pollInterval(SHORT.dividedBy(10))
        .until(() -> {
          http.write("x");
          return http.hasInput();
        });
    assertThat(http.readReply("PUT").status()).isEqualTo(408);
  }

  @Test
  void idleConnectionTimesOut() throws Exception {
    start(new Limits(1, SHORT, LONG));
    assertEndsWithoutExecuting(connect(), 408);
  }

  @Test
  void turnsAwayExcessConnectionsUntilOneCloses() throws Exception {
    start(new Limits(1, LONG, LONG));
    HttpConnection first = connect();
    assertThat(first.get("k").status()).isEqualTo(404);

    HttpConnection sending = connect();
    sending.write(PUT + "Content-Length: 8388608\r\n\r\n" + "x".repeat(8 << 20));
    assertEndsWithoutExecuting(sending, 503);
    // The replica is still waiting for that one to close, so it does not wait for this one.
    assertThat(connect().readReply("GET").headers()).containsEntry("retry-after", "1");

    first.close();
    await().ignoreExceptions().until(() -> connect().get("k").status() == 404);
  }

  @Test
  void disconnectsAClientThatStopsReading() throws Exception {
    start(new Limits(1, LONG, SHORT));
    servers.getFirst().put(new PutArgs("k", "x".repeat(Request.MAX_VALUE_BYTES), 0));
    HttpConnection deaf = connect();
    deaf.write("GET /kv/k HTTP/1.1\r\nHost: localhost\r\n\r\n".repeat(500));
    await().until(deaf::hasInput);
    await().ignoreExceptions().until(() -> connect().get("other").status() == 404);
    assertThatThrownBy(
            () -> {
              for (int reply = 0; reply < 500; reply++) {
                deaf.readReply("GET");
              }
            })
        .isInstanceOf(IOException.class);
  }
}
