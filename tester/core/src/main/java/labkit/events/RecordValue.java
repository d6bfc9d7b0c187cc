package labkit.events;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * An operation that a test passes to submit(), or its result. The tester cannot import the tests'
 * records, so it knows them by name.
 *
 * @param type the simple name of the record's class, such as Inc
 */
public record RecordValue(String type, Map<String, String> fields) implements Request, Response {

  public RecordValue {
    fields = Collections.unmodifiableMap(new TreeMap<>(fields));
  }

  @Override
  public String toString() {
    return fields.isEmpty() ? type : type + fields.entrySet();
  }
}
