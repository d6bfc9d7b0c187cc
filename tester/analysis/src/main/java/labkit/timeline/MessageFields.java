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
 * Reads the fields of a JSON message that may be truncated. Field names are compared ignoring case
 * and underscores, because students choose them, so pass names in {@link #normalize}d form.
 * Malformed JSON is not an error: an unreadable field is treated as missing.
 */
public final class MessageFields {

  /** A number that is missing or negative. */
  public static final int UNKNOWN = -1;

  private static final int[] NONE = {};
  private static final int NOT_FOUND = -1;

  /** Each field has four offsets: the start and end of its name, and of its value. */
  private static final int OFFSETS_PER_FIELD = 4;

  private static final int MAX_FIELDS = 64;
  private static final int MAX_WRAPPERS = 2;

  private final JsonScanner in;
  private int[] offsets = new int[8 * OFFSETS_PER_FIELD];
  private int size;
  private int[] entryTerms = NONE;
  private int[] commandHashes = NONE;
  private boolean hasAllEntries;

  private int truncatedField = NOT_FOUND;

  private MessageFields(byte[] json) {
    in = new JsonScanner(json);
  }

  /** Reads all fields up to any truncation. */
  public static MessageFields of(MessageJson message) {
    return of(message.bytes());
  }

  private static MessageFields of(byte[] json) {
    MessageFields fields = new MessageFields(json);
    try {
      fields.read();
    } catch (JsonScanner.EndException _) {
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
    return IntStream.range(0, size / OFFSETS_PER_FIELD)
        .map(i -> i * OFFSETS_PER_FIELD)
        .mapToObj(field -> normalize(in.text(offsets[field], offsets[field + 1])));
  }

  /** A number, which may be written as a string; {@link #UNKNOWN} if it is missing. */
  public int number(String name) {
    int field = find(name);
    if (field == NOT_FOUND || field == truncatedField) {
      return UNKNOWN;
    }
    int quote = in.byteAt(offsets[field + 2]) == '"' ? 1 : 0;
    return in.number(offsets[field + 2] + quote, offsets[field + 3] - quote);
  }

  /** Like {@link #number}, for values that may not fit in an int. */
  public long largeNumber(String name) {
    int small = number(name);
    int field = find(name);
    if (small != UNKNOWN || field == NOT_FOUND || field == truncatedField) {
      return small;
    }
    try {
      String digits = in.text(offsets[field + 2], offsets[field + 3]);
      return Math.max(UNKNOWN, Long.parseLong(digits.replace("\"", "")));
    } catch (NumberFormatException _) {
      return UNKNOWN;
    }
  }

  /** The highest number in any field that is not a term; {@link #UNKNOWN} if there is none. */
  int highestIndex() {
    int highest = UNKNOWN;
    for (int field = 0; field < size; field += OFFSETS_PER_FIELD) {
      if (field != truncatedField && !in.endsWithTerm(offsets[field], offsets[field + 1])) {
        highest = Math.max(highest, in.number(offsets[field + 2], offsets[field + 3]));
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
    return field != NOT_FOUND && in.byteAt(offsets[field + 2]) == first;
  }

  /** A string, which may be truncated, or a number as it was written. */
  public Optional<String> text(String name) {
    int field = find(name);
    if (field == NOT_FOUND) {
      return Optional.empty();
    }
    String text = in.text(offsets[field + 2], offsets[field + 3]);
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
        ? Optional.of(of(in.slice(offsets[field + 2], offsets[field + 3])))
        : Optional.empty();
  }

  /** Whether the message has the field, with any value but an array. */
  boolean has(String name) {
    return find(name) != NOT_FOUND;
  }

  /** Strips wrapper objects that have a single field, as in {@code {"m":{"Vote":{...}}}}. */
  MessageFields unwrapped() {
    MessageFields message = this;
    for (int depth = 0; depth < MAX_WRAPPERS; depth++) {
      if (message.size != OFFSETS_PER_FIELD || !message.valueStartsWith(0, '{')) {
        return message;
      }
      message = of(message.in.slice(message.offsets[2], message.offsets[3]));
    }
    return message;
  }

  /** The term of each entry up to any truncation, or {@link #UNKNOWN} for one without a term. */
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
    for (int field = 0; field < size; field += OFFSETS_PER_FIELD) {
      if (in.isName(offsets[field], offsets[field + 1], name)) {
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
    boolean hasEntries = false;
    in.consume('{');
    while (!in.tryConsume('}') && size < MAX_FIELDS * OFFSETS_PER_FIELD) {
      in.peek();
      int from = in.position() + 1;
      in.skipString();
      int to = in.position() - 1;
      in.consume(':');
      if (in.peek() != '[') {
        readValue(from, to);
      } else if (!hasEntries || in.isName(from, to, "entries") || in.isName(from, to, "log")) {
        hasEntries = true;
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

  private void readValue(int from, int to) {
    int value = in.position();
    byte first = in.peek();
    try {
      in.skipValue();
      add(from, to, value, in.position());
    } catch (JsonScanner.EndException e) {
      if (first == '"' || first == '{') { // a truncated number would have the wrong value
        truncatedField = size;
        add(from, to, value, in.end());
      }
      throw e;
    }
  }

  private void add(int nameFrom, int nameTo, int from, int to) {
    if (size == offsets.length) {
      offsets = Arrays.copyOf(offsets, 2 * size);
    }
    offsets[size] = nameFrom;
    offsets[size + 1] = nameTo;
    offsets[size + 2] = from;
    offsets[size + 3] = to;
    size += OFFSETS_PER_FIELD;
  }

  private void readEntries() {
    entryTerms = NONE;
    commandHashes = NONE;
    int[] terms = new int[4];
    int[] commands = new int[4];
    int count = 0;
    in.consume('[');
    try {
      while (!in.tryConsume(']')) {
        if (count == terms.length) {
          terms = Arrays.copyOf(terms, 2 * count);
          commands = Arrays.copyOf(commands, 2 * count);
        }
        terms[count] = UNKNOWN;
        readEntry(terms, commands, count);
        count++;
        in.tryConsume(',');
      }
    } finally {
      entryTerms = Arrays.copyOf(terms, count);
      commandHashes = Arrays.copyOf(commands, count);
    }
  }

  /** The command is in the field named command, or in the only field besides term and index. */
  private void readEntry(int[] terms, int[] commands, int entry) {
    if (!in.tryConsume('{')) {
      in.skipValue();
      return;
    }
    boolean hasCommand = false;
    int others = 0;
    int command = 0;
    while (!in.tryConsume('}')) {
      in.peek();
      int from = in.position() + 1;
      in.skipString();
      int to = in.position() - 1;
      in.consume(':');
      in.peek();
      int value = in.position();
      in.skipValue();
      if (in.isName(from, to, "term")) {
        terms[entry] = in.number(value, in.position());
      } else if (!hasCommand && !in.isName(from, to, "index")) {
        hasCommand = in.isName(from, to, "command");
        others++;
        command = in.hash(value, in.position());
      }
      in.tryConsume(',');
    }
    commands[entry] = hasCommand || others == 1 ? command : 0;
  }
}
