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
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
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

  private static final Pattern WORD_BOUNDARY = Pattern.compile("[^A-Za-z]+|(?<=[a-z])(?=[A-Z])");
  private static final Pattern VERSION = Pattern.compile("-?\\d{1,18}");
  private static final Set<String> READS = Set.of("get", "read", "lookup", "query", "fetch");
  private static final Set<String> WRITES = Set.of("put", "write", "set", "update");

  /** What the names in and around an object say that it does. */
  private enum Verb {
    READ,
    WRITE,
    NONE
  }

  /** The calls that made each request. */
  private final Map<Request, List<Call>> callsByRequest = new HashMap<>();

  private final Set<String> keys = new HashSet<>();
  private final Map<String, Verb> verbsByName = new HashMap<>();
  private boolean hasSubmits;

  /** A clerk's retries have the same method and JSON, so each is parsed once. */
  private final Map<String, List<Request>> requestsByRpc = new HashMap<>();

  RequestReader(List<Call> calls) {
    for (Call call : calls) {
      Request request = call.called.request();
      hasSubmits |= request instanceof RecordValue;
      if (request instanceof KvOperation) {
        keys.add(request.key());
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
    return callsByRequest.keySet().stream().anyMatch(Request::isPut);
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

  private Optional<Request> asKv(JsonObject object, String name) {
    Map<String, String> strings = primitives(object, JsonPrimitive::isString);
    Set<Request> matches = new HashSet<>();
    for (String keyField : candidates(strings, "key")) {
      String key = object.get(keyField).getAsString();
      if (keys.contains(key)) {
        List<Request> puts = putsIn(object, name, keyField);
        matches.addAll(puts);
        Verb verb = verbOf(object, name, List.of(keyField));
        // A Put has a second string, its value, unless that is nested.
        boolean isBareKey = verb == Verb.NONE && strings.size() == 1 && hasOnlyPrimitives(object);
        if (puts.isEmpty() && (verb == Verb.READ || isBareKey)) {
          matches.add(KvOperation.get(key));
        }
      }
    }
    return matches.size() == 1 ? matches.stream().findFirst() : Optional.empty();
  }

  private List<Request> putsIn(JsonObject object, String name, String keyField) {
    Map<String, String> numbers =
        primitives(object, it -> it.isNumber() && VERSION.matcher(it.getAsString()).matches());
    List<Request> puts = new ArrayList<>(1);
    for (String valueField : candidates(primitives(object, JsonPrimitive::isString), "value")) {
      for (String versionField : candidates(numbers, "version")) {
        Request put =
            KvOperation.put(
                object.get(keyField).getAsString(),
                object.get(valueField).getAsString(),
                object.get(versionField).getAsLong());
        if (!valueField.equals(keyField)
            && callsByRequest.containsKey(put)
            && verbOf(object, name, List.of(keyField, valueField)) != Verb.READ) {
          puts.add(put);
        }
      }
    }
    return puts;
  }

  /** The field with the usual name if there is one, and otherwise all of them. */
  private static Collection<String> candidates(Map<String, String> fields, String usualName) {
    return fields.containsKey(usualName) ? List.of(usualName) : fields.keySet();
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

  /** Looks at a flag such as isPut or an enum constant such as GET, and then at the class name. */
  private Verb verbOf(JsonObject object, String name, List<String> dataFields) {
    for (Map.Entry<String, JsonElement> field : object.entrySet()) {
      if (field.getValue() instanceof JsonPrimitive value && !dataFields.contains(field.getKey())) {
        Verb verb = Verb.NONE;
        if (value.isBoolean()) {
          verb = verbIn(field.getKey());
          if (verb != Verb.NONE && !value.getAsBoolean()) {
            verb = verb == Verb.READ ? Verb.WRITE : Verb.READ;
          }
        } else if (value.isString() && !field.getKey().equals("value")) {
          verb = verbIn(value.getAsString());
        }
        if (verb != Verb.NONE) {
          return verb;
        }
      }
    }
    return verbIn(name);
  }

  private Verb verbIn(String name) {
    return verbsByName.computeIfAbsent(
        name,
        _ -> {
          List<String> words =
              Stream.of(WORD_BOUNDARY.split(name)).map(it -> it.toLowerCase(Locale.ROOT)).toList();
          boolean reads = words.stream().anyMatch(READS::contains);
          boolean writes = words.stream().anyMatch(WRITES::contains);
          return reads == writes ? Verb.NONE : reads ? Verb.READ : Verb.WRITE;
        });
  }
}
