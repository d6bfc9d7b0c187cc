package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.checker.VersionFacts.Version;

/**
 * Decides whether the versions of a key can be given creation times t(1) <= t(2) <= ... that are
 * consistent with every reply. This is equivalent to linearizability: see
 * docs/internals/checker.md.
 *
 * <p>A reply constrains at most two adjacent times, t(v) and t(v+1), so one pass over the versions
 * can compute the interval in which each t(v) must lie.
 *
 * <p>The interval starts at the highest lower bound of v and all earlier versions, and ends at v's
 * lowest upper bound. If a rejected Put for version v was called after that end, v+1 must have
 * existed by the time the Put returned, which gives v+1 an upper bound.
 */
final class CreationTimes {

  /**
   * A minimal set of replies that contradict each other.
   *
   * @param proven a version that must have existed when its evidence returned
   * @param rejectedPuts Puts for that version and its successors; each proves that one more version
   *     existed when it returned
   * @param createdTooLate one of those versions, or an earlier one, that cannot have existed by
   *     then
   */
  record Contradiction(Version proven, List<KeyOperation> rejectedPuts, Version createdTooLate) {}

  private CreationTimes() {}

  /** Explains the first empty interval; returns empty if valid creation times exist. */
  static Optional<Contradiction> findContradiction(List<Version> versions) {
    Version createdTooLate = versions.getFirst();
    Version proven = versions.getFirst();
    List<KeyOperation> rejectedPuts = new ArrayList<>();
    long latest = Operation.NEVER;
    for (Version version : versions) {
      if (version.earliest() >= createdTooLate.earliest()) {
        createdTooLate = version;
      }
      if (version.latest() < latest) {
        latest = version.latest();
        proven = version;
        rejectedPuts.clear();
      }
      if (createdTooLate.earliest() > latest) {
        return Optional.of(new Contradiction(proven, rejectedPuts, createdTooLate));
      }
      KeyOperation first = null;
      for (KeyOperation put : version.rejectedPuts) {
        if (put.call() > latest && (first == null || put.end() < first.end())) {
          first = put;
        }
      }
      latest = first == null ? Operation.NEVER : first.end();
      if (first != null) {
        rejectedPuts.add(first);
      }
    }
    return Optional.empty();
  }
}
