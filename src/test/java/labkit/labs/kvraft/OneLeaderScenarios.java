package labkit.labs.kvraft;

import static labkit.cluster.clients.EdgeCases.ANY_TEXT;
import static labkit.cluster.clients.EdgeCases.LARGE_VERSION;

import java.util.List;
import kvraft.KvClerk;
import kvraft.KvService;
import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import labkit.cluster.CheckFailedError;
import labkit.cluster.Cluster.Net;
import labkit.cluster.clients.EdgeCases;
import labkit.cluster.clients.ManyClerks;

/**
 * Scenarios for a single client of an otherwise idle service. As long as the leader does not
 * change, each operation has exactly one correct result.
 */
public final class OneLeaderScenarios {

  private static final int TRIES = 50;

  /** Some string encodings are limited to 65,535 bytes. */
  private static final String LONG_TEXT = "long ".repeat(20_000);

  /** Larger than a typical chunk, in case a solution sends data in chunks. */
  private static final String HUGE_TEXT = "huge ".repeat(30_000);

  /** The leader has changed, so an operation may have been executed twice. */
  private static final class NewLeaderException extends Exception {

    private static final long serialVersionUID = 1;
  }

  private final KvCluster kv;
  private final RelayedClerk clerk;
  private final int term;

  /** Gives each attempt its own keys. */
  private final String prefix;

  private OneLeaderScenarios(KvCluster kv, RelayedClerk clerk, int attempt) {
    this.kv = kv;
    this.clerk = clerk;
    clerk.recorded().get("which server leads"); // so that the next request goes to the leader
    term = kv.term();
    prefix = attempt + "-";
  }

  public static void checkVersions(
      KvService.Factory servers, KvClerk.Factory clerks, int maxRaftState, String title)
      throws InterruptedException {
    KvCluster kv = new KvCluster(servers, clerks, 3, Net.RELIABLE, maxRaftState);
    kv.begin(title);
    tryAll(kv, OneLeaderScenarios::checkVersions);
    new EdgeCases(kv.makeClerk()).write();
    if (kv.isSimulated()) { // otherwise each clerk may need a JVM
      ManyClerks.write(kv::makeClerk);
    }
    kv.checkHistory();
    kv.end();
  }

  public static void checkVersionsAfterSnapshots(
      KvService.Factory servers, KvClerk.Factory clerks, int maxRaftState, String title)
      throws InterruptedException {
    KvCluster kv = new KvCluster(servers, clerks, 3, Net.RELIABLE, maxRaftState);
    kv.begin(title);
    tryAll(kv, OneLeaderScenarios::fill);
    kv.restartAll();
    tryAll(kv, OneLeaderScenarios::checkFilled);
    EdgeCases edgeCases = new EdgeCases(kv.makeClerk());
    edgeCases.write();
    if (kv.isSimulated()) { // in the grader's audit, every restart would start a JVM
      edgeCases.checkRestarts(kv.servers(), kv::changeMaxRaftState);
    }
    kv.checkHistory();
    kv.end();
  }

  public static void checkExtremes(
      KvService.Factory servers, KvClerk.Factory clerks, int maxRaftState, String title)
      throws InterruptedException {
    KvCluster kv = new KvCluster(servers, clerks, 3, Net.RELIABLE, maxRaftState);
    kv.begin(title);
    snapshotAfter(kv, OneLeaderScenarios::fillLog, OneLeaderScenarios::checkEmpty);
    snapshotAfter(kv, OneLeaderScenarios::putHuge, OneLeaderScenarios::checkHuge);
    kv.end();
  }

  /**
   * Runs a scenario while one server is down, so that the server needs a snapshot to catch up. Then
   * checks the state with each pair of servers, and again after all of them restart.
   */
  private static void snapshotAfter(KvCluster kv, Scenario scenario, Scenario check)
      throws InterruptedException {
    int late = kv.random().nextInt(kv.servers().size());
    kv.crash(late);
    tryAll(kv, scenario);
    kv.restart(late);
    for (int away : kv.allServers()) {
      kv.crash(away);
      tryAll(kv, check);
      kv.restart(away);
    }
    kv.restartAll();
    tryAll(kv, check);
  }

  @FunctionalInterface
  private interface Scenario {
    void run(OneLeaderScenarios leader) throws NewLeaderException;
  }

  /** Repeats a scenario until it completes without a change of leader. */
  private static void tryAll(KvCluster kv, Scenario scenario) throws InterruptedException {
    RelayedClerk clerk = RelayedClerk.make(kv);
    kv.asksForAnswers();
    for (int attempt = 0; attempt < TRIES; attempt++) {
      try {
        scenario.run(new OneLeaderScenarios(kv, clerk, attempt));
        return;
      } catch (NewLeaderException _) {
        Thread.sleep(100);
      }
    }
    throw CheckFailedError.fatal(
        "the leader changed %d times, although all servers were connected", TRIES);
  }

  // ---- scenarios

  private void checkVersions() throws NewLeaderException {
    // A Put that should be rejected uses a version that its key never reaches. Otherwise a clerk
    // that hedges its requests could leave a duplicate in flight that succeeds later.
    String missing = prefix + "missing";
    get(missing, Err.ErrNoKey, "", 0);
    // Only version 0 creates a key.
    put(missing, "early", 3, Err.ErrNoKey);
    put(missing, "early", 1, Err.ErrNoKey);
    put(missing, "early", LARGE_VERSION, Err.ErrNoKey);
    get(missing, Err.ErrNoKey, "", 0);
    String once = prefix + "once";
    put(once, "one", 0, Err.OK);
    get(once, Err.OK, "one", 1);
    // A repeated Put no longer matches the key's version, and changes nothing.
    put(once, "one", 0, Err.ErrVersion);
    put(once, "late", 2, Err.ErrVersion);
    put(once, "late", 7, Err.ErrVersion);
    put(once, "late", LARGE_VERSION + 1, Err.ErrVersion);
    get(once, Err.OK, "one", 1);
    String key = prefix + "a";
    put(key, "one", 0, Err.OK);
    put(key, "two", 1, Err.OK);
    put(key, "two", 1, Err.ErrVersion);
    get(key, Err.OK, "two", 2);
    // Writing the same value again still increments the version.
    put(key, "two", 2, Err.OK);
    get(key, Err.OK, "two", 3);
    // Each key has its own version, and the empty string gets no special treatment.
    String other = prefix + "b";
    get(other, Err.ErrNoKey, "", 0);
    put(other, "", 3, Err.ErrNoKey);
    put(other, "", 0, Err.OK);
    get(other, Err.OK, "", 1);
    get(prefix + "A", Err.ErrNoKey, "", 0);
    get(key, Err.OK, "two", 3);
    put(prefix + ANY_TEXT, ANY_TEXT, 0, Err.OK);
    get(prefix + ANY_TEXT, Err.OK, ANY_TEXT, 1);
  }

  private static String keyOf(int i) {
    return "key-" + i;
  }

  /** Brings each key to a different version, then writes enough to force a snapshot. */
  private void fill() throws NewLeaderException {
    for (int i = 1; i <= 5; i++) {
      long have = versionOf(keyOf(i));
      for (long version = have; version < i; version++) {
        put(keyOf(i), "value-" + version, version, Err.OK);
      }
    }
    putOnce(ANY_TEXT, ANY_TEXT);
    putOnce("empty", "");
    putOnce("long", LONG_TEXT);
    for (int i = 0; i < 40; i++) {
      put(prefix + "filler", "f", i, Err.OK);
    }
  }

  /** Creates a key, unless an earlier attempt already did. */
  private void putOnce(String key, String value) throws NewLeaderException {
    if (versionOf(key) == 0) {
      put(key, value, 0, Err.OK);
    }
  }

  private void checkFilled() throws NewLeaderException {
    get(ANY_TEXT, Err.OK, ANY_TEXT, 1);
    get("empty", Err.OK, "", 1);
    get("long", Err.OK, LONG_TEXT, 1);
    get("no such key", Err.ErrNoKey, "", 0);
    put("no such key", "x", 1, Err.ErrNoKey);
    for (int i = 1; i <= 5; i++) {
      get(keyOf(i), Err.OK, "value-" + (i - 1), i);
      put(keyOf(i), "again", i - 1, Err.ErrVersion);
      put(keyOf(i), "again", i + 1, Err.ErrVersion);
    }
    put(keyOf(1), "value-0", 0, Err.ErrVersion);
  }

  /** Gets make the log grow too. */
  private void fillLog() throws NewLeaderException {
    for (int i = 0; i < 40; i++) {
      get("no such key", Err.ErrNoKey, "", 0);
    }
  }

  private void checkEmpty() throws NewLeaderException {
    get("no such key", Err.ErrNoKey, "", 0);
    put("no such key", "x", 1, Err.ErrNoKey);
  }

  private void putHuge() throws NewLeaderException {
    putOnce("huge", HUGE_TEXT);
    fillLog();
  }

  private void checkHuge() throws NewLeaderException {
    get("huge", Err.OK, HUGE_TEXT, 1);
    checkEmpty();
  }

  // ---- operations

  private long versionOf(String key) {
    GetReply reply = clerk.recorded().get(key);
    return reply.err() == Err.OK ? reply.version() : 0;
  }

  private void get(String key, Err err, String value, long version) throws NewLeaderException {
    GetReply reply = clerk.recorded().get(key);
    boolean isRight =
        reply.err() == err
            && (err != Err.OK || (reply.value().equals(value) && reply.version() == version));
    check(
        isRight,
        "Get(\"%s\"): expected %s, got %s",
        key,
        RecordedClerk.shown(new GetReply(value, version, err)),
        RecordedClerk.shown(reply));
  }

  private void put(String key, String value, long version, Err err) throws NewLeaderException {
    clerk.losses().begin(List.of(), () -> {});
    Err answer = clerk.recorded().put(key, value, version);
    // The Gets that follow reveal whether such a Put was executed.
    boolean isInDoubt = answer == Err.ErrMaybe && clerk.losses().hasRetried();
    check(
        answer == err || isInDoubt,
        "Put(\"%s\", %s, version %d): expected %s, got %s",
        key,
        RecordedClerk.quoted(value),
        version,
        err,
        answer);
  }

  private void check(boolean holds, String otherwise, Object... args) throws NewLeaderException {
    if (!holds && kv.term() != term) {
      throw new NewLeaderException();
    }
    if (!holds) {
      CheckFailedError.fatal(otherwise, args);
    }
  }
}
