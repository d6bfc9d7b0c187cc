package labkit.cluster.raft;

import java.util.Set;
import labkit.events.Violation;

/** The promise that a server may have broken, by the monitor that has found a violation. */
enum SuspectedWeakness {
  /** A vote, or the term in which it was given. */
  VOTE("OneVote", "SavedTermAndVote", "TermsGrow", "UpToDateVotes"),
  /** That it leads only until it hears of a newer leader, and with a majority. */
  LEADERSHIP("OneLeader", "LeadersVotes", "LeaderAppendOnly", "LeaderCompleteness"),
  /** That it commits nothing that can be lost. */
  COMMITMENT("CommitRule"),
  /** That it keeps what it has acknowledged; also for all other monitors. */
  ENTRIES;

  private final Set<String> monitors;

  SuspectedWeakness(String... monitors) {
    this.monitors = Set.of(monitors);
  }

  Set<String> monitors() {
    return monitors;
  }

  static SuspectedWeakness of(Violation violation) {
    for (SuspectedWeakness weakness : values()) {
      if (weakness.monitors.contains(violation.property())) {
        return weakness;
      }
    }
    return ENTRIES;
  }
}
