package labkit.cluster.raft;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Optional;
import labkit.cluster.CheckFailedError;
import labkit.cluster.TestRun;
import labkit.events.Event;
import labkit.script.Action;
import labkit.script.Action.Disturb;
import labkit.script.Action.ExpectAgreement;
import labkit.script.Action.ExpectAnswer;
import labkit.script.Action.ExpectEitherAnswer;
import labkit.script.Action.ExpectSubmit;
import labkit.script.Action.ExpectWaiting;
import labkit.script.Action.SkipIfUnreachable;
import labkit.script.Action.Submitted;
import labkit.script.Script;
import labkit.script.Script.Line;
import labkit.script.Script.Role;
import labkit.script.ScriptException;
import org.opentest4j.TestAbortedException;

/** Runs the current test's script, one line at a time. */
public final class ScriptPlay {

  /** Executes a script's actions. */
  @FunctionalInterface
  public interface Performer {

    /**
     * Performs a line's action, or checks its expectation.
     *
     * @return a description of what went wrong, which ends the test, or empty on success
     */
    Optional<String> perform(Action action) throws InterruptedException;
  }

  /** The script line locates the failure, so a stack trace would not help. */
  private static final StackTraceElement[] NO_FRAMES = {};

  // The next line should follow a condition closely, but a long wait should stay cheap.
  private static final Duration QUICK_POLL = Duration.ofMillis(1);
  private static final Duration QUICK_POLL_PERIOD = Duration.ofMillis(500);
  private static final Duration SLOW_POLL = Duration.ofMillis(10);

  private final TestRun run = TestRun.current();
  private final Script script;

  private ScriptPlay(Script script) {
    this.script = script;
  }

  /** Returns the current test's script, ready to run. */
  public static ScriptPlay current() {
    try {
      return new ScriptPlay(
          Script.parse(
              TestRun.current()
                  .settings()
                  .script()
                  .orElseThrow(() ->
                      new TestAbortedException(
                          "scripts run only in simulation; use make SIM=1 raft1, or"
                              + " SCRIPT=FILE"))));
    } catch (ScriptException e) {
      throw CheckFailedError.fatal("%s", e.getMessage());
    }
  }

  public Script script() {
    return script;
  }

  /**
   * Runs all lines. A failed check ends the test.
   *
   * @param performer executes every action other than timing and network actions
   */
  public void run(NetworkActions network, Performer performer) throws InterruptedException {
    Performer all =
        action ->
            switch (action) {
              case Action.Setting _ -> Optional.empty(); // already applied at cluster creation
              case Action.OfNetwork ofNetwork -> network.perform(ofNetwork);
              default -> performer.perform(action);
            };
    run.settings().script().ifPresent(file -> run.events().setScript(file.text()));
    for (Line line : script.lines()) {
      run.events().add(new Event.ScriptLine(line.number(), line.text()));
      run.setScriptLine(locationOf(line));
      if (line.role() == Role.ACTION) {
        network.forgetCalls();
      }
      Optional<String> problem = perform(line, all);
      if (problem.isPresent() && !line.mayFail()) {
        failOrSkip(line, problem.get(), network, all);
        return;
      }
      problem.ifPresent(run::step);
    }
    for (Line line : script.lines()) {
      if (!line.mayFail() && network.isPending(line.action())) {
        failOrSkip(line, "no such request was sent after this line", network, all);
        return;
      }
    }
  }

  /** Repeats a condition until it holds, can no longer hold, or runs out of time. */
  private static Optional<String> perform(Line line, Performer performer)
      throws InterruptedException {
    if (line.timeout().isZero()) {
      return performer.perform(line.action());
    }
    long start = System.nanoTime();
    while (true) {
      boolean isFinal = isAnswered(line.action(), performer);
      Optional<String> problem = performer.perform(line.action());
      if (problem.isEmpty() || isFinal) {
        return problem;
      }
      Duration waited = Duration.ofNanos(System.nanoTime() - start);
      if (waited.compareTo(line.timeout()) >= 0) {
        String seconds =
            BigDecimal.valueOf(line.timeout().toMillis(), 3).stripTrailingZeros().toPlainString();
        return problem.map(found -> "%s after %s s".formatted(found, seconds));
      }
      Thread.sleep(waited.compareTo(QUICK_POLL_PERIOD) < 0 ? QUICK_POLL : SLOW_POLL);
    }
  }

  /** Whether the condition is about a call that has returned, so waiting would change nothing. */
  private static boolean isAnswered(Action condition, Performer performer)
      throws InterruptedException {
    Action isWaiting =
        switch (condition) {
          case ExpectAnswer expected -> new ExpectWaiting(expected.client());
          case ExpectEitherAnswer expected -> new ExpectWaiting(expected.client());
          case ExpectSubmit expected ->
              new ExpectSubmit(expected.server(), expected.command(), Submitted.WAITS);
          default -> null;
        };
    return isWaiting != null && performer.perform(isWaiting).isPresent();
  }

  /** Handles a failed line by failing the test or skipping the run. */
  private void failOrSkip(Line line, String problem, NetworkActions network, Performer performer)
      throws InterruptedException {
    if (script.setting(SkipIfUnreachable.class).isEmpty()) {
      throw failure(line, problem);
    }
    if (line.role() != Role.EXPECT) {
      skip(line, problem, network, performer);
    } else if (mayHaveHitAnotherRequest(line, network) && isAnswered(line.action(), performer)) {
      skip(line, problem + ", but the clerk's RPCs have custom names", network, performer);
    } else {
      throw failure(line, problem);
    }
  }

  /** Whether an earlier fault targeted a clerk's request that could only be guessed. */
  private boolean mayHaveHitAnotherRequest(Line line, NetworkActions network) {
    return network.messageKinds.hasCustomClientMethods()
        && script.lines().stream()
            .takeWhile(earlier -> earlier.number() < line.number())
            .anyMatch(
                earlier -> earlier.action() instanceof Disturb rule && rule.from().isClient());
  }

  /**
   * A stuck solution cannot reach any scenario, and must not escape failure that way. The run is
   * therefore skipped only if the servers reach agreement once every fault is healed.
   */
  private void skip(Line line, String problem, NetworkActions network, Performer performer)
      throws InterruptedException {
    run.step("the script could not set up its scenario; healing all faults");
    network.stopDisturbing();
    if (network.messageKinds.hasRaftGroups()) {
      run.prefixFailures(
          "%s: %s; then, with all faults healed, ".formatted(locationOf(line), problem));
      Optional<String> stuck = performer.perform(new ExpectAgreement());
      if (stuck.isPresent()) {
        throw new CheckFailedError(stuck.get(), NO_FRAMES);
      }
      run.prefixFailures("");
    }
    run.events().doesNotApply("could not set up %s: %s".formatted(locationOf(line), problem));
  }

  private String locationOf(Line line) {
    return "%s:%d: %s".formatted(script.name(), line.number(), line.text());
  }

  private CheckFailedError failure(Line line, String problem) {
    return new CheckFailedError("%s: %s".formatted(locationOf(line), problem), NO_FRAMES);
  }
}
