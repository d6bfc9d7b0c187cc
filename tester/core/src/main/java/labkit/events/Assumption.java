package labkit.events;

import static org.apiguardian.api.API.Status.STABLE;

import org.apiguardian.api.API;

/**
 * Something that the kit takes for granted when it looks for the cause of a failure. A lab whose
 * assignment breaks an assumption leaves it out of {@code @LabTest(assumes = ...)}, so that reports
 * do not blame correct behavior. Assumptions affect only explanations, not the checks in a test.
 */
@API(status = STABLE)
public enum Assumption {

  /**
   * RPCs that look like Raft's are Raft's, so its invariants apply. Leave this out for another
   * protocol with terms, votes or logs, such as Paxos.
   */
  RAFT,

  /**
   * Every server in a group is a voter for the whole test. Without this, the kit does not check
   * that elections and commits have a majority, nor expect every server to take part.
   */
  FIXED_MEMBERSHIP,

  /** Reads go through the log, as writes do. Leave this out for ReadIndex or leases. */
  LOGGED_READS,

  /**
   * Only a timeout starts an election, a leader accepts operations for as long as it leads, and all
   * clocks run at about the same rate. Leadership transfer breaks this assumption, and changing a
   * server's clock rate waives it automatically.
   */
  REGULAR_TIMING
}
