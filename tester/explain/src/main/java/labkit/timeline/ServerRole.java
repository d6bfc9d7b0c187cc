package labkit.timeline;

import java.util.Locale;

/** The Raft roles, plus {@link #DOWN}, and {@link #RUNNING} for a live server without Raft. */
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
