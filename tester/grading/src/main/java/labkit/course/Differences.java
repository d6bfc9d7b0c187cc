package labkit.course;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.course.results.ClassResults;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestResult;

/** Compares two results folders, ignoring each submission's CPU time and number of test runs. */
final class Differences {

  private Differences() {}

  static List<String> between(Path one, Path other) throws IOException {
    Map<String, SubmissionResult> firstById = byId(one);
    Map<String, SubmissionResult> secondById = byId(other);
    List<String> lines = new ArrayList<>();
    for (String id : unionOfKeys(firstById, secondById)) {
      SubmissionResult first = firstById.get(id);
      SubmissionResult second = secondById.get(id);
      if (first == null || second == null) {
        lines.add(id + ": graded only in " + (first == null ? other : one));
      } else {
        compareResults(first, second).forEach(line -> lines.add(id + ": " + line));
      }
    }
    return lines;
  }

  private static SortedMap<String, SubmissionResult> byId(Path folder) throws IOException {
    SortedMap<String, SubmissionResult> byId = new TreeMap<>();
    ClassResults.read(folder).results().forEach(result -> byId.put(result.id(), result));
    return byId;
  }

  static Set<String> unionOfKeys(Map<String, ?> one, Map<String, ?> other) {
    Set<String> keys = new LinkedHashSet<>(one.keySet());
    keys.addAll(other.keySet());
    return keys;
  }

  /** Describes the differences at the coarsest level that shows any. */
  private static List<String> compareResults(SubmissionResult first, SubmissionResult second) {
    List<String> lines = compareValues(summaryFields(first), summaryFields(second));
    if (lines.isEmpty()) {
      lines = compareValues(failures(first), failures(second));
    }
    return lines.isEmpty() && !first.withoutCost().equals(second.withoutCost())
        ? List.of("the results differ only in details such as explanations")
        : lines;
  }

  private static List<String> compareValues(Map<String, String> first, Map<String, String> second) {
    return unionOfKeys(first, second).stream()
        .filter(name -> !Objects.equals(first.get(name), second.get(name)))
        .map(name ->
            "%s: %s, then %s"
                .formatted(
                    name,
                    first.getOrDefault(name, "not run"),
                    second.getOrDefault(name, "not run")))
        .toList();
  }

  private static Map<String, String> summaryFields(SubmissionResult result) {
    Map<String, String> fields = new LinkedHashMap<>();
    fields.put("files", result.submissionHash());
    fields.put("kit", result.kitHash());
    fields.put("plan", result.plan().label());
    fields.put("key", result.keyHash()); // identifies the secret from which the seeds are derived
    fields.put("isolation", result.isolation().toString());
    fields.put("status", result.status().name());
    fields.put(
        "points", result.points().isPresent() ? "" + result.points().getAsDouble() : "no grade");
    result.tests().forEach(test -> fields.put(test.name(), test.passed() + " of " + test.seeds()));
    return fields;
  }

  private static Map<String, String> failures(SubmissionResult result) {
    Map<String, String> failures = new LinkedHashMap<>();
    for (TestResult test : result.tests()) {
      failures.put(
          test.name(),
          test.failures().stream()
              .map(each -> "%s (run %d, hash %s)".formatted(each.reason(), each.run(), each.hash()))
              .collect(Collectors.joining("; ")));
    }
    return failures;
  }
}
