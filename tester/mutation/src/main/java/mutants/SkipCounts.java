package mutants;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.verdict.TaskResult;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.function.Failable;

/**
 * Counts one solution's skipped runs. A skip costs no points, so a test that always skips checks
 * nothing, and the catalog has to say which designs may have that effect.
 *
 * <p>Not thread-safe.
 */
public final class SkipCounts {

  private static final Path EXPECTED = Path.of("tester/mutation/catalog/skips.txt");

  private final Map<String, Integer> runsByTest = new HashMap<>();
  private final SortedMap<String, Integer> skipsByTest = new TreeMap<>();

  void add(String test, TaskResult.Kind outcome) {
    runsByTest.merge(test, 1, Integer::sum);
    if (outcome == TaskResult.Kind.SKIPPED) {
      skipsByTest.merge(test, 1, Integer::sum);
    }
  }

  public int total() {
    return skipsByTest.values().stream().mapToInt(Integer::intValue).sum();
  }

  /** Whether a test skipped more than half of its runs. */
  boolean isMostlySkipped(String test) {
    return 2 * skipsByTest.getOrDefault(test, 0) > runsByTest.getOrDefault(test, 0);
  }

  /** A table cell, such as "TestContractTerms3A 2 of 5". It is empty if nothing was skipped. */
  public String describe() {
    return skipsByTest.entrySet().stream()
        .map(it -> "%s %d of %d".formatted(it.getKey(), it.getValue(), runsByTest.get(it.getKey())))
        .collect(Collectors.joining(", "));
  }

  /** The tests that skipped every run but are not listed for this solution in skips.txt. */
  public List<String> unexpectedFor(String solution) {
    List<String> expected = expectedFor(solution);
    return skipsByTest.keySet().stream()
        .filter(test -> Objects.equals(skipsByTest.get(test), runsByTest.get(test)))
        .filter(test -> !expected.contains(test))
        .toList();
  }

  /** Each line is a solution's title, a colon and its tests. */
  private static List<String> expectedFor(String solution) {
    return Failable.get(() -> Files.readAllLines(EXPECTED)).stream()
        .filter(line -> line.startsWith(solution + ":"))
        .flatMap(line -> Stream.of(StringUtils.split(StringUtils.substringAfter(line, ":"))))
        .toList();
  }
}
