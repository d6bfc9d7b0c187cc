package labkit.timeline;

import java.util.Locale;

/**
 * The paper's roles (Figure 4), plus {@link #DOWN}, and {@link #RUNNING} for a server without Raft.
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
