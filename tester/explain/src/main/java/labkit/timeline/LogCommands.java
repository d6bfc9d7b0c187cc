package labkit.timeline;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.OneLine;
import labkit.index.Rpc;
import labkit.messages.CommandReader;
import labkit.messages.MessageFields;
import labkit.messages.RaftMessage;

/** Short labels for the commands in one Raft group's logs, such as {@code Put k=v}. */
public final class LogCommands {

  /** Applied commands are listed under this term, since applying does not reveal a term. */
  private static final int UNKNOWN_TERM = 0;

  private static final int MAX_LABEL_LENGTH = 60;
  private static final int MAX_DEPTH = 8;
  private static final List<String> COMMAND_FIELDS =
      List.of("command", "cmd", "req", "request", "op", "operation");

  /**
   * The command of a log entry.
   *
   * @param term 0 if the command is known only from having been applied
   * @param text lists two commands if a bug has put different ones at this index and term
   */
  public record Entry(int index, int term, String text) {}

  private record Position(int index, int term) {}

  private record EntryIdentity(Position position, int commandHash) {}

  private final Map<Position, List<String>> labels = new LinkedHashMap<>();
  private final List<Entry> acceptedCommands = new ArrayList<>();
  private final Set<EntryIdentity> seen = new HashSet<>();
  private final Set<Integer> indexesReadFromRpcs = new HashSet<>();

  public void onSent(Rpc rpc) {
    RaftMessage request = rpc.request();
    IntFunction<Position> at = index -> new Position(index, request.termAt(index));
    IntPredicate isNew = it -> seen.add(new EntryIdentity(at.apply(it), request.commandHashAt(it)));
    newEntries(rpc, isNew)
        .forEach((index, json) -> {
          add(at.apply(index), extractLabel(json));
          indexesReadFromRpcs.add(index);
        });
  }

  /** An AppendEntries' new entries by index. Most have none, and their JSON is not parsed. */
  public static Map<Integer, JsonObject> newEntries(Rpc rpc, IntPredicate isNew) {
    RaftMessage request = rpc.request();
    Map<Integer, JsonObject> found = new TreeMap<>();
    List<JsonObject> entries = List.of();
    for (int i = 0; request.isAppend() && i < request.entryCount(); i++) {
      int index = request.prevLogIndex + 1 + i;
      if (request.termAt(index) > 0 && isNew.test(index)) {
        entries = entries.isEmpty() ? entriesIn(rpc.sent.request()) : entries;
        if (i < entries.size()) {
          found.put(index, entries.get(i));
        }
      }
    }
    return found;
  }

  /** Records a command that a leader accepted from a script. It might never be replicated. */
  public void onAccepted(Event.Accepted accepted, String command) {
    acceptedCommands.add(new Entry(accepted.index(), accepted.term(), command));
  }

  /** Records an applied command, unless a readable AppendEntries has carried its index. */
  public void onApplied(Event.Applied applied) {
    if (!indexesReadFromRpcs.contains(applied.index())) {
      add(new Position(applied.index(), UNKNOWN_TERM), CommandReader.describe(applied.command()));
    }
  }

  public List<Entry> entries() {
    // A Raft that hides its no-op entries gives its commands other indexes than its RPCs do.
    if (acceptedCommands.stream().noneMatch(this::isAtNoOp)) {
      acceptedCommands.forEach(it -> add(new Position(it.index, it.term), it.text));
    }
    return labels.entrySet().stream()
        .map(
            it -> new Entry(it.getKey().index, it.getKey().term, String.join(" / ", it.getValue())))
        .toList();
  }

  private boolean isAtNoOp(Entry command) {
    return labels.getOrDefault(new Position(command.index, command.term), List.of()).stream()
        .anyMatch(it -> it.matches("(?i)no.?op"));
  }

  private void add(Position position, String label) {
    List<String> known = labels.computeIfAbsent(position, _ -> new ArrayList<>(1));
    String text = OneLine.of(label, MAX_LABEL_LENGTH);
    if (known.size() < 2 && !known.contains(text)) {
      known.add(text);
    }
  }

  /** The log entries: the objects in the first array that has any, up to any truncation. */
  private static List<JsonObject> entriesIn(MessageJson message) {
    List<JsonObject> entries = new ArrayList<>();
    try (JsonReader in = new JsonReader(new StringReader(message.text()))) {
      while (entries.isEmpty() && in.peek() != JsonToken.END_DOCUMENT) {
        switch (in.peek()) {
          case BEGIN_OBJECT -> in.beginObject();
          case END_OBJECT -> in.endObject();
          case BEGIN_ARRAY -> readObjects(in, entries);
          default -> in.skipValue();
        }
      }
    } catch (IOException | JsonParseException _) {
      // The entries before the truncation are still valid.
    }
    return entries;
  }

  private static void readObjects(JsonReader in, List<JsonObject> objects) throws IOException {
    in.beginArray();
    while (in.hasNext()) {
      if (JsonParser.parseReader(in) instanceof JsonObject object) {
        objects.add(object);
      }
    }
    in.endArray();
  }

  /** Labels an entry's command, which is what remains after removing its term and index. */
  private static String extractLabel(JsonObject entry) {
    entry.keySet().removeIf(it -> List.of("term", "index").contains(MessageFields.normalize(it)));
    return entry.isEmpty() ? "no-op" : label(entry, "", 0);
  }

  /**
   * Unwraps a command down to the part that a reader cares about.
   *
   * @param type the innermost class name so far; the RPC encoding wraps an object in a field named
   *     after its class
   */
  private static String label(JsonElement command, String type, int depth) {
    if (command.isJsonNull()) {
      return "no-op";
    }
    if (!(command instanceof JsonObject object) || depth > MAX_DEPTH) {
      return command.isJsonPrimitive() ? command.getAsString() : command.toString();
    }
    Map<String, JsonElement> fields = new HashMap<>();
    object.asMap().forEach((name, it) -> fields.put(MessageFields.normalize(name), it));
    Optional<String> keyOrShard = text(fields, "key").or(() -> text(fields, "shard"));
    if (keyOrShard.isPresent()) {
      return (type + " " + keyOrShard.get() + text(fields, "value").map("="::concat).orElse(""))
          .strip();
    }
    for (String name : COMMAND_FIELDS) {
      JsonElement payload = fields.get(name);
      if (payload != null && (fields.size() > 1 || depth == 0)) {
        return label(payload, type, depth + 1);
      }
    }
    if (fields.size() != 1) {
      return fields.isEmpty() && !type.isEmpty() ? type : (type + " " + command).strip();
    }
    Map.Entry<String, JsonElement> only = object.entrySet().iterator().next();
    return label(only.getValue(), typeName(only.getKey()).orElse(type), depth + 1);
  }

  /** Turns a wrapper field such as {@code kv.PutArgs} into {@code Put}; empty for other fields. */
  private static Optional<String> typeName(String field) {
    String name = field.replaceFirst(".*[.$]", "").replaceFirst("(?<=.)(Args|Request)$", "");
    return name.matches("[A-Z].*") ? Optional.of(name) : Optional.empty();
  }

  private static Optional<String> text(Map<String, JsonElement> fields, String name) {
    return Optional.ofNullable(fields.get(name))
        .filter(JsonElement::isJsonPrimitive)
        .map(JsonElement::getAsString);
  }
}
