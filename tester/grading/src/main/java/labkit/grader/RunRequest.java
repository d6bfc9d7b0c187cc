package labkit.grader;

import java.time.Duration;
import labkit.grader.InitializerOrders.Program;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.sandbox.InconclusiveException;
import labkit.grader.sandbox.InvalidatesStoredRunsIfChanged;
import labkit.verdict.Search;
import labkit.verdict.Task;

/** Everything that a worker needs for one graded run. */
@InvalidatesStoredRunsIfChanged
public record RunRequest(
    Program program, Task task, RunResultConverter converter, Duration maxTime) {

  public RunKey key() {
    return converter.key();
  }

  public RunRequest searching(Search search) {
    return new RunRequest(program, task.searching(search), converter, maxTime);
  }

  RunRequest within(Duration time) {
    return new RunRequest(program, task, converter, time);
  }

  public RunRequest replayedBy(String replayProgram) {
    return new RunRequest(program, task.replayedBy(replayProgram), converter, maxTime);
  }

  /** The same run of other code. */
  RunRequest on(String classPath) {
    return new RunRequest(new Program(classPath, program.testClass()), task, converter, maxTime);
  }

  InconclusiveException inconclusive(String reason) {
    return new InconclusiveException(key().test(), reason);
  }
}
