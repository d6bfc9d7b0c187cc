package labkit.timeline;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.OperationText;
import labkit.events.RecordValue;
import labkit.events.Request;
import labkit.events.Response;

/** Lets a test describe calls and their results in the formats of {@link OperationText}. */
public final class Labels {

  /** A value and its version, unless the value was truncated. */
  private static final String VALUE = "\"(.*)(?<!\\.\\.\\.)\", version (-?\\d{1,18})";

  private static final Pattern FOUND = Pattern.compile(VALUE);
  private static final Pattern PUT = Pattern.compile("Put\\(\".*?\", " + VALUE + "\\)");
  private static final Pattern RECORD = Pattern.compile("(\\w+)\\[(.*)]");
  private static final Pattern FIELD = Pattern.compile("(\\w+)=(.*?)(?=, \\w+=|$)");

  private static final Pattern SUBMIT = Pattern.compile("submit\\((.*)\\) to S\\d{1,9}");
  private static final Pattern TO_SERVER = Pattern.compile("(?s).*\\) to S(\\d{1,9})");
  private static final Pattern LOCK = Pattern.compile("(?s)(acquire|release)\\(\"(.*)\"\\)");
  private static final Pattern GROUP = Pattern.compile("G(-?\\d{1,9})\\b");
  private static final Pattern CONFIGURATION =
      Pattern.compile("(initConfig|changeConfigTo)\\(\\d+:(.*)\\)");
  private static final String MAP = "map ";

  private Labels() {}

  public static Event.Called called(int client, int operation, String key, String label) {
    return new Event.Called(
        client, operation, key, label, parseRequest(key, label), parseTarget(label));
  }

  public static Event.Returned returned(int operation, Event.Answer answer, String label) {
    return new Event.Returned(operation, answer, label, parseResponse(label));
  }

  private static Request parseRequest(String key, String label) {
    Matcher put = PUT.matcher(label);
    if (!key.isEmpty() && put.matches()) {
      return KvOperation.put(key, put.group(1), Long.parseLong(put.group(2)));
    }
    if (!key.isEmpty() && label.startsWith("Get(")) {
      return KvOperation.get(key);
    }
    if (label.equals(OperationText.INIT_CONTROLLER)) {
      return Request.Simple.INIT_CONTROLLER;
    }
    if (label.startsWith(MAP)) {
      return new Request.MapTask(label.substring(MAP.length()));
    }
    return match(SUBMIT, label)
        .<Request>map(it -> parseRecord(it.group(1)))
        .or(() ->
            match(LOCK, label)
                .map(it -> new Request.Lock(it.group(1).equals("acquire"), it.group(2))))
        .or(() -> match(CONFIGURATION, label).map(Labels::parseConfiguration))
        .orElse(label.startsWith("reduce ") ? Request.Simple.REDUCE_TASK : Request.Simple.OTHER);
  }

  /** The server that a call is addressed to, if its label ends as in {@code submit(x) to S2}. */
  private static Optional<Integer> parseTarget(String label) {
    return match(TO_SERVER, label).map(it -> Integer.valueOf(it.group(1)));
  }

  private static Request parseConfiguration(MatchResult call) {
    return new Request.Configure(
        call.group(1).equals("initConfig"),
        GROUP.matcher(call.group(2)).results().map(it -> Integer.valueOf(it.group(1))).toList());
  }

  private static Response parseResponse(String label) {
    Matcher found = FOUND.matcher(label);
    if (found.matches()) {
      return new Response.Found(found.group(1), Long.parseLong(found.group(2)));
    }
    return RECORD.matcher(label).matches() ? parseRecord(label) : new Response.Code(label);
  }

  private static RecordValue parseRecord(String text) {
    Matcher record = RECORD.matcher(text);
    if (!record.matches()) {
      return new RecordValue(text, Map.of());
    }
    Map<String, String> fields = new HashMap<>();
    FIELD.matcher(record.group(2)).results().forEach(it -> fields.put(it.group(1), it.group(2)));
    return new RecordValue(record.group(1), fields);
  }

  private static Optional<MatchResult> match(Pattern pattern, String text) {
    Matcher matcher = pattern.matcher(text);
    return matcher.matches() ? Optional.of(matcher) : Optional.empty();
  }
}
