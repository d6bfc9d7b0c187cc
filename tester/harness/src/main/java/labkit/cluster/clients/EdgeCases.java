package labkit.cluster.clients;

import static labkit.cluster.Expect.expect;
import static labkit.cluster.clients.RecordedStore.quoted;
import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.List;
import java.util.function.IntConsumer;
import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import labkit.cluster.ServerGroup;
import labkit.cluster.TestRun;
import org.apiguardian.api.API;

/**
 * The special keys, values, versions and size limits that Lab 4's assignment allows. Lab 5 makes
 * the same promises, so the tests of both labs run these cases. Check the history afterward, which
 * judges the results of the Puts.
 */
@API(status = MAINTAINED)
public final class EdgeCases {

  /** Breaks a snapshot format that joins keys and values with a separator and then splits on it. */
  public static final String ANY_TEXT =
      "a b, c: \"d\"; e=f|g/h\\i\n{j} [k] \t%s\u0085\u00e4 \ud83d\ude00";

  /** Versions are longs. This one becomes 0 if it is truncated to an int. */
  public static final long LARGE_VERSION = 1L << 32;

  /** Lab 4's most lenient bound on a Raft state is this many times its {@code maxRaftState}. */
  @API(status = INTERNAL)
  public static final int ALLOWED_FACTOR = 8;

  /** A lower {@code maxRaftState} counts as this one. */
  @API(status = INTERNAL)
  public static final int SMALLEST_CHECKED_LIMIT = 1000;

  private record Entry(String key, String value) {}

  private static final List<Entry> ENTRIES =
      List.of(
          new Entry("", "the empty key"),
          new Entry("the empty value", ""),
          new Entry(" ", " "),
          new Entry("null", "null"),
          new Entry("NULL", "\0\1\r\n"),
          new Entry(ANY_TEXT + " again", ANY_TEXT));

  /** Some string encodings are limited to 65,535 bytes. */
  private static final Entry LONG = new Entry("a long value", "long ".repeat(14_000));

  /** Snapshots are turned off, and on again, from both ends of the assignment's range. */
  private static final List<Integer> LIMITS = List.of(300, -1, 20_000, -1, 1000);

  /** A limit that is large enough for any service to stay within twice its size. */
  private static final int ROOMY_LIMIT = 4000;

  /** Enough to exceed twice ROOMY_LIMIT, even with entries of 70 bytes. */
  private static final int GETS_TO_OVERSHOOT = 120;

  private static final int GETS_TO_FILL_LOG = 30;
  private static final Duration TRIM_TIME = Duration.ofSeconds(5);

  private final RecordedStore clerk;
  private long version;

  /** No other client may write these keys. */
  public EdgeCases(RecordedStore clerk) {
    this.clerk = clerk;
  }

  /** Creates or overwrites each key, and reads it back. */
  public void write() {
    if (version == 0) {
      clerk.put(LONG.key, LONG.value, 0);
    }
    for (Entry entry : ENTRIES) {
      clerk.put(entry.key, "rejected", LARGE_VERSION + version);
      clerk.put(entry.key, entry.value, version);
    }
    version++;
    check();
  }

  /** Checks that each key still has what {@link #write} stored. */
  public void check() {
    check(LONG, 1);
    ENTRIES.forEach(entry -> check(entry, version));
  }

  private void check(Entry entry, long expectedVersion) {
    GetReply expected = new GetReply(entry.value, expectedVersion, Err.OK);
    GetReply found = clerk.get(entry.key);
    expect(
        found.equals(expected),
        "Get(%s): expected %s, got %s",
        quoted(entry.key),
        RecordedStore.shown(expected),
        RecordedStore.shown(found));
  }

  /**
   * Restarts the servers with one {@code maxRaftState} after another. Each time, they must keep
   * what was written, and obey the new limit.
   *
   * @param changeLimit sets the limit for the servers that start from then on
   */
  public void checkRestarts(ServerGroup servers, IntConsumer changeLimit)
      throws InterruptedException {
    TestRun run = TestRun.current();
    for (int limit : LIMITS) {
      run.step("restarting all servers with a maxRaftState of " + limit);
      run.prefixFailures("after a restart with a maxRaftState of %d, ".formatted(limit));
      servers.crashAll();
      changeLimit.accept(limit);
      servers.startAll();
      check();
      write();
      if (limit > 0) {
        checkLogsTrimmed(servers, Math.max(limit, SMALLEST_CHECKED_LIMIT));
      }
    }
    run.prefixFailures("");
    servers.crashAll();
    changeLimit.accept(ROOMY_LIMIT);
    servers.startAll();
    checkOvershoot(servers);
  }

  /** A single check could come just after a snapshot, and miss how far the log had grown. */
  private void checkOvershoot(ServerGroup servers) throws InterruptedException {
    for (int i = 0; i < GETS_TO_OVERSHOOT; i++) {
      clerk.get("no such key");
      expectTrimmed(servers, 2, ROOMY_LIMIT);
    }
  }

  private void checkLogsTrimmed(ServerGroup servers, int limit) throws InterruptedException {
    for (int i = 0; i < GETS_TO_FILL_LOG; i++) {
      clerk.get("no such key");
    }
    expectTrimmed(servers, ALLOWED_FACTOR, limit);
  }

  private static void expectTrimmed(ServerGroup servers, int factor, int limit)
      throws InterruptedException {
    expect(
        Await.until(TRIM_TIME, () -> servers.raftStateSize() <= factor * limit),
        "logs were not trimmed (%d > %d * %d)",
        servers.raftStateSize(),
        factor,
        limit);
  }
}
