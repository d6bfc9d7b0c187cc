package labkit.grader.grades;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import labkit.events.Plurals;

/**
 * One kind of note across all of a submission's tests, as a student sees it.
 *
 * @param example the runs that are best to replay
 */
public record NoteGroup(NotedRuns example, List<String> tests, int runs) {

  /** More would not be read, and one bug often causes several. */
  public static final int MAX_SHOWN = 3;

  public static List<NoteGroup> worstFirst(List<NotedRuns> all) {
    return all.stream()
        .collect(groupingBy(it -> it.note().kind(), LinkedHashMap::new, toList()))
        .values()
        .stream()
        .map(similar ->
            new NoteGroup(
                similar.stream().min(Comparator.comparingInt(it -> -it.count())).orElseThrow(),
                similar.stream().map(NotedRuns::test).distinct().toList(),
                similar.stream().mapToInt(NotedRuns::count).sum()))
        .sorted(
            Comparator.comparing((NoteGroup it) -> it.note().severity())
                .thenComparingInt(it -> -it.runs))
        .toList();
  }

  /** The ones that the class grader's feedback shows. */
  public static List<NoteGroup> shownFor(SubmissionResult result) {
    return worstFirst(result.allNotes()).stream().limit(MAX_SHOWN).toList();
  }

  public RunNote note() {
    return example.note();
  }

  /** Such as {@code note in 5 runs of TestA and 1 other test: ...}. */
  public String line() {
    return "note in %s: %s".formatted(describeRuns(), note().text());
  }

  String describeRuns() {
    int others = tests.size() - 1;
    return "%s of %s%s"
        .formatted(
            Plurals.of(runs, "run", "runs"),
            example.test(),
            others == 0 ? "" : " and " + Plurals.of(others, "other test", "other tests"));
  }
}
