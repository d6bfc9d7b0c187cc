package labrpc;

/**
 * Thrown by {@link ClientEnd#call} after the test has ended and the network has been shut down.
 *
 * <p>This exception stops the retry loops of leftover threads. You do not need to catch it.
 */
public final class NetworkClosedException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public NetworkClosedException() {
    super("the network is closed: the test is over");
  }
}
