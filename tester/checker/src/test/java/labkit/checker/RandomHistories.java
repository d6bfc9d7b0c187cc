package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import labkit.checker.KvInput.Get;
import labkit.checker.KvInput.Put;
import labkit.checker.KvOutput.Found;
import labkit.checker.KvOutput.Maybe;
import labkit.checker.KvOutput.NoKey;
import labkit.checker.KvOutput.Stored;
import labkit.checker.KvOutput.WrongVersion;

/**
 * Random histories of one key. A server executes an operation at each moment, some time after its
 * call and before its return. Stamps may be equal, so that the ends of operations meet.
 */
final class RandomHistories {

  private final RandomGenerator random;

  /** Refused Puts of which an earlier request may still arrive. */
  private final List<Put> onTheWay = new ArrayList<>();

  private long version;
  private String value = "";

  private RandomHistories(RandomGenerator random) {
    this.random = random;
  }

  /**
   * What a correct service answers.
   *
   * @param longest how long an operation may wait, before and after it is executed
   * @param resent how likely a request is sent again, so that a Put may get ErrMaybe
   */
  static List<Operation<KvInput, KvOutput>> correct(
      RandomGenerator random, int operations, int longest, double resent) {
    return new RandomHistories(random).make(operations, longest, resent);
  }

  private List<Operation<KvInput, KvOutput>> make(int count, int longest, double resent) {
    List<Operation<KvInput, KvOutput>> operations = new ArrayList<>();
    double gets = random.nextDouble(0.2, 0.7);
    long now = longest;
    for (int id = 0; id < count; id++) {
      now += between(0, 3);
      if (!onTheWay.isEmpty() && onTheWay.getFirst().version() <= version) {
        execute(onTheWay.removeFirst(), false);
      }
      long asked = chance(0.6) ? version : Math.max(0, version + between(-2, 2));
      KvInput input = chance(gets) ? new Get("k") : new Put("k", "v" + between(1, 3), asked);
      KvOutput output = execute(input, chance(resent));
      long call = now - between(0, longest);
      boolean isPending = output instanceof Maybe && chance(0.1);
      operations.add(
          new Operation<>(
              id,
              id % 5,
              input,
              call,
              call / 1e3,
              isPending
                  ? Optional.empty()
                  : KvHistory.returned(output, now + between(0, longest))));
    }
    return operations;
  }

  private KvOutput execute(KvInput input, boolean isSentAgain) {
    if (!(input instanceof Put put)) {
      return version == 0 ? new NoKey() : new Found(value, version);
    }
    boolean isRefused = put.version() != version;
    KvOutput refusal = version == 0 ? new NoKey() : new WrongVersion();
    if (!isRefused) {
      version++;
      value = put.value();
    } else if (isSentAgain && put.version() > version) {
      onTheWay.add(put);
    }
    return isSentAgain ? new Maybe() : isRefused ? refusal : new Stored();
  }

  /** The same with errors in some operations: other times, another version, value or answer. */
  static List<Operation<KvInput, KvOutput>> changed(
      RandomGenerator random, double share, List<Operation<KvInput, KvOutput>> history) {
    RandomHistories changes = new RandomHistories(random);
    return history.stream()
        .map(operation -> changes.chance(share) ? changes.changed(operation) : operation)
        .toList();
  }

  private Operation<KvInput, KvOutput> changed(Operation<KvInput, KvOutput> from) {
    KvInput input = from.input();
    KvOutput output = from.output().orElse(new Maybe());
    int shift = 0;
    switch (random.nextInt(4)) {
      case 0 -> shift = between(-8, 8);
      case 1 -> {
        if (input instanceof Put put) {
          input = new Put("k", put.value(), Math.max(0, put.version() + between(-1, 1)));
        } else if (output instanceof Found found) {
          output = new Found(found.value(), Math.max(0, found.version() + between(-1, 1)));
        }
      }
      case 2 -> {
        if (input instanceof Put put) {
          input = new Put("k", "v" + between(1, 3), put.version());
        } else if (output instanceof Found found) {
          output = new Found("v" + between(1, 3), found.version());
        }
      }
      default -> {
        List<KvOutput> answers =
            input instanceof Put
                ? List.of(new Stored(), new WrongVersion(), new NoKey(), new Maybe())
                : List.of(new NoKey(), new Found("v1", 1));
        output = answers.get(random.nextInt(answers.size()));
      }
    }
    long call = Math.max(0, from.call() + shift);
    return new Operation<>(
        from.id(),
        from.client(),
        input,
        call,
        call / 1e3,
        from.isPending()
            ? Optional.empty()
            : KvHistory.returned(output, Math.max(call, from.end() + shift)));
  }

  private boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  private int between(int low, int high) {
    return random.nextInt(low, high + 1);
  }
}
