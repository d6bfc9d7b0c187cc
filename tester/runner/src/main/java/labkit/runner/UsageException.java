package labkit.runner;

/** The command line is wrong. The message is shown to the user. */
public final class UsageException extends RuntimeException {

  private static final long serialVersionUID = 1;

  public UsageException(String message) {
    super(message);
  }
}
