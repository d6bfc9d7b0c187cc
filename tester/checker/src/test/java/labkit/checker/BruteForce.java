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
 * Linearizability of a history of one key, by its definition: tries all orders, and remembers where
 * it has been (Lowe 2017). It shares no code with {@link KvChecker}, nor with {@link KvModel}, so
 * that they can be held against it. The time grows exponentially with the number of concurrent
 * operations.
 */
final class BruteForce {

  /** Where a try has come to: sets of operations as bits, and the content of the key. */
  private record Position(BigInteger done, BigInteger onTheWay, long version, String value) {}

  private final List<Operation<KvInput, KvOutput>> operations;
  private final Set<Position> tried = new HashSet<>();

  private BruteForce(List<Operation<KvInput, KvOutput>> operations) {
    this.operations = operations;
  }

  static boolean isLinearizable(List<Operation<KvInput, KvOutput>> operations) {
    return new BruteForce(operations)
        .canFinish(new Position(BigInteger.ZERO, BigInteger.ZERO, 0, ""));
  }

  private boolean canFinish(Position position) {
    if (isFinished(position)) {
      return true;
    }
    if (!tried.add(position)) {
      return false;
    }
    long firstEnd = firstEndOfTheRest(position);
    for (int i = 0; i < operations.size(); i++) {
      boolean comesNext = !position.done.testBit(i) && operations.get(i).call() <= firstEnd;
      if (comesNext && doNext(position, i)
          || position.onTheWay.testBit(i) && arrives(position, i)) {
        return true;
      }
    }
    return false;
  }

  private boolean isFinished(Position position) {
    for (int i = 0; i < operations.size(); i++) {
      if (!position.done.testBit(i) && !operations.get(i).isPending()) {
        return false;
      }
    }
    return true;
  }

  private long firstEndOfTheRest(Position position) {
    long end = Operation.NEVER;
    for (int i = 0; i < operations.size(); i++) {
      end = position.done.testBit(i) ? end : Math.min(end, operations.get(i).end());
    }
    return end;
  }

  private boolean doNext(Position at, int i) {
    Operation<KvInput, KvOutput> operation = operations.get(i);
    return switch (operation.input()) {
      case Get _ -> !operation.isPending() && get(at, i, operation.output().orElseThrow());
      case Put put ->
          operation.isPending()
              ? at.version == put.version() && canFinish(stored(at, i, put))
              : put(at, i, put, operation.output().orElseThrow());
    };
  }

  private boolean get(Position at, int i, KvOutput output) {
    boolean right =
        switch (output) {
          case Found found ->
              at.version > 0 && found.version() == at.version && found.value().equals(at.value);
          case NoKey _ -> at.version == 0;
          case Stored _, WrongVersion _, Maybe _ -> false;
        };
    return right && canFinish(unchanged(at, i));
  }

  private boolean put(Position at, int i, Put put, KvOutput output) {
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
        // A re-send was refused here. If the version is still too low, the first send may be on
        // its way, and be executed when the version has come up.
        Position refused = unchanged(at, i);
        yield canFinish(
            at.version < put.version()
                ? new Position(
                    refused.done, refused.onTheWay.setBit(i), refused.version, refused.value)
                : refused);
      }
      case Found _ -> false;
    };
  }

  private boolean arrives(Position at, int i) {
    Put put = (Put) operations.get(i).input();
    return at.version == put.version()
        && canFinish(new Position(at.done, at.onTheWay.clearBit(i), at.version + 1, put.value()));
  }

  private static Position stored(Position at, int i, Put put) {
    return new Position(at.done.setBit(i), at.onTheWay, at.version + 1, put.value());
  }

  private static Position unchanged(Position at, int i) {
    return new Position(at.done.setBit(i), at.onTheWay, at.version, at.value);
  }
}
