package labkit.cluster;

import java.time.Duration;

/**
 * Tells what runs in processes of its own.
 *
 * @param debugPort the port at which a debugger of one server attaches; 0: no debugger
 * @param debugged that server
 */
public record ProcessMode(Which which, int debugPort, int debugged) {

  /** Everything in one JVM. */
  public static final ProcessMode NONE = new ProcessMode(Which.NONE, 0, -1);

  private static final Duration WHILE_DEBUGGING = Duration.ofHours(8);

  public enum Which {
    NONE,
    /** Each server instance has a process, and the clerks of a test share one. */
    SERVERS,
    /** Each server instance has a process, and so has each clerk. */
    ALL
  }

  public static ProcessMode of(Which which) {
    return new ProcessMode(which, 0, -1);
  }

  /** Whether a debugger may attach to this server. */
  public boolean isDebugged(int server) {
    return debugPort > 0 && debugged == server;
  }

  /** The limit of a wait; it is much longer with a debugger. */
  public Duration patience(Duration limit) {
    return debugPort > 0 ? WHILE_DEBUGGING : limit;
  }

  String toText() {
    return which + " " + debugPort + " " + debugged;
  }

  static ProcessMode ofText(String text) {
    String[] parts = text.split(" ", -1);
    return new ProcessMode(
        Which.valueOf(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
  }
}
