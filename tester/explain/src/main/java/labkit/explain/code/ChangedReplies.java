package labkit.explain.code;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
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

  /** Empty unless the result and the reply have the same fields, with different values. */
  Optional<String> describe(Event.Answered answered, String method, int thread) {
    Outcome outcome = outcomes.get(thread);
    if (outcome == null || outcome.result == null || answered.reply().isTruncated()) {
      return Optional.empty();
    }
    JsonElement result = withoutClassName(CommandReader.json(outcome.result));
    return parse(answered.reply().text())
        .filter(it -> it.isJsonObject() && result.isJsonObject())
        .filter(it -> it.getAsJsonObject().keySet().equals(result.getAsJsonObject().keySet()))
        .flatMap(reply -> firstDifference("", result, reply))
        .map(it ->
            "S%d's reply to %s is not the result that submit() gave it%s: %s is %s in the result, but %s in the reply"
                .formatted(
                    answered.server(),
                    method,
                    outcome.index > 0 ? " for entry " + outcome.index : "",
                    OneLine.of(it.path.substring(1)),
                    OneLine.contrast(it.result, it.reply, MAX_VALUE_LENGTH),
                    OneLine.contrast(it.reply, it.result, MAX_VALUE_LENGTH)));
  }

  private static JsonElement withoutClassName(JsonElement wrapped) {
    return wrapped.isJsonObject() && wrapped.getAsJsonObject().size() == 1
        ? wrapped.getAsJsonObject().asMap().values().iterator().next()
        : wrapped;
  }

  private static Optional<JsonElement> parse(String json) {
    try {
      return Optional.of(JsonParser.parseString(json));
    } catch (JsonParseException _) {
      return Optional.empty();
    }
  }

  /** Values of different shapes are only encoded differently, for all that the kit knows. */
  private static Optional<Difference> firstDifference(
      String path, JsonElement result, JsonElement reply) {
    if (result.isJsonObject() && reply.isJsonObject()) {
      Map<String, JsonElement> replied = reply.getAsJsonObject().asMap();
      return result.getAsJsonObject().entrySet().stream()
          .filter(it -> !it.getValue().isJsonNull())
          .flatMap(it -> {
            String inner = path + "." + it.getKey();
            JsonElement other = replied.get(it.getKey());
            return (other == null
                    ? Optional.of(new Difference(inner, it.getValue().toString(), "absent"))
                    : firstDifference(inner, it.getValue(), other))
                .stream();
          })
          .findFirst();
    } else if (result.isJsonArray() && reply.isJsonArray()) {
      return IntStream.range(
              0, Math.min(result.getAsJsonArray().size(), reply.getAsJsonArray().size()))
          .boxed()
          .flatMap(i ->
              firstDifference(
                  path + "[" + i + "]",
                  result.getAsJsonArray().get(i),
                  reply.getAsJsonArray().get(i))
                  .stream())
          .findFirst();
    }
    return result.isJsonPrimitive()
            && reply.isJsonPrimitive()
            && !result.getAsString().equals(reply.getAsString())
        ? Optional.of(new Difference(path, result.toString(), reply.toString()))
        : Optional.empty();
  }
}
