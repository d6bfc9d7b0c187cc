package labkit;

/** Thrown for an invalid command line. The message is shown to the user. */
public class UsageException extends RuntimeException {

  public UsageException(String message) {
    super(message);
  }
}
