package labkit.cluster;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import org.apiguardian.api.API;

/**
 * Specifies what runs in separate processes.
 *
 * @param debugPort the port on which a debugger can attach to one server, or 0 for none
 * @param debugged the server to debug; ignored if there is no port
 */
@API(status = MAINTAINED)
public record ProcessMode(Which which, int debugPort, int debugged) {

  public static final ProcessMode NONE = new ProcessMode(Which.NONE, 0, -1);

  private static final Duration DEBUG_TIMEOUT = Duration.ofHours(8);

  public enum Which {
    /** Everything shares one JVM. */
    NONE,
    /** Each server instance has its own process, and a test's clerks share one. */
    SERVERS,
    /** Each server instance and each clerk has its own process. */
    ALL
  }

  public static ProcessMode of(Which which) {
    return new ProcessMode(which, 0, -1);
  }

  public boolean isDebugged(int server) {
    return debugPort > 0 && debugged == server;
  }

  /** Returns the given timeout, or a much longer one if a debugger may be attached. */
  public Duration timeoutAllowingDebugger(Duration timeout) {
    return debugPort > 0 ? DEBUG_TIMEOUT : timeout;
  }

  String encode() {
    return which + " " + debugPort + " " + debugged;
  }

  static ProcessMode decode(String text) {
    String[] parts = text.split(" ", -1);
    return new ProcessMode(
        Which.valueOf(parts[0]), Integer.parseInt(parts[1]), Integer.parseInt(parts[2]));
  }
}
