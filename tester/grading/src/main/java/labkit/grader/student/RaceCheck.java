package labkit.grader.student;

import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.events.Notice;
import labkit.execution.Failure;
import labkit.grader.grades.NotedRuns;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.RunNote;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.RunKey;
import labkit.grader.grades.TestList;
import labkit.verdict.TaskResult;

/**
 * Repeats a few passing runs under the race detector, which also finds static fields that servers
 * share, and wrong writes to Raft's fields. What it finds becomes a note, and never affects a
 * verdict or the points. Thread-safe.
 */
final class RaceCheck {

  /** Short tests that between them have concurrent clients, elections, restarts and snapshots. */
  static final List<String> TESTS =
      List.of(
          "TestWc",
          "TestPutConcurrentReliable",
          "TestManyClientsReliable",
          "TestManyElections3A",
          "TestConcurrentStarts3B",
          "TestFailNoAgree3B",
          "TestPersist13C",
          "TestSnapshotInstallCrash3D",
          "TestConcurrent4A",
          "TestLeaderFailure4A",
          "TestRestartReplay4A",
          "TestPersistPartitionUnreliable4B",
          "TestSnapshotRPC4C",
          "TestSnapshotUnreliableRecover4C",
          "TestManyConcurrentClerkUnreliable5A",
          "TestJoinLeave5B",
          "TestPartitionControllerJoin5C",
          "TestNewLeaderReads6A",
          "TestTransfer6B",
          "TestJoinBySnapshot6C");

  /** Only one of these can stand in for another. */
  private static final Set<String> WITH_SNAPSHOTS =
      Set.of(
          "TestSnapshotInstallCrash3D",
          "TestSnapshotRPC4C",
          "TestSnapshotUnreliableRecover4C",
          "TestJoinBySnapshot6C");

  private static final List<RunNote> UNFINISHED =
      RunNote.of(
          List.of(
              Notice.warning(
                      "the search for data races stopped here, because its process died or took too long, so there may be races that it has not found")
                  .about(Notice.Subject.COVERAGE)));

  private final TestList testList;
  private final RunCache cache;
  private final Map<RunKey, List<RunNote>> notesByRun = new ConcurrentHashMap<>();

  RaceCheck(TestList testList, RunCache cache) {
    this.testList = testList;
    this.cache = cache;
  }

  /** Takes what it can from the cache, and groups the rest by lab, since each lab needs a JVM. */
  List<List<RunKey>> missingRuns(List<PartProgress> parts) {
    List<RunKey> runs = parts.stream().flatMap(RaceCheck::candidatesIn).toList();
    Map<Lab, List<RunKey>> missing = new LinkedHashMap<>();
    for (RunKey run : runs) {
      if (runs.stream().noneMatch(other -> covers(other, run))) {
        cache
            .raceNotes(run)
            .ifPresentOrElse(
                notes -> notesByRun.put(run, notes),
                () -> missing.computeIfAbsent(labOf(run), _ -> new ArrayList<>()).add(run));
      }
    }
    return List.copyOf(missing.values());
  }

  private static Stream<RunKey> candidatesIn(PartProgress part) {
    return part.tests().stream()
        .filter(test -> TESTS.contains(test.name()))
        .flatMap(test -> test.runs().stream().filter(StoredRun::hasPassed).limit(1))
        .map(StoredRun::key);
  }

  /** Whether the later run's lab builds on the earlier one's, and so exercises its code too. */
  private boolean covers(RunKey later, RunKey earlier) {
    Set<String> outer = labOf(later).packages();
    Set<String> inner = labOf(earlier).packages();
    return later.raft() == earlier.raft()
        && (WITH_SNAPSHOTS.contains(later.test()) || !WITH_SNAPSHOTS.contains(earlier.test()))
        && outer.size() > inner.size()
        && outer.containsAll(inner);
  }

  private Lab labOf(RunKey run) {
    return testList.lab(run.test());
  }

  /** {@code repeat} runs with race detection, and returns empty if its worker dies. */
  void check(List<RunKey> runs, Function<RunKey, Optional<TaskResult>> repeat) throws IOException {
    for (RunKey run : runs) {
      Optional<List<RunNote>> notes = repeat.apply(run).map(RaceCheck::notesOn);
      if (notes.isEmpty()) {
        notesByRun.put(run, UNFINISHED); // not cached, so the next command tries again

        return; // the other runs would probably take as long to get nowhere
      }
      cache.addRaceNotes(run, notes.get());
      notesByRun.put(run, notes.get());
    }
  }

  /** Leaves other notices to the graded runs, which have the same ones. */
  static List<RunNote> notesOn(TaskResult result) {
    Stream<Notice> sharing =
        result.warnings().stream()
            .filter(it ->
                it.subject() == Notice.Subject.SHARED_STATE
                    || Notice.WRONG_WRITE.equals(it.topic()));
    return RunNote.of(
        Stream.concat(sharing, Stream.ofNullable(result.failure()).map(RaceCheck::describe))
            .toList());
  }

  private static Notice describe(Failure failure) {
    return failure.kind() == Failure.Kind.RACE
        ? Notice.warning(
                failure.reason()
                    + (failure.location().isEmpty() ? "" : "; start at " + failure.location()))
            .about(Notice.Subject.VIOLATION)
        : Notice.warning(
                "it fails with RACE=1, which switches threads more often: " + failure.reason())
            .withTopic("FAILS_WITH_RACE");
  }

  /** The notes so far, in the plan's order, each with the run that shows it. */
  Map<NotedRuns, RunKey> notes(List<PartProgress> parts) {
    Map<NotedRuns, RunKey> notes = new LinkedHashMap<>();
    for (PartProgress part : parts) {
      for (RunKey key : candidatesIn(part).toList()) {
        for (RunNote note : notesByRun.getOrDefault(key, List.of())) {
          notes.put(new NotedRuns(key.test(), part.part().name(), note, 1, key.seedNumber()), key);
        }
      }
    }
    return notes;
  }
}
