package labkit.mutation;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import labkit.events.Headlines;
import labkit.events.ViolationKind;

/**
 * The part of a solution that is known to be correct, so that a report which states a fault in it
 * is false. A suspect line states a role rather than a fault, and does not count.
 */
public enum InnocentLayer {
  RAFT,
  SERVICE,
  BOTH;

  /** Raft's threads have this prefix in every design. */
  private static final Pattern BLAMED_SPIN = Pattern.compile("^Fatal: .*busy loop: .*raft-");

  public List<Claim> check(List<String> report) {
    return report.stream()
        .flatMap(line ->
            isFalse(line)
                .map(it ->
                    new Claim(Claim.Check.INNOCENT_LAYER, Claim.Verdict.of(!it), line.strip()))
                .stream())
        .toList();
  }

  /** Empty if the line blames nothing. */
  private Optional<Boolean> isFalse(String line) {
    return BLAMED_SPIN.matcher(line).find()
        ? Optional.of(this != SERVICE)
        : Headlines.kindIn(line).map(this::isBlamedBy);
  }

  /** A faulty Raft can cause a service's symptoms, such as a stale read or a missing reply. */
  private boolean isBlamedBy(ViolationKind kind) {
    return switch (this) {
      case RAFT -> !kind.isAboveRaft();
      case SERVICE -> kind.isAboveRaft() && !kind.isSymptom();
      case BOTH -> true;
    };
  }
}
