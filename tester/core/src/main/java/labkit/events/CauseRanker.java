package labkit.events;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Ranks the violations that can explain a test's failure. Reports share this ranking, so that they
 * blame the same violation.
 *
 * <p>A violation counts only if its {@link Harm} (the kind of damage that it can do) could have
 * caused the failure. Ongoing violations rank above those that have ended, unless the failure is a
 * wrong answer: data that a past violation lost stays lost. A bug often strikes several times in a
 * run, and only the occurrence that concerns the failure's entry, key or server counts.
 *
 * <p>Threading: any thread.
 */
public final class CauseRanker {

  /** The kind of harm that the failure demonstrates; null if unknown. */
  private volatile @Nullable Harm failureHarm;

  private final SubjectTracker subjects;

  /** Whether the failure already names the threads that block the others. */
  private volatile boolean areBlockedThreadsKnown;

  /** The time of the last injected fault that the failure depends on; 0 if unknown. */
  private volatile long triggeringFaultNanos;

  /** Whether the test can pass even if servers persist nothing. */
  private volatile boolean isPersistenceOptional;

  CauseRanker(SubjectTracker subjects) {
    this.subjects = subjects;
  }

  /** Records what kind of damage the failure shows, such as wrong data or lack of progress. */
  public void setFailureHarm(Harm harm) {
    failureHarm = harm;
  }

  @Nullable Harm failureHarm() {
    return failureHarm;
  }

  public boolean failureDemonstrates(Harm harm) {
    return failureHarm == harm;
  }

  /** Records that blocked threads caused the failure, so suspected violations are only symptoms. */
  public void markBlockedThreadsKnown() {
    areBlockedThreadsKnown = true;
  }

  void markPersistenceOptional() {
    isPersistenceOptional = true;
  }

  /** Records when a fault was injected without which the test passes. */
  public void setTriggeringFaultTime(long nanos) {
    triggeringFaultNanos = nanos;
  }

  /** The violations that can explain the failure, best first. */
  List<Violation> rank(List<Violation> all) {
    Comparator<Violation> byCertaintyAndTime =
        Comparator.comparing(Violation::certainty).thenComparingLong(Violation::nanos);
    Comparator<Violation> order =
        failureHarm == Harm.DATA
            ? byCertaintyAndTime
            : Comparator.comparing(Violation::isOver).thenComparing(byCertaintyAndTime);
    List<Violation> ranked = all.stream().filter(this::canExplainFailure).sorted(order).toList();
    return ranked.stream()
        .filter(it -> ranked.stream().noneMatch(other -> followsFrom(it, other)))
        .filter(it -> ranked.stream().noneMatch(other -> isUnrelated(it, other)))
        .toList();
  }

  /** Whether {@code rival} is about the failure, and {@code violation} did not lead to it. */
  private boolean isUnrelated(Violation violation, Violation rival) {
    if (violation.isAbout(subjects.blamed())
        || !rival.isAbout(subjects.blamed())
        || (violation.isSure() && !rival.isSure())) {
      return false;
    }
    if (violation.kind() == rival.kind() || rival.kind().isRefutationOf(violation.kind())) {
      return true;
    }
    if (rival.kind().isLocal()) {
      return !violation.subjects().indexes().isEmpty()
          && Collections.disjoint(violation.servers(), rival.subjects().servers());
    }
    // Operations on different keys do not affect each other.
    return !subjects.blamed().keys().isEmpty()
        && !violation.subjects().keys().isEmpty()
        && !rival.kind().isSymptom();
  }

  private static boolean followsFrom(Violation effect, Violation cause) {
    return effect.kind().isConsequenceOf(cause.kind()) && cause.nanos() <= effect.nanos();
  }

  /**
   * Like {@link #rank}, for a run that ended with a client's operation stuck. Servers that have
   * since recovered from a suspected violation are not what that operation is waiting for.
   */
  List<Violation> rankForBlockedClient(List<Violation> all) {
    boolean isHang = failureHarm == null || failureHarm == Harm.PROGRESS;
    return rank(all).stream().filter(it -> !isHang || it.isSure() || !it.isOver()).toList();
  }

  private boolean canExplainFailure(Violation violation) {
    boolean precedesTrigger = violation.nanos() < triggeringFaultNanos;
    // A mere suspicion is not the cause if blocked threads explain the failure, or if it arose
    // before a fault without which the test passes.
    if (!violation.isSure() && (areBlockedThreadsKnown || precedesTrigger)) {
      return false;
    }
    return switch (violation.harm()) {
      case DATA ->
          !isPersistenceOptional || violation.kind() != ViolationKind.VOTED_TWICE_ACROSS_RESTART;
      case DATA_IN_CRASH -> false; // only a risk: no restart has followed, so nothing was lost
      case DATA_OVER_RESTART -> !isPersistenceOptional;
      case PROGRESS -> failureHarm != Harm.DATA && !violation.isOver();
      case TIME, MESSAGES, SPACE -> violation.harm() == failureHarm;
    };
  }
}
