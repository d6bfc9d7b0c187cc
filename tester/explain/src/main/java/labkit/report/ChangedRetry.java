package labkit.report;

import com.google.gson.JsonElement;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.index.Call;
import labkit.index.Rpc;
import labkit.usercode.UserCode;

/** Compares the requests that a clerk sent for one operation, which are normally all the same. */
final class ChangedRetry {

  private static final int MAX_VALUE_LENGTH = 24;

  private ChangedRetry() {}

  /** Empty if no retry differs from the first attempt. */
  static Optional<String> describe(Call call) {
    // An earlier request of another kind may only have opened a session.
    List<Rpc> attempts =
        call.rpcs().stream()
            .filter(it -> it.sent.method().equals(call.rpcs().getLast().sent.method()))
            .toList();
    try {
      return attempts.stream()
          .skip(1)
          .flatMap(retry ->
              difference("", parse(attempts.getFirst().sent), parse(retry.sent))
                  .map(it ->
                      "the attempts were not the same request: they differ in "
                          + it
                          + origin(retry))
                  .stream())
          .findFirst();
    } catch (JsonParseException _) {
      return Optional.empty(); // it was truncated
    }
  }

  private static String origin(Rpc rpc) {
    return Optional.ofNullable(rpc.start.position())
        .map(it -> UserCode.solutionFrames(it.frames().toArray(StackTraceElement[]::new)))
        .filter(frames -> !frames.isEmpty())
        .map(frames -> ", and were sent in " + UserCode.describeCalls(frames, 2))
        .orElse("");
  }

  private static JsonElement parse(Event.Sent attempt) {
    return JsonParser.parseString(attempt.request().text());
  }

  private static Optional<String> difference(String name, JsonElement one, JsonElement other) {
    if (one.isJsonObject() && other.isJsonObject()) {
      for (Map.Entry<String, JsonElement> field : one.getAsJsonObject().entrySet()) {
        JsonElement counterpart = other.getAsJsonObject().get(field.getKey());
        Optional<String> found =
            Optional.ofNullable(counterpart)
                .flatMap(it -> difference(field.getKey(), field.getValue(), it));
        if (found.isPresent()) {
          return found;
        }
      }
      return Optional.empty();
    }
    // JsonElement.equals would round long IDs to doubles.
    return name.isEmpty() || one.toString().equals(other.toString())
        ? Optional.empty()
        : Optional.of(
            "the field %s (%s, then %s)"
                .formatted(
                    name,
                    OneLine.of(one.toString(), MAX_VALUE_LENGTH),
                    OneLine.of(other.toString(), MAX_VALUE_LENGTH)));
  }
}
