package labkit.explain.code;

import java.util.List;
import java.util.Optional;
import labkit.usercode.UserCode;

/** Finds the steps that stand for a failure's subject: its exception, or its call. */
record Starts(Recording recording, Symptom symptom) {

  /** The exception's innermost frame in code that was recorded. */
  Optional<StackTraceElement> throwingFrame() {
    return Optional.ofNullable(symptom.thrown).stream()
        .flatMap(it -> UserCode.solutionFrames(it.getStackTrace()).stream())
        .filter(frame -> recording.program().sites.stream().anyMatch(it -> isAt(it, frame)))
        .findFirst();
  }

  /** The execution of that frame's line which threw; empty if it could have been one of several. */
  Optional<Step> thrower() {
    StackTraceElement frame = throwingFrame().orElse(null);
    if (frame == null) {
      return Optional.empty();
    }
    // A future may have passed the exception to the thread that failed.
    List<Step> unfinished =
        recording.steps().stream().filter(it -> it.isUnfinished() && isAt(it.site, frame)).toList();
    return symptom.failedSteps.stream()
        .filter(it -> isAt(it.site, frame))
        .findFirst()
        .or(() -> unfinished.size() == 1 ? Optional.of(unfinished.getFirst()) : Optional.empty());
  }

  /** A site has the first line of its statement, but a frame may have a later one. */
  static boolean isAt(Site site, StackTraceElement frame) {
    int line = frame.getLineNumber();
    return site.method.name.equals(frame.getMethodName())
        && site.line <= line
        && site.method.owner.equals(frame.getClassName().replace('.', '/'))
        && site.method.sites.stream().noneMatch(it -> site.line < it.line && it.line <= line);
  }

  // ---- The failed call

  /** In the call that the failure is about, what returned the result, or else the last test. */
  Optional<Step> decisionOfFailedCall() {
    return Optional.ofNullable(symptom.callEnd)
        .filter(it -> !isPending(it))
        .flatMap(end ->
            end.chain(it -> it.previous)
                .filter(it -> it.site.returnsValue || it.site.isBranch())
                .findFirst()
                .or(() -> Optional.of(end)));
  }

  /** Where the failed call is still waiting, which may be in the handler of its RPC. */
  Optional<Step> waitOfFailedCall() {
    return Optional.ofNullable(symptom.callEnd).filter(Starts::isPending).map(this::followRpc);
  }

  /** The test may call a server on one of its own threads, whose steps belong to no server. */
  Optional<Integer> calledServer() {
    return symptom.question.subject().call().flatMap(it -> it.receiver().server());
  }

  private static boolean isPending(Step step) {
    return !step.outermostCall().hasReturned;
  }

  private Step followRpc(Step step) {
    return symptom
        .blockedThreads()
        .filter(it -> step.sentRpc != Step.NO_RPC && it.outermostCall().handledRpc == step.sentRpc)
        .findFirst()
        .map(this::followRpc)
        .orElse(step);
  }

  /** If the failed call keeps retrying, its last test of a reply from the subject's server. */
  Optional<Step> retryOfFailedCall() {
    return Optional.ofNullable(symptom.callEnd)
        .filter(Starts::isPending)
        .flatMap(end ->
            recording.last(it ->
                it.thread == end.thread
                    && it.number >= end.outermostCall().first.number
                    && it.site.isBranch()
                    && it.withSources().anyMatch(from -> isReplyTo(it, from))));
  }

  private boolean isReplyTo(Step reader, Step source) {
    return source.server != reader.server && symptom.involves(source);
  }
}
