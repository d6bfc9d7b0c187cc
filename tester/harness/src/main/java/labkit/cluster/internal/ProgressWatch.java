package labkit.cluster.internal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.cluster.ProcessMode;
import labkit.cluster.environment.AllThreads;
import labkit.cluster.environment.RealTimeDeadlock;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.TestOutput;
import labkit.events.Violation;
import labkit.usercode.UserCode;

/**
 * Says once what a real-time test is waiting for, if it makes no progress for a long time. The
 * verdict and the time limit are unaffected.
 *
 * <p>A test makes no progress if no operation completes while each of its threads is either in the
 * solution's code or waiting without a timeout. A test that blocks a call on purpose sleeps in its
 * own code meanwhile, and so does one that polls until a deadline of its own.
 */
final class ProgressWatch implements AutoCloseable {

  private static final int MAX_DETAIL_LENGTH = 240;

  static final Duration PERIOD = Duration.ofSeconds(1);
  private static final int QUIET_PERIODS = 10;

  /** A period that ends this late does not count, because the machine was stalled. */
  private static final Duration MAX_LATENESS = Duration.ofMillis(250);

  private final RunParts run;
  private final Thread body;
  private final Duration period;
  private final Thread thread =
      Thread.ofPlatform().daemon().name("progress-watch").unstarted(this::watch);

  ProgressWatch(RunParts run, Thread body, Duration period) {
    this.run = run;
    this.body = body;
    this.period = period;
    // The grader keeps no events, and the threads of other processes are out of sight.
    if (run.events().retainsEvents()
        && run.settings().processes().which() == ProcessMode.Which.NONE) {
      thread.start();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
  }

  /** Ends when interrupted, when recording stops, or once it has printed its lines. */
  private void watch() {
    long operations = 0;
    long quietSinceNanos = 0;
    int quietPeriods = 0;
    try {
      while (run.events().isOn()) {
        long begin = run.events().nowNanos();
        Thread.sleep(period);
        long now = run.events().nowNanos();
        long operationsBefore = operations;
        operations = run.events().details().work().operations();
        if (operations != operationsBefore || !isWaitingForSolution()) {
          quietSinceNanos = now;
          quietPeriods = 0;
        } else if (now - begin < period.plus(MAX_LATENESS).toNanos()) {
          quietPeriods++;
        }
        if (quietPeriods == QUIET_PERIODS) {
          List<RecordedEvent> events = run.events().entries(); // too slow for every period
          if (isStuck(events, quietSinceNanos) && !run.verdict().isDecided()) {
            describe(events, Duration.ofNanos(now - quietSinceNanos)).forEach(TestOutput::print);
            return;
          }
          quietSinceNanos = now;
          quietPeriods = 0;
        }
      }
    } catch (InterruptedException _) {
      // The test is over.
    }
  }

  private boolean isWaitingForSolution() {
    return run.threads().areAllWaitingExcept(this::isInSolution);
  }

  private boolean isInSolution(Thread testThread) {
    return Stream.of(testThread.getStackTrace())
        .anyMatch(frame -> UserCode.isSolution(frame.getClassName(), run.testClass()));
  }

  /** Without a recorded operation to go by, any reply or applied command counts as progress. */
  private static boolean isStuck(List<RecordedEvent> events, long sinceNanos) {
    boolean hasPendingCall = oldestPendingCall(events).isPresent();
    return events.stream()
        .filter(entry -> entry.nanos() > sinceNanos)
        .noneMatch(entry ->
            switch (entry.event()) {
              case Event.Step _, Event.Returned _ -> true;
              case Event.Applied _ -> !hasPendingCall;
              case Event.Arrived it -> !hasPendingCall && it.caller().kind() == Caller.Kind.CLIENT;
              default -> false;
            });
  }

  /** The two or three lines to print, given the events so far. */
  private List<String> describe(List<RecordedEvent> events, Duration quiet) {
    List<String> lines = new ArrayList<>();
    lines.add(
        "note: no progress for %d s; the test is waiting%s, and its time limit is %d s"
            .formatted(
                quiet.toSeconds(),
                AllThreads.userCodeLocationOf(body),
                run.settings().limit().toSeconds()));
    // The account's first thread is the lock holder, if there is one.
    Optional<Violation> account =
        run.events().diagnosis().account(ServerThreads.positions(run.owner()));
    Stream<String> details =
        account
            .map(it -> Stream.concat(Stream.of(it.headline()), it.moreEvidence().stream().limit(1)))
            .orElseGet(() -> describeCallAndLock(events));
    details.forEach(line -> lines.add("    " + OneLine.of(line, MAX_DETAIL_LENGTH)));
    return lines;
  }

  private Stream<String> describeCallAndLock(List<RecordedEvent> events) {
    Optional<String> call =
        run.events()
            .diagnosis()
            .describeBlockedClient()
            .or(() -> oldestPendingCall(events).map(it -> it.text() + " has not returned"));
    return Stream.concat(
        call.stream(), DeadlockWatch.find(run).stream().map(RealTimeDeadlock::summary).limit(1));
  }

  private static Optional<Event.Called> oldestPendingCall(List<RecordedEvent> events) {
    Map<Integer, Event.Called> pending = new LinkedHashMap<>();
    for (RecordedEvent entry : events) {
      switch (entry.event()) {
        case Event.Called it -> pending.put(it.operation(), it);
        case Event.Returned it -> pending.remove(it.operation());
        case Event.Abandoned it -> pending.remove(it.operation());
        default -> {}
      }
    }
    return pending.values().stream().findFirst();
  }
}
