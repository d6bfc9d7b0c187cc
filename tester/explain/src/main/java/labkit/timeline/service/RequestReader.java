package labkit.timeline.service;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.RecordValue;
import labkit.events.Request;
import labkit.events.ServerId;
import labkit.index.Call;
import labkit.messages.StandardRequests;
import labkit.timeline.Timeline;

/**
 * Finds the clients' requests in a log entry or an RPC. Unlike {@link StandardRequests}, it infers
 * requests in a solution's own formats, by content: an object is a Put if it holds the key, the
 * value and the version of a Put that some client called.
 */
public final class RequestReader {
  /** A class, method or constant with such a name stands for a Get. */
  private static final Pattern READ =
      Pattern.compile("(?<![a-z])(get|read)(?![a-z])|(Get|Read)(?![a-z])|GET|READ");

  /** The calls that made each request. */
  private final Map<Request, List<Call>> callsByRequest = new HashMap<>();

  private final Set<String> keys = new HashSet<>();

  /** The Puts by their values, which seldom repeat. */
  private final Map<String, Set<KvOperation>> putsByValue = new HashMap<>();

  private boolean hasSubmits;

  /** A clerk's retries have the same method and JSON, so each is parsed once. */
  private final Map<String, List<Request>> requestsByRpc = new HashMap<>();

  RequestReader(List<Call> calls) {
    for (Call call : calls) {
      Request request = call.called.request();
      hasSubmits |= request instanceof RecordValue;
      if (request instanceof KvOperation it) {
        keys.add(it.key());
        if (it.isPut()) {
          putsByValue.computeIfAbsent(it.value(), _ -> new HashSet<>()).add(it);
        }
      }
      callsByRequest.computeIfAbsent(request, _ -> new ArrayList<>(1)).add(call);
    }
  }

  /** Says so if writes succeeded, but the monitors cannot find any in the applied commands. */
  public static Optional<String> noteIfUnreadable(Timeline timeline) {
    Predicate<Request> isWrite = it -> it.isPut() || it.equals(new RecordValue("Inc", Map.of()));

    List<Event.Applied> applied =
        timeline
            .events(Event.Applied.class)
            .filter(it -> ServerId.groupOf(it.server()) == 0)
            .toList();
    if (applied.isEmpty()
        || applied.stream()
            .flatMap(it -> StandardRequests.readStandard(it.command()).stream())
            .anyMatch(isWrite)) {
      return Optional.empty();
    }
    return timeline.calls().stream()
        .filter(call -> call.hasAnswer(Event.Answer.DONE) && isWrite.test(call.called.request()))
        .findFirst()
        .map(call -> call.called.request().isPut() ? "PutArgs" : "Inc")
        .map("the kit finds no %s in the log, so it skips most checks on replies"::formatted);
  }

  /** Whether the clients made any request that this class could find. */
  boolean hasRequests() {
    return hasSubmits || !keys.isEmpty();
  }

  boolean hasPuts() {
    return !putsByValue.isEmpty();
  }

  /** The only call that made this request; empty if there are several. */
  Optional<Call> onlyCallOf(Request request) {
    List<Call> calls = callsByRequest.getOrDefault(request, List.of());
    return calls.size() == 1 ? Optional.of(calls.getFirst()) : Optional.empty();
  }

  /** The requests in order. {@code name} names the enclosing method or field, if any. */
  List<Request> read(JsonElement json, String name) {
    List<Request> found = new ArrayList<>(1);
    StandardRequests.collect(json, name, hasSubmits ? this::asSubmitted : this::asKv, found);
    return found;
  }

  /** Empty unless the RPC holds exactly one request. */
  Optional<Request> onlyRequestIn(Event.Sent sent) {
    String json = sent.request().text();
    try {
      List<Request> found =
          requestsByRpc.computeIfAbsent(
              sent.method() + json, _ -> read(JsonParser.parseString(json), sent.method()));
      return found.size() == 1 ? Optional.of(found.getFirst()) : Optional.empty();
    } catch (JsonParseException _) {
      return Optional.empty(); // it was truncated
    }
  }

  /** Whether some string in the JSON is one of the clients' keys. */
  boolean mentionsKey(JsonElement json) {
    return switch (json) {
      case JsonObject object -> object.asMap().values().stream().anyMatch(this::mentionsKey);
      case JsonArray array -> array.asList().stream().anyMatch(this::mentionsKey);
      case JsonPrimitive it -> it.isString() && keys.contains(it.getAsString());
      default -> false;
    };
  }

  private Optional<Request> asSubmitted(JsonObject object, String className) {
    if (!hasOnlyPrimitives(object)) {
      return Optional.empty();
    }
    int simpleName = Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1;
    Request request =
        new RecordValue(className.substring(simpleName), primitives(object, _ -> true));
    return Optional.of(request).filter(callsByRequest::containsKey);
  }

  /** Empty unless the object's values fit exactly one request. */
  private Optional<Request> asKv(JsonObject object, String name) {
    Map<String, String> strings = primitives(object, JsonPrimitive::isString);
    Map<String, String> numbers = primitives(object, JsonPrimitive::isNumber);
    Collection<String> named = candidates(strings, "key").stream().filter(keys::contains).toList();
    boolean isRead =
        READ.matcher(name).find()
            || strings.entrySet().stream()
                .filter(it -> !Set.of("key", "value").contains(it.getKey()))
                .anyMatch(it -> it.getValue().matches("(?i)get|read"));
    // A Get may have a Put's fields too, with an empty value.
    boolean isBareKey =
        hasOnlyPrimitives(object)
            && strings.values().stream().filter(it -> !it.isEmpty()).count() == 1;
    List<Request> matches = new ArrayList<>(1);
    candidates(strings, "value").stream()
        .flatMap(it -> putsByValue.getOrDefault(it, Set.of()).stream())
        .filter(it ->
            !isRead
                && named.contains(it.key())
                && candidates(numbers, "version").contains(String.valueOf(it.version())))
        .forEach(matches::add);
    if (matches.isEmpty() && (isRead || isBareKey)) {
      named.forEach(key -> matches.add(KvOperation.get(key)));
    }
    return matches.size() == 1 ? Optional.of(matches.getFirst()) : Optional.empty();
  }

  /** The value of the field with the usual name if there is one, and otherwise all the values. */
  private static Set<String> candidates(Map<String, String> fields, String usualName) {
    return fields.containsKey(usualName)
        ? Set.of(fields.get(usualName))
        : Set.copyOf(fields.values());
  }

  private static Map<String, String> primitives(JsonObject object, Predicate<JsonPrimitive> test) {
    Map<String, String> found = new LinkedHashMap<>();
    for (String field : object.keySet()) {
      if (object.get(field) instanceof JsonPrimitive primitive && test.test(primitive)) {
        found.put(field, primitive.getAsString());
      }
    }
    return found;
  }

  private static boolean hasOnlyPrimitives(JsonObject object) {
    return object.asMap().values().stream().allMatch(JsonElement::isJsonPrimitive);
  }
}
