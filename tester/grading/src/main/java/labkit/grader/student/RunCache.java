package labkit.grader.student;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.engine.Outcome;
import labkit.files.CacheFolder;
import labkit.grader.grades.JournalWriter;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.RunNote;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.verdict.Search;
import org.apache.commons.io.IOUtils;

/**
 * A student's results, filed under the code that they depend on, so that every version with that
 * code finds them. It only saves time: whatever cannot be written, or read back whole, is run
 * again. Thread-safe.
 */
final class RunCache implements AutoCloseable {

  private final Path root;
  private final Code code;
  private final List<Subject> subjects;
  private final Map<RunKey, FailureReport> reports = new ConcurrentHashMap<>();
  private final Set<RunKey> unstored = ConcurrentHashMap.newKeySet();

  // Guarded by this.
  private final Map<Subject, Place> places = new HashMap<>();
  private final Map<String, JournalWriter> writers = new HashMap<>();

  /** The version of the code that is being graded. */
  interface Code {
    Place placeOf(String test, RaftImplementation raft) throws IOException;

    String placeOfAudit(String test) throws IOException;

    /** False if its classes or the tests' have been deleted or damaged since it was compiled. */
    boolean isIntact();
  }

  /**
   * The names of the folders for a test's runs.
   *
   * @param byText for those whose messages may have line numbers
   */
  record Place(GradingIdentity identity, String byBehavior, String byText) {}

  record Subject(String test, RaftImplementation raft) {}

  /** Answers only for these subjects, since a command with an empty cache knows no others. */
  RunCache(Path root, Code code, List<Subject> subjects) {
    this.root = root;
    this.code = code;
    this.subjects = List.copyOf(subjects);
  }

  // ---- Runs

  synchronized RunJournal read() throws IOException {
    for (Subject subject : subjects) {
      places.put(subject, code.placeOf(subject.test, subject.raft));
    }
    Map<String, GradingIdentity> folders = new HashMap<>();
    for (Place place : places.values()) {
      folders.put(place.byBehavior, place.identity);
      folders.put(place.byText, place.identity);
    }
    RunJournal journal = new RunJournal();
    folders.forEach((name, identity) ->
        runsIn(root.resolve(name), identity).filter(this::tryLoad).forEach(journal::add));
    return journal;
  }

  private static Stream<StoredRun> runsIn(Path folder, GradingIdentity identity) {
    CacheFolder.markUsed(folder);
    try {
      return RunJournal.read(folder, run -> run.identity().equals(identity)).all();
    } catch (IOException | UncheckedIOException _) {
      CacheFolder.discard(folder);
      return Stream.empty();
    }
  }

  /** Returns whether the run counts. A failure does only with its report. */
  private boolean tryLoad(StoredRun run) {
    if (!subjects.contains(subjectOf(run.key()))) {
      return false;
    }
    if (!run.hasFailed()) {
      return true;
    }
    Optional<FailureReport> report =
        CachedRecord.read(reportFile(run), FailureReport.class)
            .filter(it ->
                it.timelineChecksum().isEmpty()
                    || it.timelineChecksum().equals(timelineChecksum(run)));
    report.ifPresent(it -> reports.put(run.key(), it));
    return report.isPresent();
  }

  private static Subject subjectOf(RunKey key) {
    return new Subject(key.test(), key.raft());
  }

  private synchronized Place placeOf(RunKey key) {
    return Objects.requireNonNull(places.get(subjectOf(key)));
  }

  private String folderOf(StoredRun run) {
    boolean mayNameLine =
        run.hasFailed()
            ? !run.kind().equals(StoredRun.NOT_DETERMINISTIC)
            : !run.hasPassed()
                || run.allNotes().stream().anyMatch(it -> it.severity() != RunNote.Severity.GAP);
    return mayNameLine ? placeOf(run.key()).byText : placeOf(run.key()).byBehavior;
  }

  GradingIdentity identityOf(RunKey key) {
    return placeOf(key).identity;
  }

  /** Adds the run that this runner has just made. */
  void add(StoredRun run, Outcome outcome, Search.Scope scope) throws IOException {
    if (!run.hasFailed()) {
      append(run);
      return;
    }
    FailureReport report =
        outcome.ending() == Outcome.Ending.REPORTED
            ? FailureReport.of(run, outcome.result())
            : FailureReport.of(run);
    if (outcome.isCrash()) { // a handout has no reference solution to rule out the machine
      remember(report.withTraces(Optional.empty(), ""));
    } else if (scope == Search.Scope.AROUND_SUSPECT) { // an earlier scenario may fail too
      remember(report);
    } else {
      store(run, report);
    }
  }

  /** Keeps a failure for this command only, so that the next one tries again. */
  private void remember(FailureReport report) throws IOException {
    requireIntactCode();
    unstored.add(report.key());
    reports.put(report.key(), report);
  }

  void store(StoredRun failure, FailureReport report) throws IOException {
    requireIntactCode();
    update(failure, report);
    append(failure);
  }

  /** Otherwise a {@code make clean} in another terminal would pass for a bug in the solution. */
  private void requireIntactCode() throws IOException {
    if (!code.isIntact()) {
      throw new IOException(
          "the compiled code in target/ was deleted or changed; run the same command again");
    }
  }

  synchronized void append(StoredRun run) {
    String folder = folderOf(run);
    try {
      JournalWriter writer = writers.get(folder);
      if (writer == null) {
        writer = JournalWriter.create(CacheFolder.create(root.resolve(folder)));
        writers.put(folder, writer);
      }
      writer.addWithoutSync(run);
    } catch (IOException _) {
      // The next command repeats the run.
    }
  }

  @Override
  public synchronized void close() {
    writers.values().forEach(IOUtils::closeQuietly); // the next command repeats any lost runs
  }

  // ---- Reports

  FailureReport reportOn(StoredRun failure) {
    // Only a failure that the journal derives from two runs that disagree has no report.
    return reports.computeIfAbsent(failure.key(), _ -> FailureReport.of(failure));
  }

  void update(StoredRun failure, FailureReport report) {
    reports.put(failure.key(), report);
    if (!unstored.contains(failure.key())) {
      CachedRecord.write(reportFile(failure), report);
    }
  }

  private Path reportFile(StoredRun failure) {
    return root.resolve(folderOf(failure), ShortHash.of(failure.key().toString()) + ".json");
  }

  Path timelineFile(StoredRun failure) {
    return root.resolve(folderOf(failure), ShortHash.of(failure.key().toString()) + ".html");
  }

  /** Empty if there is no timeline. */
  String timelineChecksum(StoredRun failure) {
    Path page = timelineFile(failure);
    String code = CacheFolder.read(ProjectLayout.codeFileOf(page)).orElse("");
    return CacheFolder.read(page).map(html -> ShortHash.of(html + code)).orElse("");
  }

  // ---- Race detection

  private record RaceNotes(List<RunNote> notes) {}

  Optional<List<RunNote>> raceNotes(RunKey key) {
    Place place = placeOf(key);
    return CachedRecord.read(raceFile(place.byBehavior, key), RaceNotes.class)
        .or(() -> CachedRecord.read(raceFile(place.byText, key), RaceNotes.class))
        .map(RaceNotes::notes);
  }

  void addRaceNotes(RunKey key, List<RunNote> notes) throws IOException {
    requireIntactCode();
    Place place = placeOf(key);
    String folder = notes.isEmpty() ? place.byBehavior : place.byText;
    CachedRecord.write(raceFile(folder, key), new RaceNotes(notes));
  }

  private Path raceFile(String folder, RunKey key) {
    return root.resolve(folder, ShortHash.of(key.toString()) + ".races");
  }

  // ---- Audits

  boolean hasPassedAudit(String test) throws IOException {
    Path folder = root.resolve(code.placeOfAudit(test));
    CacheFolder.markUsed(folder);
    return CacheFolder.read(folder.resolve("passed")).equals(Optional.of(test));
  }

  void addPassedAudit(String test) throws IOException {
    CacheFolder.write(root.resolve(code.placeOfAudit(test), "passed"), test);
  }
}
