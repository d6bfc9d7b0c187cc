package labkit.explain.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** What is known to be wrong with a run, from which a slice starts. Any part may be absent. */
public final class Symptom {

  @Nullable Step blamed;
  List<StackTraceElement> thrownFrom = List.of();
  List<Integer> servers = List.of();
  OptionalLong stuckSinceNanos = OptionalLong.empty();
  final List<Step> stuckThreads = new ArrayList<>();
  final List<Step> otherThreads = new ArrayList<>();

  // The two ends of a lost wakeup.
  @Nullable Step unwoken;
  ThreadSteps.@Nullable MissedChange missedChange;

  /** Clients always count, and so does every server if the symptom names none. */
  boolean involves(Step step) {
    return step.server < 0 || servers.isEmpty() || servers.contains(step.server);
  }

  /** This step caused the first event that was wrong. */
  public void blame(Anchor anchor) {
    blamed = anchor.step;
  }

  /** The solution's frames in the failure's stack trace, innermost first. */
  public void setThrownFrom(List<StackTraceElement> frames) {
    thrownFrom = List.copyOf(frames);
  }

  public void involve(List<Integer> involved) {
    servers = List.copyOf(involved);
  }

  public void setStuckSince(long nanos) {
    stuckSinceNanos = OptionalLong.of(nanos);
  }

  /** Notes where a thread is now, and whether it is one that could end the hang. */
  public void addThread(ThreadSteps thread, boolean isStuck) {
    thread.position().ifPresent((isStuck ? stuckThreads : otherThreads)::add);
  }

  /** An experiment has shown that a thread kept waiting only because nobody woke it. */
  public void setLostWakeup(Optional<Anchor> wait, Optional<ThreadSteps.MissedChange> change) {
    unwoken = wait.map(it -> it.step).orElse(null);
    missedChange = change.orElse(null);
  }
}
