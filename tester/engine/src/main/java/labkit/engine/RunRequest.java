package labkit.engine;

import java.time.Duration;
import labkit.verdict.Task;

/**
 * One run that a command wants.
 *
 * @param maxTime the real time after which its worker is killed
 * @param maxCpu the same in CPU time, which a worker reports only every few seconds
 */
public record RunRequest(
    Program program, Task task, Duration maxTime, Duration maxCpu, Check check) {

  public static final Duration NO_LIMIT = Duration.ofDays(365);

  public enum Check {
    NONE,
    /** The run is repeated in a second process, and fails if it differs. */
    DETERMINISM
  }

  public RunRequest(Program program, Task task) {
    this(program, task, NO_LIMIT, NO_LIMIT, Check.NONE);
  }

  public RunRequest with(Program newProgram) {
    return new RunRequest(newProgram, task, maxTime, maxCpu, check);
  }

  public RunRequest with(Task newTask) {
    return new RunRequest(program, newTask, maxTime, maxCpu, check);
  }

  public RunRequest with(Check newCheck) {
    return new RunRequest(program, task, maxTime, maxCpu, newCheck);
  }

  public RunRequest within(Duration time) {
    return new RunRequest(program, task, time, maxCpu, check);
  }

  public RunRequest withinCpu(Duration cpu) {
    return new RunRequest(program, task, maxTime, cpu, check);
  }
}
