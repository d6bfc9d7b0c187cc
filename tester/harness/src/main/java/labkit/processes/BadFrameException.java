package labkit.processes;

/** Thrown when the other end violates the protocol. The message completes "the node sent ...". */
public final class BadFrameException extends RuntimeException {

  public BadFrameException(String what) {
    super(what);
  }
}
