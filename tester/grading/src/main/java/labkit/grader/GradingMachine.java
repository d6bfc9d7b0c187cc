package labkit.grader;

import java.io.IOException;
import java.nio.file.Path;
import labkit.ProjectLayout;
import labkit.engine.Machine;
import labkit.engine.Program;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.InvalidatesStoredRunsIfChanged;
import labkit.sandbox.Sandbox;

/** What grading needs from a machine besides workers. */
@InvalidatesStoredRunsIfChanged
public interface GradingMachine extends Machine {

  GradingMachine LOCAL = new GradingMachine() {};

  /** Starts a worker whose servers and clerks are sandboxed processes on {@code classPath}. */
  default Process startAudit(Sandbox sandbox, Program tests, String classPath, Path commandFile)
      throws IOException {
    return Auditor.boot(sandbox, tests, classPath, commandFile);
  }

  /** Hashes the kit, and compiles the labs' tests if it has changed. */
  default KitClasses openKit(ProjectLayout project) throws IOException {
    return KitClasses.open(project);
  }
}
