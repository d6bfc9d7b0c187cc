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
 * The fields of a message, which may be cut, and the terms of its entries. Names are compared
 * without case and underscores, because students choose them. Malformed JSON is no error: a field
 * that cannot be read is missing.
 */
public final class MessageFields {

  /** A number that is missing or negative. */
  public static final int UNKNOWN = -1;

  private static final int[] NONE = {};
  private static final int NOWHERE = -1;

  /** For each field: where its name begins and ends, and where its value begins and ends. */
  private static final int POSITIONS = 4;

  private static final int MAX_FIELDS = 64;
  private static final int MAX_WRAPPERS = 2;

  private final JsonScanner in;
  private int[] positions = new int[8 * POSITIONS];
  private int size;
  private int[] entryTerms = NONE;
  private int[] entryCommands = NONE;
  private boolean areEntriesWhole;

  private int cutField = NOWHERE;

  private MessageFields(byte[] json) {
    in = new JsonScanner(json);
  }

  /** Reads all fields up to where the message was cut. */
  public static MessageFields of(MessageJson message) {
    return of(message.bytes());
  }

  private static MessageFields of(byte[] json) {
    MessageFields fields = new MessageFields(json);
    try {
      fields.read();
    } catch (JsonScanner.EndException _) {
      // What was read before stays.
    }
    return fields;
  }

  /** A field's or method's name in the form in which names are compared. */
  static String plain(String name) {
    return name.replace("_", "").toLowerCase(Locale.ROOT);
  }

  /** The names of all fields except arrays, in the form of {@link #plain}. */
  public Stream<String> names() {
    return IntStream.range(0, size / POSITIONS)
        .map(i -> i * POSITIONS)
        .mapToObj(field -> plain(in.text(positions[field], positions[field + 1])));
  }

  /** A number, which may be written as a string; {@link #UNKNOWN} if it is missing. */
  public int number(String plainName) {
    int field = find(plainName);
    if (field == NOWHERE || field == cutField) {
      return UNKNOWN;
    }
    int quote = in.at(positions[field + 2]) == '"' ? 1 : 0;
    return in.number(positions[field + 2] + quote, positions[field + 3] - quote);
  }

  /** The same for a number of any size. */
  public long largeNumber(String plainName) {
    int small = number(plainName);
    int field = find(plainName);
    if (small != UNKNOWN || field == NOWHERE || field == cutField) {
      return small;
    }
    try {
      String digits = in.text(positions[field + 2], positions[field + 3]);
      return Math.max(UNKNOWN, Long.parseLong(digits.replace("\"", "")));
    } catch (NumberFormatException _) {
      return UNKNOWN;
    }
  }

  /** The highest number in any field that is no term; {@link #UNKNOWN} if there is none. */
  int highestIndex() {
    int highest = UNKNOWN;
    for (int field = 0; field < size; field += POSITIONS) {
      if (field != cutField && !in.endsWithTerm(positions[field], positions[field + 1])) {
        highest = Math.max(highest, in.number(positions[field + 2], positions[field + 3]));
      }
    }
    return highest;
  }

  /** Whether the field is true. If it is missing, neither this nor {@link #isFalse} holds. */
  public boolean isTrue(String plainName) {
    return begins(find(plainName), 't');
  }

  public boolean isFalse(String plainName) {
    return begins(find(plainName), 'f');
  }

  private boolean begins(int field, char first) {
    return field != NOWHERE && in.at(positions[field + 2]) == first;
  }

  /** A string, of which the end may be cut, or a number as written. */
  public Optional<String> text(String plainName) {
    int field = find(plainName);
    if (field == NOWHERE) {
      return Optional.empty();
    }
    String text = in.text(positions[field + 2], positions[field + 3]);
    if (!text.startsWith("\"")) {
      char first = text.charAt(0);
      return Character.isDigit(first) || first == '-' ? Optional.of(text) : Optional.empty();
    }
    String quoted = field == cutField ? text + '"' : text;
    try {
      return Optional.of(
          quoted.indexOf('\\') < 0
              ? quoted.substring(1, quoted.length() - 1)
              : JsonParser.parseString(quoted).getAsString());
    } catch (JsonParseException _) {
      return Optional.empty();
    }
  }

  Optional<MessageFields> nested(String plainName) {
    int field = find(plainName);
    return begins(field, '{')
        ? Optional.of(of(in.part(positions[field + 2], positions[field + 3])))
        : Optional.empty();
  }

  /** Whether the message has the field, with any value but an array. */
  boolean has(String plainName) {
    return find(plainName) != NOWHERE;
  }

  /** The message in this one if it contains nothing else, such as {@code {"m":{"Vote":{...}}}}. */
  MessageFields unwrapped() {
    MessageFields message = this;
    for (int depth = 0; depth < MAX_WRAPPERS; depth++) {
      if (message.size != POSITIONS || !message.begins(0, '{')) {
        return message;
      }
      message = of(message.in.part(message.positions[2], message.positions[3]));
    }
    return message;
  }

  /** The terms of the entries up to the cut, {@link #UNKNOWN} where missing. */
  int[] entryTerms() {
    return entryTerms;
  }

  /** A hash of each entry's command, 0 where it is unknown. */
  int[] entryCommands() {
    return entryCommands;
  }

  /** Whether {@link #entryTerms} has all entries of the message. */
  boolean areEntriesWhole() {
    return areEntriesWhole;
  }

  private int find(String plainName) {
    for (int field = 0; field < size; field += POSITIONS) {
      if (in.isName(positions[field], positions[field + 1], plainName)) {
        return field;
      }
    }
    return NOWHERE;
  }

  private void read() {
    if (in.peek() == '"') {
      readValue(0, 0); // the whole message is a string: a field without a name
      return;
    }
    boolean hasEntries = false;
    in.pass('{');
    while (!in.passes('}') && size < MAX_FIELDS * POSITIONS) {
      in.peek();
      int from = in.position() + 1;
      in.skipString();
      int to = in.position() - 1;
      in.pass(':');
      if (in.peek() != '[') {
        readValue(from, to);
      } else if (!hasEntries || in.isName(from, to, "entries") || in.isName(from, to, "log")) {
        hasEntries = true;
        areEntriesWhole = false;
        readEntries();
        areEntriesWhole = true;
      } else {
        in.skipValue();
      }
      in.passes(',');
    }
    areEntriesWhole = true;
  }

  private void readValue(int from, int to) {
    int value = in.position();
    byte first = in.peek();
    try {
      in.skipValue();
      add(from, to, value, in.position());
    } catch (JsonScanner.EndException e) {
      if (first == '"' || first == '{') { // the first digits of a number would be a wrong number
        cutField = size;
        add(from, to, value, in.end());
      }
      throw e;
    }
  }

  private void add(int nameFrom, int nameTo, int from, int to) {
    if (size == positions.length) {
      positions = Arrays.copyOf(positions, 2 * size);
    }
    positions[size] = nameFrom;
    positions[size + 1] = nameTo;
    positions[size + 2] = from;
    positions[size + 3] = to;
    size += POSITIONS;
  }

  private void readEntries() {
    entryTerms = NONE;
    entryCommands = NONE;
    int[] terms = new int[4];
    int[] commands = new int[4];
    int count = 0;
    in.pass('[');
    try {
      while (!in.passes(']')) {
        if (count == terms.length) {
          terms = Arrays.copyOf(terms, 2 * count);
          commands = Arrays.copyOf(commands, 2 * count);
        }
        terms[count] = UNKNOWN;
        readEntry(terms, commands, count);
        count++;
        in.passes(',');
      }
    } finally {
      entryTerms = Arrays.copyOf(terms, count);
      entryCommands = Arrays.copyOf(commands, count);
    }
  }

  /** The command is in a field of that name, or in the only one besides term and index. */
  private void readEntry(int[] terms, int[] commands, int entry) {
    if (!in.passes('{')) {
      in.skipValue();
      return;
    }
    boolean hasCommand = false;
    int others = 0;
    int command = 0;
    while (!in.passes('}')) {
      in.peek();
      int from = in.position() + 1;
      in.skipString();
      int to = in.position() - 1;
      in.pass(':');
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
      in.passes(',');
    }
    commands[entry] = hasCommand || others == 1 ? command : 0;
  }
}
