package labkit.grader.marks;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.Strictness;
import com.google.gson.TypeAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import labkit.AtomicFile;
import labkit.grader.marks.FileFormat.UnknownFormatException;

/**
 * Stores a record as a JSON file with the number of its {@link FileFormat}. Equal records give
 * equal bytes, and a file is never incomplete.
 */
public final class JsonFile {

  private static final Gson GSON =
      new GsonBuilder()
          .registerTypeAdapter(OptionalDouble.class, new MarkAdapter())
          .serializeNulls()
          .disableHtmlEscaping()
          .setPrettyPrinting()
          .setStrictness(Strictness.STRICT)
          .create();

  /** For files that consist of one line. */
  private static final Gson LINE = new Gson();

  /** Some editors begin a text with it. */
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  /** Larger files cannot come from the grader. */
  private static final long MOST_BYTES = 64L << 20;

  private JsonFile() {}

  /** A file is missing or broken. The message is one sentence that names the file. */
  public static final class BrokenFileException extends IOException {

    private static final long serialVersionUID = 1;

    BrokenFileException(Path file, String problem) {
      super(file + ": " + problem);
    }
  }

  /** Stores a mark as a number, or {@code null} if there is none. */
  private static final class MarkAdapter extends TypeAdapter<OptionalDouble> {

    @Override
    public void write(JsonWriter out, OptionalDouble mark) throws IOException {
      out.value(mark.isPresent() ? (Double) mark.getAsDouble() : null);
    }

    @Override
    public OptionalDouble read(JsonReader in) throws IOException {
      if (in.peek() == JsonToken.NULL) {
        in.nextNull();
        return OptionalDouble.empty();
      }
      return OptionalDouble.of(in.nextDouble());
    }
  }

  // ---- Writing

  static void write(Path file, Record content) throws IOException {
    writeText(file, GSON.toJson(FileFormat.numbered(GSON.toJsonTree(content))) + "\n");
  }

  public static void writeLine(Path file, Record content) throws IOException {
    writeText(file, LINE.toJson(FileFormat.numbered(LINE.toJsonTree(content))) + "\n");
  }

  /** Replaces a file atomically, and returns once the file and its name are on the disk. */
  public static void writeText(Path file, String text) throws IOException {
    Files.createDirectories(file.toAbsolutePath().getParent());
    AtomicFile.writeDurably(file, text);
  }

  // ---- Reading

  /** Reads a record. An unknown format, field or value is another error than a broken file. */
  public static <T extends Record> T read(Path file, Class<T> type) throws IOException {
    JsonElement json = FileFormat.unnumbered(file.toString(), json(file));
    return convert(file.toString(), FileFormat.upgraded(json, type), type);
  }

  /**
   * Makes a record of JSON that has exactly its fields; {@code place} is where the JSON is from.
   */
  static <T extends Record> T convert(String place, JsonElement json, Class<T> type)
      throws UnknownFormatException {
    List<String> problems = JsonShape.problems(json, type);
    if (!problems.isEmpty()) {
      throw new UnknownFormatException(place + ": " + firstLine(problems.getFirst()));
    }
    try {
      return GSON.fromJson(json, type);
    } catch (RuntimeException e) {
      // Gson wraps exceptions from a record's constructor.
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new UnknownFormatException(
          place + ": " + firstLine(String.valueOf(cause.getMessage())));
    }
  }

  private static String firstLine(String problem) {
    return problem.lines().findFirst().orElse("unreadable");
  }

  /** The same, but empty if the file is missing or broken. */
  public static <T extends Record> Optional<T> find(Path file, Class<T> type) throws IOException {
    try {
      return Optional.of(read(file, type));
    } catch (BrokenFileException _) {
      return Optional.empty();
    }
  }

  /** A file in one line, with the fields that it has. */
  public static String line(Path file) throws BrokenFileException {
    return LINE.toJson(json(file));
  }

  /** Requires that this kit knows the format of a file. The file may be missing or broken. */
  public static void requireKnown(Path file) throws UnknownFormatException {
    try {
      FileFormat.require(file.toString(), json(file));
    } catch (BrokenFileException _) {
      // It has no number.
    }
  }

  /** Requires the same of a file with an object in each line. */
  public static void requireKnownLines(Path file) throws IOException {
    if (Files.notExists(file)) {
      return;
    }
    int number = 0;
    for (String line : lines(file)) {
      number++;
      if (!line.startsWith(FileFormat.start(FileFormat.FIRST))) { // most lines need not be parsed
        FileFormat.require(file + ", line " + number, parse(line));
      }
    }
  }

  /** The lines of a file. Replaces damaged bytes, which may be invalid UTF-8. */
  static List<String> lines(Path file) throws IOException {
    String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
    return withoutByteOrderMark(text).lines().toList();
  }

  public static String withoutByteOrderMark(String text) {
    return text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
  }

  private static JsonElement json(Path file) throws BrokenFileException {
    String problem;
    try {
      if (Files.size(file) > MOST_BYTES) {
        problem = "the file is larger than %s bytes".formatted(MOST_BYTES);
      } else {
        JsonElement json = parse(Files.readString(file));
        if (!json.isJsonNull()) {
          return json;
        }
        problem = "the file is truncated or is not valid JSON";
      }
    } catch (NoSuchFileException _) {
      problem = "file not found";
    } catch (CharacterCodingException _) {
      problem = "the file is not valid UTF-8";
    } catch (IOException e) {
      problem = "cannot read the file: " + e.getMessage();
    }
    throw new BrokenFileException(file, problem);
  }

  /** Parses a text; JSON's null if it is not exactly one JSON value. */
  static JsonElement parse(String text) {
    try {
      return parseOrThrow(withoutByteOrderMark(text));
    } catch (JsonParseException | IOException _) {
      return JsonNull.INSTANCE;
    }
  }

  /** Parses exactly one JSON value. The message of the exception says where the text is wrong. */
  static JsonElement parseOrThrow(String text) throws IOException {
    JsonReader reader = new JsonReader(new StringReader(text));
    reader.setStrictness(Strictness.STRICT);
    JsonElement json = JsonParser.parseReader(reader);
    JsonToken _ = reader.peek(); // throws if more text follows
    return json;
  }
}
