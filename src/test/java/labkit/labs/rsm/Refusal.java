package labkit.labs.rsm;

import java.time.Duration;
import java.util.Locale;
import labkit.cluster.CheckFailedError;
import labkit.labs.rsm.Ledger.LedgerAdd;

/**
 * A submit() call that returned WrongLeader, although its server led the same term throughout. That
 * is needless, but it only costs the client a retry, unless the Rsm had the result and lost it.
 *
 * @param number the operation's number
 * @param duration how long the call took
 */
record Refusal(int number, int server, int term, Duration duration) {

  /** A call that gives up sooner than this is not taken to have timed out. */
  static final Duration SHORTEST_TIMEOUT = Duration.ofMillis(250);

  boolean mayBeTimeout() {
    return duration.compareTo(SHORTEST_TIMEOUT) >= 0;
  }

  /** The operation, which the log shows in the same way. */
  LedgerAdd request() {
    return new LedgerAdd(number);
  }

  String describe() {
    return ("submit(%s) to S%d returned WrongLeader after %s, although that server still led term"
            + " %d; this only costs a retry, but submit can keep waiting")
        .formatted(request(), server, seconds(duration), term);
  }

  /** For a call that returned after its server had executed the operation. */
  String describeAsLost() {
    return ("submit(%s) to S%d lost its result: it returned WrongLeader, although that server had"
            + " executed the operation and still led term %d")
        .formatted(request(), server, term);
  }

  /** Fails the test. The server executed the operation this long before the call returned. */
  CheckFailedError failAsLost(Duration sinceExecution) {
    throw CheckFailedError.fatal(
        "submit(%d) to server %d lost its result: it returned WrongLeader after %s, although that"
            + " server still led term %d and had executed the operation %s earlier",
        number, server, seconds(duration), term, seconds(sinceExecution));
  }

  /** Fails the test. The call returned as soon as its operation had been executed. */
  CheckFailedError failAsLostWithoutTimeout(String detail) {
    throw CheckFailedError.fatal("%s%s", describeAsLost(), detail);
  }

  /** Fails the test. This is the last of several refusals in a row, none of them a timeout. */
  CheckFailedError failAsImpatient(int refusals) {
    throw CheckFailedError.fatal(
        "%d submit() calls in a row returned WrongLeader within %s, although server %d still led"
            + " term %d; %s",
        refusals,
        seconds(SHORTEST_TIMEOUT),
        server,
        term,
        term > Byte.MAX_VALUE
            ? "does your code compare Integers with ==?"
            : "keep waiting, or a slow commit can never succeed");
  }

  private static String seconds(Duration time) {
    return String.format(Locale.ROOT, "%.3f s", time.toNanos() / 1e9);
  }
}
