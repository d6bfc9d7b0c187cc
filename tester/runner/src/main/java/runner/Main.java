package runner;

/** The runner's name in earlier releases, which existing IDE run configurations still use. */
public final class Main {

  private Main() {}

  public static void main(String[] arguments) throws InterruptedException {
    labkit.runner.Main.main(arguments);
  }
}
