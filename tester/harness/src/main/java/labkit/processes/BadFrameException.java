package labkit.processes;

/**
 * Thrown when the process at the other end of a {@link Connection} violates the protocol. The
 * message completes the sentence "the node sent ...".
 */
public final class BadFrameException extends RuntimeException {

  public BadFrameException(String whatWasSent) {
    super(whatWasSent);
  }
}
