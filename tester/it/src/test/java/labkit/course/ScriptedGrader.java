package labkit.course;

import java.util.Locale;
import labkit.grader.ScriptedMachine;

/** The grader on a {@link ScriptedMachine}, for tests that depend on how its JVM is started. */
final class ScriptedGrader {

  private ScriptedGrader() {}

  public static void main(String[] arguments) throws Exception {
    Locale.setDefault(Locale.US); // as the real one does
    System.exit(GradeCommand.onBuiltKit(() -> GraderCommand.run(new ScriptedMachine(), arguments)));
  }
}
