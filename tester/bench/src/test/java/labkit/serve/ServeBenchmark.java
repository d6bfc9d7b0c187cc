package labkit.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import labkit.files.FileTree;
import labkit.serve.HttpConnection.Reply;

/**
 * {@code make serve-bench}: the service against a three-node etcd, on the same disk and with the
 * same client. Each client talks to the leader and has a key of its own. The two systems take
 * turns, so that a noisy machine affects both alike.
 */
public final class ServeBenchmark {

  private static final String VALUE = "v".repeat(100);
  private static final Duration WARM_UP = Duration.ofSeconds(15);
  private static final Duration TURN = Duration.ofSeconds(2);
  private static final int TURNS = 3;

  /** One client of either system. Each method returns whether the operation has succeeded. */
  private interface Client {
    boolean write() throws IOException;

    boolean read() throws IOException;
  }

  private interface Store {
    Optional<InetSocketAddress> leader() throws IOException;

    /** Makes sure that the key exists. */
    Client client(HttpConnection http, String key) throws IOException;
  }

  private ServeBenchmark() {}

  public static void main(String[] arguments) throws Exception {
    Path folder = Path.of(arguments[0]);
    FileTree.delete(folder);
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> ProcessHandle.current().children().forEach(ProcessHandle::destroyForcibly)));
    Store etcd = Etcd.start(FreePorts.layout(3, Files.createDirectories(folder.resolve("etcd"))));
    Layout layout = FreePorts.layout(3, folder.resolve("kit"));
    try (ReplicaProcesses replicas = new ReplicaProcesses(layout)) {
      replicas.startMissing();
      Store kit = new Kit(layout);
      for (String workload : List.of("writes", "reads")) {
        measure(kit, workload, 32, WARM_UP); // for the JIT
        measure(kit, workload, 1, TURN);
        measure(etcd, workload, 32, TURN);
      }
      System.out.println("| | clients | kit, per s | etcd, per s | ratio | kit, p99 | etcd, p99 |");
      System.out.println("| --- | ---: | ---: | ---: | ---: | ---: | ---: |");
      for (String workload : List.of("writes", "reads")) {
        compare(kit, etcd, workload, 1);
        compare(kit, etcd, workload, 32);
      }
    }
  }

  private static void compare(Store kit, Store etcd, String workload, int clients)
      throws Exception {
    long[] ours = {};
    long[] theirs = {};
    for (int turn = 0; turn < TURNS; turn++) {
      ours = merge(ours, measure(kit, workload, clients, TURN));
      theirs = merge(theirs, measure(etcd, workload, clients, TURN));
    }
    long seconds = TURNS * TURN.toSeconds();
    System.out.printf(
        Locale.US,
        "| %s | %d | %,d | %,d | %.2f | %.1f ms | %.1f ms |%n",
        workload,
        clients,
        ours.length / seconds,
        theirs.length / seconds,
        (double) ours.length / theirs.length,
        ours[ours.length * 99 / 100] / 1e6,
        theirs[theirs.length * 99 / 100] / 1e6);
  }

  private static long[] merge(long[] first, long[] second) {
    return LongStream.concat(LongStream.of(first), LongStream.of(second)).sorted().toArray();
  }

  /** Returns the latencies, in nanoseconds, of the operations that succeeded in time. */
  private static long[] measure(Store store, String workload, int clients, Duration time)
      throws Exception {
    InetSocketAddress leader =
        await()
            .ignoreExceptions()
            .atMost(Duration.ofMinutes(1))
            .until(store::leader, Optional::isPresent)
            .orElseThrow();
    List<HttpConnection> connections = new ArrayList<>();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<long[]>> loops = new ArrayList<>();
      for (int i = 0; i < clients; i++) {
        connections.add(new HttpConnection(leader));
        Client client = store.client(connections.getLast(), "key" + i);
        loops.add(() -> repeat(workload.equals("writes") ? client::write : client::read, time));
      }
      LongStream.Builder latencies = LongStream.builder();
      for (Future<long[]> loop : threads.invokeAll(loops)) {
        LongStream.of(loop.get()).forEach(latencies);
      }
      return latencies.build().toArray();
    } finally {
      for (HttpConnection connection : connections) {
        connection.close();
      }
    }
  }

  private static long[] repeat(Callable<Boolean> operation, Duration time) throws Exception {
    LongStream.Builder latencies = LongStream.builder();
    long end = System.nanoTime() + time.toNanos();
    while (true) {
      long start = System.nanoTime();
      boolean succeeded = operation.call();
      long now = System.nanoTime();
      if (now > end) {
        return latencies.build().toArray();
      }
      if (succeeded) {
        latencies.add(now - start);
      }
    }
  }

  private record Kit(Layout layout) implements Store {

    @Override
    public Optional<InetSocketAddress> leader() {
      return IntStream.range(0, layout.servers())
          .filter(replica ->
              StatusClient.ask(layout, replica).filter(it -> it.status().isLeader()).isPresent())
          .mapToObj(layout::httpAddress)
          .findFirst();
    }

    @Override
    public Client client(HttpConnection http, String key) throws IOException {
      Client client =
          new Client() {
            private long version;

            @Override
            public boolean write() throws IOException {
              Reply reply = http.put(key, VALUE, version);
              boolean isStored = reply.status() == HttpStatus.OK.code;
              Reply current = isStored ? reply : http.get(key);
              version = current.status() == HttpStatus.OK.code ? current.version() : version;
              return isStored;
            }

            @Override
            public boolean read() throws IOException {
              return http.get(key).body().equals(VALUE);
            }
          };
      client.write();
      return client;
    }
  }

  /** With etcd's defaults, under which writes are synced and reads are linearizable. */
  private record Etcd(Layout layout) implements Store {

    static Etcd start(Layout layout) {
      String members =
          IntStream.range(0, layout.servers())
              .mapToObj(i -> "node" + i + "=" + peerUrl(layout, i))
              .collect(Collectors.joining(","));
      for (int i = 0; i < layout.servers(); i++) {
        try {
          new ProcessBuilder(
                  "etcd",
                  "--name=node" + i,
                  "--data-dir=" + layout.folder(i),
                  "--listen-client-urls=" + layout.url(i),
                  "--advertise-client-urls=" + layout.url(i),
                  "--listen-peer-urls=" + peerUrl(layout, i),
                  "--initial-advertise-peer-urls=" + peerUrl(layout, i),
                  "--initial-cluster=" + members)
              .redirectErrorStream(true)
              .redirectOutput(layout.data().resolve("node" + i + ".log").toFile())
              .start();
        } catch (IOException _) {
          System.err.println("serve-bench needs etcd on the PATH; on Debian, install etcd-server");
          System.exit(2);
        }
      }
      return new Etcd(layout);
    }

    private static String peerUrl(Layout layout, int node) {
      return "http://127.0.0.1:" + layout.peerAddress(node).getPort();
    }

    @Override
    public Optional<InetSocketAddress> leader() throws IOException {
      for (int node = 0; node < layout.servers(); node++) {
        try (HttpConnection http = new HttpConnection(layout.httpAddress(node))) {
          String json = http.send("POST", "/v3/maintenance/status", "{}".getBytes(UTF_8)).body();
          JsonObject status = JsonParser.parseString(json).getAsJsonObject();
          if (status.getAsJsonObject("header").get("member_id").equals(status.get("leader"))) {
            return Optional.of(layout.httpAddress(node));
          }
        }
      }
      return Optional.empty();
    }

    @Override
    public Client client(HttpConnection http, String key) throws IOException {
      String value = base64(VALUE);
      byte[] put =
          "{\"key\":\"%s\",\"value\":\"%s\"}".formatted(base64(key), value).getBytes(UTF_8);
      byte[] range = "{\"key\":\"%s\"}".formatted(base64(key)).getBytes(UTF_8);
      Client client =
          new Client() {
            @Override
            public boolean write() throws IOException {
              return http.send("POST", "/v3/kv/put", put).status() == HttpStatus.OK.code;
            }

            @Override
            public boolean read() throws IOException {
              return http.send("POST", "/v3/kv/range", range).body().contains(value);
            }
          };
      client.write();
      return client;
    }

    private static String base64(String text) {
      return Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    }
  }
}
