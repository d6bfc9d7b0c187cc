package labkit.checker;

import java.math.BigInteger;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import labkit.checker.KvInput.Get;
import labkit.checker.KvInput.Put;
import labkit.checker.KvOutput.Found;
import labkit.checker.KvOutput.Maybe;
import labkit.checker.KvOutput.NoKey;
import labkit.checker.KvOutput.Stored;
import labkit.checker.KvOutput.WrongVersion;

/**
 * Checks one key's history by trying every ordering, with memoization (Lowe 2017). It shares no
 * code with {@link KvChecker}, so it can serve as an oracle. Its running time is exponential in the
 * number of concurrent operations.
 */
final class BruteForce {

  /** A node of the search: two bit sets of operations, and the key's version and value. */
  private record State(BigInteger done, BigInteger inFlight, long version, String value) {}

  private final List<Operation<KvInput, KvOutput>> operations;
  private final Set<State> tried = new HashSet<>();

  private BruteForce(List<Operation<KvInput, KvOutput>> operations) {
    this.operations = operations;
  }

  static boolean isLinearizable(List<Operation<KvInput, KvOutput>> operations) {
    return new BruteForce(operations).canFinish(new State(BigInteger.ZERO, BigInteger.ZERO, 0, ""));
  }

  private boolean canFinish(State position) {
    if (isFinished(position)) {
      return true;
    }
    if (!tried.add(position)) {
      return false;
    }
    long firstEnd = earliestPendingEnd(position);
    for (int i = 0; i < operations.size(); i++) {
      boolean comesNext = !position.done.testBit(i) && operations.get(i).call() <= firstEnd;
      if (comesNext && tryNext(position, i)
          || position.inFlight.testBit(i) && tryLateArrival(position, i)) {
        return true;
      }
    }
    return false;
  }

  private boolean isFinished(State position) {
    for (int i = 0; i < operations.size(); i++) {
      if (!position.done.testBit(i) && !operations.get(i).isPending()) {
        return false;
      }
    }
    return true;
  }

  private long earliestPendingEnd(State position) {
    long end = Operation.NEVER;
    for (int i = 0; i < operations.size(); i++) {
      end = position.done.testBit(i) ? end : Math.min(end, operations.get(i).end());
    }
    return end;
  }

  private boolean tryNext(State at, int i) {
    Operation<KvInput, KvOutput> operation = operations.get(i);
    return switch (operation.input()) {
      case Get _ -> !operation.isPending() && get(at, i, operation.output().orElseThrow());
      case Put put ->
          operation.isPending()
              ? at.version == put.version() && canFinish(stored(at, i, put))
              : put(at, i, put, operation.output().orElseThrow());
    };
  }

  private boolean get(State at, int i, KvOutput output) {
    boolean matches =
        switch (output) {
          case Found found ->
              at.version > 0 && found.version() == at.version && found.value().equals(at.value);
          case NoKey _ -> at.version == 0;
          case Stored _, WrongVersion _, Maybe _ -> false;
        };
    return matches && canFinish(unchanged(at, i));
  }

  private boolean put(State at, int i, Put put, KvOutput output) {
    boolean executed = at.version == put.version();
    boolean exists = at.version > 0;
    return switch (output) {
      case Stored _ -> executed && canFinish(stored(at, i, put));
      case NoKey _ -> !executed && !exists && canFinish(unchanged(at, i));
      case WrongVersion _ -> !executed && exists && canFinish(unchanged(at, i));
      case Maybe _ -> {
        if (executed) {
          yield canFinish(stored(at, i, put));
        }
        // A retry was rejected here. If the key's version is still too low, the first attempt may
        // be in flight and execute once the version catches up.
        State refused = unchanged(at, i);
        yield canFinish(
            at.version < put.version()
                ? new State(
                    refused.done, refused.inFlight.setBit(i), refused.version, refused.value)
                : refused);
      }
      case Found _ -> false;
    };
  }

  private boolean tryLateArrival(State at, int i) {
    Put put = (Put) operations.get(i).input();
    return at.version == put.version()
        && canFinish(new State(at.done, at.inFlight.clearBit(i), at.version + 1, put.value()));
  }

  private static State stored(State at, int i, Put put) {
    return new State(at.done.setBit(i), at.inFlight, at.version + 1, put.value());
  }

  private static State unchanged(State at, int i) {
    return new State(at.done.setBit(i), at.inFlight, at.version, at.value);
  }
}
