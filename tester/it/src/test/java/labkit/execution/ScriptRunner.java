package labkit.execution;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import labkit.Lab;
import labkit.cluster.RunSettings;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.events.TraceLevel;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.simulator.SimulationOptions;
import labkit.simulator.choices.AllowedInjections;
import labkit.simulator.choices.InjectionRecordingLevel;

/**
 * Runs scripts in this process, which must be set up for simulation, against the solution on the
 * class path. A solution can hang or kill the JVM, so use a dedicated process. Not thread-safe.
 */
public final class ScriptRunner {

  private final Class<?> testClass;
  private final SimulatedTestExecutor executor;

  /**
   * The time and events that one script line covers. The range of {@link RecordedEvent#number}s
   * includes {@code first} and excludes {@code end}.
   *
   * @param line the line number, starting at 1
   */
  public record LineRun(int line, long fromNanos, long toNanos, long first, long end) {}

  /**
   * The result of a script.
   *
   * @param recording its events and invariant violations
   * @param lines the lines that ran, in order
   * @param failure empty if the script passed
   */
  public record ScriptRun(RecordedRun recording, List<LineRun> lines, Optional<Failure> failure) {
    public ScriptRun {
      lines = List.copyOf(lines);
    }
  }

  /**
   * Creates a runner for one lab.
   *
   * @param labPackage such as {@code raft}
   * @throws ClassNotFoundException if the lab does not support scripts
   */
  public ScriptRunner(String labPackage) throws ClassNotFoundException {
    testClass = Class.forName(labPackage + Lab.SCRIPT_TEST, false, getClass().getClassLoader());
    executor =
        new SimulatedTestExecutor(
            testClass,
            SimulationOptions.DEFAULT.with(AllowedInjections.NONE, InjectionRecordingLevel.NONE),
            SimulatedTestExecutor.Runs.ONCE);
  }

  /**
   * Runs a script as {@code make SCRIPT=FILE} does: with seed 1 and nothing injected.
   *
   * @throws ScriptException if the script is malformed or uses an action that the lab lacks
   */
  public ScriptRun run(ScriptFile script) throws ScriptException {
    ScriptSupport.requireSupported(script, testClass);
    RunSettings settings = RunSettings.withSeed(1).with(TraceLevel.FULL).with(Optional.of(script));
    RecordedRun.forget();
    Execution outcome = executor.execute(script.testName(), settings);
    RecordedRun recording =
        outcome
            .evidence()
            .recording()
            .orElseThrow(() -> new IllegalStateException("nothing has run", outcome.failure()));
    return new ScriptRun(
        recording,
        lines(recording.log().entries()),
        Optional.ofNullable(outcome.failure())
            .map(thrown -> FailureText.of(thrown, recording.log().diagnosis().explanation())));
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
      if (begin.event() instanceof Event.ScriptLine(int line, String _, _)) {
        long end = isLast ? next.number() + 1 : next.number();
        lines.add(new LineRun(line, begin.nanos(), next.nanos(), begin.number(), end));
      }
    }
    return lines;
  }
}
