package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.KitVersion;
import labkit.grader.marks.AboutFile;
import labkit.grader.marks.AuditFile;
import labkit.grader.marks.DecidedRun.GradingIdentity;
import labkit.grader.marks.IntakeFile;
import labkit.grader.marks.Isolation;
import labkit.grader.marks.JsonFile;
import labkit.grader.marks.JsonFile.BrokenFileException;
import labkit.grader.marks.Plan;
import labkit.grader.marks.PlanFile;
import labkit.grader.marks.ReplaysFile;
import labkit.grader.marks.RunJournal;
import labkit.grader.marks.StudentsFile;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.marks.TestList;
import labkit.grader.reports.ClassReport;
import labkit.grader.reports.Exports;
import labkit.runner.UsageException;
import org.jspecify.annotations.Nullable;

/**
 * The folder of a grading, with all that is needed to continue it or to compute its results again.
 */
record OutFolder(Path path) {

  private static final String FACTS = "grading.json";
  private static final String MANIFEST = "manifest.jsonl";
  private static final String LOG = "grading.log";

  /** Has the folders of those who have left the class. */
  private static final String LEFT = ".left";

  /**
   * The hashes of the kit and the key that made the runs.
   *
   * @param kitVersion null if that kit did not record its version
   */
  record Facts(String kit, String keyHash, @Nullable String kitVersion) {

    /** The facts of runs that this kit makes. */
    Facts(String kit, String keyHash) {
      this(kit, keyHash, KitVersion.number());
    }
  }

  /** Opens the folder of an earlier grading, and requires that this kit knows everything in it. */
  static OutFolder open(Path path) throws IOException {
    OutFolder out = new OutFolder(path);
    if (Files.notExists(path.resolve(FACTS))) {
      throw new UsageException(path + " is not a results folder: it does not contain " + FACTS);
    }
    out.requireKnown(_ -> true);
    return out;
  }

  /**
   * Requires that this kit knows everything that is stored here, before a command changes anything.
   * The formats in journals are only checked for the chosen ids.
   */
  void requireKnown(Predicate<String> hasJournal) throws IOException {
    JsonFile.requireKnown(path.resolve(PlanFile.NAME));
    JsonFile.requireKnownLines(path.resolve(MANIFEST));
    // A file that is missing or broken is written again, or reported where it is needed.
    JsonFile.find(path.resolve(FACTS), Facts.class);
    for (Path folder : folders()) {
      JsonFile.find(folder.resolve(IntakeFile.NAME), IntakeFile.class);
      JsonFile.find(folder.resolve(SubmissionResult.NAME), SubmissionResult.class);
      JsonFile.find(folder.resolve(AboutFile.NAME), AboutFile.class);
      JsonFile.find(folder.resolve(StudentsFile.NAME), StudentsFile.class);
      JsonFile.find(folder.resolve(AuditFile.NAME), AuditFile.class);
      JsonFile.find(folder.resolve(ReplaysFile.NAME), ReplaysFile.class);
      if (hasJournal.test(folder.getFileName().toString())) {
        RunJournal.requireKnown(folder);
      }
    }
  }

  /** Requires that this kit knows each field and value in the journal of a submission. */
  void requireKnownRuns(String id) throws IOException {
    RunJournal.read(folder(id), new GradingIdentity("", "", "", ""), Isolation.NONE);
  }

  /** Whether an earlier grading has begun here. */
  boolean isBegun() {
    return Files.exists(path.resolve(FACTS));
  }

  /** Creates the folder, and stores the plan and the facts. */
  void begin(Plan plan, Facts facts) throws IOException {
    Files.createDirectories(path);
    PlanFile.write(planFile(), plan);
    JsonFile.writeLine(path.resolve(FACTS), facts);
  }

  Path planFile() {
    return path.resolve(PlanFile.NAME);
  }

  Plan plan(TestList testList) throws IOException {
    return PlanFile.read(planFile(), testList);
  }

  /** Whether the stored plan is this one. A plan that cannot be read is not. */
  boolean hasPlan(Plan plan, TestList testList) throws IOException {
    try {
      return plan(testList).hash().equals(plan.hash());
    } catch (UsageException _) {
      return false;
    }
  }

  /** The page of the class. */
  Path report() {
    return path.resolve(ClassReport.NAME);
  }

  Facts facts() throws IOException {
    return JsonFile.read(path.resolve(FACTS), Facts.class);
  }

  Path folder(String id) {
    return path.resolve(id);
  }

  boolean has(String id) {
    return Files.isDirectory(folder(id));
  }

  /** The ids of all submissions that were taken in, sorted. */
  List<String> ids() throws IOException {
    return folders().stream()
        .filter(folder -> Files.exists(folder.resolve(IntakeFile.NAME)))
        .map(folder -> folder.getFileName().toString())
        .toList();
  }

  /**
   * Prepares to grade a whole class: leaves out those who have left it, and takes in again who is
   * back. If most are missing, the others are only some more submissions to the same class.
   */
  void gradeClass(Collection<String> ids) throws IOException {
    Path left = path.resolve(LEFT);
    for (String id : ids) {
      if (Files.exists(left.resolve(id)) && Files.notExists(folder(id))) {
        Files.move(left.resolve(id), folder(id));
      }
    }
    List<String> before = ids();
    List<String> gone = before.stream().filter(id -> !ids.contains(id)).toList();
    String names = String.join(", ", gone);
    if (gone.isEmpty()) {
      return;
    }
    if (2 * gone.size() > before.size()) {
      System.err.println(
          "most students in "
              + path
              + " have no submission this time, so their earlier grades stay in the tables: "
              + names);
      return;
    }
    Files.createDirectories(left);
    for (String id : gone) {
      Files.move(folder(id), left.resolve(id));
    }
    System.err.printf(
        "removed from the tables because they have no submission: %s; their grades are kept in %s%n",
        names, left);
  }

  /**
   * A line for each id to which a plan allows something, and that no submission has here or in the
   * class. Else a mistyped id would have no effect, and nobody would notice.
   */
  List<String> unknownIds(Plan plan, Collection<String> ofClass) throws IOException {
    Set<String> known = new TreeSet<>(ofClass);
    known.addAll(ids());
    List<String> notes = new ArrayList<>();
    for (String named : new TreeSet<>(plan.allowed().keySet())) {
      if (!known.contains(named)) {
        String similar = String.join(" or ", similarIds(named, known));
        notes.add(
            "note: the plan lists %s under \"allowed\", but no submission has that ID%s"
                .formatted(named, similar.isEmpty() ? "" : "; did you mean " + similar + "?"));
      }
    }
    return notes;
  }

  /** The ids with other capital letters, or of students with this name. */
  private List<String> similarIds(String named, Set<String> known) throws IOException {
    List<String> similar = new ArrayList<>();
    for (String id : known) {
      String name = AboutFile.read(folder(id)).map(AboutFile::name).orElse(id);
      if (id.equalsIgnoreCase(named) || name.equalsIgnoreCase(named)) {
        similar.add(id);
      }
    }
    return similar;
  }

  private List<Path> folders() throws IOException {
    if (!Files.isDirectory(path)) {
      return List.of();
    }
    try (Stream<Path> folders = Files.list(path)) {
      return folders.filter(Files::isDirectory).sorted().toList();
    }
  }

  /** Lists all submissions in one file. Its lines are those of their files. */
  void writeManifest() throws IOException {
    StringBuilder lines = new StringBuilder();
    for (String id : ids()) {
      try {
        lines.append(JsonFile.line(folder(id).resolve(IntakeFile.NAME))).append('\n');
      } catch (BrokenFileException _) {
        // It will be written again.
      }
    }
    JsonFile.writeText(path.resolve(MANIFEST), lines.toString());
  }

  void log(String line) throws IOException {
    Files.writeString(
        path.resolve(LOG), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /** Writes the tables and the page of the class, and a page for each student. */
  void writeReports() throws IOException {
    Exports.write(Exports.Format.CSV, path);
    ClassReport.write(path);
  }
}
