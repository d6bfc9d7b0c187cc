package labkit.grader.student;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import labkit.Lab;
import labkit.TestName;
import labkit.command.HandoutGrader.Request;
import labkit.execution.TestFinder.Found;
import labkit.files.CacheFolder;
import labkit.grader.GradingSettings;
import labkit.grader.compilation.KitClasses;
import labkit.grader.compilation.StoredCode;
import labkit.grader.compilation.SubmissionPreparation;
import labkit.grader.compilation.SubmissionPreparation.Prepared;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.TestList;
import labkit.grader.student.CodeFingerprints.Entry;
import labkit.grader.student.CodeFingerprints.Fingerprint;
import labkit.grader.student.RunCache.Place;
import labkit.grader.submissions.Submission;
import labkit.sandbox.Sandbox;
import labkit.solution.CompilerErrors;

/** A student's code as one command compiles it, and the fingerprints of its parts. Thread-safe. */
final class CompiledSolution implements RunCache.Code {

  private final GradingSettings settings;
  private final Submission submission;
  private final Request request;
  private final Path folder;
  private final Map<Lab, Boolean> compiledLabs = new ConcurrentHashMap<>();

  // Guarded by this.
  private final Map<RaftImplementation, CodeFingerprints> codeByRaft = new HashMap<>();

  CompiledSolution(GradingSettings settings, Submission submission, Request request) {
    this.settings = settings;
    this.request = request;
    this.submission = submission;
    folder = settings.resultsFolder().submissionFolder(submission.id());
  }

  /**
   * Call this before any other method. After an error it takes seconds to find the labs that still
   * compile, so the listener hears of each error at once.
   */
  Prepared compile(Consumer<String> onError) throws IOException {
    Set<String> packages = Lab.allPackages(settings.kit().project());
    try (Sandbox tools =
        Sandbox.forOwnCode(
            errors -> onError.accept(CompilerErrors.summarizeForSolution(errors, packages)))) {
      Prepared prepared =
          new SubmissionPreparation(settings.kit(), tools, settings.rafts())
              .build(submission, folder, /* allowed= */ List.of(), settings.labs());
      if (prepared.intake().isRunnable()) {
        for (RaftImplementation raft : settings.rafts()) {
          new StoredCode(folder)
              .writeOrigins(settings.kit().project(), raft, KitClasses.classesFolder(folder, raft));
        }
        CacheFolder.seal(folder);
      }
      return prepared;
    }
  }

  /** Which of the student's files grading ignores or moves. */
  List<String> sourceNotes() {
    return submission.notes().stream()
        .filter(it -> !it.equals(Submission.STARTER_CODE_NOTE))
        .toList();
  }

  /** The classes with the student's own Raft, if the plan uses that. */
  Path classes() {
    return KitClasses.classesFolder(folder, Collections.min(settings.rafts()));
  }

  /** Whether the packages that the run needs have compiled. */
  boolean isCompiled(StoredRun run) {
    return KitClasses.isCompiled(folder, run.key().raft(), settings.lab(run.key().test()));
  }

  /** The same for any of the Rafts that the lab may run on. */
  boolean isCompiled(Lab lab) {
    return compiledLabs.computeIfAbsent(
        lab,
        _ ->
            settings.plan().rafts(lab).stream()
                .anyMatch(raft -> KitClasses.isCompiled(folder, raft, lab)));
  }

  boolean hasOwnRaft() {
    return new StoredCode(folder).hasOwnRaft();
  }

  @Override
  public boolean isIntact() {
    return CacheFolder.isIntact(folder) && CacheFolder.isIntact(settings.kit().folder());
  }

  @Override
  public Place placeOf(String test, RaftImplementation raft) throws IOException {
    return placeOf(entryOf(test), raft);
  }

  /** An audit may pass on either Raft, so it depends on both. */
  @Override
  public String placeOfAudit(String test) throws IOException {
    Lab lab = settings.lab(test);
    Entry entry = new Entry(lab.testClass(), lab.testClass(), /* groupsByLine= */ false);
    ShortHash hash = new ShortHash().add(test);
    for (RaftImplementation raft : settings.plan().rafts(lab)) {
      hash.add(placeOf(entry, raft).byBehavior());
    }
    return hash.toString();
  }

  private Entry entryOf(String test) {
    Lab lab = settings.lab(test);
    String workerClass = lab.testClassOf(test);
    if (TestName.of(test).isExploration()) {
      return new Entry(workerClass, workerClass, /* groupsByLine= */ true);
    }
    String owner =
        settings.testList().found(lab.name()).stream()
            .filter(found -> found.method().name().equals(TestList.methodName(test)))
            .map(Found::owner)
            .findFirst()
            .orElse(workerClass);
    return new Entry(workerClass, owner, /* groupsByLine= */ false);
  }

  private synchronized Place placeOf(Entry entry, RaftImplementation raft) throws IOException {
    CodeFingerprints code = codeByRaft.get(raft);
    if (code == null) {
      Path tests = settings.kit().testClasses();
      code = new CodeFingerprints(tests, KitClasses.classesFolder(folder, raft));
      codeByRaft.put(raft, code);
    }
    Fingerprint fingerprint = code.of(entry);
    GradingIdentity identity = settings.scorer().gradingIdentity(fingerprint.behavior());
    String byBehavior = ShortHash.of(identity + " " + raft);
    // A report also follows the plan's changes, and its page has the replay command.
    ShortHash report =
        new ShortHash()
            .add(fingerprint.text())
            .add(settings.plan().adaptations().toResource())
            .add(HandoutCourse.replayProgram(request, raft));
    return new Place(identity, byBehavior, byBehavior + "-" + report);
  }
}
