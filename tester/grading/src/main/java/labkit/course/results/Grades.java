package labkit.course.results;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import labkit.KitJar;
import labkit.UsageException;
import labkit.course.intake.Reading;
import labkit.course.intake.RowReader;
import labkit.course.results.ClassResults.Missing;
import labkit.course.results.Row.Upload;
import labkit.course.results.RowFiles.Cache;
import labkit.course.results.StoredGrades.Undecided;
import labkit.files.FileChecksum;
import labkit.grader.GradingSettings;
import labkit.grader.ResultCalculator;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.AssignmentFile;
import labkit.grader.grades.DecisionFile;
import labkit.grader.grades.DecisionRecord;
import labkit.grader.grades.Facts;
import labkit.grader.grades.JsonFile.BrokenFileException;
import labkit.grader.grades.KitRecord;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.SeedRounds;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import org.apache.commons.io.function.IORunnable;
import org.apache.commons.io.function.Uncheck;

/**
 * A class's grades under one plan. Each is a function of that plan and of the facts in the
 * student's row; see {@link Row#compute}. Whenever a grade is asked for, the row's files are
 * brought up to date, unless the folder is read-only. Not thread-safe.
 */
public final class Grades implements StoredGrades {

  /** Another build of the kit may read or score the same facts differently. */
  private static final String PROGRAM =
      Files.exists(KitJar.path()) ? Uncheck.get(() -> FileChecksum.of(KitJar.path())) : "";

  private final ResultCalculator tests;
  private final RowReader reader;
  private final String sharedInputs;

  public Grades(ResultsFolder folder, Plan plan, TestList testList, KitRecord kit)
      throws IOException {
    SeedRounds rounds = AssignmentFile.read(folder.path()).rounds();
    tests = new ResultCalculator(plan, testList, kit, rounds, folder);
    reader = new RowReader(folder, plan, testList);
    sharedInputs = ShortHash.of(plan.hash() + kit);
  }

  /** For a command that is grading, while others may have brought in a newer plan or kit. */
  public static Grades latest(GradingSettings settings) throws IOException {
    ResultsFolder folder = settings.resultsFolder();
    Plan plan = PlanFile.tryRead(folder.planFile(), settings.testList()).orElse(settings.plan());
    Optional<KitRecord> kit =
        KitRecord.find(folder.path(), plan, Optional.of(settings.seedKey().hash()));
    return new Grades(
        folder,
        plan,
        settings.testList(),
        kit.isPresent() ? kit.get() : settings.calculator().kit());
  }

  @Override
  public ResultsFolder folder() {
    return tests.resultsFolder();
  }

  @Override
  public Plan plan() {
    return tests.plan();
  }

  @Override
  public TestList testList() {
    return tests.testList();
  }

  public ResultCalculator calculator() {
    return tests;
  }

  @Override
  public Grades requireComputable() {
    return this;
  }

  // ---- One row

  /** A row has no grade. The message says why, without naming the row. */
  private static final class NoResultException extends IOException {

    NoResultException(String reason) {
      super(reason);
    }
  }

  /** A row's result, and what it takes to store it. */
  private record Update(SubmissionResult result, List<String> problems, IORunnable store) {}

  /** The code to grade, with the student's files in memory; empty if the row has no result. */
  public Optional<Reading> read(String id) throws IOException {
    try {
      return reader.read(id);
    } catch (BrokenFileException _) {
      return Optional.empty();
    }
  }

  /** Empty if the row's facts are missing or damaged. */
  public Optional<SubmissionResult> update(String id) throws IOException {
    return update(id, Optional.empty());
  }

  /** The same, but saves time if the row has just been {@link #read}. */
  public Optional<SubmissionResult> update(String id, Optional<Reading> reading)
      throws IOException {
    try {
      Update update = prepare(id, reading, /* trustsFiles= */ true);
      update.store.run();
      return Optional.of(update.result);
    } catch (NoResultException | BrokenFileException _) {
      return Optional.empty();
    }
  }

  private Update prepare(String id, Optional<Reading> known, boolean trustsFiles)
      throws IOException {
    RowFiles files = new RowFiles(folder(), id);
    // Hashed before they are read, so that a fact that is added meanwhile is not taken for known.
    String uploadInputs = ShortHash.of(PROGRAM + id + reader.inputsOf(id));
    Optional<Cache> cache = files.readCache().filter(it -> it.uploadInputs().equals(uploadInputs));
    Upload upload =
        cache.isPresent()
            ? cache.get().upload()
            : Upload.of(known.isPresent() ? known.get() : requireReading(id));
    String inputs = inputsOf(id, uploadInputs, upload);
    Optional<SubmissionResult> stored =
        trustsFiles && cache.isPresent() ? files.findResult(cache.get(), inputs) : Optional.empty();
    if (stored.isPresent()) {
      return new Update(stored.get(), List.of(), IORunnable.noop());
    }
    Row row = Row.compute(upload, tests);
    return new Update(
        row.result(),
        row.problems(),
        () -> {
          if (!folder().isReadOnly()) {
            files.write(row);
            if (!row.intake().isPending() && !row.intake().submissionHash().isEmpty()) {
              files.restoreSources(
                  row.intake().submissionHash(), () -> requireReading(id).submission());
            }
            files.writeCache(uploadInputs, upload, inputs);
          }
        });
  }

  private String inputsOf(String id, String uploadInputs, Upload upload) throws IOException {
    Path row = folder().submissionFolder(id);
    return new ShortHash()
        .add(sharedInputs + uploadInputs + plan().allowed().get(id))
        .add("round " + tests.rounds().roundOf(upload.intake().submissionHash()))
        .add(new Facts(row).state(_ -> true))
        .add(RunJournal.state(row))
        .toString();
  }

  private Reading requireReading(String id) throws IOException {
    return reader
        .read(id)
        .orElseThrow(() -> new NoResultException("there is no upload for this assignment"));
  }

  // ---- The class

  @Override
  public ClassResults current() throws IOException {
    return updateAll(/* trustsFiles= */ true, _ -> {});
  }

  @Override
  public ClassResults recompute(Consumer<String> problems) throws IOException {
    return updateAll(/* trustsFiles= */ false, problems);
  }

  private ClassResults updateAll(boolean trustsFiles, Consumer<String> problems)
      throws IOException {
    // Compute everything before writing anything, since a fact from a newer kit throws.
    List<Update> updates = new ArrayList<>();
    List<Missing> missing = new ArrayList<>();
    for (String id : folder().rowFolders().keySet()) {
      try {
        updates.add(prepare(id, Optional.empty(), trustsFiles));
      } catch (NoResultException | BrokenFileException e) {
        missing.add(new Missing(id, describe(e)));
        problems.accept(id + ": " + describe(e));
      }
    }
    for (Update update : updates) {
      update.store.run();
      update.problems.forEach(problem -> problems.accept(update.result.id() + ": " + problem));
    }
    return new ClassResults(
        folder().path(),
        updates.stream().map(Update::result).toList(),
        missing,
        /* isComputed= */ true);
  }

  private static String describe(IOException e) {
    return e.getMessage()
        + (e instanceof BrokenFileException
            ? "; copy it again, or delete it and redo that step"
            : "");
  }

  // ---- Decisions

  @Override
  public Undecided undecided(String id) throws IOException {
    try {
      Row row = Row.compute(Upload.of(requireReading(id)), tests);
      return new Undecided(row.intake(), row.earned());
    } catch (NoResultException | BrokenFileException e) {
      throw new UsageException(id + ": " + describe(e));
    }
  }

  @Override
  public List<DecisionFile> decisions(String id) throws IOException {
    return DecisionRecord.decisionsIn(DecisionRecord.standing(folder().submissionFolder(id)));
  }

  @Override
  public void decide(String id, Optional<DecisionFile> decision) throws IOException {
    DecisionRecord.add(folder().submissionFolder(id), decision);
  }
}
