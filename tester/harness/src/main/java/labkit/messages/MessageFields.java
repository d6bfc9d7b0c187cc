package labkit.messages;

import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.MessageJson;
import org.apache.commons.lang3.math.NumberUtils;
import org.jspecify.annotations.Nullable;

/**
 * Reads the fields of a JSON message, up to any truncation. Students choose the field names, so
 * case and underscores are ignored; pass names in {@link #normalize}d form. Malformed JSON is not
 * an error: an unreadable field is treated as missing.
 */
public final class MessageFields {

  /** Stands for a number that is missing or negative. */
  public static final int UNKNOWN = -1;

  private static final int MAX_FIELDS = 64;
  private static final int MAX_WRAPPER_DEPTH = 2;

  /** Byte offsets into the JSON, whose end may cut the last field's value short. */
  private record Field(int nameFrom, int nameTo, int from, int to, boolean isTruncated) {}

  /**
   * A Raft log entry.
   *
   * @param term {@link #UNKNOWN} if the entry has none
   * @param commandHash 0 if the command is unknown
   */
  record Entry(int term, int commandHash) {}

  private final JsonScanner in;
  private final List<Field> fields = new ArrayList<>();
  private List<Entry> entries = List.of();
  private boolean hasAllEntries;
  private boolean hasSeenArray;

  private MessageFields(byte[] json) {
    in = new JsonScanner(json);
    try {
      read();
    } catch (JsonScanner.EndOfJsonException _) {
      // The fields read so far are still valid.
    }
  }

  public static MessageFields of(MessageJson message) {
    return new MessageFields(message.bytes());
  }

  /** The hash that one of the Raft tests' commands, a number or a string, has in a request. */
  public static int hashOf(Object command) {
    String format = command instanceof Integer ? "{\"Integer\":%s}" : "%s";
    byte[] json = format.formatted(CommandReader.json(command)).getBytes(StandardCharsets.UTF_8);
    return new JsonScanner(json).hash(0, json.length);
  }

  /** Lowercases a field or method name, and removes its underscores. */
  public static String normalize(String name) {
    return name.replace("_", "").toLowerCase(Locale.ROOT);
  }

  /** The normalized names of all fields except arrays. */
  public Stream<String> names() {
    return fields.stream().map(field -> normalize(in.text(field.nameFrom, field.nameTo)));
  }

  /** A number, which may be written as a string; {@link #UNKNOWN} if it is missing or negative. */
  public int number(String name) {
    Field field = find(name);
    if (field == null || field.isTruncated) {
      return UNKNOWN;
    }
    int quote = in.byteAt(field.from) == '"' ? 1 : 0;
    return in.parseInt(field.from + quote, field.to - quote);
  }

  /** Like {@link #number}, for values that may not fit in an int. */
  public long largeNumber(String name) {
    int small = number(name);
    Field field = find(name);
    if (small != UNKNOWN || field == null || field.isTruncated) {
      return small;
    }
    String digits = in.text(field.from, field.to).replace("\"", "");
    return Math.max(UNKNOWN, NumberUtils.toLong(digits, UNKNOWN));
  }

  /** Guesses a log index: the highest number in any field but a term, or {@link #UNKNOWN}. */
  int highestIndex() {
    int highest = UNKNOWN;
    for (Field field : fields) {
      if (!field.isTruncated && !in.endsWithTerm(field.nameFrom, field.nameTo)) {
        highest = Math.max(highest, in.parseInt(field.from, field.to));
      }
    }
    return highest;
  }

  /** Whether the field is true. If it is missing, neither this nor {@link #isFalse} holds. */
  public boolean isTrue(String name) {
    return valueStartsWith(find(name), 't');
  }

  public boolean isFalse(String name) {
    return valueStartsWith(find(name), 'f');
  }

  private boolean valueStartsWith(@Nullable Field field, char first) {
    return field != null && in.byteAt(field.from) == first;
  }

  /** A string, which may be truncated, or a number as it was written. */
  public Optional<String> text(String name) {
    Field field = find(name);
    if (field == null) {
      return Optional.empty();
    }
    String text = in.text(field.from, field.to);
    if (!text.startsWith("\"")) {
      char first = text.charAt(0);
      return Character.isDigit(first) || first == '-' ? Optional.of(text) : Optional.empty();
    }
    String quoted = field.isTruncated ? text + '"' : text;
    try {
      return Optional.of(
          quoted.indexOf('\\') < 0
              ? quoted.substring(1, quoted.length() - 1)
              : JsonParser.parseString(quoted).getAsString());
    } catch (JsonParseException _) {
      return Optional.empty();
    }
  }

  Optional<MessageFields> nested(String name) {
    return objectIn(find(name));
  }

  private Optional<MessageFields> objectIn(@Nullable Field field) {
    return field != null && valueStartsWith(field, '{')
        ? Optional.of(new MessageFields(in.slice(field.from, field.to)))
        : Optional.empty();
  }

  /** Whether the message has the field, with any value but an array. */
  public boolean has(String name) {
    return find(name) != null;
  }

  /** Strips wrapper objects that have a single field, as in {@code {"m":{"Vote":{...}}}}. */
  MessageFields unwrapped() {
    MessageFields message = this;
    for (int depth = 0; depth < MAX_WRAPPER_DEPTH && message.fields.size() == 1; depth++) {
      message = message.objectIn(message.fields.getFirst()).orElse(message);
    }
    return message;
  }

  /** The log entries that were read: the array named entries or log, or else the first array. */
  List<Entry> entries() {
    return entries;
  }

  /** Whether {@link #entries} has every entry in the message. */
  boolean hasAllEntries() {
    return hasAllEntries;
  }

  /** If not, any entries are in a form that the kit does not know. */
  boolean hasEntryList() {
    return hasSeenArray;
  }

  private @Nullable Field find(String name) {
    for (Field field : fields) {
      if (in.nameEquals(field.nameFrom, field.nameTo, name)) {
        return field;
      }
    }
    return null;
  }

  private void read() {
    if (in.peek() == '"') {
      readValue(0, 0); // the whole message is a string: a field without a name
      return;
    }

    in.consume('{');
    while (!in.tryConsume('}') && fields.size() < MAX_FIELDS) {
      int nameFrom = in.skipString();
      int nameTo = in.position() - 1;
      in.consume(':');
      if (in.peek() != '[') {
        readValue(nameFrom, nameTo);
      } else if (!hasSeenArray
          || in.nameEquals(nameFrom, nameTo, "entries")
          || in.nameEquals(nameFrom, nameTo, "log")) {
        hasSeenArray = true;
        hasAllEntries = false;
        readEntries();
        hasAllEntries = true;
      } else {
        in.skipValue();
      }
      in.tryConsume(',');
    }
    hasAllEntries = true;
  }

  private void readValue(int nameFrom, int nameTo) {
    int valueFrom = in.position();
    byte first = in.peek();
    try {
      in.skipValue();
      fields.add(new Field(nameFrom, nameTo, valueFrom, in.position(), /* isTruncated= */ false));
    } catch (JsonScanner.EndOfJsonException e) {
      if (first == '"' || first == '{') { // a truncated number would have the wrong value
        fields.add(new Field(nameFrom, nameTo, valueFrom, in.length(), /* isTruncated= */ true));
      }
      throw e;
    }
  }

  private void readEntries() {
    entries = new ArrayList<>();
    in.consume('[');
    while (!in.tryConsume(']')) {
      entries.add(readEntry());
      in.tryConsume(',');
    }
  }

  /** The command is in the field named command, or in the only field besides term and index. */
  private Entry readEntry() {
    if (!in.tryConsume('{')) {
      in.skipValue();
      return new Entry(UNKNOWN, 0);
    }
    int term = UNKNOWN;
    boolean hasCommand = false;
    int otherFields = 0;
    int commandHash = 0;
    while (!in.tryConsume('}')) {
      int nameFrom = in.skipString();
      int nameTo = in.position() - 1;
      in.consume(':');
      in.peek();
      int valueFrom = in.position();
      in.skipValue();
      if (in.nameEquals(nameFrom, nameTo, "term")) {
        term = in.parseInt(valueFrom, in.position());
      } else if (!hasCommand && !in.nameEquals(nameFrom, nameTo, "index")) {
        hasCommand = in.nameEquals(nameFrom, nameTo, "command");
        otherFields++;
        commandHash = in.hash(valueFrom, in.position());
      }
      in.tryConsume(',');
    }
    return new Entry(term, hasCommand || otherFields == 1 ? commandHash : 0);
  }
}
