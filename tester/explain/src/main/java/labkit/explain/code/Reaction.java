package labkit.explain.code;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The steps with which a server has reacted to one input, oldest first.
 *
 * @param isHandedOver whether they are not on the thread that received the input
 */
record Reaction(List<Step> steps, boolean isHandedOver) {

  /** How many steps of the whole run a reaction may span. */
  private static final int MAX_SPAN = 30_000;

  /** A for loop fetches its next input just before it starts a turn. */
  private static final int MAX_STEPS_OF_FETCH = 2;

  /** A thread's steps from a number on, until it comes back for its next input. */
  static Reaction on(Recording recording, int thread, int begin) {
    List<Step> steps = new ArrayList<>();
    for (Step step : recording.between(begin, begin + MAX_SPAN)) {
      if (step.thread == thread) {
        Step first = steps.isEmpty() ? step : steps.getFirst();
        boolean isNext =
            !step.outermostCall().equals(first.outermostCall())
                || (step.site.equals(first.site)
                    && step.call.equals(first.call)
                    && !steps.isEmpty()
                    && step.firstPart().equals(step));
        if (isNext || (steps.size() > MAX_STEPS_OF_FETCH && restartsLoopAround(step, first))) {
          break;
        }
        steps.add(step);
      }
    }
    Reaction own = new Reaction(steps, /* isHandedOver= */ false);
    return own.onlyHandsOver() ? own.continuation(recording).orElse(own) : own;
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
        /* isHandedOver= */ false);
  }

  /** The steps of the first other thread that has taken something which the call had stored. */
  static Optional<Reaction> toHandOver(Recording recording, Step.Call call) {
    return recording.between(call.first.number, call.first.number + MAX_SPAN).stream()
        .filter(step -> step.thread != call.first.thread)
        .filter(step ->
            step.values().stream()
                .flatMap(it -> Stream.ofNullable(it.from))
                .anyMatch(it -> it.isStored && it.step.outermostCall().equals(call)))
        .findFirst()
        .map(it -> on(recording, it.thread, it.number));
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
    Step first = steps.getFirst();
    return recording.between(first.number, first.number + MAX_SPAN).stream()
        .filter(it -> it.position == 0 && it.thread != first.thread && it.server == first.server)
        .filter(it ->
            linksOfArguments(it)
                .anyMatch(link -> link.step.thread == first.thread && steps.contains(link.step)))
        .findFirst()
        .map(it -> new Reaction(of(recording, it).steps, /* isHandedOver= */ true));
  }

  /** The last method that was given the message, which a callback or an event loop passes on. */
  Optional<Reaction> innermostHandler(Recording recording) {
    return steps.reversed().stream()
        .filter(it -> it.position == 0)
        .filter(it ->
            linksOfArguments(it)
                .anyMatch(link ->
                    link.step.server != it.server
                        || (isHandedOver && link.step.equals(steps.getFirst()))))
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
