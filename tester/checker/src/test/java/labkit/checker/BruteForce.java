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
  private final Set<State> visited = new HashSet<>();

  private BruteForce(List<Operation<KvInput, KvOutput>> operations) {
    this.operations = operations;
  }

  static boolean isLinearizable(List<Operation<KvInput, KvOutput>> operations) {
    return new BruteForce(operations).canFinish(new State(BigInteger.ZERO, BigInteger.ZERO, 0, ""));
  }

  private boolean canFinish(State state) {
    if (isFinished(state)) {
      return true;
    }
    if (!visited.add(state)) {
      return false;
    }
    long firstEnd = earliestRemainingEnd(state);
    for (int i = 0; i < operations.size(); i++) {
      boolean comesNext = !state.done.testBit(i) && operations.get(i).call() <= firstEnd;
      if (comesNext && tryNext(state, i) || state.inFlight.testBit(i) && tryLateArrival(state, i)) {
        return true;
      }
    }
    return false;
  }

  private boolean isFinished(State state) {
    for (int i = 0; i < operations.size(); i++) {
      if (!state.done.testBit(i) && !operations.get(i).isPending()) {
        return false;
      }
    }
    return true;
  }

  private long earliestRemainingEnd(State state) {
    long end = Operation.NEVER;
    for (int i = 0; i < operations.size(); i++) {
      end = state.done.testBit(i) ? end : Math.min(end, operations.get(i).end());
    }
    return end;
  }

  private boolean tryNext(State state, int i) {
    Operation<KvInput, KvOutput> operation = operations.get(i);
    return switch (operation.input()) {
      case Get _ -> !operation.isPending() && tryGet(state, i, operation.output().orElseThrow());
      case Put put ->
          operation.isPending()
              ? state.version == put.version() && canFinish(stored(state, i, put))
              : tryPut(state, i, put, operation.output().orElseThrow());
    };
  }

  private boolean tryGet(State state, int i, KvOutput output) {
    boolean matches =
        switch (output) {
          case Found found ->
              state.version > 0
                  && found.version() == state.version
                  && found.value().equals(state.value);
          case NoKey _ -> state.version == 0;
          case Stored _, WrongVersion _, Maybe _ -> false;
        };
    return matches && canFinish(unchanged(state, i));
  }

  private boolean tryPut(State state, int i, Put put, KvOutput output) {
    boolean executed = state.version == put.version();
    boolean exists = state.version > 0;
    return switch (output) {
      case Stored _ -> executed && canFinish(stored(state, i, put));
      case NoKey _ -> !executed && !exists && canFinish(unchanged(state, i));
      case WrongVersion _ -> !executed && exists && canFinish(unchanged(state, i));
      case Maybe _ -> {
        if (executed) {
          yield canFinish(stored(state, i, put));
        }
        // A retry was rejected here. If the key's version is still too low, the first attempt may
        // be in flight and execute once the version catches up.
        State rejected = unchanged(state, i);
        yield canFinish(
            state.version < put.version()
                ? new State(
                    rejected.done, rejected.inFlight.setBit(i), rejected.version, rejected.value)
                : rejected);
      }
      case Found _ -> false;
    };
  }

  private boolean tryLateArrival(State state, int i) {
    Put put = (Put) operations.get(i).input();
    return state.version == put.version()
        && canFinish(
            new State(state.done, state.inFlight.clearBit(i), state.version + 1, put.value()));
  }

  private static State stored(State state, int i, Put put) {
    return new State(state.done.setBit(i), state.inFlight, state.version + 1, put.value());
  }

  private static State unchanged(State state, int i) {
    return new State(state.done.setBit(i), state.inFlight, state.version, state.value);
  }
}
