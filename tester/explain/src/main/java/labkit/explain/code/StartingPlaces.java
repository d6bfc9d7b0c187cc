package labkit.explain.code;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Violation;
import labkit.timeline.CodeTrace.Reason;
import org.jspecify.annotations.Nullable;

/** Chooses where the Code view of a failure opens, and the few other places that it offers. */
final class StartingPlaces {
  private static final int MAX_WAITING_THREADS = 2;

  /** {@code wrong} is the value that the failure is about, if the step has it. */
  record Start(Reason reason, Step step, String remark, @Nullable Value wrong) {
    Start(Reason reason, Step step, String remark) {
      this(reason, step, remark, null);
    }
  }

  private final Recording recording;
  private final List<Start> starts = new ArrayList<>();

  private StartingPlaces(Recording recording) {
    this.recording = recording;
  }

  /** Best first, and never empty. */
  static List<Start> of(Recording recording, Symptom symptom, List<Lead> suspects) {
    Starts origins = new Starts(recording, symptom);
    StartingPlaces places = new StartingPlaces(recording);
    Investigation.Question question = symptom.question;
    boolean isHang = question.holdup().isPresent();
    Optional<Step> blamed = Optional.ofNullable(symptom.blamed);
    boolean isWrong =
        question.blamed().isPresent() && question.violation().stream().allMatch(Violation::isSure);
    origins.thrower().ifPresent(it -> places.add(Reason.EXCEPTION, it));
    origins
        .decisionOfFailedCall()
        .ifPresent(it -> places.addCulprit(Reason.FAILED_CALL, it, isHang));
    blamed.filter(_ -> isWrong).ifPresent(it -> places.addCulprit(Reason.WRONG_EVENT, it, isHang));
    origins.waitOfFailedCall().ifPresent(it -> places.addPendingCall(it, origins));
    symptom
        .lostWakeup
        .flatMap(LostWakeup::position)
        .ifPresent(it -> places.add(Reason.UNWOKEN, it));
    blamed.ifPresent(it ->
        places.add(question.blamed().isPresent() ? Reason.NAMED_EVENT : Reason.LAST_CALL, it));
    suspects.forEach(places::addSuspect);
    if (places.starts.isEmpty()) {
      places.addLongWaits(symptom);
    }
    if (places.starts.isEmpty()) {
      places.add(Reason.LAST_STEP, recording.steps().getLast());
    }
    return places.starts;
  }

  /** The report's link to a line finds its execution by the remark. */
  private void addSuspect(Lead lead) {
    lead.execution()
        .flatMap(it -> recording.between(it.step(), it.step() + 1).stream().findFirst())
        .ifPresent(step -> {
          starts.replaceAll(it ->
              it.step.equals(step) && it.remark.isEmpty()
                  ? new Start(it.reason, step, lead.fact(), it.wrong)
                  : it);
          if (starts.stream().noneMatch(it -> it.remark.equals(lead.fact()))) {
            starts.add(new Start(Reason.SUSPECT, step, lead.fact()));
          }
        });
  }

  /** A call that is still moving is held up by its last decision, rather than by a wait. */
  private void addPendingCall(Step position, Starts origins) {
    if (!recording.isLongAgo(position)) {
      origins
          .retryOfFailedCall()
          .or(() -> lastTestOfLoop(position))
          .ifPresent(it -> add(Reason.RETRY, it));
    }
    add(Reason.WAITING_CALL, position);
  }

  private static Optional<Step> lastTestOfLoop(Step position) {
    return position
        .chain(it -> it.previous)
        .skip(1)
        .dropWhile(it -> it.next == null || !it.next.startsIteration())
        .filter(it -> it.site.isBranch())
        .findFirst();
  }

  private void addLongWaits(Symptom symptom) {
    symptom.stuckThreads.stream()
        .filter(it -> symptom.involves(it) && recording.isLongAgo(it))
        .sorted(Comparator.comparingInt(it -> -it.thread)) // an old thread may only be idle
        .limit(MAX_WAITING_THREADS)
        .forEach(it -> add(Reason.LONG_WAIT, it));
  }

  /** In a hang, what went wrong is not a value. */
  private void addCulprit(Reason reason, Step step, boolean isHang) {
    add(new Start(reason, step, "", isHang ? null : outputOf(step)));
  }

  /** What the step returned, or else the message that it sent. */
  private static @Nullable Value outputOf(Step step) {
    return step.values().reversed().stream()
        .flatMap(it ->
            it.expression.kind == Expression.Kind.RETURN
                ? Stream.of(it)
                : Stream.ofNullable(
                    it.isOperand && (it.isStored || it.expression.isRpc()) ? it.from : null))
        .filter(it -> it.isShown() && it.step.call.equals(step.call))
        .findFirst()
        .orElse(null);
  }

  private void add(Reason reason, Step step) {
    add(new Start(reason, step, ""));
  }

  /** Each line is listed once. */
  private void add(Start start) {
    if (start.step.number <= recording.steps().getLast().number
        && starts.stream().noneMatch(it -> it.step.site.isOnLineOf(start.step.site))) {
      starts.add(start);
    }
  }
}
