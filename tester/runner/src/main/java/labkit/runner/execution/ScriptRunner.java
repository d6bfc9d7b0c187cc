package labkit.runner.execution;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import labkit.Lab;
import labkit.cluster.RunSettings;
import labkit.cluster.raft.RunsScripts;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.events.Traces;
import labkit.script.Action;
import labkit.script.Forms;
import labkit.script.Script;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.simulator.AllowedChoices;
import labkit.simulator.ChoiceRecorder;
import labkit.simulator.SimulationOptions;

/**
 * Runs scripts on the solution on the class path, one after another, in this process: a JVM that
 * can simulate. A solution can hang or end that JVM, so it should be a process of its own.
 *
 * <p>Threading: one thread.
 */
public final class ScriptRunner {

  private final Class<?> testClass;
  private final SimulatedTestExecutor executor;

  /**
   * What a line of a script did. Its events are those from {@code first} on, and before {@code end}
   * (see {@link RecordedEvent#number}).
   *
   * @param line its number in the file, from 1
   */
  public record LineRun(int line, long fromNanos, long toNanos, long first, long end) {}

  /**
   * The run of a script.
   *
   * @param recording its events, and what the monitors found wrong: {@code recording.log()}
   * @param lines in their order; those after a failure have not run
   * @param failure why it has failed, explained by what was wrong first; empty if it has passed
   */
  public record ScriptRun(RecordedRun recording, List<LineRun> lines, Optional<Failure> failure) {
    public ScriptRun {
      lines = List.copyOf(lines);
    }
  }

  /**
   * Prepares a lab.
   *
   * @param labPackage such as {@code raft}
   * @throws ClassNotFoundException if the lab runs no scripts
   */
  public ScriptRunner(String labPackage) throws ClassNotFoundException {
    testClass = Class.forName(labPackage + Lab.SCRIPT_TEST, false, getClass().getClassLoader());
    executor =
        new SimulatedTestExecutor(
            testClass,
            SimulationOptions.DEFAULT.with(AllowedChoices.NONE, ChoiceRecorder.NONE),
            SimulatedTestExecutor.Runs.ONCE);
  }

  /**
   * Runs a script as {@code make SCRIPT=FILE} does: the calm run of seed 1, the same each time. A
   * changed line changes nothing before it.
   *
   * @throws ScriptException if the script cannot be read, or the lab lacks an action of it
   */
  public ScriptRun run(ScriptFile script) throws ScriptException {
    requireKnown(script, testClass);
    RunSettings settings = RunSettings.withSeed(1).with(Traces.KEPT).with(Optional.of(script));
    RecordedRun.forget();
    TestOutcome outcome = executor.execute(script.test(), settings);
    RecordedRun recording =
        RecordedRun.latest()
            .orElseThrow(() -> new IllegalStateException("nothing has run", outcome.failure()));
    return new ScriptRun(
        recording,
        lines(recording.log().entries()),
        Optional.ofNullable(outcome.failure())
            .map(thrown -> FailureText.of(thrown).because(recording.log().explanation())));
  }

  private static List<LineRun> lines(List<RecordedEvent> entries) {
    List<RecordedEvent> begins =
        new ArrayList<>(
            entries.stream().filter(entry -> entry.event() instanceof Event.ScriptLine).toList());
    List<LineRun> lines = new ArrayList<>();
    for (int i = 0; i < begins.size(); i++) {
      RecordedEvent begin = begins.get(i);
      boolean isLast = i + 1 == begins.size();
      RecordedEvent next = isLast ? entries.getLast() : begins.get(i + 1);
      if (begin.event() instanceof Event.ScriptLine(int line, String _)) {
        long end = isLast ? next.number() + 1 : next.number();
        lines.add(new LineRun(line, begin.nanos(), next.nanos(), begin.number(), end));
      }
    }
    return lines;
  }

  /** Checks that a lab's test can run a script, without initializing the solution. */
  public static void requireKnown(ScriptFile file, Class<?> testClass) throws ScriptException {
    if (!testClass.isAnnotationPresent(RunsScripts.class)) {
      throw new ScriptException(testClass.getName() + " does not support scripts");
    }
    Script _ = Script.parse(file, formsOf(testClass));
  }

  /** What a line of a script can say that a lab's test runs. */
  public static Forms formsOf(Class<?> testClass) {
    return Forms.of(testClass.getPackageName(), action -> isKnown(action, testClass));
  }

  private static boolean isKnown(Action action, Class<?> testClass) {
    return action instanceof Action.OfNetwork
        || Arrays.stream(testClass.getAnnotation(RunsScripts.class).value())
            .anyMatch(group -> group.isInstance(action));
  }
}
