package labkit.timeline;

import java.util.Locale;

/**
 * The roles of a server in the paper (Figure 4), {@link #DOWN} for a server that does not run, and
 * {@link #RUNNING} for one that has no Raft.
 */
public enum ServerRole {
  DOWN,
  RUNNING,
  FOLLOWER,
  CANDIDATE,
  LEADER;

  public String label() {
    return name().toLowerCase(Locale.ROOT);
  }
}
