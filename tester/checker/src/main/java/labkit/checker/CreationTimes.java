package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.checker.VersionFacts.Version;

/**
 * Decides whether the versions of a key can be given creation times t(1) <= t(2) <= ... that are
 * consistent with every reply. This is equivalent to linearizability: see
 * docs/contributors/checker.md.
 *
 * <p>A reply constrains at most two adjacent times, t(v) and t(v+1), so one pass over the versions
 * can compute the interval in which each t(v) must lie.
 *
 * <p>The interval starts at the highest lower bound of v and all earlier versions, and ends at v's
 * lowest upper bound. After that, v surely exists, so a later Put that expects version v can be
 * rejected only if v+1 exists. Its return is thus an upper bound on t(v+1).
 */
final class CreationTimes {

  /**
   * A minimal set of replies that contradict each other.
   *
   * @param firstProvenVersion the start of the chain: a version that one reply directly proves to
   *     have existed
   * @param rejectedPuts one rejected Put for each version from that one on; each proves that one
   *     more version existed by the time it returned
   * @param contradictedVersion a version that must have existed by the end of the chain, but cannot
   *     have been created that early
   */
  record Contradiction(
      Version firstProvenVersion, List<KeyOperation> rejectedPuts, Version contradictedVersion) {}

  private CreationTimes() {}

  /** Finds the first version that has no possible creation time, if there is one. */
  static Optional<Contradiction> findContradiction(List<Version> versions) {
    Version lowerBoundVersion = versions.getFirst(); // has the highest lower bound so far
    Version chainStart = versions.getFirst(); // the origin of upperBound
    List<KeyOperation> rejectedPuts = new ArrayList<>();
    long upperBound = Operation.NEVER;
    for (Version version : versions) {
      if (version.earliestCreation() >= lowerBoundVersion.earliestCreation()) {
        lowerBoundVersion = version;
      }
      if (version.latestCreation() < upperBound) {
        upperBound = version.latestCreation();
        chainStart = version;
        rejectedPuts.clear();
      }
      if (lowerBoundVersion.earliestCreation() > upperBound) {
        return Optional.of(new Contradiction(chainStart, rejectedPuts, lowerBoundVersion));
      }
      // Among rejected Puts called after the upper bound, the earliest return bounds version v+1.
      KeyOperation firstToReturn = null;
      for (KeyOperation put : version.rejectedPuts) {
        if (put.callStamp() > upperBound
            && (firstToReturn == null || put.returnStamp() < firstToReturn.returnStamp())) {
          firstToReturn = put;
        }
      }
      upperBound = firstToReturn == null ? Operation.NEVER : firstToReturn.returnStamp();
      if (firstToReturn != null) {
        rejectedPuts.add(firstToReturn);
      }
    }
    return Optional.empty();
  }
}
