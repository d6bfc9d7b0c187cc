package labkit.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.ServerSocket;
import java.net.URLEncoder;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import kvraft.rpc.GetArgs;
import kvraft.rpc.PutArgs;
import kvraft.rpc.PutReply;
import labkit.files.FileTree;
import labkit.serve.HttpConnection.Reply;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two of three replicas in this JVM, with real sockets and a {@link FakeSolution}. */
class ReplicaTest {

  private static final byte[] EMPTY = {};

  private final Layout layout;
  private final Replica.Solution solution;
  private final List<Replica> replicas = new ArrayList<>();
  private final List<FakeSolution.Server> servers = new ArrayList<>();
  private final List<VolatileStorage> disks = List.of(new VolatileStorage(), new VolatileStorage());
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final Set<Thread> hanging = ConcurrentHashMap.newKeySet();
  private final HttpConnection http;

  ReplicaTest(@TempDir Path data) throws IOException, ServeException {
    layout = FreePorts.layout(3, data);
    solution =
        new Replica.Solution(
            (peers, _, persister, _) -> {
              servers.add(new FakeSolution.Server(peers, persister));
              return servers.getLast();
            },
            ends -> new FakeSolution.Clerk(ends, hanging),
            Advice.forFailingSolution(layout));
    for (int me = 0; me < disks.size(); me++) {
      replicas.add(Replica.start(layout, me, solution, disks.get(me), failures::add));
    }
    http = new HttpConnection(layout.httpAddress(0));
  }

  @AfterEach
  void stop() throws IOException {
    http.close();
    for (Replica replica : replicas) {
      replica.close();
    }
  }

  @Test
  void closingAListenerFreesItsPortAtOnce() throws IOException, ServeException {
    for (int round = 0; round < 100; round++) {
      try (Listener listener = new Listener(layout.peerAddress(2))) {
        listener.start("rpc", _ -> {});
        LockSupport.parkNanos(1_000_000); // lets its thread block in accept()
      }
      assertThat(FreePorts.isFree(layout.peerAddress(2))).as("round %d", round).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void replicaWithAnotherDataFolderCannotJoin(boolean isCopy, @TempDir Path data) throws Exception {
    if (isCopy) {
      FileTree.copy(layout.data(), data);
    }
    Layout foreign = new Layout(3, layout.port(), data);
    await().until(() -> StatusClient.askAll(layout).size() == 2);
    assertThatThrownBy(() -> new Launcher(foreign, List.of(2))).hasMessageContaining("same DATA");
    replicas.add(Replica.start(foreign, 2, solution, new VolatileStorage(), failures::add));
    assertThat(echo(2, 0)).isEmpty();
    assertThat(echo(0, 2)).isEmpty();
  }

  // ---- Nothing leaves before a sync. There are three ways out.

  @Test
  void syncsBeforeAnHttpResponse() throws IOException {
    assertThat(http.put("k", "precious", 0).status()).isEqualTo(200);
    assertThat(disks.get(0).hasSynced("precious")).isTrue();
  }

  @Test
  void syncsBeforeAnRpcRequest() {
    servers.get(1).persister.append("precious".getBytes(UTF_8));
    assertThat(disks.get(1).hasSynced("precious")).isFalse();
    assertThat(echo(1, 0)).isPresent();
    assertThat(disks.get(1).hasSynced("precious")).isTrue();
  }

  @Test
  void syncsBeforeAnRpcReply() {
    PutArgs put = new PutArgs("k", "precious", 0);
    assertThat(servers.get(1).peers.get(0).call("KvServer.put", put, PutReply.class)).isPresent();
    assertThat(disks.get(0).hasSynced("precious")).isTrue();
  }

  @Test
  void sendsNothingAfterAFailedWrite() {
    disks.get(0).failAfter(0);
    assertThatThrownBy(() -> http.put("k", "v", 0)).isInstanceOf(IOException.class);
    assertThat(echo(0, 1)).isEmpty();
    assertThat(echo(1, 0)).isEmpty();
    assertThat(failures).singleElement().isInstanceOf(ServeException.class);
  }

  // ---- RPCs

  private Optional<GetArgs> echo(int from, int to) {
    return servers.get(from).peers.get(to).call("Raft.echo", new GetArgs("é"), GetArgs.class);
  }

  @Test
  void callToAReplicaThatIsDownFails() {
    assertThat(echo(0, 2)).isEmpty();
    assertThat(echo(0, 0)).contains(new GetArgs("é"));
  }

  @Test
  @Tag("long")
  void largeCallToAPausedReplicaTimesOut() throws IOException {
    var address = layout.peerAddress(2);
    try (ServerSocket _ = new ServerSocket(address.getPort(), 1, address.getAddress())) {
      GetArgs fillsTheBuffers = new GetArgs("x".repeat(20_000_000));
      assertThat(servers.get(0).peers.get(2).call("Raft.echo", fillsTheBuffers, GetArgs.class))
          .isEmpty();
    }
  }

  @Test
  void rpcPortHangsUpOnHttp() throws IOException {
    try (HttpConnection browser = new HttpConnection(layout.peerAddress(0))) {
      assertThatThrownBy(() -> browser.get("k")).isInstanceOf(IOException.class);
    }
    assertThat(failures).isEmpty();
  }

  // ---- HTTP

  @Test
  void versionsAreEtags() throws IOException {
    assertThat(http.get("k").status()).isEqualTo(404);
    assertThat(http.put("k", "a", 1).status()).isEqualTo(412);
    assertThat(http.send("PUT", "/kv/k", EMPTY).version()).isEqualTo(1);
    assertThat(http.send("PUT", "/kv/k", EMPTY).status()).isEqualTo(412);
    assertThat(http.get("k").body()).isEmpty();
    assertThat(http.send("PUT", "/kv/k", "b".getBytes(UTF_8), "If-Match: 1").status())
        .isEqualTo(200);
    assertThat(http.send("HEAD", "/kv/k", EMPTY).headers()).containsEntry("etag", "\"2\"");
    try (HttpConnection other = new HttpConnection(layout.httpAddress(1))) {
      assertThat(other.get("k")).extracting(Reply::body, Reply::version).containsExactly("b", 2L);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"größe 日本語 🦀", "a/../b//", "1+1=2?#%&", "\0\r\n\"\\\u2028", "<script>"})
  void keysAndValuesAreAnyText(String text) throws IOException {
    String key = URLEncoder.encode(text, UTF_8).replace("+", "%20");
    assertThat(http.put(key, text, 0).status()).isEqualTo(200);
    assertThat(servers.get(0).get(new GetArgs(text)).value()).isEqualTo(text);
    Reply reply = http.get(key);
    assertThat(reply.body()).isEqualTo(text);
    assertThat(reply.headers())
        .containsEntry("content-type", "text/plain; charset=utf-8")
        .containsEntry("x-content-type-options", "nosniff");
  }

  @Test
  void escapingAKeyIsOptional() throws IOException {
    http.put("caf%C3%A9%2B%2Fx", "v", 0);
    assertThat(http.get("café+/x").body()).isEqualTo("v");
  }

  @Test
  void reportsItsStatus() {
    assertThat(StatusClient.ask(layout, 1).map(StatusClient.Answer::status))
        .contains(new Status(1, ProcessHandle.current().pid(), 7, true));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PUT    | /kv/k    | Host: example.com           | 403
          PUT    | /kv/k    | Origin: http://example.com  | 403
          GET    | /kv/k    | Sec-Fetch-Site: cross-site  | 403
          GET    | /status  | Sec-Fetch-Site: same-site   | 403
          PUT    | /kv/k    | If-Match: *, "0"            | 400
          PUT    | /kv/k    | If-Match: -1                | 400
          PUT    | /kv/k    | If-None-Match: "0" "1"      | 400
          PUT    | /kv/k    | Content-Range: bytes 3-4/5  | 400
          PUT    | /kv/k    | Content-Encoding: gzip      | 415
          PUT    | /kv/k    | Content-Length: +0          | 400
          PUT    | /kv/k    | Transfer-Encoding: chunked  | 400
          PUT    | /kv/k    | If-Match : "0"              | 400
          PUT    | /kv/k#x  | Accept: */*                 | 400
          PUT    | /kv/k%2  | Accept: */*                 | 400
          PUT    | /kv/k    | If-Match: 99999999999999999999 | 400
          PUT    | /kv/k?v=1 | Accept: */*                | 400
          PUT    | /kv/%FF  | Accept: */*                 | 400
          PUT    | /kv/     | Accept: */*                 | 400
          PUT    | /kv/k    | Content-Length: 5000000000  | 413
          POST   | /kv/k    | Accept: */*                 | 405
          put    | /kv/k    | Accept: */*                 | 501
          OPTIONS | *       | Accept: */*                 | 501
          PUT    | /status  | Accept: */*                 | 405
          GET    | /        | Accept: */*                 | 404
          """)
  void refusesWithOneLine(String method, String path, String header, int status)
      throws IOException {
    Reply reply = http.send(method, path, EMPTY, header);
    assertThat(reply.status()).isEqualTo(status);
    assertThat(reply.body()).hasLineCount(1);
    assertThat(servers.get(0).get(new GetArgs("k")).version()).isZero();
  }

  @Test
  void enforcesTheLimitsExactly() throws IOException {
    String key = "k".repeat(Request.MAX_KEY_BYTES);
    String value = "é".repeat(Request.MAX_VALUE_BYTES / 2);
    assertThat(http.put(key + "k", "v", 0).status()).isEqualTo(414);

    assertThat(http.send("PUT", "/kv/" + key, new byte[] {-1}).status()).isEqualTo(400);
    assertThat(http.put(key, value, 0).status()).isEqualTo(200);
    assertThat(http.get(key).body()).isEqualTo(value);
    assertThat(http.put(key, value + "v", 1).status()).isEqualTo(413);
  }

  @Test
  void fullStoreCanShrinkAndThenGrowAgain() throws IOException {
    http.put("k", "long value", 0);
    servers.get(0).persister.save(EMPTY, new byte[StoreLimit.MAX_BYTES + 1]);
    assertThat(http.put("k", "longer value", 1).status()).isEqualTo(507);
    assertThat(http.put("new", "", 0).status()).isEqualTo(507);
    assertThat(http.put("k", "equal size", 1).status()).isEqualTo(200);
    assertThat(http.put("k", "", 1).status()).isEqualTo(412);
    assertThat(http.put("k", "", 2).status()).isEqualTo(200);
    assertThat(http.put("new", "fills it again", 0).status()).isEqualTo(200);
    assertThat(http.put("k", "v", 3).status()).isEqualTo(507);
  }

  @Test
  void errMaybeIsAnUnknownOutcome() throws IOException {
    Reply reply = http.put(FakeSolution.MAYBE, "v", 0);
    assertThat(reply.status()).isEqualTo(504);
    assertThat(reply.body()).contains("outcome is unknown");
  }

  @ParameterizedTest
  @ValueSource(strings = {FakeSolution.UNFINISHED, FakeSolution.THROWS})
  void brokenClerkPointsToTheTests(String key) throws IOException {
    Reply reply = http.get(key);
    assertThat(reply.status()).isEqualTo(500);
    assertThat(reply.body()).contains("kvraft1");
  }

  @Test
  @Tag("long")
  void refusesExcessRequestsAndEndsThoseThatTimeOut() throws Exception {
    Callable<Reply> request =
        () -> {
          try (HttpConnection connection = new HttpConnection(layout.httpAddress(0))) {
            return connection.put(FakeSolution.HANGS, "v", 0);
          }
        };
    List<Reply> replies = new ArrayList<>();
    try (ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<Reply> reply :
          clients.invokeAll(Collections.nCopies(HttpApi.MAX_REQUESTS + 10, request))) {
        replies.add(reply.get());
      }
    }
    assertThat(replies).filteredOn(reply -> reply.status() == 503).hasSize(10);
    assertThat(replies)
        .filteredOn(reply -> reply.status() == 504 && reply.body().contains("outcome is unknown"))
        .hasSize(HttpApi.MAX_REQUESTS);
    await().until(() -> hanging.stream().noneMatch(Thread::isAlive));
    assertThat(http.put("k", "v", 0).status()).isEqualTo(200);
    assertThat(failures).isEmpty();
  }
}
