package labkit.grader;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import labkit.engine.Runner;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.AuditFile;
import labkit.grader.grades.AuditFile.Finding;
import labkit.grader.grades.AuditRecord;
import labkit.grader.grades.Audits;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.sandbox.InconclusiveException;
import labkit.solution.SharedStatics;
import org.apache.commons.io.function.IOFunction;
import org.jspecify.annotations.Nullable;

/**
 * Carries out one submission's audit; {@link Audits} chooses the tests. A failure in separate
 * processes points to shared memory only if the same test passes in a single JVM, so each test must
 * also pass a control in simulation. Several threads may call {@link #passes} and {@link
 * #recordPass} at once.
 */
public final class SubmissionAudit {

  // Whatever a bug's failure rate, the chance that it passes this control and then fails all of the
  // auditor's attempts is below 1 in 3,000, provided that the rate is the same in real time.
  private static final int CONTROL_SEEDS = 12;
  private static final int CONTROL_PASSES = 9;

  // A stricter control gives the same bound with fewer of the slow attempts. It is used
  // only if the code has a static field that may be the cause.
  private static final int STRICT_CONTROL_SEEDS = 16;
  private static final int ATTEMPTS_AFTER_STRICT_CONTROL = 3;

  /** For a lab that has no solution in src/main/java, such as Lab 6. */
  private static final String GENERAL_MACHINE_CONTROL = "TestFailAgree3B";

  private final GradingSettings settings;
  private final IntakeFile intake;
  private final Store store;
  private final Set<String> passedControls = ConcurrentHashMap.newKeySet();
  private volatile @Nullable String whyPostponed;

  // Guarded by this.
  private Audits audits;

  /** Keeps an audit's outcomes. */
  public interface Store {

    /** See {@link AuditRecord} for the meaning of {@code failure}. */
    void add(String test, @Nullable String failure, AuditFile soFar) throws IOException;
  }

  public SubmissionAudit(GradingSettings settings, IntakeFile intake, Audits audits, Store store) {
    this.store = store;
    this.settings = settings;
    this.intake = intake;
    this.audits = audits;
  }

  public synchronized List<String> pendingTests() {
    return audits.pendingTests();
  }

  /**
   * Rules out tests until all pending ones are likely to pass, since real-time failures are slow.
   */
  void chooseTests(Runner runner) throws IOException {
    try {
      for (Optional<String> test = nextUnproven(); test.isPresent(); test = nextUnproven()) {
        runControl(runner, test.get());
      }
    } catch (InconclusiveException e) {
      whyPostponed = e.getMessage();
    }
  }

  private synchronized Optional<String> nextUnproven() {
    return pendingTests().stream()
        .filter(test -> !audits.alwaysPassed(test) && !passedControls.contains(test))
        .findFirst();
  }

  /** Audits a test once, without recording anything. */
  public boolean passes(Runner runner, String test) throws IOException {
    return attempt(runner, test, classPaths(test)).apply(1).hasPassed();
  }

  /** Records a pass, perhaps of an earlier audit, and returns whether the audit has finished. */
  public boolean recordPass(String test) throws IOException {
    return record(test, "");
  }

  public synchronized AuditFile file() {
    return audits.file();
  }

  /** Audits the remaining tests, with retries, unless the machine prevents a verdict. */
  void complete(Runner runner) throws IOException {
    try {
      for (List<String> pending = pendingTests(); !pending.isEmpty(); pending = pendingTests()) {
        String test = pending.getFirst();
        if (passedControls.contains(test)) {
          Finding finding =
              new AuditAttempts(
                      attempt(runner, test, classPaths(test)),
                      machineControl(runner, test),
                      settings.machine())
                  .run(maxFailures(runner, test));
          record(test, finding.failure());
        } else {
          runControl(runner, test);
        }
      }
    } catch (InconclusiveException e) {
      whyPostponed = e.getMessage();
    }
  }

  /** What has kept the audit from finishing on this machine, if anything. */
  public Optional<String> whyPostponed() {
    return Optional.ofNullable(whyPostponed).filter(_ -> !pendingTests().isEmpty());
  }

  private IOFunction<Integer, Finding> attempt(
      Runner runner, String test, List<String> classPaths) {
    return number -> settings.auditor(runner).audit(settings.lab(test), test, classPaths, number);
  }

  /** The reference must pass in simulation, or a bug in it would excuse every submission. */
  private Optional<IOFunction<Integer, Finding>> machineControl(Runner runner, String audited) {
    if (!settings.kit().hasReference()) {
      return Optional.empty();
    }
    String reference = settings.kit().referenceClassPath();
    for (String test : List.of(audited, GENERAL_MACHINE_CONTROL)) {
      if (settings.testList().has(test)
          && passesInSimulation(runner, reference, new RunKey(test, RaftImplementation.OWN, 1))) {
        return Optional.of(attempt(runner, test, List.of(reference)));
      }
    }
    return Optional.empty();
  }

  private int maxFailures(Runner runner, String test) throws IOException {
    RaftImplementation raft = settings.plan().rafts(settings.lab(test)).getLast();
    Path classes = KitClasses.classesFolder(folder(), raft);
    boolean isLikelySharing =
        isSuspect(classes)
            && passesInSimulation(runner, test, raft, STRICT_CONTROL_SEEDS, STRICT_CONTROL_SEEDS);
    return isLikelySharing ? ATTEMPTS_AFTER_STRICT_CONTROL : AuditAttempts.MAX_FAILURES;
  }

  /** Whether these classes may get fewer attempts, because they have a mutable static field. */
  static boolean isSuspect(Path classes) throws IOException {
    return !SharedStatics.find(classes).isEmpty();
  }

  private Path folder() {
    return settings.resultsFolder().submissionFolder(intake.id());
  }

  private void runControl(Runner runner, String test) throws IOException {
    for (RaftImplementation raft : settings.plan().rafts(settings.lab(test))) {
      if (passesInSimulation(runner, test, raft, CONTROL_PASSES, CONTROL_SEEDS)) {
        passedControls.add(test);
        return;
      }
    }
    record(test, /* failure= */ null);
  }

  private boolean passesInSimulation(
      Runner runner, String test, RaftImplementation raft, int passes, int seeds) {

    int passed = 0;
    int failed = 0;
    while (passed < passes && failed <= seeds - passes) {
      RunKey key = new RunKey(test, raft, passed + failed + 1);
      if (passesInSimulation(runner, classPath(raft), key)) {
        passed++;
      } else {
        failed++;
      }
    }
    return passed == passes;
  }

  private boolean passesInSimulation(Runner runner, String classPath, RunKey key) {
    GradingIdentity identity = settings.scorer().gradingIdentity(intake.submissionHash());
    long seed = settings.seedKey().seed(settings.plan().name(), key.test(), key.seedNumber());
    return settings.request(classPath, identity, key, seed).runOn(runner).hasPassed();
  }

  private List<String> classPaths(String test) {
    return settings.plan().rafts(settings.lab(test)).stream().map(this::classPath).toList();
  }

  private String classPath(RaftImplementation raft) {
    return Objects.requireNonNull(settings.classPaths(intake.id()).get(raft));
  }

  /** Updates the audit file, and returns whether the audit has finished. */
  private synchronized boolean record(String test, @Nullable String failure) throws IOException {
    AuditFile file =
        failure == null
            ? audits.file().withUnusable(test)
            : audits.file().withFinding(new Finding(test, failure));
    store.add(test, failure, file);
    audits = new Audits(audits.plan(), audits.testList(), audits.result(), file);
    return pendingTests().isEmpty();
  }
}
