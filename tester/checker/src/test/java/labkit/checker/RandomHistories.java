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
 * Generates random single-key histories by executing each operation at some point between its call
 * and its return. Stamps may be equal, so one operation can end exactly when another starts.
 */
final class RandomHistories {

  private final RandomGenerator random;

  /** Rejected Puts whose first attempt may still arrive. */
  private final List<Put> inFlight = new ArrayList<>();

  private long version;
  private String value = "";

  private RandomHistories(RandomGenerator random) {
    this.random = random;
  }

  /**
   * Generates the history of a correct service.
   *
   * @param maxDelay the longest wait before and after an operation executes
   * @param retryRate the probability of a retry, which makes a Put return ErrMaybe
   */
  static List<Operation<KvInput, KvOutput>> correct(
      RandomGenerator random, int operations, int maxDelay, double retryRate) {
    return new RandomHistories(random).generate(operations, maxDelay, retryRate);
  }

  private List<Operation<KvInput, KvOutput>> generate(int count, int maxDelay, double retryRate) {
    List<Operation<KvInput, KvOutput>> operations = new ArrayList<>();
    double getRate = random.nextDouble(0.2, 0.7);
    long now = maxDelay;
    for (int id = 0; id < count; id++) {
      now += between(0, 3);
      if (!inFlight.isEmpty() && inFlight.getFirst().version() <= version) {
        execute(inFlight.removeFirst(), false);
      }
      long expectedVersion = chance(0.6) ? version : Math.max(0, version + between(-2, 2));
      KvInput input =
          chance(getRate) ? new Get("k") : new Put("k", "v" + between(1, 3), expectedVersion);
      KvOutput output = execute(input, chance(retryRate));
      long call = now - between(0, maxDelay);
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
                  : KvHistory.returned(output, now + between(0, maxDelay))));
    }
    return operations;
  }

  private KvOutput execute(KvInput input, boolean isRetry) {
    if (!(input instanceof Put put)) {
      return version == 0 ? new NoKey() : new Found(value, version);
    }
    boolean isRejected = put.version() != version;
    KvOutput rejection = version == 0 ? new NoKey() : new WrongVersion();
    if (!isRejected) {
      version++;
      value = put.value();
    } else if (isRetry && put.version() > version) {
      inFlight.add(put);
    }
    return isRetry ? new Maybe() : isRejected ? rejection : new Stored();
  }

  /** Corrupts the times, version, value or reply of each operation with this probability. */
  static List<Operation<KvInput, KvOutput>> mutate(
      RandomGenerator random, double probability, List<Operation<KvInput, KvOutput>> history) {
    RandomHistories mutator = new RandomHistories(random);
    return history.stream()
        .map(operation -> mutator.chance(probability) ? mutator.mutate(operation) : operation)
        .toList();
  }

  private Operation<KvInput, KvOutput> mutate(Operation<KvInput, KvOutput> original) {
    KvInput input = original.input();
    KvOutput output = original.output().orElse(new Maybe());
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
        List<KvOutput> replies =
            input instanceof Put
                ? List.of(new Stored(), new WrongVersion(), new NoKey(), new Maybe())
                : List.of(new NoKey(), new Found("v1", 1));
        output = replies.get(random.nextInt(replies.size()));
      }
    }
    long call = Math.max(0, original.call() + shift);
    return new Operation<>(
        original.id(),
        original.client(),
        input,
        call,
        call / 1e3,
        original.isPending()
            ? Optional.empty()
            : KvHistory.returned(output, Math.max(call, original.end() + shift)));
  }

  private boolean chance(double probability) {
    return random.nextDouble() < probability;
  }

  private int between(int low, int high) {
    return random.nextInt(low, high + 1);
  }
}
