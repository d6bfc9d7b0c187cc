package labkit.simulator;

import java.time.Duration;
import java.util.Optional;

/**
 * Decides for the {@link Watchdog} when a thread that has not yielded counts as stuck.
 *
 * <p>A busy machine may not schedule this process for minutes, so an endless loop is detected by
 * CPU time. A blocked thread uses none, so real time counts too, but only while none of our threads
 * is runnable. If one is, the machine is merely busy.
 */
final class HangTimer {

  static final int CHECKS_PER_TIMEOUT = 10;

  /** If the operating system does not expose thread states, this many timeouts are excused. */
  static final int TIMEOUTS_UNTIL_ASSUMED_BLOCKED = 10;

  private final Duration timeout;
  private final Duration cpuAtStart;

  private int checks; // counted instead of timed, so that a pause does not count
  private Duration cpuUsed = Duration.ZERO;
  private Duration blockedTime = Duration.ZERO;

  /** Starts timing at a context switch, given the process's CPU time so far. */
  HangTimer(Duration timeout, Duration cpu) {
    this.timeout = timeout;
    cpuAtStart = cpu;
  }

  Duration checkInterval() {
    return timeout.dividedBy(CHECKS_PER_TIMEOUT);
  }

  /**
   * Accounts for one more {@link #checkInterval} without a context switch.
   *
   * @param isRunnable whether one of our threads wants a CPU; empty if that is unknown
   */
  void addCheck(Duration cpu, Optional<Boolean> isRunnable) {
    checks++;
    cpuUsed = cpu.minus(cpuAtStart);
    if (!isRunnable.orElse(checks < TIMEOUTS_UNTIL_ASSUMED_BLOCKED * CHECKS_PER_TIMEOUT)) {
      blockedTime = blockedTime.plus(checkInterval());
    }
  }

  boolean isExpired() {
    return isLooping() || blockedTime.compareTo(timeout) > 0;
  }

  boolean isLooping() {
    return cpuUsed.compareTo(timeout) > 0;
  }

  Duration blockedTime() {
    return blockedTime;
  }
}
