package labkit.engine;

import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import labkit.execution.Failure;
import labkit.script.Scenario;
import labkit.verdict.Task;
import labkit.verdict.Trial;

/** What a {@link ScriptedHost}'s worker does with a request. */
public sealed interface Reply {

  Reply PASS = new Passes("same");

  /** As if the kernel had sent SIGKILL. */
  Reply KILLED = new Exits(137);

  Reply OUT_OF_MEMORY = new Exits(3);

  /** As if the submission had halted the JVM. */
  Reply CRASH = new Exits(7);

  /** Computes until it is killed. */
  Reply SPIN = new Computes(Duration.ofDays(1), PASS);

  /** Waits until it is killed, without using the CPU. */
  Reply HANG = new Hangs();

  static Reply failure(String reason) {
    return new Fails(Failure.of(Failure.Kind.FATAL, reason));
  }

  /** Two runs agree if they have the same hash. */
  record Passes(String hash) implements Reply {}

  record Fails(Failure failure) implements Reply {}

  record IsUndecided(String why) implements Reply {}

  /** Reports a failure without its explanation first. */
  record Decides(Failure failure, Reply then) implements Reply {}

  /** Exits without a result. */
  record Exits(int status) implements Reply {}

  /** Keeps a core busy for a whole number of seconds first. */
  record Computes(Duration time, Reply then) implements Reply {}

  /** First sends a keep-alive that reports a heap of this size. */
  record Grows(long heapMb, Reply then) implements Reply {}

  /** First says that the run is unusually costly. */
  record IsSlow(Reply then) implements Reply {}

  /** Runs a real exploration of these scenarios, whose runs come from the function. */
  record Explores(List<Scenario> scenarios, Function<Task, Trial> runner) implements Reply {}

  /** The test is disabled, or does not apply. */
  record IsSkipped(String why) implements Reply {}

  /** First prints a line. */
  record Prints(String line, Reply then) implements Reply {}

  /** Reports that the run took this long, without moving the clock. */
  record Takes(Duration time, Reply then) implements Reply {}

  /** Waits until it is killed. The clock stands still, so no time limit does that. */
  record Blocks() implements Reply {}

  record Hangs() implements Reply {}
}
