package labkit.grader.marks;

import com.google.gson.annotations.SerializedName;
import java.util.Locale;

/**
 * How a submission is isolated from the machine, the kit and other submissions; strictest first.
 */
public enum Isolation {
  /** Bubblewrap: no network, no other processes, and only the files that it needs. */
  @SerializedName("box")
  BOX,
  /**
   * A separate user: it can read public files, but cannot change files or stop processes of others.
   */
  @SerializedName("uid")
  UID,
  /** No isolation: only for your own code. */
  @SerializedName("none")
  NONE;

  /** Whether this level is at least as strict as another. */
  public boolean isAtLeast(Isolation other) {
    return compareTo(other) <= 0;
  }

  /** The name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
