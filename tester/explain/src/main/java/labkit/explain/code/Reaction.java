package labkit.explain.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The steps with which a server has reacted to one input, oldest first.
 *
 * @param receiver the thread that received the input, which may have handed it to another
 */
record Reaction(List<Step> steps, int receiver) {

  /** How many steps of the whole run a reaction may span. */
  private static final int MAX_SPAN = 30_000;

  /** A for loop fetches its next input just before it starts a turn. */
  private static final int MAX_STEPS_OF_FETCH = 2;

  /** A thread's steps from a number on, until it comes back for its next input. */
  static Reaction on(Recording recording, int thread, int begin) {
    Reaction own = new Reaction(turnOf(recording, thread, begin), thread);
    return own.onlyHandsOver() ? own.continuation(recording).orElse(own) : own;
  }

  private static List<Step> turnOf(Recording recording, int thread, int begin) {
    List<Step> steps = new ArrayList<>();
    for (Step step : recording.between(begin, begin + MAX_SPAN)) {
      // The decoder may run a record's constructor before the handler begins.
      boolean isDecoding =
          steps.isEmpty()
              && step.site.method.isConstructor()
              && step.outermostCall().equals(step.call);
      if (step.thread == thread && !isDecoding) {
        Step first = steps.isEmpty() ? step : steps.getFirst();
        boolean isNext =
            !step.outermostCall().equals(first.outermostCall())
                || (fetchesInput(step, first) && !steps.isEmpty() && step.firstPart().equals(step));
        if (isNext || (steps.size() > MAX_STEPS_OF_FETCH && restartsLoopAround(step, first))) {
          break;
        }
        steps.add(step);
      }
    }
    return steps;
  }

  /** A loop may fetch its first input before it begins, and the later ones at its end. */
  private static boolean fetchesInput(Step step, Step first) {
    return (step.site.equals(first.site) && step.call.equals(first.call))
        || Clue.Effect.RECEIVE.isAt(step.site);
  }

  private static boolean restartsLoopAround(Step step, Step first) {
    return step.startsIteration()
        && first
            .callers()
            .anyMatch(it -> it.call.equals(step.call) && step.site.index <= it.site.index);
  }

  /** The steps of one call, and of those that it has made. */
  static Reaction of(Recording recording, Step first) {
    int end = first.call.hasReturned ? first.call.last.number + 1 : first.number + MAX_SPAN;
    return new Reaction(
        recording.between(first.number, end).stream()
            .filter(it -> it.thread == first.thread)
            .toList(),
        first.thread);
  }

  /**
   * The turn of the first other thread that has taken an object which these steps had stored. A
   * thread that only sees a flag or a count change is going about its own business.
   */
  Optional<Reaction> takeOver(Recording recording) {
    return laterSteps(recording)
        .filter(step ->
            step.values().stream()
                .filter(it -> !Previews.isScalar(it.preview))
                .flatMap(it -> Stream.ofNullable(it.from))
                .anyMatch(it -> it.isStored && contains(it.step)))
        .findFirst()
        .map(it -> new Reaction(turnOf(recording, it.thread, it.number), receiver));
  }

  private Stream<Step> laterSteps(Recording recording) {
    return steps.stream()
        .limit(1)
        .flatMap(first -> recording.between(first.number, first.number + MAX_SPAN).stream())
        .filter(it -> it.thread != receiver);
  }

  private boolean contains(Step step) {
    return step.thread == receiver && steps.contains(step);
  }

  boolean isHandedOver() {
    return !steps.isEmpty() && steps.getFirst().thread != receiver;
  }

  private boolean onlyHandsOver() {
    return !steps.isEmpty()
        && changes().findAny().isEmpty()
        && steps.stream()
            .flatMap(step -> step.values().stream())
            .anyMatch(it -> it.isStored || it.expression.kind == Expression.Kind.LAMBDA);
  }

  /** The first call on another thread, such as an event loop, that is given this one's input. */
  private Optional<Reaction> continuation(Recording recording) {
    return laterSteps(recording)
        .filter(it -> it.position == 0 && it.server == steps.getFirst().server)
        .filter(it -> linksOfArguments(it).anyMatch(link -> contains(link.step)))
        .findFirst()
        .map(it -> new Reaction(of(recording, it).steps, receiver))
        .or(() -> takeOver(recording));
  }

  /** The last method that was given the message, which a callback or an event loop passes on. */
  Optional<Reaction> innermostHandler(Recording recording) {
    return steps.reversed().stream()
        .filter(it -> it.position == 0)
        .filter(it ->
            linksOfArguments(it)
                .anyMatch(link ->
                    link.step.server != it.server
                        || (isHandedOver()
                            && (link.step.thread == receiver
                                || link.step.equals(steps.getFirst())))))
        .findFirst()
        .map(it -> of(recording, it));
  }

  /** The values that the objects which a call was given are copies of. */
  private static Stream<Value> linksOfArguments(Step first) {
    return first.values().stream()
        .filter(it -> it.expression.kind == Expression.Kind.PARAMETER)
        .filter(it -> it.expression.isShown && !Previews.isScalar(it.preview))
        .flatMap(it -> it.chain().stream());
  }

  /** Its changes to the server's fields and their contents, other than to queues and copies. */
  Stream<Value> changes() {
    return steps.stream()
        .flatMap(Step::changes)
        .filter(it -> it.variable != null && it.variable.isField())
        .filter(
            it -> it.expression.foreignCall == null || it.expression.foreignCall.channel() == null)
        .filter(it -> !isCopyForSaving(it));
  }

  private static boolean isCopyForSaving(Value change) {
    Method method = change.step.site.method;
    return change.variable != null
        && !change.variable.owner().equals(method.owner)
        && method.sites.stream().anyMatch(Clue.Effect.SAVE::isAt);
  }
}
