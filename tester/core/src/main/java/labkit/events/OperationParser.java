package labkit.events;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the labels that custom labs give their operations into types, once, as an event is created.
 * It understands the formats of {@link OperationText}.
 */
final class OperationParser {

  /** A value and its version, unless the value was truncated. */
  private static final String VALUE = "\"(.*)(?<!\\.\\.\\.)\", version (-?\\d{1,18})";

  private static final Pattern FOUND = Pattern.compile(VALUE);
  private static final Pattern PUT = Pattern.compile("Put\\(\".*?\", " + VALUE + "\\)");
  private static final Pattern RECORD = Pattern.compile("(\\w+)\\[(.*)]");
  private static final Pattern FIELD = Pattern.compile("(\\w+)=(.*?)(?=, \\w+=|$)");

  private OperationParser() {}

  static Request parseRequest(String key, String label) {
    Matcher put = PUT.matcher(label);
    if (!key.isEmpty() && put.matches()) {
      return KvOperation.put(key, put.group(1), Long.parseLong(put.group(2)));
    }
    if (!key.isEmpty() && OperationText.isGet(label)) {
      return KvOperation.get(key);
    }
    if (label.equals(OperationText.INIT_CONTROLLER)) {
      return Request.Simple.INIT_CONTROLLER;
    }
    return OperationText.asSubmit(label)
        .<Request>map(it -> parseRecord(it.request()))
        .or(() ->
            OperationText.asLockCall(label).map(it -> new Request.Lock(it.isAcquire(), it.lock())))
        .or(() ->
            OperationText.groupsOf(label)
                .map(it -> new Request.Configure(OperationText.isInitConfig(label), it)))
        .or(() -> OperationText.asMap(label).map(Request.MapTask::new))
        .orElse(OperationText.isReduce(label) ? Request.Simple.REDUCE_TASK : Request.Simple.OTHER);
  }

  static Response parseResponse(String label) {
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
}
