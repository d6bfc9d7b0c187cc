package labkit.sandbox;

import com.google.gson.annotations.SerializedName;
import java.util.Locale;

/** How a submission is isolated from the machine, kit and other submissions. Strictest first. */
public enum Isolation {
  /** A bubblewrap sandbox: no network, no other processes, and only the necessary files. */
  @SerializedName("box")
  BOX,
  /** A separate user, who can read public files but cannot touch others' files or processes. */
  @SerializedName("uid")
  UID,
  /** No isolation. Use it only for code that you trust. */
  @SerializedName("none")
  NONE;

  public boolean isAtLeast(Isolation other) {
    return compareTo(other) <= 0;
  }

  /** The name on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
