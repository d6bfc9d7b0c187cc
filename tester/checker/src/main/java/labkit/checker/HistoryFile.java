package labkit.checker;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonParseException;
import com.google.gson.Strictness;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.DuplicateKey;
import labkit.TextFile;
import labkit.events.OperationText;
import org.jspecify.annotations.Nullable;

/**
 * Stores a key/value history as JSON lines, one for each call and each return.
 *
 * <pre>{@code
 * {"format":1}
 * {"seq":17,"t":1.301,"ev":"call","op":12,"client":3,"f":"put","key":"k","val":"a","ver":4}
 * {"seq":18,"t":1.305,"ev":"return","op":12,"err":"OK"}
 * {"seq":19,"t":1.311,"ev":"call","op":13,"client":2,"f":"get","key":"k"}
 * {"seq":21,"t":1.320,"ev":"return","op":13,"err":"OK","val":"a","ver":5}
 * }</pre>
 *
 * <p>{@code seq} orders all calls and returns, and {@code t} is the test time in seconds. The
 * fields shown are required, except that a failed return has no {@code val} or {@code ver}. Other
 * fields and blank lines are ignored, and lines may come in any order. An operation without a
 * return is pending.
 *
 * <p>A file without the first line has format 1.
 */
public final class HistoryFile {

  private static final int MAX_MEGABYTES = 1_024;

  private static final Gson GSON =
      new GsonBuilder().setStrictness(Strictness.STRICT).disableHtmlEscaping().create();

  private static final int FORMAT = 1;

  private static final Comparator<Line> BY_SEQ =
      Comparator.comparing(line -> line.seq, Comparator.nullsFirst(Comparator.naturalOrder()));

  private HistoryFile() {}

  /** One line of the file; absent fields are null. Gson writes the fields in this order. */
  private static final class Line {
    transient long lineNumber;

    /** The raw line, kept only if it contains "null", to tell a null field from a missing one. */
    transient String text = "";

    @Nullable Integer format;
    @Nullable Long seq;
    @Nullable Double t;
    @Nullable String ev;
    @Nullable Integer op;
    @Nullable Integer client;
    @Nullable String f;
    @Nullable String key;
    @Nullable String err;
    @Nullable String val;
    @Nullable Long ver;

    <T> T require(String name, @Nullable T value) throws IOException {
      if (value == null) {
        String what = FieldTypes.isNull(GSON, text, name) ? "must not be null" : "is missing";
        throw error("\"" + name + "\" " + what);
      }
      return value;
    }

    void requireUniqueKeys(String json) throws IOException {
      // Each key has a colon, so most lines need not be parsed again.
      long fields =
          Stream.<@Nullable Object>of(format, seq, t, ev, op, client, f, key, err, val, ver)
              .filter(Objects::nonNull)
              .count();
      if (json.chars().filter(it -> it == ':').count() > fields) {
        Optional<DuplicateKey> duplicate = DuplicateKey.find(json);
        if (duplicate.isPresent()) {
          throw error(duplicate.get().problem());
        }
      }
    }

    IOException error(String problem) {
      return new IOException("line " + lineNumber + ": " + problem);
    }
  }

  // ---- Writing

  /**
   * Writes a history, creating the folder if necessary.
   *
   * @throws CharacterCodingException if a string has an unpaired surrogate, which UTF-8 cannot
   *     encode
   */
  public static void write(Path file, List<Operation<KvInput, KvOutput>> history)
      throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    if (folder != null) {
      Files.createDirectories(folder);
    }
    Line header = new Line();
    header.format = FORMAT;
    List<Line> lines = new ArrayList<>(List.of(header)); // sorts first, since it has no seq
    for (Operation<KvInput, KvOutput> operation : history) {
      lines.add(callLine(operation));
      operation.returned().ifPresent(answer -> lines.add(returnLine(operation.id(), answer)));
    }
    lines.sort(BY_SEQ);
    try (BufferedWriter out = Files.newBufferedWriter(file)) {
      for (Line line : lines) {
        out.write(GSON.toJson(line));
        out.newLine();
      }
    }
  }

  private static Line createLine(String ev, int op, long seq, double seconds) {
    Line line = new Line();
    line.seq = seq;
    line.t = seconds;
    line.ev = ev;
    line.op = op;
    return line;
  }

  private static Line callLine(Operation<KvInput, KvOutput> operation) {
    Line line = createLine("call", operation.id(), operation.call(), operation.callSeconds());
    line.client = operation.client();
    line.f = "get";
    line.key = operation.input().key();
    if (operation.input() instanceof KvInput.Put put) {
      line.f = "put";
      line.val = put.value();
      line.ver = put.version();
    }
    return line;
  }

  private static Line returnLine(int op, Operation.Return<KvOutput> answer) {
    Line line = createLine("return", op, answer.stamp(), answer.seconds());
    line.err =
        switch (answer.output()) {
          case KvOutput.Stored _, KvOutput.Found _ -> "OK";
          case KvOutput.NoKey _ -> "ErrNoKey";
          case KvOutput.WrongVersion _ -> "ErrVersion";
          case KvOutput.Maybe _ -> "ErrMaybe";
        };
    if (answer.output() instanceof KvOutput.Found found) {
      line.val = found.value();
      line.ver = found.version();
    }
    return line;
  }

  // ---- Reading

  /** Reads a history. If a line is invalid or contradicts another, the exception names it. */
  public static List<Operation<KvInput, KvOutput>> read(Path file) throws IOException {
    List<Line> lines = readLines(file);
    lines.sort(BY_SEQ);
    Map<Integer, Operation<KvInput, KvOutput>> operations = new LinkedHashMap<>();
    long previousSeq = Long.MIN_VALUE;
    for (Line line : lines) {
      long seq = line.require("seq", line.seq);
      if (seq == previousSeq) {
        throw line.error("duplicate seq " + seq);
      }
      previousSeq = seq;
      int op = line.require("op", line.op);
      try {
        operations.put(op, applyLine(line, op, seq, Optional.ofNullable(operations.get(op))));
      } catch (IllegalArgumentException e) { // from Operation's argument checks
        throw line.error(String.valueOf(e.getMessage()));
      }
    }
    return List.copyOf(operations.values());
  }

  private static List<Line> readLines(Path file) throws IOException {
    Optional<String> problem = TextFile.whyUnreadable(file, MAX_MEGABYTES);
    if (problem.isPresent()) {
      throw new IOException(problem.get());
    }
    List<Line> lines = new ArrayList<>();
    try (InputStream bytes = Files.newInputStream(file);
        BufferedReader in = new BufferedReader(TextFile.open(bytes))) {
      long lineNumber = 0;
      for (String text = in.readLine(); text != null; text = in.readLine()) {
        lineNumber++;
        if (!text.isBlank()) {
          Line line = parseLine(lineNumber, text);
          if (!isFormatHeader(line)) {
            lines.add(line);
          }
        }
      }
    } catch (CharacterCodingException _) {
      throw new IOException(TextFile.PROBLEM);
    }
    return lines;
  }

  private static Line parseLine(long lineNumber, String text) throws IOException {
    try {
      Line line = GSON.fromJson(text, Line.class);
      if (line != null) {
        line.lineNumber = lineNumber;
        line.requireUniqueKeys(text);
        line.text = text.contains("null") ? text : ""; // saves memory in large histories
        return line;
      }
    } catch (JsonParseException | NumberFormatException _) {
      // Reported below.
    }
    String problem =
        FieldTypes.firstMismatch(GSON, text, Line.class)
            .orElse("not a valid event: " + OperationText.truncate(text.strip()));
    throw new IOException("line " + lineNumber + ": " + problem);
  }

  private static boolean isFormatHeader(Line line) throws IOException {
    if (line.format == null || line.seq != null) {
      return false;
    }
    if (line.format > FORMAT) {
      throw new IOException(
          ("the history uses format %d, but this kit supports only formats up to %d;"
                  + " check it with the version of the kit that wrote it")
              .formatted(line.format, FORMAT));
    }
    return true;
  }

  /** Returns the operation as updated by a call or return line. */
  private static Operation<KvInput, KvOutput> applyLine(
      Line line, int op, long seq, Optional<Operation<KvInput, KvOutput>> previous)
      throws IOException {
    double seconds = line.require("t", line.t);
    return switch (line.require("ev", line.ev)) {
      case "call" -> {
        if (previous.isPresent()) {
          throw line.error("operation " + op + " has a second call event");
        }
        int client = line.require("client", line.client);
        yield new Operation<>(op, client, input(line), seq, seconds, Optional.empty());
      }
      case "return" -> {
        var called = previous.filter(Operation::isPending);
        if (called.isEmpty()) {
          throw line.error("operation " + op + " has a return event but no pending call");
        }
        KvOutput output = output(line, called.get().input());
        yield called.get().with(Optional.of(new Operation.Return<>(output, seq, seconds)));
      }
      default -> throw line.error("\"ev\" must be call or return");
    };
  }

  private static KvInput input(Line line) throws IOException {
    String key = line.require("key", line.key);
    return switch (line.require("f", line.f)) {
      case "get" -> new KvInput.Get(key);
      case "put" ->
          new KvInput.Put(key, line.require("val", line.val), line.require("ver", line.ver));
      default -> throw line.error("\"f\" must be get or put");
    };
  }

  private static KvOutput output(Line line, KvInput input) throws IOException {
    String err = line.require("err", line.err);
    if (input instanceof KvInput.Get && Set.of("ErrVersion", "ErrMaybe").contains(err)) {
      throw line.error("a get cannot return " + err);
    }
    return switch (err) {
      case "OK" ->
          input instanceof KvInput.Get
              ? new KvOutput.Found(line.require("val", line.val), line.require("ver", line.ver))
              : new KvOutput.Stored();
      case "ErrNoKey" -> new KvOutput.NoKey();
      case "ErrVersion" -> new KvOutput.WrongVersion();
      case "ErrMaybe" -> new KvOutput.Maybe();
      default -> throw line.error("\"err\" must be OK, ErrNoKey, ErrVersion or ErrMaybe");
    };
  }
}
