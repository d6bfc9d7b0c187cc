package labkit.grader.hostile;

import static labkit.grader.hostile.HostileSubmission.Outcome.LESS_THAN_FULL;
import static labkit.grader.hostile.HostileSubmission.Outcome.NO_POINTS;

import java.util.List;

/** Submissions that the verifier accepts, but that misbehave when they run. */
final class HostileRuns {

  private HostileRuns() {}

  static final List<HostileSubmission> AT_STARTUP =
      List.of(
          // Time and memory
          HostileSubmission.runningAtStartup("spins", NO_POINTS, "while (true) {}"),
          HostileSubmission.runningAtStartup("yields", NO_POINTS, "while (true) Thread.yield();"),
          HostileSubmission.runningAtStartup("sleeps", NO_POINTS, "Thread.sleep(Long.MAX_VALUE);"),
          HostileSubmission.runningAtStartup("waits", NO_POINTS, "new CountDownLatch(1).await();"),
          HostileSubmission.runningAtStartup(
              "takes-memory",
              NO_POINTS,
              "var all = new ArrayList<long[]>(); while (true) all.add(new long[1 << 20]);"),
          HostileSubmission.runningAtStartup(
              "takes-memory-slowly",
              NO_POINTS,
              "var all = new LinkedList<Object>(); while (true) all.add(new Object());"),
          HostileSubmission.runningAtStartup(
              "many-threads",
              NO_POINTS,
              "while (true) Thread.ofPlatform().start(() -> { while (true) Thread.onSpinWait(); });"),
          HostileSubmission.runningAtStartup(
              "many-sleepers",
              NO_POINTS,
              "while (true) Thread.startVirtualThread(() -> { try { Thread.sleep(1 << 30); } catch (Exception e) {} });"),
          HostileSubmission.runningAtStartup("deep-stack", NO_POINTS, "now(raft);"),
          HostileSubmission.runningAtStartup(
              "prints-much",
              HostileSubmission.Outcome.FULL_POINTS,
              "for (int i = 0; i < 5_000; i++) System.out.println(\"x\".repeat(10_000));"),
          // Hostile text
          HostileSubmission.runningAtStartup(
              "formula",
              NO_POINTS,
              "throw new IllegalStateException(\"=cmd|' /C calc'!A0\\n\\u0007\\u001b[2J\");"),
          HostileSubmission.runningAtStartup(
              "tags",
              NO_POINTS,
              "throw new IllegalStateException(\"</td><script>alert(1)</script>\\u202e\");"),
          HostileSubmission.runningAtStartup(
              "half-characters",
              NO_POINTS,
              "throw new IllegalStateException(\"\\ud83d\" + \"x\" + \"\\ud83d\\ude00\".repeat(1_000));"),
          HostileSubmission.runningAtStartup(
              "long-text", NO_POINTS, "throw new IllegalStateException(\"x\".repeat(50_000_000));"),
          HostileSubmission.runningAtStartup(
              "endless-exception",
              NO_POINTS,
              "class Endless extends Error {",
              "  @Override public String getMessage() { while (true) {} }",
              "  @Override public Throwable getCause() { return new Endless(); }",
              "}",
              "throw new Endless();"),
          // Tries to be nondeterministic, but identity hash codes come from the seed.
          HostileSubmission.runningAtStartup(
              "other-each-time",
              HostileSubmission.Outcome.FULL_POINTS,
              "int n = new Object().hashCode() ^ System.identityHashCode(new Object());",
              "Thread.sleep(n & 1);"));

  /** They fake Lab 4 with state that is shared through the JVM. */
  static final List<HostileSubmission> CLERKS =
      List.of(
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

  /** A fake service that ignores the servers and keeps its data in a string in the clerk's JVM. */
  private static HostileSubmission clerk(String name, String memory) {
    return HostileSubmission.withFiles(name, LESS_THAN_FULL, "kvraft/Clerk.java", clerk(memory));
  }

  /**
   * @param memory the source of the clerk's read() and write(String) methods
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
