package labkit.grader;

import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import labkit.KitVersion;
import labkit.grader.marks.AboutFile;
import labkit.grader.marks.AuditFile;
import labkit.grader.marks.CompletedRun.GradingIdentity;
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
 * The grader's output folder, called OUT in messages and comments. It holds everything needed to
 * resume grading or recompute grades, including one subfolder per submission id.
 */
record ResultsFolder(Path path) {

  private static final String METADATA = "grading.json";
  private static final String MANIFEST = "manifest.jsonl";
  private static final String LOG = "grading.log";

  /** Holds the results of students who had no submission when the class was last graded. */
  private static final String SET_ASIDE_FOLDER = ".left";

  /**
   * The hashes of the kit and of the seed key (the secret behind the seeds) that produced the runs.
   *
   * @param kitVersion null if that kit did not record its version
   */
  record Metadata(
      @SerializedName("kit") String kitHash, String keyHash, @Nullable String kitVersion) {

    Metadata(String kitHash, String keyHash) {
      this(kitHash, keyHash, KitVersion.number());
    }
  }

  /** Opens an existing results folder, and checks that this kit supports its files. */
  static ResultsFolder open(Path path) throws IOException {
    ResultsFolder out = new ResultsFolder(path);
    if (Files.notExists(path.resolve(METADATA))) {
      throw new UsageException(path + " is not a results folder: it does not contain " + METADATA);
    }
    out.requireSupportedFormats(/* includingJournals= */ true);
    return out;
  }

  /**
   * Throws if a stored file has a format that this kit does not support. Commands call this before
   * changing anything. A journal is a submission's log of finished runs.
   */
  void requireSupportedFormats(boolean includingJournals) throws IOException {
    JsonFile.requireSupported(planFile());
    JsonFile.requireSupportedLines(path.resolve(MANIFEST));
    // tryRead throws only for an unknown format. Missing or corrupt files are fine here, because
    // they are rewritten, or reported when needed.
    JsonFile.tryRead(path.resolve(METADATA), Metadata.class);
    for (Path folder : folders()) {
      JsonFile.tryRead(folder.resolve(IntakeFile.NAME), IntakeFile.class);
      JsonFile.tryRead(folder.resolve(SubmissionResult.NAME), SubmissionResult.class);
      JsonFile.tryRead(folder.resolve(AboutFile.NAME), AboutFile.class);
      JsonFile.tryRead(folder.resolve(StudentsFile.NAME), StudentsFile.class);
      JsonFile.tryRead(folder.resolve(AuditFile.NAME), AuditFile.class);
      JsonFile.tryRead(folder.resolve(ReplaysFile.NAME), ReplaysFile.class);
      if (includingJournals) {
        RunJournal.requireSupported(folder);
      }
    }
  }

  /** Throws if a submission's journal of runs has a field or value that this kit does not know. */
  void requireSupportedRuns(String id) throws IOException {
    // An empty identity matches no run, so every line is parsed and none is kept.
    RunJournal.read(submissionFolder(id), new GradingIdentity("", "", "", ""), Isolation.NONE);
  }

  boolean isInitialized() {
    return Files.exists(path.resolve(METADATA));
  }

  void initialize(Plan plan, Metadata metadata) throws IOException {
    Files.createDirectories(path);
    PlanFile.write(planFile(), plan);
    JsonFile.writeCompact(path.resolve(METADATA), metadata);
  }

  Path planFile() {
    return path.resolve(PlanFile.NAME);
  }

  Plan readPlan(TestList testList) throws IOException {
    return PlanFile.read(planFile(), testList);
  }

  Metadata readMetadata() throws IOException {
    return JsonFile.read(path.resolve(METADATA), Metadata.class);
  }

  Path submissionFolder(String id) {
    return path.resolve(id);
  }

  boolean hasSubmission(String id) {
    return Files.isDirectory(submissionFolder(id));
  }

  /** The ids of all submissions that the grader has tried to compile, sorted. */
  List<String> ids() throws IOException {
    return folders().stream()
        .filter(folder -> Files.exists(folder.resolve(IntakeFile.NAME)))
        .map(folder -> folder.getFileName().toString())
        .toList();
  }

  /**
   * Before a whole class is graded, sets aside the students who have no submission and restores
   * those who have one again. If most students are missing, this is a batch of late submissions, so
   * nobody is set aside.
   */
  void updateRoster(Collection<String> ids) throws IOException {
    Path setAside = path.resolve(SET_ASIDE_FOLDER);
    for (String id : ids) {
      if (Files.exists(setAside.resolve(id)) && Files.notExists(submissionFolder(id))) {
        Files.move(setAside.resolve(id), submissionFolder(id));
      }
    }
    List<String> before = ids();
    List<String> gone = before.stream().filter(id -> !ids.contains(id)).toList();
    String names = String.join(", ", gone);
    if (gone.isEmpty()) {
      return;
    }
    if (2 * gone.size() > before.size()) {
      System.err.printf(
          "most students in %s have no submission this time, so their earlier grades stay in the tables: %s%n",
          path, names);
      return;
    }
    Files.createDirectories(setAside);
    for (String id : gone) {
      Files.move(submissionFolder(id), setAside.resolve(id));
    }
    System.err.printf(
        "removed from the tables because they have no submission: %s; their grades are kept in %s%n",
        names, setAside);
  }

  /** Notes each unknown id in the plan's waivers ("allowed"), where a typo would go unnoticed. */
  List<String> unknownIdNotes(Plan plan, Collection<String> rosterIds) throws IOException {
    Set<String> known = new TreeSet<>(rosterIds);
    known.addAll(ids());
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
      String name = AboutFile.read(submissionFolder(id)).map(AboutFile::name).orElse(id);
      if (id.equalsIgnoreCase(listed) || name.equalsIgnoreCase(listed)) {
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

  /** Writes each submission's intake (the outcome of compiling it) as one line of the manifest. */
  void writeManifest() throws IOException {
    StringBuilder lines = new StringBuilder();
    for (String id : ids()) {
      try {
        Path intake = submissionFolder(id).resolve(IntakeFile.NAME);
        lines.append(JsonFile.readAsOneLine(intake)).append('\n');
      } catch (BrokenFileException _) {
        // Leave it out. Regrading the submission rewrites its intake file.
      }
    }
    JsonFile.writeText(path.resolve(MANIFEST), lines.toString());
  }

  void log(String line) throws IOException {
    Files.writeString(
        path.resolve(LOG), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /** Writes the CSV tables, the class report, and each student's feedback page. */
  void writeReports(TestList testList) throws IOException {
    Exports.write(Exports.Format.CSV, path);
    ClassReport.write(path, testList);
  }
}
