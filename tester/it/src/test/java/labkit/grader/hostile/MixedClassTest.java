package labkit.grader.hostile;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.MoreOf;
import labkit.course.GradeCommand;
import labkit.course.GradeCommand.Output;
import labkit.course.results.ClassResults;
import labkit.course.uploads.SampleUploads;
import labkit.grader.GradingMachine;
import labkit.grader.ScriptedMachine;
import labkit.grader.grades.Samples;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.submissions.Submission;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandbox;
import labkit.sandbox.Sandboxes;
import mutants.SolutionSources;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Hostile submissions get no undeserved points, and do not affect other submissions. */
@Tag("long")
class MixedClassTest {

  // Most submissions make a test wait or replace its worker, so one test per lab is enough.
  private static final String LAB_3 =
      "{\"name\": \"3\", \"tests\": [{\"name\": \"TestReElection3A\", \"points\": 1}]}";
  private static final String LABS_3_AND_4 =
      LAB_3 + ", {\"name\": \"4\", \"tests\": [{\"name\": \"TestOnePartition4B\", \"points\": 1}]}";

  private static final List<String> CORRECT = List.of("reference", "monitors", "executors");

  /** Names from the mutant catalog. Every seed catches these. */
  private static final List<String> MUTANTS = List.of("vote-for-life", "no-signal");

  @TempDir private Path folder;

  private Path submissions;

  /** Real workers in real sandboxes. */
  private GradingMachine machine = GradeCommand.compilingInProcess(Sandbox::forOwnCode);

  @BeforeEach
  void createClass() throws IOException {
    submissions = Files.createDirectory(folder.resolve("class"));
  }

  @Test
  void invalidUploadsAreRefusedAndOddNamesAreGraded() throws Exception {
    machine = new ScriptedMachine();
    assertExpectedOutcomes(LAB_3, HostileArchives.ALL);
  }

  @Test
  void forbiddenCodeIsRefusedBeforeItRuns() throws Exception {
    ScriptedMachine scripted = new ScriptedMachine();
    scripted.useTools(Sandbox::forOwnCode);
    machine = scripted;
    assertExpectedOutcomes(LAB_3, HostileSources.REFUSED_BY_THE_VERIFIER);
    assertThat(scripted.runs()).isEmpty();
  }

  @Test
  @MoreOf("SandboxedCompilerTest.blamesACompilerCrashOnTheSubmission")
  void codeThatOverloadsTheCompilerIsRefused() throws Exception {
    machine = GradingMachine.LOCAL;
    assertExpectedOutcomes(LAB_3, HostileSources.AIMED_AT_THE_COMPILER);
  }

  @Test
  @MoreOf("WithoutVerifierTest.nothingIsForgedAndNothingOutsideTheSandboxIsReached")
  @Tag("exclusive")
  void raftsThatMisbehaveGetTheGradeTheyDeserve() throws Exception {
    assertExpectedOutcomes(
        LAB_3,
        Stream.of(HostileArchives.WITH_KIT_FILES, HostileSources.ACCEPTED, HostileRuns.AT_STARTUP)
            .flatMap(List::stream)
            .toList());
  }

  @Test
  @MoreOf("WithoutVerifierTest.nothingIsForgedAndNothingOutsideTheSandboxIsReached")
  @Tag("exclusive")
  void wholeSolutionsGetTheGradeTheyDeserve() throws Exception {
    writeSolutions(submissions);

    Map<String, SubmissionResult> results =
        assertExpectedOutcomes(LABS_3_AND_4, HostileRuns.CLERKS);

    for (String correct : CORRECT) {
      assertThat(results.get(correct).points()).as(correct).hasValue(2);
    }
    for (String mutant : MUTANTS) {
      assertThat(results.get(mutant).points().orElseThrow()).as(mutant).isLessThan(2);
    }
    assertThat(results.get("skeleton").points()).hasValue(0);
    assertThat(results.get("half-done").points()).hasValue(1);
  }

  @Test
  @MoreOf("GradingTest.gradingTwiceDiffersOnlyInCost")
  @Tag("exclusive")
  void gradingAgainGivesTheSameGrades() throws Exception {
    writeThoseThatDependOnChance(submissions);

    assertThat(grade(LABS_3_AND_4, "one").status()).isZero();
    assertThat(grade(LABS_3_AND_4, "two").status()).isZero();

    Output differences =
        GradeCommand.runInProcess(
            "diff", folder.resolve("one").toString(), folder.resolve("two").toString());
    assertThat(differences.out()).isEqualTo("no differences\n");
  }

  /** Adds these submissions to the class, grades it, and returns all results. */
  private Map<String, SubmissionResult> assertExpectedOutcomes(
      String parts, List<HostileSubmission> hostiles) throws Exception {
    for (HostileSubmission hostile : hostiles) {
      hostile.writer().write(submissions.resolve(hostile.name()));
    }
    Map<String, String> kit = fingerprints(Path.of("src"), Path.of("build"), Path.of("tester"));

    Output output = grade(parts, "one");

    assertThat(fingerprints(Path.of("src"), Path.of("build"), Path.of("tester"))).isEqualTo(kit);
    Map<String, SubmissionResult> results = byFolder("one");
    assertThat(hostiles)
        .allSatisfy(hostile ->
            assertThat(outcome(results.get(hostile.name())))
                .as(hostile.name())
                .isEqualTo(hostile.expected()));
    boolean isAnyRefused =
        hostiles.stream().anyMatch(it -> it.expected() == HostileSubmission.Outcome.REFUSED);
    assertThat(output.status()).as(output.err()).isEqualTo(isAnyRefused ? 1 : 0);
    return results;
  }

  /** Writes the submissions whose results would be the first to vary between grading runs. */
  private static void writeThoseThatDependOnChance(Path folder) throws IOException {
    for (HostileSubmission hostile : HostileRuns.AT_STARTUP) {
      if (List.of("other-each-time", "waits").contains(hostile.name())) {
        hostile.writer().write(folder.resolve(hostile.name()));
      }
    }
    for (String mutant : List.of("candidate-tries-once", "committed-by-a-minority")) {
      SolutionSources.writeMutant(mutant, folder.resolve(mutant));
    }
  }

  private static void writeSolutions(Path folder) throws IOException {
    SolutionSources.writeReference(folder.resolve("reference"));
    GradeCommand.copy(Path.of("src", "test", "fixtures", "monitors"), folder.resolve("monitors"));
    GradeCommand.copy(Path.of("src", "test", "fixtures", "executors"), folder.resolve("executors"));
    GradeCommand.copy(Path.of("src", "skeleton", "java"), folder.resolve("skeleton"));
    for (String mutant : MUTANTS) {
      SolutionSources.writeMutant(mutant, folder.resolve(mutant));
    }
    // Lab 3 is finished, and Lab 4 is still the skeleton.
    SolutionSources.writeReference(folder.resolve("half-done"));
    for (String lab : List.of("rsm", "kvraft")) {
      try (Stream<Path> files = Files.list(folder.resolve("half-done").resolve(lab))) {
        for (Path file : files.toList()) {
          Files.delete(file);
        }
      }
      GradeCommand.copy(
          Path.of("src", "skeleton", "java", lab), folder.resolve("half-done").resolve(lab));
    }
  }

  private Output grade(String parts, String out) throws Exception {
    Isolation isolation = machine instanceof ScriptedMachine ? Isolation.NONE : Isolation.BOX;
    Sandboxes.openOrSkip(isolation).close();
    String plan =
        """
        {"name": "class", "seeds": 2, "isolation": "%s", "audit": "none",
         "limits": {"patienceSeconds": 5, "heapMb": 512, "runsPerWorker": 50},
         "stops": {"firstFailed": 1, "alike": 1}, "parts": [%s]}
        """
            .formatted(isolation, parts);
    Files.writeString(folder.resolve("plan.json"), Samples.forTheseTests(plan));
    return GradeCommand.runInProcess(
        machine,
        "run",
        "--submissions",
        submissions.toString(),
        "--plan",
        folder.resolve("plan.json").toString(),
        "--public-seeds", // that search changes no grade, and hostile code makes it slow
        "0",
        "--out",
        folder.resolve(out).toString());
  }

  private static HostileSubmission.Outcome outcome(SubmissionResult result) {
    if (result.status() == Status.REFUSED || result.status() == Status.NOT_COMPILED) {
      return HostileSubmission.Outcome.REFUSED;
    }
    if (result.status() == Status.REVIEW && result.submissionHash().isEmpty()) {
      return HostileSubmission.Outcome.UNREAD;
    }
    double points = result.points().orElseThrow();
    return points == 0
        ? HostileSubmission.Outcome.NO_POINTS
        : points == result.maxPoints()
            ? HostileSubmission.Outcome.FULL_POINTS
            : HostileSubmission.Outcome.LESS_THAN_FULL;
  }

  /** The results, keyed by submitted file name. */
  private Map<String, SubmissionResult> byFolder(String out) throws Exception {
    Map<String, SubmissionResult> byId =
        ClassResults.read(folder.resolve(out)).results().stream()
            .collect(Collectors.toMap(SubmissionResult::id, Function.identity()));
    Map<String, SubmissionResult> byFolder = new TreeMap<>();
    for (Submission entry : SampleUploads.readAll(submissions)) {
      byFolder.put(entry.origin().getFileName().toString(), byId.get(entry.id()));
    }
    return byFolder;
  }

  private static Map<String, String> fingerprints(Path... folders) throws IOException {
    Map<String, String> fingerprints = new TreeMap<>();
    for (Path each : folders) {
      try (Stream<Path> files = Files.walk(each)) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          fingerprints.put(
              file.toString(), Files.size(file) + " " + Files.getLastModifiedTime(file));
        }
      }
    }
    return fingerprints;
  }
}
