package labkit.grader.student;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.Plurals;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.grader.grades.NoteGroup;
import labkit.grader.grades.NotedRuns;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.RunNote;
import labkit.grader.grades.SkippedRuns;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.report.Screen;
import labkit.verdict.ReplayLine;

/** Lays out what keeps a pass of {@code make grade} from being clean: notes and skipped runs. */
record NoteLines(
    Standing standing,
    Map<NotedRuns, RunKey> raceNotes,
    Function<RunKey, ReplayLine> replays,
    Path file) {

  private static final int MIN_NOTES_SHOWN = 2;
  private static final int MAX_TEXT_LENGTH = 500;

  /** Such as {@code 1 note, 8 runs skipped}; empty if the part has neither. */
  String summarize(PartProgress part) {
    int notes = notes(part::equals).size();
    int skipped = skips(part::equals).stream().mapToInt(SkippedRuns::count).sum();
    List<String> counts = new ArrayList<>();
    if (notes > 0) {
      counts.add(Plurals.of(notes, "note", "notes"));
    }
    if (skipped > 0) {
      counts.add(Plurals.of(skipped, "run", "runs") + " skipped");
    }
    return String.join(", ", counts);
  }

  /** What a test could not check is no sign of a bug. */
  boolean mayShowBugs() {
    return notes(_ -> true).stream().anyMatch(it -> it.note().severity() != RunNote.Severity.GAP);
  }

  /**
   * The worst notes with their replay commands, then the tests that were skipped most. The first
   * ones are shown even if they do not fit.
   */
  List<String> describe(int maxRows) {
    List<Report> skips = describeSkips();
    int rowsForNotes = maxRows - (skips.isEmpty() ? 0 : rows(skips.getFirst()).size());
    List<Report> worst =
        notes(_ -> true).stream().limit(NoteGroup.MAX_SHOWN).map(this::describe).toList();
    List<String> rows = new ArrayList<>();
    int shown =
        addWhileFitting(rows, worst, MIN_NOTES_SHOWN, rowsForNotes - 1)
            + addWhileFitting(rows, skips, /* min= */ 1, maxRows - 1);

    List<Report> all = new ArrayList<>();
    notedRuns(_ -> true).stream()
        .sorted(Comparator.comparing(it -> it.note().severity()))
        .forEach(it -> all.add(describe(new NoteGroup(it, List.of(it.test()), it.count()))));
    standing.build().codeNotes().forEach(it -> all.add(note("note: " + it)));
    all.addAll(skips);
    if (save(all) && all.size() > shown) {
      rows.addAll(rows(note("All notes and skipped runs are listed in " + file)));
    }
    return rows;
  }

  private boolean save(List<Report> items) {
    try {
      Files.write(file, rows(items.stream().reduce(Report.EMPTY, Report::plus)));
      return true;
    } catch (IOException _) {
      return false; // the worst ones are still printed
    }
  }

  /** Returns how many it has added. */
  private static int addWhileFitting(List<String> rows, List<Report> items, int min, int maxRows) {
    for (int i = 0; i < items.size(); i++) {
      List<String> more = rows(items.get(i));
      if (i >= min && Screen.rows(rows) + Screen.rows(more) > maxRows) {
        return i;
      }
      rows.addAll(more);
    }
    return items.size();
  }

  private Report describe(NoteGroup group) {
    RunKey raced = raceNotes.get(group.example());
    RunKey key = raced == null ? keyOf(group.example()) : raced;
    String replay =
        raced == null
            ? replays.apply(key).forNote(key.seedNumber(), group.note().scenario())
            : replays.apply(key).with("RACE=1").forSimulation(key.seedNumber());

    return note(group.line()).plus(Report.replay(Report.INDENT, replay));
  }

  /** Both Rafts may have a run with this seed. */
  private RunKey keyOf(NotedRuns noted) {
    return standing.parts().stream()
        .flatMap(part -> part.tests().stream())
        .filter(test -> test.name().equals(noted.test()))
        .flatMap(test -> test.runs().stream())
        .filter(run -> run.key().seedNumber() == noted.run())
        .filter(run -> run.allNotes().contains(noted.note()))
        .map(StoredRun::key)
        .findFirst()
        .orElseThrow();
  }

  /** Tests with the largest share of skipped runs come first. */
  private List<Report> describeSkips() {
    Map<String, Integer> seeds =
        standing
            .settings()
            .plan()
            .tests()
            .collect(Collectors.toMap(it -> it.name(), it -> it.seeds()));
    return skips(_ -> true).stream()
        .sorted(
            Comparator.comparingDouble(
                it -> -(double) it.count() / seeds.getOrDefault(it.test(), 1)))
        .map(it ->
            note(
                "%s skipped %d of %s (%sseed %d): %s"
                    .formatted(
                        it.test(),
                        it.count(),
                        Plurals.of(seeds.getOrDefault(it.test(), it.count()), "run", "runs"),
                        it.count() == 1 ? "" : "starting with ",
                        it.run(),
                        it.reason())))
        .toList();
  }

  private static Report note(String text) {
    return Report.of(Role.NOTE, 0, PlainText.sanitizeLine(text, MAX_TEXT_LENGTH));
  }

  private static List<String> rows(Report report) {
    return Screen.wrap(report, FailureLines.columns());
  }

  private List<NoteGroup> notes(Predicate<PartProgress> filter) {
    return NoteGroup.worstFirst(notedRuns(filter));
  }

  private List<NotedRuns> notedRuns(Predicate<PartProgress> filter) {
    List<String> parts = gradedParts(filter);
    return Stream.concat(raceNotes.keySet().stream(), standing.result().allNotes().stream())
        .filter(it -> parts.contains(it.part()))
        .toList();
  }

  private List<SkippedRuns> skips(Predicate<PartProgress> filter) {
    List<String> parts = gradedParts(filter);
    return standing.result().skipped().stream().filter(it -> parts.contains(it.part())).toList();
  }

  private List<String> gradedParts(Predicate<PartProgress> filter) {
    return standing.parts().stream()
        .filter(filter.and(standing::isGraded))
        .map(part -> part.part().name())
        .toList();
  }
}
