package labkit.runner;

import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import labkit.engine.Program;
import labkit.engine.RunRequest;
import labkit.execution.TestMethod;
import labkit.runner.RunList.Run;
import labkit.script.ScriptFile;
import labkit.verdict.ReplayLine;
import labkit.verdict.Task;
import org.jspecify.annotations.Nullable;

/** Turns a command's runs into the engine's requests. Thread-safe. */
final class Requests {

  private final Flags flags;
  private final List<TestMethod> tests;
  private final SuggestedCommands suggestions;
  private final AtomicLong taskCount = new AtomicLong();

  /** {@code tests} tell which package a test is from, if that is not the lab's own. */
  Requests(Flags flags, List<TestMethod> tests) {
    this.flags = flags;
    this.tests = tests;
    suggestions = new SuggestedCommands(flags);
  }

  RunRequest of(Program program, Run run) {
    return of(program, run, null);
  }

  /** Asks for the script instead of a test, if it is not null. */
  RunRequest of(Program program, Run run, @Nullable ScriptFile script) {
    String testPackage =
        tests.stream()
            .filter(test -> test.name().equals(run.test()))
            .map(TestMethod::packageName)
            .findFirst()
            .orElse(flags.packageName());
    ReplayLine replay = suggestions.replay(run.test(), testPackage);
    Task task = new Task(taskCount.incrementAndGet(), run.test(), run.seed(), replay, script);
    return new RunRequest(program, task);
  }
}
