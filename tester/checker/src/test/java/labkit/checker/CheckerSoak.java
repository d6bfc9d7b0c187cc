package labkit.checker;

import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import labkit.checker.CreationTimes.Contradiction;

/**
 * Compares {@link KvChecker} and {@link ModelChecker}, which share no logic, on random histories.
 */
final class CheckerSoak {

  private static final int MAX_LINES = 12;
  private static final int MAX_LINE_LENGTH = 160;

  private final RandomGenerator random;
  private final int maxOperations;
  private final int maxDelay;

  int legal;
  int illegal;

  /** The labels of all violations found so far. */
  final TreeSet<String> labels = new TreeSet<>();

  /**
   * @param maxDelay limits how many operations overlap, because the search is exponential in that
   *     number
   */
  CheckerSoak(long seed, int maxOperations, int maxDelay) {
    this.random = new SplittableRandom(seed);
    this.maxOperations = maxOperations;
    this.maxDelay = maxDelay;
  }

  /** Usage: {@code CheckerSoak <histories> <seed>}. */
  public static void main(String[] args) {
    long count = Long.parseLong(args[0]);
    if (count < 1) {
      System.err.println("N must be at least 1, not " + count);
      System.exit(2);
    }
    long seed = Long.parseLong(args[1]);
    CheckerSoak soak = new CheckerSoak(seed, 9, 12);
    soak.run(count);
    System.out.printf(
        "%d histories, seed %d: no disagreement (linearizable: %d, not: %d, %s)%n",
        count, seed, soak.legal, soak.illegal, soak.labels);
  }

  void run(long count) {
    for (long i = 0; i < count; i++) {
      int operations = random.nextInt(2, maxOperations + 1);
      List<Operation<KvInput, KvOutput>> history =
          RandomHistories.correct(
              random, operations, random.nextInt(maxDelay), random.nextDouble());
      if (!compare(history)) {
        throw failure("a correct service produced a non-linearizable history", history);
      }
      var mutated = RandomHistories.mutate(random, 2.0 / operations, history);
      compare(mutated);
      compareWithAmbiguousOutputs(mutated);
    }
  }

  /** Returns whether the history is linearizable, provided that the checkers agree. */
  private boolean compare(List<Operation<KvInput, KvOutput>> history) {
    CheckResult result = new KvChecker().check(history);
    boolean isLegal = isLinearizable(history);
    if (isLegal != result instanceof CheckResult.Legal) {
      throw failure("ModelChecker says " + isLegal + ", KvChecker " + result, history);
    }
    if (result instanceof CheckResult.Illegal violation) {
      illegal++;
      labels.add(violation.form());
      checkExplanation(violation, history);
    } else {
      legal++;
    }
    return isLegal;
  }

  /** An ambiguous output says less than ErrMaybe does: only as much as no reply. */
  private static void compareWithAmbiguousOutputs(List<Operation<KvInput, KvOutput>> history) {
    List<Operation<KvInput, KvOutput>> relaxed =
        history.stream().map(it -> KvModel.isMaybe(it) ? it.with(Optional.empty()) : it).toList();
    ModelVerdict verdict = ModelChecker.check(new KvModel(), history);
    CheckResult result = new KvChecker().check(relaxed);
    if (isLegal(verdict, history) != result instanceof CheckResult.Legal) {
      throw failure("ModelChecker says " + verdict + ", KvChecker " + result, history);
    }
    if (verdict instanceof ModelVerdict.Illegal violation) {
      List<KeyOperation> operations = relaxed.stream().map(KeyOperation::of).toList();
      long stamp = new KeyExplainer("k", operations).firstIllegalStamp();
      if (history.get(violation.operations().getLast()).end() != stamp
          || violation.explanation().size() > 1 + MAX_LINES) {
        throw failure("the explanation is too long or blames the wrong reply: " + verdict, history);
      }
    }
  }

  private static boolean isLinearizable(List<Operation<KvInput, KvOutput>> history) {
    return isLegal(RetriedKvModel.check(history), history);
  }

  private static boolean isLegal(ModelVerdict verdict, List<Operation<KvInput, KvOutput>> history) {
    if (verdict instanceof ModelVerdict.Undecided(String message)) {
      throw failure(message, history);
    }
    return verdict instanceof ModelVerdict.Legal;
  }

  private static void checkExplanation(
      CheckResult.Illegal violation, List<Operation<KvInput, KvOutput>> history) {
    boolean isTooLong =
        violation.explanation().size() > MAX_LINES
            || violation.explanation().stream().anyMatch(line -> line.length() > MAX_LINE_LENGTH);
    if (isTooLong || violation.operations().isEmpty()) {
      throw failure("the explanation is too long or cites no operation: " + violation, history);
    }
    List<KeyOperation> operations = history.stream().map(KeyOperation::of).toList();
    VersionFacts facts = new VersionFacts(operations);
    Optional<Contradiction> chain = CreationTimes.findContradiction(facts.versions());
    if (facts.conflict().isEmpty() && !isValidProof(chain.orElseThrow())) {
      throw failure("invalid proof: " + chain, history);
    }
    long stamp = new KeyExplainer("k", operations).firstIllegalStamp();
    if (isLinearizable(upTo(stamp, history)) || !isLinearizable(upTo(stamp - 1, history))) {
      throw failure("the first illegal stamp is not " + stamp, history);
    }
  }

  /** Whether each step follows from the previous one, and the chain ends in a contradiction. */
  private static boolean isValidProof(Contradiction chain) {
    int version = chain.firstProvenVersion().number;
    long existsBy = chain.firstProvenVersion().latestCreation();
    for (KeyOperation put : chain.rejectedPuts()) {
      if (put.callStamp() <= existsBy || put.version() != version) {
        return false;
      }
      version++;
      existsBy = put.returnStamp();
    }
    return chain.contradictedVersion().number <= version
        && chain.contradictedVersion().earliestCreation() > existsBy;
  }

  /** The history as it was known at a stamp. */
  private static List<Operation<KvInput, KvOutput>> upTo(
      long stamp, List<Operation<KvInput, KvOutput>> history) {
    return history.stream()
        .filter(operation -> operation.call() <= stamp)
        .map(operation -> operation.end() <= stamp ? operation : operation.with(Optional.empty()))
        .toList();
  }

  private static AssertionError failure(String what, List<Operation<KvInput, KvOutput>> history) {
    return new AssertionError(
        history.stream().map(Object::toString).collect(Collectors.joining("\n", what + "\n", "")));
  }
}
