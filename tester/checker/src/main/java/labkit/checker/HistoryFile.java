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
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.events.OperationText;
import org.jspecify.annotations.Nullable;

/**
 * A history of the key/value service as a text file: a line of JSON for each call and each return.
 *
 * <pre>{@code
 * {"seq":17,"t":1.301,"ev":"call","op":12,"client":3,"f":"put","key":"k","val":"a","ver":4}
 * {"seq":18,"t":1.305,"ev":"return","op":12,"err":"OK"}
 * {"seq":19,"t":1.311,"ev":"call","op":13,"client":2,"f":"get","key":"k"}
 * {"seq":21,"t":1.320,"ev":"return","op":13,"err":"OK","val":"a","ver":5}
 * }</pre>
 *
 * <p>{@code seq} orders all calls and returns; {@code t} is the time in seconds of the test. Each
 * kind of line needs the fields shown here, but a return that is not OK has no {@code val} and
 * {@code ver}; other fields are ignored. An operation without a return is pending. Lines may come
 * in any order; blank lines are ignored.
 *
 * <p>This is format 1, in which a first line {@code {"format":1}} may be missing. It is not
 * written, because there are readers that refuse it. Any later format must begin with such a line.
 */
public final class HistoryFile {

  private static final Gson GSON =
      new GsonBuilder().setStrictness(Strictness.STRICT).disableHtmlEscaping().create();

  private static final int FORMAT = 1;
  private static final String BYTE_ORDER_MARK = "\uFEFF";

  private static final Comparator<Line> BY_SEQ =
      Comparator.comparing(line -> line.seq, Comparator.nullsFirst(Comparator.naturalOrder()));

  private HistoryFile() {}

  /** A line; what it has no field for is null. Gson reads and writes the fields in this order. */
  private static final class Line {
    transient long number;

    /** The source of the line if a value in it may be null; otherwise empty. */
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

    <T> T need(String name, @Nullable T value) throws IOException {
      if (value == null) {
        String what = FieldTypes.isNull(GSON, text, name) ? "must not be null" : "is missing";
        throw problem("\"" + name + "\" " + what);
      }
      return value;
    }

    IOException problem(String problem) {
      return new IOException("line " + number + ": " + problem);
    }
  }

  // ---- Writing

  /**
   * Writes a history. Creates the folder if it is missing.
   *
   * @throws CharacterCodingException if a text has an unpaired surrogate, which UTF-8 cannot encode
   */
  public static void write(Path file, List<Operation<KvInput, KvOutput>> history)
      throws IOException {
    Path folder = file.toAbsolutePath().getParent();
    if (folder != null) {
      Files.createDirectories(folder);
    }
    List<Line> lines = new ArrayList<>();
    for (Operation<KvInput, KvOutput> operation : history) {
      lines.add(call(operation));
      operation.returned().ifPresent(answer -> lines.add(answer(operation.id(), answer)));
    }
    lines.sort(BY_SEQ);
    try (BufferedWriter out = Files.newBufferedWriter(file)) {
      for (Line line : lines) {
        out.write(GSON.toJson(line));
        out.newLine();
      }
    }
  }

  private static Line line(String ev, int op, long seq, double seconds) {
    Line line = new Line();
    line.seq = seq;
    line.t = seconds;
    line.ev = ev;
    line.op = op;
    return line;
  }

  private static Line call(Operation<KvInput, KvOutput> operation) {
    Line line = line("call", operation.id(), operation.call(), operation.callSeconds());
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

  private static Line answer(int op, Operation.Return<KvOutput> answer) {
    Line line = line("return", op, answer.stamp(), answer.seconds());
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

  /**
   * Reads a history.
   *
   * @throws IOException if a line is no event or contradicts another one; the message names it
   */
  public static List<Operation<KvInput, KvOutput>> read(Path file) throws IOException {
    List<Line> lines = lines(file);
    lines.sort(BY_SEQ);
    Map<Integer, Operation<KvInput, KvOutput>> operations = new LinkedHashMap<>();
    long before = Long.MIN_VALUE;
    for (Line line : lines) {
      long seq = line.need("seq", line.seq);
      if (seq == before) {
        throw line.problem("duplicate seq " + seq);
      }
      before = seq;
      int op = line.need("op", line.op);
      try {
        operations.put(op, after(line, op, seq, Optional.ofNullable(operations.get(op))));
      } catch (IllegalArgumentException e) { // what Operation does not accept
        throw line.problem(String.valueOf(e.getMessage()));
      }
    }
    return List.copyOf(operations.values());
  }

  private static List<Line> lines(Path file) throws IOException {
    List<Line> lines = new ArrayList<>();
    Charset charset = charset(file);
    try (BufferedReader in = Files.newBufferedReader(file, charset)) {
      long number = 0;
      for (String text = in.readLine(); text != null; text = in.readLine()) {
        number++;
        text = number == 1 && text.startsWith(BYTE_ORDER_MARK) ? text.substring(1) : text;
        if (!text.isBlank()) {
          Line line = line(number, text);
          if (!isFormat(line)) {
            lines.add(line);
          }
        }
      }
    } catch (CharacterCodingException _) {
      throw new IOException("the file is not valid " + charset);
    }
    return lines;
  }

  /** UTF-8, or UTF-16 as PowerShell writes it: with a byte-order mark, or a zero beside the "{". */
  private static Charset charset(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      int first = in.read();
      int second = in.read();
      if ((first == 0xFF && second == 0xFE) || (first > 0 && second == 0)) {
        return StandardCharsets.UTF_16LE;
      }
      return (first == 0xFE && second == 0xFF) || (first == 0 && second > 0)
          ? StandardCharsets.UTF_16BE
          : StandardCharsets.UTF_8;
    }
  }

  private static Line line(long number, String text) throws IOException {
    try {
      Line line = GSON.fromJson(text, Line.class);
      if (line != null) {
        line.number = number;
        line.text = text.contains("null") ? text : ""; // a large history must fit into memory
        return line;
      }
    } catch (JsonParseException | NumberFormatException _) {
      // Reported below.
    }
    String problem =
        FieldTypes.firstMismatch(GSON, text, Line.class)
            .orElse("not a valid event: " + OperationText.cut(text.strip()));
    throw new IOException("line " + number + ": " + problem);
  }

  /** Whether a line only names the format of the file. */
  private static boolean isFormat(Line line) throws IOException {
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

  /** An operation after its call or its return; before its call it is empty. */
  private static Operation<KvInput, KvOutput> after(
      Line line, int op, long seq, Optional<Operation<KvInput, KvOutput>> before)
      throws IOException {
    double seconds = line.need("t", line.t);
    return switch (line.need("ev", line.ev)) {
      case "call" -> {
        if (before.isPresent()) {
          throw line.problem("operation " + op + " has already been called");
        }
        int client = line.need("client", line.client);
        yield new Operation<>(op, client, input(line), seq, seconds, Optional.empty());
      }
      case "return" -> {
        var called = before.filter(Operation::isPending);
        if (called.isEmpty()) {
          throw line.problem("operation " + op + " returns without a pending call");
        }
        KvOutput output = output(line, called.get().input());
        yield called.get().with(Optional.of(new Operation.Return<>(output, seq, seconds)));
      }
      default -> throw line.problem("\"ev\" must be call or return");
    };
  }

  private static KvInput input(Line line) throws IOException {
    String key = line.need("key", line.key);
    return switch (line.need("f", line.f)) {
      case "get" -> new KvInput.Get(key);
      case "put" -> new KvInput.Put(key, line.need("val", line.val), line.need("ver", line.ver));
      default -> throw line.problem("\"f\" must be get or put");
    };
  }

  private static KvOutput output(Line line, KvInput input) throws IOException {
    String err = line.need("err", line.err);
    if (input instanceof KvInput.Get && Set.of("ErrVersion", "ErrMaybe").contains(err)) {
      throw line.problem("a get cannot return " + err);
    }
    return switch (err) {
      case "OK" ->
          input instanceof KvInput.Get
              ? new KvOutput.Found(line.need("val", line.val), line.need("ver", line.ver))
              : new KvOutput.Stored();
      case "ErrNoKey" -> new KvOutput.NoKey();
      case "ErrVersion" -> new KvOutput.WrongVersion();
      case "ErrMaybe" -> new KvOutput.Maybe();
      default -> throw line.problem("\"err\" must be OK, ErrNoKey, ErrVersion or ErrMaybe");
    };
  }
}
