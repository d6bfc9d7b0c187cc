package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import labkit.grader.WorkQueue.Job;
import labkit.grader.marks.AboutFile;
import labkit.grader.marks.AuditFile.Finding;
import labkit.grader.marks.DecidedRun;
import labkit.grader.marks.DecidedRun.GradingIdentity;
import labkit.grader.marks.DecidedRun.RunKey;
import labkit.grader.marks.IntakeFile;
import labkit.grader.marks.JournalWriter;
import labkit.grader.marks.Plan.PlannedTest;
import labkit.grader.marks.Plan.RaftChoice;
import labkit.grader.marks.ReplaysFile;
import labkit.grader.marks.RunJournal;
import labkit.grader.marks.StudentsFile;
import labkit.grader.marks.SubmissionResult;
import labkit.grader.submissions.MachineException;
import labkit.grader.submissions.Sandbox;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.SubmissionPreparation;
import org.jspecify.annotations.Nullable;

/**
 * One submission during a grading, from its files to its result.
 *
 * <p>Threading: any thread may work on an assignment of its own. One thread calls the other
 * methods, before all assignments or after them.
 */
final class SubmissionGrading implements WorkQueue.Source {

  /** For fewer seeds, the start of another worker takes longer than their runs. */
  private static final int LEAST_SHARED = 5;

  private final GradingSettings settings;
  private final Submission submission;
  private final GradingProgress progress;
  private final Path folder;
  private final GradingIdentity identity;

  private @Nullable JournalWriter writer;

  // Guarded by this.
  private RunJournal journal = new RunJournal();
  private final Queue<Assignment> waiting = new ArrayDeque<>();
  private final Map<Assignment, Threads> running = new LinkedHashMap<>();
  private long failedNanos;

  SubmissionGrading(GradingSettings settings, Submission submission, GradingProgress progress) {
    this.settings = settings;
    this.progress = progress;
    this.submission = submission;
    folder = settings.out().folder(submission.id());
    identity = settings.marks().identity(submission.hash());
  }

  /** All seeds of a test on one Raft. Several threads may share them. */
  private record Assignment(PlannedTest test, RaftChoice raft) {}

  /** The threads that work on an assignment, and the seeds that they run now. */
  private static final class Threads {
    private int count;
    private final Set<Integer> seeds = new HashSet<>();
  }

  private String id() {
    return submission.id();
  }

  // ---- Before the runs

  /**
   * Compiles the submission if necessary, and finds out which runs are missing. Returns sentences
   * about problems of its journal.
   */
  synchronized List<String> prepare(Sandbox sandbox) throws IOException {
    new StudentsFile(submission.students()).write(folder);
    if (submission.isRefused()) {
      takeIn(sandbox);
      return List.of();
    }
    Optional<IntakeFile> before = validIntake();
    journal = RunJournal.read(folder, identity, settings.plan().isolation());
    settings
        .plan()
        .tests()
        .sorted(Comparator.comparingInt(test -> settings.testList().order(test.name())))
        .forEach(test -> missing(test).ifPresent(waiting::add)); // each lab has its own workers
    if (before.isPresent() && isCompiled() && waiting.isEmpty()) {
      return journal.problems();
    }
    if (takeIn(sandbox).isRun()) {
      writer = JournalWriter.in(folder);
      Files.deleteIfExists(folder.resolve(ReplaysFile.NAME)); // of other runs
    } else {
      waiting.clear();
    }
    return journal.problems();
  }

  /** What an earlier grading has found out about the same files; empty if it may be outdated. */
  private Optional<IntakeFile> validIntake() throws IOException {
    List<String> allowedThen = AboutFile.read(folder).map(AboutFile::allowedCode).orElse(List.of());
    return IntakeFile.read(folder)
        .filter(known -> known.submission().equals(submission.hash()))
        .filter(known -> known.kit().equals(settings.kit().hash()) && allowedThen.equals(allowed()))
        // A rejection may not hold under today's plan or build/allowed.
        .filter(IntakeFile::isRun);
  }

  private boolean isCompiled() throws IOException {
    return !settings.classPaths(id()).isEmpty()
        && SubmissionPreparation.isUpToDate(folder, settings.labs());
  }

  /** Compiles and verifies the submission, and stores the outcome. */
  private IntakeFile takeIn(Sandbox sandbox) throws IOException {
    IntakeFile intake =
        new SubmissionPreparation(settings.kit(), sandbox, settings.rafts())
            .prepare(submission, folder, allowed(), settings.labs());
    intake.write(folder);
    return intake;
  }

  private List<String> allowed() {
    return settings.plan().allowedCode(id());
  }

  /** The first Raft on which runs of a test are missing. */
  private synchronized Optional<Assignment> missing(PlannedTest test) {
    return settings.marks().missing(test, journal).map(raft -> new Assignment(test, raft));
  }

  // ---- Runs

  /** Prefers a lab of which no other thread runs tests. */
  @Override
  public synchronized Optional<Job> take() {
    Set<String> others = running.keySet().stream().map(this::testClass).collect(Collectors.toSet());
    Optional<Assignment> next =
        waiting.stream()
            .filter(assignment -> !others.contains(testClass(assignment)))
            .findFirst()
            .or(() -> Optional.ofNullable(waiting.peek()));
    next.ifPresent(waiting::remove);
    return next.map(this::join);
  }

  /** Each has a worker of its own, and to start one takes as long as some runs. */
  private String testClass(Assignment assignment) {
    return settings.lab(assignment.test().name()).testClass();
  }

  @Override
  public synchronized Optional<Job> share() {
    return running.keySet().stream()
        .filter(assignment -> seedsLeft(assignment).count() >= LEAST_SHARED)
        .findFirst()
        .map(this::join);
  }

  private Job join(Assignment assignment) {
    running.computeIfAbsent(assignment, _ -> new Threads()).count++;
    return runner -> work(assignment, runner);
  }

  @Override
  public synchronized boolean isDecided() {
    return running.isEmpty() && waiting.isEmpty();
  }

  @Override
  public synchronized Duration failed() {
    return Duration.ofNanos(failedNanos);
  }

  /**
   * Works on an assignment until no seed is left, or until others should come first, because its
   * failures take long.
   */
  private void work(Assignment assignment, SubmissionRunner runner)
      throws IOException, MachineException {
    String test = assignment.test().name();
    String classPath = classPath(assignment.raft());
    Duration enough = failed().plus(WorkQueue.LONG);
    OptionalInt k = begin(assignment);
    while (k.isPresent()) {
      RunKey key = new RunKey(test, assignment.raft(), k.getAsInt());
      long seed = settings.key().seed(settings.plan().name(), test, key.k());
      long startNanos = System.nanoTime();
      DecidedRun run = runner.run(classPath, identity, settings.lab(test), key, seed);
      Objects.requireNonNull(writer).add(run);
      synchronized (this) {
        journal.add(run);
        threads(assignment).seeds.remove(key.k());
        failedNanos += run.hasFailed() ? System.nanoTime() - startNanos : 0;
      }
      progress.run();
      k = failed().compareTo(enough) < 0 ? begin(assignment) : OptionalInt.empty();
    }
    leave(assignment);
  }

  private synchronized Threads threads(Assignment assignment) {
    return Objects.requireNonNull(running.get(assignment));
  }

  /** Chooses the next seed, which no other thread runs from now on. */
  private synchronized OptionalInt begin(Assignment assignment) {
    OptionalInt next = seedsLeft(assignment).findFirst();
    next.ifPresent(threads(assignment).seeds::add);
    return next;
  }

  // Guarded by this. Seeds after one that still runs may turn out not to count, as the plan may say
  // to stop before them.
  private IntStream seedsLeft(Assignment assignment) {
    PlannedTest test = assignment.test();
    OptionalInt first = journal.record(test, assignment.raft(), settings.plan().stops()).missing();
    return first.isEmpty()
        ? IntStream.empty()
        : IntStream.rangeClosed(first.getAsInt(), test.seeds())
            .filter(k -> !threads(assignment).seeds.contains(k))
            .filter(k -> journal.run(new RunKey(test.name(), assignment.raft(), k)).isEmpty());
  }

  private synchronized void leave(Assignment assignment) {
    Threads threads = threads(assignment);
    threads.count--;
    if (threads.count == 0) {
      running.remove(assignment);
      missing(assignment.test()).ifPresent(waiting::add); // perhaps on another Raft
    }
  }

  // ---- After the runs

  /** Computes and writes the result, only from files in the submission's folder. */
  SubmissionResult finish() throws IOException {
    if (writer != null) {
      writer.close();
    }
    SubmissionResult result = settings.results().of(intake());
    settings.results().write(result);
    return result;
  }

  private IntakeFile intake() throws IOException {
    return IntakeFile.read(folder)
        .orElseThrow(() -> new IOException(folder + " has no " + IntakeFile.NAME));
  }

  /** The tests whose audit with processes is still missing after all runs. */
  List<String> missingAudits() throws IOException {
    return settings.results().missingAudits(intake());
  }

  /** Runs the missing audits, each several times if necessary. */
  void audit(Auditor auditor) throws IOException, MachineException {
    for (List<String> missing = missingAudits(); !missing.isEmpty(); missing = missingAudits()) {
      String test = missing.getFirst();
      record(auditor.audit(settings.lab(test), test, classPaths(test)));
    }
  }

  /**
   * Runs a test of the audit once. Only success is a finding. Returns whether the audit is now
   * finished, which only one of several threads learns.
   */
  boolean tryAudit(Auditor auditor, String test) throws IOException, MachineException {
    Finding finding = auditor.audit(settings.lab(test), test, classPaths(test), 1);
    return finding.agrees() && record(finding);
  }

  private List<String> classPaths(String test) {
    return settings.plan().rafts(settings.lab(test)).stream().map(this::classPath).toList();
  }

  private String classPath(RaftChoice raft) {
    return Objects.requireNonNull(settings.classPaths(id()).get(raft), folder + " has no classes");
  }

  /** Keeps a finding. Returns whether no other audit is missing. */
  private synchronized boolean record(Finding finding) throws IOException {
    settings.results().audit(finish()).with(finding).write(folder);
    return missingAudits().isEmpty();
  }
}
