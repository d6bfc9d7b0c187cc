package labkit.simulator.slicing;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * What a failure's report suggests about its bug.
 *
 * @param failure the message and the first violation
 * @param layer accepts the names of the classes in the layer that is probably at fault
 */
public record Hints(String failure, String test, Predicate<String> layer) {

  private static final Pattern SERVER = Pattern.compile("\\b(?:S|server )(\\d{1,6})\\b");

  /** The servers that the failure mentions. */
  public List<Integer> servers() {
    return SERVER
        .matcher(failure)
        .results()
        .map(it -> Integer.valueOf(it.group(1)))
        .distinct()
        .toList();
  }
}
