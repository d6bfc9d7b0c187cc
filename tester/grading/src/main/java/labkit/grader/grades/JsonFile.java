package labkit.grader.grades;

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
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import labkit.DuplicateKey;
import labkit.TextFile;
import labkit.files.AtomicFile;
import labkit.files.FileTree;
import labkit.grader.grades.FileFormat.UnknownFormatException;

/**
 * Stores records as JSON files with a {@link FileFormat} number. Equal records produce identical
 * bytes, and writes are atomic.
 */
public final class JsonFile {

  private static final Gson GSON =
      new GsonBuilder()
          .registerTypeAdapter(OptionalDouble.class, new PointsAdapter())
          .serializeNulls()
          .disableHtmlEscaping()
          .setPrettyPrinting()
          .setStrictness(Strictness.STRICT)
          .create();

  private static final Gson COMPACT_GSON = new Gson();

  /** A larger file counts as corrupt, because the grader never writes one. */
  private static final int MAX_MEGABYTES = 64;

  private JsonFile() {}

  /** A file is missing or corrupt. The message names the file. */
  public static final class BrokenFileException extends IOException {

    BrokenFileException(Path file, String problem) {
      super(file + ": " + problem);
    }
  }

  /** Stores points as a number, or as {@code null} if there is no grade. */
  private static final class PointsAdapter extends TypeAdapter<OptionalDouble> {

    @Override
    public void write(JsonWriter out, OptionalDouble points) throws IOException {
      out.value(points.isPresent() ? (Double) points.getAsDouble() : null);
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
    writeText(file, toJson(content));
  }

  static String toJson(Record content) {
    return toJson(GSON, content);
  }

  /** Like {@link #write}, but on one line and without nulls. Cannot store an OptionalDouble. */
  public static void writeCompact(Path file, Record content) throws IOException {
    writeText(file, toCompactJson(content));
  }

  /** Like {@link #writeCompact}, for a file that may be lost. */
  public static void writeCache(Path file, Record content) throws IOException {
    AtomicFile.write(file, toCompactJson(content));
  }

  static String toCompactJson(Record content) {
    return toJson(COMPACT_GSON, content);
  }

  private static String toJson(Gson gson, Record content) {
    return gson.toJson(FileFormat.withFormatNumber(gson.toJsonTree(content))) + "\n";
  }

  /** Replaces a file atomically and durably, unless it already has this text. */
  public static void writeText(Path file, String text) throws IOException {
    if (!GraderFiles.holds(file, text)) {
      AtomicFile.writeDurably(FileTree.withParents(file), text);
    }
  }

  // ---- Reading

  /**
   * Reads a record, upgrading it from an older format if necessary.
   *
   * @throws BrokenFileException if the file is missing or corrupt
   * @throws UnknownFormatException if it has an unknown format, field or value, or a duplicate key
   */
  public static <T extends Record> T read(Path file, Class<T> type) throws IOException {
    String text = readText(file);
    JsonElement json = FileFormat.removeFormatNumber(file.toString(), parse(file, text));
    Optional<DuplicateKey> duplicate = DuplicateKey.find(text);
    if (duplicate.isPresent()) {
      throw new UnknownFormatException(duplicate.get().describe(file));
    }
    return convert(file.toString(), FileFormat.upgrade(json, type), type);
  }

  /** Converts JSON that has exactly the record's fields. The location is for messages. */
  static <T extends Record> T convert(String location, JsonElement json, Class<T> type)
      throws UnknownFormatException {
    List<String> problems = JsonShape.problems(json, type);
    if (!problems.isEmpty()) {
      throw new UnknownFormatException(location + ": " + firstLine(problems.getFirst()));
    }
    try {
      return GSON.fromJson(json, type);
    } catch (RuntimeException e) {
      // Gson wraps exceptions from a record's constructor.
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw new UnknownFormatException(
          location + ": " + firstLine(String.valueOf(cause.getMessage())));
    }
  }

  private static String firstLine(String problem) {
    return problem.lines().findFirst().orElse("unreadable");
  }

  /** Like {@link #read}, but returns empty if the file is missing or corrupt. */
  public static <T extends Record> Optional<T> tryRead(Path file, Class<T> type)
      throws IOException {
    try {
      return Optional.of(read(file, type));
    } catch (BrokenFileException _) {
      return Optional.empty();
    }
  }

  /** Throws if the file has an unsupported format. Ignores a missing or corrupt file. */
  public static void requireSupported(Path file) throws UnknownFormatException {
    try {
      FileFormat.requireSupported(file.toString(), parse(file, readText(file)));
    } catch (BrokenFileException _) {
      // Then there is no format number to check.
    }
  }

  private static JsonElement parse(Path file, String text) throws BrokenFileException {
    JsonElement json = parseOrJsonNull(text);
    if (json.isJsonNull()) {
      throw new BrokenFileException(file, "the file is truncated or is not valid JSON");
    }
    return json;
  }

  private static String readText(Path file) throws BrokenFileException {
    String problem;
    try {
      Optional<String> unreadable = TextFile.whyUnreadable(file, MAX_MEGABYTES);
      if (unreadable.isEmpty()) {
        return TextFile.decode(file, Files.readAllBytes(file));
      }
      problem = unreadable.get();
    } catch (NoSuchFileException _) {
      problem = "file not found";
    } catch (TextFile.EncodingException _) {
      problem = TextFile.PROBLEM;
    } catch (IOException e) {
      problem = "cannot read the file: " + e.getMessage();
    }
    throw new BrokenFileException(file, problem);
  }

  /** Returns JSON null unless the text is exactly one JSON value. */
  static JsonElement parseOrJsonNull(String text) {
    try {
      return parseOrThrow(text);
    } catch (JsonParseException | IOException _) {
      return JsonNull.INSTANCE;
    }
  }

  /** Parses exactly one JSON value. An exception's message gives the position of the error. */
  static JsonElement parseOrThrow(String text) throws IOException {
    JsonReader reader = new JsonReader(new StringReader(text));
    reader.setStrictness(Strictness.STRICT);
    JsonElement json = JsonParser.parseReader(reader);
    JsonToken _ = reader.peek(); // throws if more text follows
    return json;
  }
}
