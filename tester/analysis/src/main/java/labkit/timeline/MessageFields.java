package labkit.timeline;

import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.events.MessageJson;

/**
 * Reads the fields of a JSON message, up to any truncation. Students choose the field names, so
 * case and underscores are ignored; pass names in {@link #normalize}d form. Malformed JSON is not
 * an error: an unreadable field is treated as missing.
 */
public final class MessageFields {

  /** Stands for a number that is missing or negative. */
  public static final int UNKNOWN = -1;

  private static final int[] EMPTY = {};
  private static final int NOT_FOUND = -1;

  /**
   * Each field has four byte offsets in {@link #offsets}: the start and end of its name, and of its
   * value. A field is identified by the array index of its first offset.
   */
  private static final int OFFSETS_PER_FIELD = 4;

  private static final int NAME_END = 1;
  private static final int VALUE_START = 2;
  private static final int VALUE_END = 3;

  private static final int MAX_FIELDS = 64;
  private static final int MAX_WRAPPER_DEPTH = 2;

  private final JsonScanner in;
  private int[] offsets = new int[8 * OFFSETS_PER_FIELD];
  private int offsetCount;
  private int[] entryTerms = EMPTY;
  private int[] commandHashes = EMPTY;
  private boolean hasAllEntries;

  /** The field whose value is cut short by the end of the JSON, if any. */
  private int truncatedField = NOT_FOUND;

  private MessageFields(byte[] json) {
    in = new JsonScanner(json);
  }

  public static MessageFields of(MessageJson message) {
    return of(message.bytes());
  }

  private static MessageFields of(byte[] json) {
    MessageFields fields = new MessageFields(json);
    try {
      fields.read();
    } catch (JsonScanner.EndOfJsonException _) {
      // The fields read so far are still valid.
    }
    return fields;
  }

  /** Lowercases a field or method name, and removes its underscores. */
  static String normalize(String name) {
    return name.replace("_", "").toLowerCase(Locale.ROOT);
  }

  /** The normalized names of all fields except arrays. */
  public Stream<String> names() {
    return IntStream.range(0, offsetCount / OFFSETS_PER_FIELD)
        .map(i -> i * OFFSETS_PER_FIELD)
        .mapToObj(field -> normalize(in.text(offsets[field], offsets[field + NAME_END])));
  }

  /** A number, which may be written as a string; {@link #UNKNOWN} if it is missing or negative. */
  public int number(String name) {
    int field = find(name);
    if (field == NOT_FOUND || field == truncatedField) {
      return UNKNOWN;
    }
    int quote = in.byteAt(offsets[field + VALUE_START]) == '"' ? 1 : 0;
    return in.parseInt(offsets[field + VALUE_START] + quote, offsets[field + VALUE_END] - quote);
  }

  /** Like {@link #number}, for values that may not fit in an int. */
  public long largeNumber(String name) {
    int small = number(name);
    int field = find(name);
    if (small != UNKNOWN || field == NOT_FOUND || field == truncatedField) {
      return small;
    }
    try {
      String digits = in.text(offsets[field + VALUE_START], offsets[field + VALUE_END]);
      return Math.max(UNKNOWN, Long.parseLong(digits.replace("\"", "")));
    } catch (NumberFormatException _) {
      return UNKNOWN;
    }
  }

  /** Guesses a log index: the highest number in any field but a term, or {@link #UNKNOWN}. */
  int highestIndex() {
    int highest = UNKNOWN;
    for (int field = 0; field < offsetCount; field += OFFSETS_PER_FIELD) {
      if (field != truncatedField && !in.endsWithTerm(offsets[field], offsets[field + NAME_END])) {
        highest =
            Math.max(
                highest, in.parseInt(offsets[field + VALUE_START], offsets[field + VALUE_END]));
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

  private boolean valueStartsWith(int field, char first) {
    return field != NOT_FOUND && in.byteAt(offsets[field + VALUE_START]) == first;
  }

  /** A string, which may be truncated, or a number as it was written. */
  public Optional<String> text(String name) {
    int field = find(name);
    if (field == NOT_FOUND) {
      return Optional.empty();
    }
    String text = in.text(offsets[field + VALUE_START], offsets[field + VALUE_END]);
    if (!text.startsWith("\"")) {
      char first = text.charAt(0);
      return Character.isDigit(first) || first == '-' ? Optional.of(text) : Optional.empty();
    }
    String quoted = field == truncatedField ? text + '"' : text;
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
    int field = find(name);
    return valueStartsWith(field, '{')
        ? Optional.of(of(in.slice(offsets[field + VALUE_START], offsets[field + VALUE_END])))
        : Optional.empty();
  }

  /** Whether the message has the field, with any value but an array. */
  boolean has(String name) {
    return find(name) != NOT_FOUND;
  }

  /** Strips wrapper objects that have a single field, as in {@code {"m":{"Vote":{...}}}}. */
  MessageFields unwrapped() {
    MessageFields message = this;
    for (int depth = 0; depth < MAX_WRAPPER_DEPTH; depth++) {
      if (message.offsetCount != OFFSETS_PER_FIELD || !message.valueStartsWith(0, '{')) {
        return message;
      }
      message = of(message.in.slice(message.offsets[VALUE_START], message.offsets[VALUE_END]));
    }
    return message;
  }

  /** The term of each Raft log entry that was read; {@link #UNKNOWN} if an entry has no term. */
  int[] entryTerms() {
    return entryTerms;
  }

  /** A hash of each entry's command, 0 where it is unknown. */
  int[] commandHashes() {
    return commandHashes;
  }

  /** Whether {@link #entryTerms} covers every entry in the message. */
  boolean hasAllEntries() {
    return hasAllEntries;
  }

  private int find(String name) {
    for (int field = 0; field < offsetCount; field += OFFSETS_PER_FIELD) {
      if (in.nameEquals(offsets[field], offsets[field + NAME_END], name)) {
        return field;
      }
    }
    return NOT_FOUND;
  }

  private void read() {
    if (in.peek() == '"') {
      readValue(0, 0); // the whole message is a string: a field without a name
      return;
    }
    boolean hasSeenArray = false;
    in.consume('{');
    while (!in.tryConsume('}') && offsetCount < MAX_FIELDS * OFFSETS_PER_FIELD) {
      in.peek();
      int nameFrom = in.position() + 1;
      in.skipString();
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
      add(nameFrom, nameTo, valueFrom, in.position());
    } catch (JsonScanner.EndOfJsonException e) {
      if (first == '"' || first == '{') { // a truncated number would have the wrong value
        truncatedField = offsetCount;
        add(nameFrom, nameTo, valueFrom, in.length());
      }
      throw e;
    }
  }

  private void add(int nameFrom, int nameTo, int valueFrom, int valueTo) {
    if (offsetCount == offsets.length) {
      offsets = Arrays.copyOf(offsets, 2 * offsetCount);
    }
    offsets[offsetCount] = nameFrom;
    offsets[offsetCount + NAME_END] = nameTo;
    offsets[offsetCount + VALUE_START] = valueFrom;
    offsets[offsetCount + VALUE_END] = valueTo;
    offsetCount += OFFSETS_PER_FIELD;
  }

  /** Reads the log entries: the array named entries or log, or else the first array. */
  private void readEntries() {
    entryTerms = EMPTY;
    commandHashes = EMPTY;
    int[] terms = new int[4];
    int[] hashes = new int[4];
    int count = 0;
    in.consume('[');
    try {
      while (!in.tryConsume(']')) {
        if (count == terms.length) {
          terms = Arrays.copyOf(terms, 2 * count);
          hashes = Arrays.copyOf(hashes, 2 * count);
        }
        terms[count] = UNKNOWN;
        readEntry(terms, hashes, count);
        count++;
        in.tryConsume(',');
      }
    } finally {
      entryTerms = Arrays.copyOf(terms, count);
      commandHashes = Arrays.copyOf(hashes, count);
    }
  }

  /** The command is in the field named command, or in the only field besides term and index. */
  private void readEntry(int[] terms, int[] hashes, int entry) {
    if (!in.tryConsume('{')) {
      in.skipValue();
      return;
    }
    boolean hasCommand = false;
    int otherFields = 0;
    int commandHash = 0;
    while (!in.tryConsume('}')) {
      in.peek();
      int nameFrom = in.position() + 1;
      in.skipString();
      int nameTo = in.position() - 1;
      in.consume(':');
      in.peek();
      int valueFrom = in.position();
      in.skipValue();
      if (in.nameEquals(nameFrom, nameTo, "term")) {
        terms[entry] = in.parseInt(valueFrom, in.position());
      } else if (!hasCommand && !in.nameEquals(nameFrom, nameTo, "index")) {
        hasCommand = in.nameEquals(nameFrom, nameTo, "command");
        otherFields++;
        commandHash = in.hash(valueFrom, in.position());
      }
      in.tryConsume(',');
    }
    hashes[entry] = hasCommand || otherFields == 1 ? commandHash : 0;
  }
}
