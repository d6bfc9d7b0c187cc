package labkit.checker;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.checker.VersionFacts.Version;

/**
 * Decides whether creation times t(1) <= t(2) <= ... exist for the versions of a key that fit all
 * answers. This is equivalent to linearizability: see docs/internals/checker.md.
 *
 * <p>An answer concerns at most two neighbours, t(v) and t(v+1). So it is enough to compute,
 * version by version, the possible times of t(v) under the constraints on earlier versions: for
 * each possible t(v), suitable earlier times exist. The possible times form an interval.
 *
 * <p>The earliest time of a version is the highest lower bound of it and all versions before it.
 * The latest time is its lowest upper bound. A refused Put for version v gives v+1 an upper bound,
 * its return, if the latest time of v is before its call.
 */
final class CreationTimes {

  /**
   * The fewest answers that contradict each other.
   *
   * @param proven a version that existed when its evidence returned
   * @param refused Puts for that version and the next ones; by each of them, one more version
   *     existed when it returned
   * @param denied one of the versions up to there, whose earliest time is later than that
   */
  record Contradiction(Version proven, List<KeyOperation> refused, Version denied) {}

  private CreationTimes() {}

  /** Why the first empty interval is empty; nothing if creation times exist. */
  static Optional<Contradiction> contradiction(List<Version> versions) {
    Version denied = versions.getFirst();
    Version proven = versions.getFirst();
    List<KeyOperation> refused = new ArrayList<>();
    long latest = Operation.NEVER;
    for (Version version : versions) {
      if (version.earliest() >= denied.earliest()) {
        denied = version;
      }
      if (version.latest() < latest) {
        latest = version.latest();
        proven = version;
        refused.clear();
      }
      if (denied.earliest() > latest) {
        return Optional.of(new Contradiction(proven, refused, denied));
      }
      KeyOperation first = null;
      for (KeyOperation put : version.refused) {
        if (put.call() > latest && (first == null || put.end() < first.end())) {
          first = put;
        }
      }
      latest = first == null ? Operation.NEVER : first.end();
      if (first != null) {
        refused.add(first);
      }
    }
    return Optional.empty();
  }
}
