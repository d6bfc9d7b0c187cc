package labkit.grader.grades;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.commons.lang3.Validate;

/**
 * Runs of one test that did not fail, but have the same kind of note.
 *
 * @param part the test's lab part, such as 3B
 * @param note the first run's
 * @param run which of the test's seeds the first run used, counting from 1
 */
public record NotedRuns(String test, String part, RunNote note, int count, int run) {

  public NotedRuns {
    Validate.isTrue(count > 0, "count is %s", count);
  }

  /** The worst few kinds among one test's runs. */
  static List<NotedRuns> of(String part, List<StoredRun> runs) {
    Map<String, NotedRuns> byKind = new LinkedHashMap<>();
    for (StoredRun run : runs) {
      for (RunNote note : run.allNotes()) {
        byKind.merge(
            note.kind(),
            new NotedRuns(run.key().test(), part, note, 1, run.key().seedNumber()),
            (first, _) -> new NotedRuns(first.test, part, first.note, first.count + 1, first.run));
      }
    }
    return byKind.values().stream()
        .sorted(
            Comparator.comparing((NotedRuns it) -> it.note.severity())
                .thenComparingInt(it -> -it.count))
        .limit(RunNote.MAX_KEPT)
        .toList();
  }
}
