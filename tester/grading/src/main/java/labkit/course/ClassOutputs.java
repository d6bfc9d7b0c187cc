package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import labkit.course.reports.ClassReport;
import labkit.course.reports.Exports;
import labkit.course.reports.Visibility;
import labkit.course.results.AuditGaps;
import labkit.course.results.ClassResults;
import labkit.course.results.ClassResults.Missing;
import labkit.course.results.Grades;
import labkit.course.results.StoredGrades;
import labkit.files.AtomicFile;
import labkit.files.FileChecksum;
import labkit.grader.GitIgnore;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.Facts;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;

/** What an instructor gets from a results folder: tables, pages, and warnings about the grades. */
record ClassOutputs(ResultsFolder results) {

  /** Has a hash of what the tables and pages show, and is written after them. */
  private static final String SHOWN = ".shown";

  /** Writes the CSV tables, the class report, and each student's feedback page. */
  void writeReports(ClassResults all, TestList testList) throws IOException {
    Files.deleteIfExists(results.path().resolve(SHOWN));
    Exports.write(Exports.Format.CSV, all, Visibility.VISIBLE);
    Exports.refreshExcelTables(all);
    ClassReport.write(
        all, testList, unknownIdNotes(PlanFile.readUnchecked(results.planFile()), List.of()));
    AtomicFile.write(results.path().resolve(SHOWN), hashOf(all));
  }

  /** Returns the current grades, after rewriting any tables and pages that show others. */
  ClassResults refresh(StoredGrades grades) throws IOException {
    ClassResults all = grades.current();
    if (grades instanceof Grades
        && !results.isReadOnly()
        && Files.exists(results.path().resolve(ClassReport.NAME))
        && !GraderFiles.holds(results.path().resolve(SHOWN), hashOf(all))) {
      writeReports(all, grades.testList());
    }
    return all;
  }

  private static String hashOf(ClassResults all) throws IOException {
    ShortHash hash = new ShortHash().add(all.missing().toString());
    for (SubmissionResult result : all.results()) {
      for (String name : List.of(SubmissionResult.NAME, AboutFile.NAME, StudentsFile.NAME)) {
        Path file = all.folder(result).resolve(name);
        hash.add(Files.exists(file) ? FileChecksum.of(file) : "");
      }
    }
    return hash.toString();
  }

  /**
   * Keeps the results out of git, since {@code reveal} adds secret seeds to them. A new folder is
   * ignored as a whole, but one that was in use may also hold the instructor's own work.
   */
  void hideFromGit(Collection<String> ids) throws IOException {
    GitIgnore.add(results.path().resolve(ClassReport.NAME));
    GitIgnore.add(new Facts(results.path()).folder());
    for (String id : ids) {
      GitIgnore.add(results.submissionFolder(id));
    }
  }

  /** Every command that hands out grades warns about points without an audit. */
  static void printAuditWarnings(ClassResults all, TestList testList) throws IOException {
    AuditGaps.find(all, testList).forEach(gap -> System.err.println(gap.warning()));
  }

  /** Recomputes every result, and returns the exit status. Call it with the folder's lock. */
  int recomputeAll(StoredGrades grades) throws IOException {
    unknownIdNotes(grades.plan(), List.of()).forEach(System.err::println);
    new EditGuard(results).checkReportsAnd(results.ids());
    ClassResults all = grades.recompute(System.err::println);
    GradingSummary summary = new GradingSummary();
    summary.expect(all.results().size());
    summary.expect(
        (int) all.missing().stream().map(Missing::id).filter(results.ids()::contains).count());
    for (SubmissionResult result : all.results()) {
      summary.add(result);
      System.out.println(GradingSummary.lineFor(result));
    }
    writeReports(all, grades.testList());
    printAuditWarnings(all, grades.testList());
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
