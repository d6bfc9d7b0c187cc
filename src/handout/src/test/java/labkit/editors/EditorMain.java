package labkit.editors;

/**
 * The main class of the editors' "Simulated test" run configuration. It has to be here, because an
 * editor puts the tests on the class path only if the main class is among them.
 */
public final class EditorMain {

  private EditorMain() {}

  public static void main(String[] arguments) throws InterruptedException {
    labkit.runner.Main.main(arguments);
  }
}
