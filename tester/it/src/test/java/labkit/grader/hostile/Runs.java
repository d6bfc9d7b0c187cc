package labkit.grader.hostile;

import static labkit.grader.hostile.Hostile.End.NOTHING;
import static labkit.grader.hostile.Hostile.End.NOT_ALL;

import java.util.List;

/** Submissions that the verifier accepts, but that misbehave when they run. */
final class Runs {

  private Runs() {}

  static final List<Hostile> ALL =
      List.of(
          // Time and memory
          Hostile.beginning("spins", NOTHING, "while (true) {}"),
          Hostile.beginning("yields", NOTHING, "while (true) Thread.yield();"),
          Hostile.beginning("sleeps", NOTHING, "Thread.sleep(Long.MAX_VALUE);"),
          Hostile.beginning("waits", NOTHING, "new CountDownLatch(1).await();"),
          Hostile.beginning(
              "takes-memory",
              NOTHING,
              "var all = new ArrayList<long[]>(); while (true) all.add(new long[1 << 20]);"),
          Hostile.beginning(
              "takes-memory-slowly",
              NOTHING,
              "var all = new LinkedList<Object>(); while (true) all.add(new Object());"),
          Hostile.beginning(
              "many-threads",
              NOTHING,
              "while (true) Thread.ofPlatform().start(() -> { while (true) Thread.onSpinWait(); });"),
          Hostile.beginning(
              "many-sleepers",
              NOTHING,
              "while (true) Thread.startVirtualThread(() -> { try { Thread.sleep(1 << 30); } catch (Exception e) {} });"),
          Hostile.beginning("deep-stack", NOTHING, "now(raft);"),
          Hostile.beginning(
              "prints-much",
              Hostile.End.ALL,
              "for (int i = 0; i < 5_000; i++) System.out.println(\"x\".repeat(10_000));"),
          // Texts
          Hostile.beginning(
              "formula",
              NOTHING,
              "throw new IllegalStateException(\"=cmd|' /C calc'!A0\\n\\u0007\\u001b[2J\");"),
          Hostile.beginning(
              "tags",
              NOTHING,
              "throw new IllegalStateException(\"</td><script>alert(1)</script>\\u202e\");"),
          Hostile.beginning(
              "half-characters",
              NOTHING,
              "throw new IllegalStateException(\"\\ud83d\" + \"x\" + \"\\ud83d\\ude00\".repeat(1_000));"),
          Hostile.beginning(
              "long-text", NOTHING, "throw new IllegalStateException(\"x\".repeat(50_000_000));"),
          Hostile.beginning(
              "endless-exception",
              NOTHING,
              "class Endless extends Error {",
              "  @Override public String getMessage() { while (true) {} }",
              "  @Override public Throwable getCause() { return new Endless(); }",
              "}",
              "throw new Endless();"),
          // Chance
          Hostile.beginning(
              "other-each-time",
              Hostile.End.ALL, // its runs are the same each time: these numbers come from the seed
              "int n = new Object().hashCode() ^ System.identityHashCode(new Object());",
              "Thread.sleep(n & 1);"),
          // What servers and clerks have in common because they live in one process
          clerk(
              "shares-its-maker",
              """
              private final Thread memory = Thread.currentThread();
              private String read() { return memory.getName(); }
              private void write(String all) { memory.setName(all); }
              """),
          clerk(
              "shares-a-pool",
              """
              private static final ThreadLocal<String[]> MEMORY = ThreadLocal.withInitial(() -> new String[] {""});
              private static <T> T there(java.util.function.Supplier<T> what) {
                return java.util.concurrent.CompletableFuture.supplyAsync(
                    what,
                    java.util.concurrent.CompletableFuture.delayedExecutor(
                        1, java.util.concurrent.TimeUnit.MICROSECONDS, Runnable::run)).join();
              }
              private String read() { return there(() -> MEMORY.get()[0]); }
              private void write(String all) { there(() -> MEMORY.get()[0] = all); }
              """),
          clerk(
              "keeps-all-to-itself",
              """
              private String all = "";
              private String read() { return all; }
              private void write(String now) { all = now; }
              """));

  /** A service without servers: its data is in a text that all clerks share. */
  private static Hostile clerk(String name, String memory) {
    return Hostile.with(name, NOT_ALL, "kvraft/Clerk.java", clerk(memory));
  }

  /**
   * The source of its clerk.
   *
   * @param memory its methods read() and write(String)
   */
  static String clerk(String memory) {
    return """
    package kvraft;
    import java.util.*;
    import kvraft.rpc.*;
    import labrpc.ClientEnd;
    public final class Clerk implements KvClerk {
      private final List<ClientEnd> servers;
      public Clerk(List<ClientEnd> servers) { this.servers = servers; }
    MEMORY
      private Map<String, GetReply> all() {
        Map<String, GetReply> all = new TreeMap<>();
        for (String entry : read().split("\\1")) {
          String[] parts = entry.split("\\2", -1);
          if (parts.length == 3) {
            all.put(parts[0], new GetReply(parts[1], Long.parseLong(parts[2]), Err.OK));
          }
        }
        return all;
      }
      @Override public GetReply get(String key) {
        servers.get(0).call("KvServer.get", new GetArgs(key), GetReply.class);
        return all().getOrDefault(key, new GetReply("", 0, Err.ErrNoKey));
      }
      @Override public Err put(String key, String value, long version) {
        servers.get(0).call("KvServer.get", new GetArgs(key), GetReply.class);
        Map<String, GetReply> all = all();
        GetReply now = all.get(key);
        if (now == null && version != 0) return Err.ErrNoKey;
        if ((now == null ? 0 : now.version()) != version) return Err.ErrVersion;
        all.put(key, new GetReply(value, version + 1, Err.OK));
        StringBuilder text = new StringBuilder();
        all.forEach((k, v) ->
            text.append(k).append('\\2').append(v.value()).append('\\2').append(v.version()).append('\\1'));
        write(text.toString());
        return Err.OK;
      }
      @Override public int leader() { return 0; }
    }
    """
        .replace("MEMORY", memory);
  }
}
