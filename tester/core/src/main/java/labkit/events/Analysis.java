package labkit.events;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** What a run's events show that only explains a failure, and so never changes a verdict. */
public interface Analysis {

  /** Has nothing to say. */
  Analysis NONE = new Analysis() {};

  /** Says which client has been blocked longest and why; empty if none has waited long. */
  default Optional<String> describeBlockedClient() {
    return Optional.empty();
  }

  /** What is worth telling the user about a run that has not failed. */
  default List<Notice> notices() {
    return List.of();
  }

  /**
   * The stage at which work has stopped or, if the harm is {@link Harm#TIME}, spends most of its
   * time. Empty if everything that can make progress does.
   */
  default Optional<Violation> account(
      long nanos, @Nullable Harm harm, List<ThreadPosition> threads) {
    return Optional.empty();
  }

  /** Says why the kit cannot tell which server sent a message, if it cannot. */
  default Optional<String> describeUnknownSenders() {
    return Optional.empty();
  }

  /** Unlike {@link EventListener#violations}, these aim no faults. */
  default List<Violation> explanatoryViolations() {
    return List.of();
  }

  /** What a rerun could add to a violation or an account. */
  default Optional<OpenQuestion> questionAbout(Violation violation) {
    return Optional.empty();
  }

  /**
   * Describes the first result of doOp() that differs on two replicas, or has gone to the wrong
   * call.
   */
  default Optional<String> describeDivergence() {
    return Optional.empty();
  }
}
