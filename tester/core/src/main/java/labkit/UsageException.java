package labkit;

/** Thrown for an invalid command line. The message is shown to the user. */
public class UsageException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public UsageException(String message) {
    super(message);
  }
}
