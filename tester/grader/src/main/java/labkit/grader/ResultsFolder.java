package labkit.grader;

import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import labkit.KitVersion;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.AuditGaps;
import labkit.grader.grades.ClassResults;
import labkit.grader.grades.CompletedRun.GradingIdentity;
import labkit.grader.grades.DecisionFile;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Isolation;
import labkit.grader.grades.JsonFile;
import labkit.grader.grades.JsonFile.BrokenFileException;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.RosterFile;
import labkit.grader.grades.RosterFile.Owner;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import labkit.grader.reports.ClassReport;
import labkit.grader.reports.Exports;
import labkit.grader.submissions.Roster;
import labkit.runner.UsageException;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * The grader's output folder, called OUT in messages and comments. It holds everything needed to
 * resume grading or recompute grades, including one subfolder per submission id.
 */
record ResultsFolder(Path path) {

  private static final String METADATA = "grading.json";
  static final String MANIFEST = "manifest.jsonl";
  private static final String LOG = "grading.log";

  /** Holds the results of students who had no submission when the class was last graded. */
  private static final String SET_ASIDE_FOLDER = ".left";

  /** Precedes the number of an older copy in that folder. No ID contains it. */
  private static final String COPY_SEPARATOR = "~";

  /**
   * The hashes of the kit and of the seed key (the secret behind the seeds) that produced the runs.
   *
   * @param kitVersion null if that kit did not record its version
   * @param jdk the version of the JDK that graded last; null if that kit did not record it
   */
  record Metadata(
      @SerializedName("kit") String kitHash,
      String keyHash,
      @Nullable String kitVersion,
      @Nullable String jdk) {

    Metadata(String kitHash, String keyHash) {
      this(kitHash, keyHash, KitVersion.number(), Runtime.version().toString());
    }

    boolean hasSameKitAndKey(Metadata other) {
      return kitHash.equals(other.kitHash) && keyHash.equals(other.keyHash);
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
    tryReadMetadata();
    RosterFile.read(path);
    for (Path folder : subfolders(path)) {
      JsonFile.tryRead(folder.resolve(IntakeFile.NAME), IntakeFile.class);
      JsonFile.tryRead(folder.resolve(SubmissionResult.NAME), SubmissionResult.class);
      JsonFile.tryRead(folder.resolve(AboutFile.NAME), AboutFile.class);
      JsonFile.tryRead(folder.resolve(StudentsFile.NAME), StudentsFile.class);
      JsonFile.tryRead(folder.resolve(AuditFile.NAME), AuditFile.class);
      JsonFile.tryRead(folder.resolve(ReplaysFile.NAME), ReplaysFile.class);
      DecisionFile.read(folder);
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
    new GraderFiles(path).write(planFile(), PlanFile.format(plan));
    writeMetadata(metadata);
  }

  void writeMetadata(Metadata metadata) throws IOException {
    JsonFile.writeCompact(path.resolve(METADATA), metadata);
    GraderFiles files = new GraderFiles(path);
    if (!files.hasChecksums()) { // or the folder would look like an earlier kit's
      files.record(path.resolve(METADATA));
    }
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

  /** Empty if the file is missing or corrupt. */
  Optional<Metadata> tryReadMetadata() throws IOException {
    return JsonFile.tryRead(path.resolve(METADATA), Metadata.class);
  }

  Path submissionFolder(String id) {
    return path.resolve(id);
  }

  /** The ids of all submissions that the grader has been given, sorted. */
  List<String> ids() throws IOException {
    return subfolders(path).stream()
        // A row has no intake while it is compiled, and earlier kits recorded no inputs.
        .filter(folder ->
            Files.exists(folder.resolve(IntakeFile.NAME))
                || Files.exists(folder.resolve(PendingGrades.INPUTS)))
        .map(folder -> folder.getFileName().toString())
        .toList();
  }

  // ---- Whose results these are

  Roster roster() throws IOException {
    Map<String, Path> all = rowFolders();
    Set<String> setAside = new TreeSet<>(all.keySet());
    setAside.removeAll(rowsIn(path).keySet());
    Comparator<String> order =
        ignoresCase() ? String.CASE_INSENSITIVE_ORDER : Comparator.naturalOrder();
    return new Roster(RosterFile.read(path).rows(), all, setAside, order);
  }

  /** Each row's folder, including the rows that were set aside. */
  Map<String, Path> rowFolders() throws IOException {
    Map<String, Path> all = rowsIn(path.resolve(SET_ASIDE_FOLDER));
    all.putAll(rowsIn(path));
    return all;
  }

  private static Map<String, Path> rowsIn(Path parent) throws IOException {
    Map<String, Path> rows = new TreeMap<>();
    for (Path folder : subfolders(parent)) {
      rows.put(folder.getFileName().toString(), folder);
    }
    rows.keySet().removeIf(id -> id.startsWith(".") || id.contains(COPY_SEPARATOR));
    return rows;
  }

  /** Probes the nearest existing folder with letters in its name, since OUT may not exist yet. */
  private boolean ignoresCase() throws IOException {
    for (Path folder = path.toAbsolutePath(); folder != null; folder = folder.getParent()) {
      String name = Objects.toString(folder.getFileName(), "");
      if (name.matches("[ -~]*[A-Za-z][ -~]*") && Files.exists(folder)) {
        Path twin = folder.resolveSibling(StringUtils.swapCase(name));
        return Files.exists(twin) && Files.isSameFile(folder, twin);
      }
    }
    return false;
  }

  /** Records who owns these rows, and brings back their results if they were set aside. */
  void enroll(Map<String, Owner> owners) throws IOException {
    RosterFile before = RosterFile.read(path);
    RosterFile after = before.with(owners);
    if (!after.equals(before)) { // so that parallel Slurm jobs only read the file
      after.write(path);
    }
    for (String id : owners.keySet()) {
      Path setAside = path.resolve(SET_ASIDE_FOLDER).resolve(id);
      if (Files.exists(setAside) && Files.notExists(submissionFolder(id))) {
        Files.move(setAside, submissionFolder(id));
      }
    }
  }

  /** Takes rows out of the tables, and returns the folder that keeps their results. */
  Path setAside(Collection<String> ids) throws IOException {
    Path parent = Files.createDirectories(path.resolve(SET_ASIDE_FOLDER));
    for (String id : ids) {
      Path target = parent.resolve(id);
      for (int copy = 1; Files.exists(target); copy++) {
        Path older = parent.resolve(id + COPY_SEPARATOR + copy);
        if (Files.notExists(older)) {
          Files.move(target, older);
        }
      }
      Files.move(submissionFolder(id), target);
    }
    return parent;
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

  private static List<Path> subfolders(Path parent) throws IOException {
    if (!Files.isDirectory(parent)) {
      return List.of();
    }
    try (Stream<Path> folders = Files.list(parent)) {
      return folders.filter(Files::isDirectory).sorted().toList();
    }
  }

  // ---- Logs and reports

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

  /** Prints a message that the instructor may need again later, and logs it. */
  void announce(String message) throws IOException {
    System.err.println(message);
    log(message);
  }

  /** Writes the CSV tables, the class report, and each student's feedback page. */
  void writeReports(TestList testList) throws IOException {
    Exports.write(Exports.Format.CSV, path);
    Exports.refreshExcelTables(path);
    ClassReport.write(path, testList, unknownIdNotes(readPlan(testList), List.of()));
  }

  /** Every command that hands out grades prints these warnings about points without an audit. */
  List<String> auditWarnings(TestList testList) throws IOException {
    return AuditGaps.find(ClassResults.read(path), testList).stream()
        .map(AuditGaps.Gap::warning)
        .toList();
  }
}
