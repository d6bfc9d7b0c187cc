package labkit.timeline.service;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.OperationText;
import labkit.events.RecordValue;
import labkit.events.Request;
import labkit.events.Response;
import labkit.messages.ServiceModel;

/** Describes requests and results briefly, under the names that a Lab 4A script gave them. */
public final class ScriptedNames {

  private final Map<Request, String> names = new HashMap<>();
  private Optional<String> nextName = Optional.empty();

  ScriptedNames() {}

  void update(Event event) {
    if (event instanceof Event.ScriptLine line) {
      nextName = line.submittedCommand();
    } else if (event instanceof Event.Called call) {
      nextName.ifPresent(name -> names.put(call.request(), name));
    }
  }

  /** A label for a log cell, such as {@code Put k=v}, {@code Inc} or {@code x}. */
  String label(Request request) {
    if (request instanceof KvOperation it) {
      String value = it.isPut() ? "=" + OperationText.truncate(it.value()) : "";
      return it.name() + " " + OperationText.truncate(it.key()) + value;
    }
    return names.getOrDefault(request, request.toString());
  }

  public String describeCall(Event.Called call) {
    return call.request() instanceof RecordValue request
        ? OperationText.submit(label(request), call.target().orElseThrow())
        : call.text();
  }

  /** What a test's messages call a submit that a script has named, such as {@code submit(6)}. */
  public Optional<String> aliasOf(Event.Called call) {
    return call.request() instanceof RecordValue request && names.containsKey(request)
        ? Optional.ofNullable(request.fields().get("number")).map("submit(%s)"::formatted)
        : Optional.empty();
  }

  public String describeResult(Response result) {
    return ServiceModel.requestWithResult(result)
        .map(names::get)
        .map("the result of "::concat)
        .orElse(result.toString());
  }
}
