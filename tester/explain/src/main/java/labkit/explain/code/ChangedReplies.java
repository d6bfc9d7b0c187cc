package labkit.explain.code;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.messages.CommandReader;
import org.jspecify.annotations.Nullable;

/** Compares a handler's reply with the result that its submit() call had returned. */
final class ChangedReplies {

  private static final int MAX_VALUE_LENGTH = 30;

  private record Difference(String path, String result, String reply) {}

  private record Submit(int server, int call) {}

  private record Outcome(boolean isDone, int index, @Nullable Object result) {}

  private final Map<Submit, Integer> indexes = new HashMap<>();

  /** By thread, for as long as it is in a handler. */
  private final Map<Integer, Outcome> outcomes = new HashMap<>();

  private int lastAnsweringThread = -1;

  void onEvent(Event event, int thread) {
    outcomes.remove(lastAnsweringThread);
    lastAnsweringThread = event instanceof Event.Answered ? thread : -1;
    switch (event) {
      case ContractEvent.StartReturned it ->
          indexes.put(new Submit(it.server(), it.call()), it.index());
      case ContractEvent.SubmitDone it ->
          outcomes.put(thread, new Outcome(true, takeIndex(it), it.value()));
      case ContractEvent.SubmitRefused it ->
          outcomes.put(thread, new Outcome(false, takeIndex(it), null));
      default -> {}
    }
  }

  private int takeIndex(ContractEvent.OfSubmit end) {
    Integer index = indexes.remove(new Submit(end.server(), end.call()));
    return index == null ? ContractEvent.NONE : index;
  }

  /** Whether the handler that has just answered on this thread got WrongLeader from submit(). */
  boolean wasRefused(int thread) {
    Outcome outcome = outcomes.get(thread);
    return outcome != null && !outcome.isDone;
  }

  /** Empty unless the handler has returned an object of the result's class, with other values. */
  Optional<String> describe(Event.Answered answered, String method, int thread) {
    Outcome outcome = outcomes.get(thread);
    ThreadSteps handler = ThreadSteps.running();
    Object reply = handler == null ? null : handler.result;
    if (outcome == null
        || outcome.result == null
        || reply == null
        || !reply.getClass().equals(outcome.result.getClass())) {
      return Optional.empty();
    }
    return firstDifference("", CommandReader.json(outcome.result), CommandReader.json(reply))
        .map(it ->
            "S%d's reply to %s is not the result that submit() gave it%s: %s is %s in the result, but %s in the reply"
                .formatted(
                    answered.server(),
                    method,
                    outcome.index > 0 ? " for entry " + outcome.index : "",
                    OneLine.of(it.path.isEmpty() ? "the value" : it.path.substring(1)),
                    OneLine.contrast(it.result, it.reply, MAX_VALUE_LENGTH),
                    OneLine.contrast(it.reply, it.result, MAX_VALUE_LENGTH)));
  }

  private static Optional<Difference> firstDifference(
      String path, JsonElement result, JsonElement reply) {
    if (result.equals(reply)) {
      return Optional.empty();
    }
    if (result instanceof JsonObject first
        && reply instanceof JsonObject second
        && first.keySet().equals(second.keySet())) {
      return first.keySet().stream()
          .flatMap(name ->
              firstDifference(
                  isClassName(name) ? path : path + "." + name, first.get(name), second.get(name))
                  .stream())
          .findFirst();
    }
    if (result instanceof JsonArray first
        && reply instanceof JsonArray second
        && first.size() == second.size()) {
      return IntStream.range(0, first.size())
          .boxed()
          .flatMap(i -> firstDifference(path, first.get(i), second.get(i)).stream())
          .findFirst();
    }
    return Optional.of(new Difference(path, result.toString(), reply.toString()));
  }

  private static boolean isClassName(String name) {
    return !name.isEmpty() && Character.isUpperCase(name.charAt(0));
  }
}
