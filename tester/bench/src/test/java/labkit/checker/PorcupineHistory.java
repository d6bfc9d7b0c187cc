package labkit.checker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** One of the histories in Porcupine's test data: a Jepsen log of etcd, or a key/value log. */
record PorcupineHistory(Path file, Store model, List<Operation<Request, String>> operations) {

  private static final Pattern JEPSEN =
      Pattern.compile(
          ".* - (?<client>\\d+)\\s+:(?<type>\\w+)\\s+:(?<verb>\\w+)\\s+(?<key>)"
              + "(\\[(?<old>\\d+) )?(?<value>[^\\]]+)]?");
  private static final Pattern KEY_VALUE =
      Pattern.compile(
          "\\{:process (?<client>\\d+), :type :(?<type>\\w+), :f :(?<verb>\\w+),"
              + " :key \"(?<key>.*)\", :value \"?(?<old>)(?<value>[^\"]*)\"?}");

  private static final String TIMED_OUT = ":timed-out";

  /** Only a compare-and-set has an {@code old} value. */
  record Request(String verb, String key, String old, String value) {}

  /** A register for each key. */
  record Store(String initial) implements Model<String, Request, String> {

    @Override
    public Step<String, String> step(String value, Request request) {
      return switch (request.verb) {
        case "read", "get" -> new Step<>(value, value);
        case "write", "put" -> new Step<>(request.value, "ok");
        case "append" -> new Step<>(value + request.value, "ok");
        case "cas" ->
            value.equals(request.old) ? new Step<>(request.value, "ok") : new Step<>(value, "fail");
        default -> throw new IllegalArgumentException("unknown operation " + request);
      };
    }

    @Override
    public Object partition(Request request) {
      return request.key;
    }

    @Override
    public boolean isAmbiguous(String output) {
      return output.equals(TIMED_OUT);
    }
  }

  static PorcupineHistory read(Path file) throws IOException {
    boolean isJepsen = file.toString().endsWith(".log");
    History<Request, String> history = new History<>();
    Map<Integer, History<Request, String>.Call> calls = new HashMap<>();
    for (String text : Files.readAllLines(file)) {
      Matcher line = (isJepsen ? JEPSEN : KEY_VALUE).matcher(text);
      if (!line.matches()) {
        throw new IOException(file + ": cannot parse " + text);
      }
      int client = Integer.parseInt(line.group("client"));
      String verb = line.group("verb");
      String value = line.group("value");
      if (line.group("type").equals("invoke")) {
        String old = Objects.requireNonNullElse(line.group("old"), "");
        calls.put(client, history.call(client, new Request(verb, line.group("key"), old, value)));
      } else {
        boolean hasValue = verb.equals("read") || verb.equals("get") || value.equals(TIMED_OUT);
        Objects.requireNonNull(calls.remove(client))
            .returned(hasValue ? value : line.group("type"));
      }
    }
    return new PorcupineHistory(file, new Store(isJepsen ? "nil" : ""), history.operations());
  }

  boolean isLinearizable() {
    return switch (ModelChecker.check(model, operations)) {
      case ModelVerdict.Legal _ -> true;
      case ModelVerdict.Illegal _ -> false;
      case ModelVerdict.Undecided(String message) ->
          throw new IllegalStateException(file + ": " + message);
    };
  }
}
