package labkit.grader;

import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import labkit.KitVersion;
import labkit.UsageException;
import labkit.files.FileTree;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.AssignmentFile;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.DecisionFile;
import labkit.grader.grades.Facts;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.JsonFile;
import labkit.grader.grades.KitRecord;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.RosterFile;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestVersion;
import org.jspecify.annotations.Nullable;

/**
 * The grader's output folder, called OUT in messages and comments. It has one subfolder, or
 * <i>row</i>, per submission, and holds all the {@link Facts} that it takes to compute grades or
 * resume grading.
 */
public record ResultsFolder(Path path) {

  private static final String METADATA = "grading.json";
  private static final String LOG = "grading.log";

  /** Marks a row that a kit before 2.1.0 had yet to compile. */
  private static final String EARLIER_INPUTS = "inputs.txt";

  /** In a row's folder: its result in the formats of other programs. */
  public static final String EXPORTS = "exports";

  /**
   * The kit and the seed key (the secret behind the seeds) that graded last. Every kit understands
   * this file, unlike a {@link KitRecord}.
   *
   * @param kitVersion null if that kit did not record its version
   * @param jdk the version of the JDK that graded last; null if that kit did not record it
   * @param tests {@link KitVersion#ofTests}; null before 2.0.0. Those kits would regrade any folder
   *     without asking, but they refuse a file with a key that they do not know.
   */
  public record Metadata(
      @SerializedName("kit") String kitHash,
      String keyHash,
      @Nullable String kitVersion,
      @Nullable String jdk,
      @Nullable String tests) {

    public Metadata(String kitHash, String keyHash) {
      this(
          kitHash,
          keyHash,
          KitVersion.number(),
          Runtime.version().toString(),
          KitVersion.ofTests());
    }

    public TestVersion testVersion() {
      return new TestVersion(tests == null ? kitVersion : tests);
    }
  }

  /** Opens an existing results folder, and checks that this kit supports its files. */
  public static ResultsFolder open(Path path) throws IOException {
    ResultsFolder out = new ResultsFolder(path);
    if (Files.notExists(path.resolve(METADATA))) {
      throw new UsageException(path + " is not a results folder: it does not contain " + METADATA);
    }
    out.requireSupportedFormats();
    return out;
  }

  /**
   * Throws if a stored file has a format that this kit does not support. Commands call this before
   * changing anything. Journals are never replaced, so they are checked only where they are used.
   */
  public void requireSupportedFormats() throws IOException {
    JsonFile.requireSupported(planFile());
    // tryRead throws only for an unknown format. Missing or corrupt files are fine here, because
    // they are rewritten, or reported when needed.
    tryReadMetadata();
    RosterFile.read(path);
    AssignmentFile.read(path);
    for (Path folder : subfolders(path)) {
      JsonFile.tryRead(folder.resolve(IntakeFile.NAME), IntakeFile.class);
      JsonFile.tryRead(folder.resolve(SubmissionResult.NAME), SubmissionResult.class);
      JsonFile.tryRead(folder.resolve(AboutFile.NAME), AboutFile.class);
      JsonFile.tryRead(folder.resolve(StudentsFile.NAME), StudentsFile.class);
      JsonFile.tryRead(folder.resolve(AuditFile.NAME), AuditFile.class);
      JsonFile.tryRead(folder.resolve(ReplaysFile.NAME), ReplaysFile.class);
      DecisionFile.read(folder);
    }
  }

  /** Throws if a submission's journal of runs has a field or value that this kit does not know. */
  public void requireSupportedRuns(String id) throws IOException {
    RunJournal.read(submissionFolder(id), _ -> false);
  }

  /**
   * Throws if the folder has grades from other tests than this kit's. Commands call this before
   * they run or score anything, so that two versions' grades are never mixed, and none is replaced.
   *
   * @param alternative what else the user can do, starting with ", or"; may be empty
   */
  public void requireCurrentTests(String alternative) throws IOException {
    TestVersion version = tryReadMetadata().map(Metadata::testVersion).orElse(TestVersion.CURRENT);
    if (!version.isCurrent()) {
      throw new UsageException(
          "%s was graded with %s, but this kit has the tests of %s; %s to go on with that folder and its plan%s"
              .formatted(path, version, TestVersion.CURRENT, version.howToGet(), alternative));
    }
    requireRowsFrom(version);
  }

  /** Throws if a row comes from other tests, as it may if it was copied from another machine. */
  public void requireRowsFrom(TestVersion version) throws IOException {
    for (Path row : subfolders(path)) {
      TestVersion other =
          SubmissionResult.tryRead(row).map(SubmissionResult::testVersion).orElse(version);
      if (!other.isSameAs(version)) {
        throw new UsageException(
            "%s was graded with %s, and cannot be mixed with grades from %s; move that folder out of %s"
                .formatted(row, other, version, path));
      }
    }
  }

  public boolean isReadOnly() {
    return Files.exists(path) && !Files.isWritable(path);
  }

  public ResultsLocks locks() {
    return new ResultsLocks(path);
  }

  /** Whether anybody has been graded here, even if the folder's own files have been lost. */
  public boolean hasRows() throws IOException {
    return !ids().isEmpty();
  }

  /** The rows' readable results. */
  public List<SubmissionResult> storedResults() throws IOException {
    List<SubmissionResult> results = new ArrayList<>();
    for (String id : ids()) {
      SubmissionResult.tryRead(submissionFolder(id)).ifPresent(results::add);
    }
    return results;
  }

  /** Identifies the keys that the rows were graded with; empty if there are no rows. */
  Set<String> keyHashes() throws IOException {
    Set<String> hashes = new HashSet<>();
    if (hasRows()) {
      KitRecord.readAll(path).forEach(kit -> hashes.add(kit.keyHash()));
      tryReadMetadata().ifPresent(metadata -> hashes.add(metadata.keyHash()));
    }
    return hashes;
  }

  public boolean isInitialized() {
    return Files.exists(path.resolve(METADATA));
  }

  public void storePlan(Plan plan) throws IOException {
    new GraderFiles(path).write(planFile(), PlanFile.format(plan));
  }

  public void writeMetadata(Metadata metadata) throws IOException {
    JsonFile.writeCompact(path.resolve(METADATA), metadata);
  }

  public Path planFile() {
    return path.resolve(PlanFile.NAME);
  }

  /** The plan to grade by. An instructor may have edited it, so a repeated key is refused. */
  public Plan readPlan(TestList testList) throws IOException {
    PlanFile.requireUniqueKeys(planFile());
    return PlanFile.read(planFile(), testList);
  }

  public Metadata readMetadata() throws IOException {
    return JsonFile.read(path.resolve(METADATA), Metadata.class);
  }

  /** Empty if the file is missing or corrupt. */
  public Optional<Metadata> tryReadMetadata() throws IOException {
    return JsonFile.tryRead(path.resolve(METADATA), Metadata.class);
  }

  /** Also deletes the exports of an earlier result, which would be mistaken for this one's. */
  public void store(SubmissionResult result) throws IOException {
    Path folder = submissionFolder(result.id());
    Optional<SubmissionResult> before = SubmissionResult.tryRead(folder);
    if (before.filter(it -> it.withoutCost().equals(result.withoutCost())).isEmpty()
        || ReplaysFile.mayQuoteReference(folder, result)) {
      new GraderFiles(folder).deleteUneditedIn(folder.resolve(EXPORTS));
    }
    result.write(folder);
  }

  public Path submissionFolder(String id) {
    return path.resolve(id);
  }

  /** The ids of all submissions that the grader has been given, sorted. */
  public List<String> ids() throws IOException {
    return subfolders(path).stream()
        .filter(folder ->
            Stream.of(Facts.FOLDER, IntakeFile.NAME, EARLIER_INPUTS)
                .anyMatch(name -> Files.exists(folder.resolve(name))))
        .map(folder -> folder.getFileName().toString())
        .toList();
  }

  /** Every subfolder that is or may become a row, by its ID. */
  public Map<String, Path> rowFolders() throws IOException {
    Map<String, Path> rows = new TreeMap<>();
    subfolders(path).forEach(folder -> rows.put(folder.getFileName().toString(), folder));
    rows.keySet().removeIf(id -> id.startsWith(".") || id.equals(Facts.FOLDER));
    return rows;
  }

  private static List<Path> subfolders(Path parent) throws IOException {
    return FileTree.entries(parent).stream().filter(Files::isDirectory).toList();
  }

  // ---- Logs

  public void log(String line) throws IOException {
    Files.writeString(
        path.resolve(LOG), line + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
  }

  /** Prints a message that the instructor may need again later, and logs it. */
  public void announce(String message) throws IOException {
    System.err.println(message);
    log(message);
  }
}
