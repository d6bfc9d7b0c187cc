package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import labkit.course.reports.ClassReport;
import labkit.course.reports.Exports;
import labkit.course.results.AuditGaps;
import labkit.course.results.ClassResults;
import labkit.grader.GitIgnore;
import labkit.grader.ResultsFolder;
import labkit.grader.StoredGrades;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.DecisionFile;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;

/** What an instructor gets from a results folder: tables, pages, and warnings about the grades. */
record ClassOutputs(ResultsFolder results) {

  /** Writes the CSV tables, the class report, and each student's feedback page. */
  void writeReports(TestList testList) throws IOException {
    results
        .locks()
        .run(() -> {
          Exports.write(Exports.Format.CSV, results.path());
          Exports.refreshExcelTables(results.path());
          ClassReport.write(
              results.path(),
              testList,
              unknownIdNotes(PlanFile.readUnchecked(results.planFile()), List.of()));
        });
  }

  /**
   * Keeps the results out of git, since {@code reveal} adds secret seeds to them. A new folder is
   * ignored as a whole, but one that was in use may also hold the instructor's own work.
   */
  void hideFromGit(Collection<String> ids) throws IOException {
    GitIgnore.add(results.path().resolve(ClassReport.NAME));

    for (String id : ids) {
      GitIgnore.add(results.submissionFolder(id));
    }
  }

  /** Every command that hands out grades warns about points without an audit. */
  void printAuditWarnings(TestList testList) throws IOException {
    AuditGaps.find(ClassResults.read(results.path()), testList)
        .forEach(gap -> System.err.println(gap.warning()));
  }

  /** Recomputes every stored result, and returns the exit status. */
  int recomputeAll(TestList testList) throws IOException {
    return results.locks().call(() -> recomputeWithLock(testList));
  }

  private int recomputeWithLock(TestList testList) throws IOException {
    StoredGrades grades = StoredGrades.open(results, testList);
    unknownIdNotes(grades.plan(), List.of()).forEach(System.err::println);
    List<String> ids = results.ids();
    GradingSummary summary = new GradingSummary();
    summary.expect(ids.size());
    // Compute everything before writing anything, since a newer kit's journal format throws.
    List<SubmissionResult> all = new ArrayList<>();
    for (String id : ids) {
      Path row = results.submissionFolder(id);
      Optional<IntakeFile> intake = IntakeFile.read(row);
      if (intake.isPresent()) {
        try {
          all.add(DecisionFile.apply(row, intake.get(), grades.earned(intake.get())));
        } catch (StoredGrades.UnavailableException e) {
          System.err.println(e.getMessage());
        }
      } else if (Files.notExists(row.resolve(IntakeFile.NAME))) {
        System.err.println(id + ": compiling it has not finished; rerun the grader to resume");
      } else {
        System.err.println(id + ": intake.json is corrupt; regrade this submission");
      }
    }
    new EditGuard(results).checkReportsAnd(ids);
    grades.adoptPlan(ids);
    for (SubmissionResult result : all) {
      for (String problem : grades.write(result)) {
        System.err.println(result.id() + ": " + problem);
      }
      summary.add(result);
      System.out.println(GradingSummary.lineFor(result));
    }
    writeReports(testList);
    printAuditWarnings(testList);
    System.out.println(summary.totalsLine());
    return summary.exitStatus();
  }

  /** Notes each unknown id in the plan's waivers ("allowed"), where a typo would go unnoticed. */
  List<String> unknownIdNotes(Plan plan, Collection<String> rosterIds) throws IOException {
    Set<String> known = new TreeSet<>(rosterIds);
    known.addAll(results.ids());
    List<String> notes = new ArrayList<>();
    for (String listed : plan.allowed().keySet()) {
      if (!known.contains(listed)) {
        String similar = String.join(" or ", similarIds(listed, known));
        notes.add(
            "note: the plan lists \"%s\" under \"allowed\", but no submission has that ID%s"
                .formatted(listed, similar.isEmpty() ? "" : "; did you mean " + similar + "?"));
      }
    }
    return notes;
  }

  /** Ids that match if case is ignored, or whose student has this name. */
  private List<String> similarIds(String listed, Set<String> known) throws IOException {
    List<String> similar = new ArrayList<>();
    for (String id : known) {
      String name = AboutFile.read(results.submissionFolder(id)).map(AboutFile::name).orElse(id);
      if (id.equalsIgnoreCase(listed) || name.equalsIgnoreCase(listed)) {
        similar.add(id);
      }
    }
    return similar;
  }
}
