package labkit.verdict;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import labkit.cluster.CheckFailedError;
import labkit.cluster.RunSettings;
import labkit.cluster.environment.AttackPlan;
import labkit.events.Notice;
import labkit.events.RuleId;
import labkit.events.ServerId;
import labkit.events.Violation;
import labkit.usercode.RemoteThrowable;
import labkit.usercode.UserCode;

/**
 * Targeted fault injection (an "attack"): reruns a test that did not fail despite an invariant
 * violation, with a fault injected at the violating server at that moment. The test fails only if
 * safety is then visibly violated or Raft throws, because a correct solution may work differently
 * than the monitor expects.
 */
public final class TargetedFaults {

  public static final String NOT_ATTACKED = "this violation did not fail the run";
  static final String NO_DAMAGE = "the test passed even with extra faults at that moment";

  private static final int MAX_ATTACKS = 4;

  private TargetedFaults() {}

  /**
   * The invariant violations in a run that justify an attack. Most attacks crash servers, so they
   * spare a solution that does not persist its state and need not yet. Attacks target Raft, so
   * Rsm's contract violations do not count.
   */
  static List<Violation> attackableViolations(List<Violation> violations, boolean mustPersist) {
    boolean mayCrash = mustPersist || violations.stream().noneMatch(Violation::isAboutPersistence);
    return violations.stream()
        .filter(it -> it.isSure() && !it.rule().equals(RuleId.CONTRACTS))
        .filter(it -> mayCrash || it.rule().equals(RuleId.LOG_CLAIMS))
        .toList();
  }

  /** Returns the verdict on a run that has passed so far, with a note about the attacks. */
  static Verdict attack(
      Verdict pass, List<Violation> violations, RunSettings settings, Reruns reruns) {
    List<Violation> founded = pass.evidence().foundedViolations();
    Verdict survived = pass;
    for (AttackPlan attack : attacks(violations)) {
      Reruns.Attempt run = reruns.attempt(settings.with(attack), reruns.options());
      if (run.thrown().filter(TargetedFaults::showsDamage).isPresent()) {
        String note =
            String.format(
                Locale.ROOT,
                "the test %s, but failed when rerun with extra faults at %.3f s, when S%d %s an invariant",
                pass.execution().skipReason() == null ? "passed" : "was skipped",
                attack.violation().nanos() / 1e9,
                attack.violation().servers().getFirst(),
                founded.contains(attack.violation()) ? "had violated" : "might have violated");
        return pass.failedBy(
                Verdict.Ground.TARGETED_FAULTS, run.failure().orElseThrow(), run.evidence())
            .withAttackNote(Notice.note(note));
      }
      survived =
          survived.withDoubt(
              run.evidence().undecidedCheck().or(run.evidence()::monitorMalfunction));
    }
    return violations.stream()
        .filter(founded::contains)
        .findFirst()
        .map(
            it -> Notice.note(it.headline() + ", but " + NO_DAMAGE).about(Notice.Subject.VIOLATION))
        .map(survived::withAttackNote)
        .orElse(survived);
  }

  /** A Raft may notice the damage first, for example by asserting that a committed entry stays. */
  private static boolean showsDamage(Throwable thrown) {
    return thrown instanceof CheckFailedError check
        ? check.isSafetyViolation()
        : UserCode.solutionFrames(RemoteThrowable.safeToPrint(thrown).getStackTrace()).stream()
            .limit(1)
            .anyMatch(UserCode::isRaftFrame);
  }

  /**
   * The attacks to try, starting with the first violation of each invariant. Each violation gets
   * two: its server crashes in one and keeps running briefly in the other. Only the first Raft
   * group's servers are attacked.
   */
  private static List<AttackPlan> attacks(List<Violation> violations) {
    Set<RuleId> seenRules = new HashSet<>();
    List<Violation> first = new ArrayList<>();
    List<Violation> later = new ArrayList<>();
    violations.stream()
        .filter(violation -> violation.isSure() && !violation.servers().isEmpty())
        .filter(violation -> ServerId.groupOf(violation.servers().getFirst()) == 0)
        .forEach(violation -> (seenRules.add(violation.rule()) ? first : later).add(violation));
    return Stream.concat(first.stream(), later.stream())
        .flatMap(violation ->
            Stream.of(AttackPlan.Next.values()).map(fate -> new AttackPlan(violation, fate)))
        .limit(MAX_ATTACKS)
        .toList();
  }
}
