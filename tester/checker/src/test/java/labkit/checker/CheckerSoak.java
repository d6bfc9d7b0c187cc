package labkit.checker;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import labkit.checker.CreationTimes.Contradiction;

/** Compares the checker with {@link BruteForce} on random histories, correct and wrong ones. */
final class CheckerSoak {

  private static final int MAX_LINES = 12;
  private static final int MAX_LINE = 160;

  private final RandomGenerator random;
  private final int maxOperations;
  private final int longest;

  int legal;
  int illegal;

  /** The labels of all faults that were found. */
  final TreeSet<String> forms = new TreeSet<>();

  /**
   * Prepares histories with up to so many operations.
   *
   * @param longest how long an operation may wait: the definition takes exponential time with the
   *     number of those that overlap
   */
  CheckerSoak(long seed, int maxOperations, int longest) {
    this.random = new SplittableRandom(seed);
    this.maxOperations = maxOperations;
    this.longest = longest;
  }

  /** Compares on this many histories: {@code CheckerSoak <histories> <seed>}. */
  public static void main(String[] args) {
    long count = Long.parseLong(args[0]);
    long seed = Long.parseLong(args[1]);
    CheckerSoak soak = new CheckerSoak(seed, 9, 12);
    soak.run(count);
    System.out.printf(
        "%d histories, seed %d: no disagreement (linearizable: %d, not: %d, %s)%n",
        count, seed, soak.legal, soak.illegal, soak.forms);
  }

  void run(long count) {
    for (long i = 0; i < count; i++) {
      int operations = random.nextInt(2, maxOperations + 1);
      List<Operation<KvInput, KvOutput>> history =
          RandomHistories.correct(random, operations, random.nextInt(longest), random.nextDouble());
      if (!BruteForce.isLinearizable(history)) {
        throw wrong("a correct service made a history that is not linearizable", history);
      }
      compare(history);
      compare(RandomHistories.changed(random, 2.0 / operations, history));
    }
  }

  private void compare(List<Operation<KvInput, KvOutput>> history) {
    CheckResult result = new KvChecker().check(history);
    boolean isLegal = BruteForce.isLinearizable(history);
    if (isLegal != result instanceof CheckResult.Legal) {
      throw wrong("the definition says " + isLegal + ", the checker " + result, history);
    }
    if (result instanceof CheckResult.Illegal fault) {
      illegal++;
      forms.add(fault.form());
      lookAt(fault, history);
    } else {
      legal++;
    }
  }

  private static void lookAt(
      CheckResult.Illegal fault, List<Operation<KvInput, KvOutput>> history) {
    boolean isTooLong =
        fault.explanation().size() > MAX_LINES
            || fault.explanation().stream().anyMatch(line -> line.length() > MAX_LINE);
    if (isTooLong || fault.operations().isEmpty()) {
      throw wrong("the checker explains badly: " + fault, history);
    }
    List<KeyOperation> operations = history.stream().map(KeyOperation::of).toList();
    VersionFacts facts = new VersionFacts(operations);
    Optional<Contradiction> chain = CreationTimes.contradiction(facts.versions());
    if (facts.conflict().isEmpty() && !isProof(chain.orElseThrow())) {
      throw wrong("no proof: " + chain, history);
    }
    long moment = new KeyExplainer("k", operations).firstIllegalMoment();
    if (BruteForce.isLinearizable(upTo(moment, history))
        || !BruteForce.isLinearizable(upTo(moment - 1, history))) {
      throw wrong("the first illegal moment is not " + moment, history);
    }
  }

  /** Whether each step follows from the one before it, and the last one contradicts that. */
  private static boolean isProof(Contradiction chain) {
    int version = chain.proven().number;
    long existsBy = chain.proven().latest();
    for (KeyOperation put : chain.refused()) {
      if (put.call() <= existsBy || put.version() != version) {
        return false;
      }
      version++;
      existsBy = put.end();
    }
    return chain.denied().number <= version && chain.denied().earliest() > existsBy;
  }

  /** The history as it was known at a moment. */
  private static List<Operation<KvInput, KvOutput>> upTo(
      long stamp, List<Operation<KvInput, KvOutput>> history) {
    return history.stream()
        .filter(operation -> operation.call() <= stamp)
        .map(operation -> operation.end() <= stamp ? operation : operation.with(Optional.empty()))
        .toList();
  }

  private static AssertionError wrong(String what, List<Operation<KvInput, KvOutput>> history) {
    return new AssertionError(
        history.stream().map(Object::toString).collect(Collectors.joining("\n", what + "\n", "")));
  }
}
