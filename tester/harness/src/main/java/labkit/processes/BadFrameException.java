package labkit.processes;

/** Thrown when the other side has broken the protocol. */
public final class BadFrameException extends RuntimeException {

  /**
   * @param what what the other side has sent, as the object of a sentence
   */
  public BadFrameException(String what) {
    super(what);
  }
}
