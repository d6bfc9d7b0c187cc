package runner;

/**
 * The command line by its name in earlier releases. Run configurations of editors name it; so keep
 * it.
 */
public final class Main {

  private Main() {}

  /** Does what {@link labkit.runner.Main} does. */
  public static void main(String[] arguments) throws InterruptedException {
    labkit.runner.Main.main(arguments);
  }
}
