package labkit.explain.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Where the rerun has found a failure's subject among its steps. Any part may be absent. */
final class Symptom {

  final Investigation.Question question;

  /** The step that caused the first event that was wrong. */
  @Nullable Step blamed;

  /** The step at which the failed call has returned, or else the one that it has reached. */
  @Nullable Step callEnd;

  /** The getter that the test called last, just before it failed. */
  ThreadSteps.@Nullable Getter getter;

  // What the servers had done by the first wrong event, and by the end. Both are newest first.
  List<Moments.Moment> momentsAtBlamed = List.of();
  List<Moments.Moment> moments = List.of();

  /** The number of the first step after the first wrong event. */
  int blamedEnd = Integer.MAX_VALUE;

  /** The thread that failed the test, or negative. */
  int failingThread = -1;

  Optional<WriteChecks.Finding<Step>> wrongWrite = Optional.empty();
  Optional<ChangedCommands.Change> changedCommand = Optional.empty();

  /** The innermost exception that has any of the solution's frames. */
  @Nullable Throwable thrown;

  List<Integer> servers = List.of();

  /** Where each thread was that threw an uncaught exception or failed the test. */
  final List<Step> failedSteps = new ArrayList<>();

  // Where the periodic task threw that the report blames, and why if it used a stale view.
  @Nullable Step deadTask;
  Optional<StaleView> deadTasksView = Optional.empty();

  /** Where an exploration held up a thread. */
  @Nullable Step stalled;

  /** The lines behind the locks that other threads have wanted for a long time. */
  List<Lead> heldLocks = List.of();

  List<LockOrigins.LockWait> lockWaits = List.of();

  /** Whether the CPU limit ended the rerun, so that the threads are wherever they had got to. */
  boolean isCutOff;

  // Where the waiting threads are: those that could end the hang, and the rest.
  final List<Step> stuckThreads = new ArrayList<>();
  final List<Step> otherThreads = new ArrayList<>();

  Optional<LostWakeup> lostWakeup = Optional.empty();

  Symptom(Investigation.Question question) {
    this.question = question;
  }

  Stream<Step> waitingThreads() {
    return Stream.concat(stuckThreads.stream(), otherThreads.stream());
  }

  /** The waiting threads, and those that are waiting for a lock. */
  Stream<Step> blockedThreads() {
    return Stream.concat(waitingThreads(), lockWaits.stream().map(LockOrigins.LockWait::step));
  }

  boolean isClerksFault() {
    return question
        .subject()
        .party()
        .or(() -> question.violation().flatMap(it -> it.subjects().party()))
        .filter(it -> it.server().isEmpty())
        .isPresent();
  }

  /** Clients always count, and so does every server if the symptom names none. */
  boolean involves(Step step) {
    return step.server < 0 || servers.isEmpty() || servers.contains(step.server);
  }
}
