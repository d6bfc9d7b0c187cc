package labkit.processes;

/** Thrown when the other side has broken the protocol. */
public final class BadFrameException extends RuntimeException {

  /**
   * @param what a noun phrase that completes "the node sent ..."
   */
  public BadFrameException(String what) {
    super(what);
  }
}
