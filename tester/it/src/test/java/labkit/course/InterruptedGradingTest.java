package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import labkit.MoreOf;
import labkit.course.GradeCommand.Output;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.runner.ChildProcess;
import mutants.SolutionSources;
import mutants.Week;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Interrupted grading can be resumed, and produces the same results. */
@Tag("long")
class InterruptedGradingTest extends GradingTestBase {

  InterruptedGradingTest() {
    jobs = 2; // an interruption should catch several threads at work
  }

  private static final int KILLS = 6;
  private static final int MAX_DELAY_MS = 6_000;
  private static final int PAGE_BYTES = 4096;

  private static final String LAB_3 =
      """
      {"name": "small", "seeds": %d, "isolation": "none", "audit": "none", "parts": [
        {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 4}]}]}
      """;

  /** Its real processes also show that a class name need not be ASCII, even in the C locale. */
  @Test
  void aSignalStopsGradingAndKeepsCompletedRuns() throws Exception {
    Path raft = submitPackages("ada", "raft").resolve("raft");
    Files.writeString(raft.resolve("任期.java"), "package raft; class 任期 { int number; }");
    writePlan(LAB_3.formatted(10_000));
    jobs = 1;
    Process grader = start();
    try {
      await()
          .atMost(Duration.ofMinutes(3))
          .ignoreExceptions()
          .until(() -> !journalLines().isEmpty());
      grader.destroy();
      assertThat(grader.waitFor(Duration.ofSeconds(9))).as("before the limit of 10 s").isTrue();
    } finally {
      grader.destroyForcibly();
    }

    assertThat(grader.exitValue()).isEqualTo(143);
    assertThat(folder.resolve("killed.out"))
        .content()
        .containsPattern("(?m)^interrupted;.*\n\\z")
        .doesNotContain("Exception");
    assertThat(result("ada").status()).isEqualTo(Status.INCOMPLETE);
    assertThat(result("ada").cost().runs()).isPositive();
    assertThat(journalLines()).allMatch(line -> line.contains("PASSED"));
  }

  /** Kills the grader or one of its workers, at random. */
  @Test
  @MoreOf("SameGradeOrIncompleteTest.faultsNeverChangeAGrade")
  void killsAtAnyMomentLoseNothing() throws Exception {
    submitPackages("reference", "raft");
    SolutionSources.writeMutant("two-votes", submissions.resolve("wrong"));
    writePlan(LAB_3.formatted(20));
    assertThat(run(uninterrupted()).status()).isZero();

    Random random = new Random(Week.current().number());
    Process process = start();
    for (int kill = 1; kill <= KILLS; kill++) {
      if (process.waitFor(random.nextInt(MAX_DELAY_MS), TimeUnit.MILLISECONDS)) {
        process = start();
      }
      List<ProcessHandle> workers = process.descendants().toList();
      if (workers.isEmpty() || random.nextBoolean()) {
        process.destroyForcibly().waitFor();
        process = start();
      } else {
        workers.get(random.nextInt(workers.size())).destroyForcibly();
      }
    }
    process.waitFor();
    assertThat(run().status()).isZero();

    for (String id : List.of("reference", "wrong")) {
      assertThat(withoutCost(out, id)).isEqualTo(withoutCost(uninterrupted(), id));
    }
    assertThat(journalLines())
        .filteredOn(line -> line.endsWith("}}"))
        .extracting(line -> line.replaceFirst("/runs-.*(\"key\":\\{\"test.*?}).*", "$1"))
        .as("no completed run is repeated")
        .doesNotHaveDuplicates();
  }

  private Process start() throws Exception {
    ProcessBuilder grader = GradeCommand.process("", arguments(out, 3));
    grader.environment().put("LC_ALL", "C");
    return grader
        .redirectErrorStream(true)
        .redirectOutput(folder.resolve("killed.out").toFile())
        .start();
  }

  /** The results folder of a run that is not interrupted. */
  private Path uninterrupted() {
    return folder.resolve("whole");
  }

  /** Uses a small tmpfs, so the test is skipped unless it runs as root. */
  @Test
  void aFullDiskLosesNothing() throws Exception {
    useScriptedMachine();
    submitPackages("reference", "raft", "rsm");
    assertThat(run(uninterrupted()).status()).isZero();
    Path disk = Files.createDirectory(out);
    String size = "size=" + sizeKb(uninterrupted()) * 3 / 4 + "k";
    assumeTrue(mount("-t", "tmpfs", "-o", size, "none", disk.toString()));
    try {
      Output full = run();
      assertThat(full.status()).isEqualTo(3);
      assertThat(full.err()).contains("No space left on device");

      assertThat(mount("-o", "remount,size=40m", disk.toString())).isTrue();
      assertThat(run().status()).isZero();
      assertThat(withoutCost(out, "reference"))
          .isEqualTo(withoutCost(uninterrupted(), "reference"));
    } finally {
      ChildProcess.of(List.of("umount", disk.toString())).start().waitFor();
    }
  }

  /** A folder's size on a tmpfs, with each file rounded up to whole pages. */
  private static long sizeKb(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(Files::isRegularFile)
          .mapToLong(
              file -> (file.toFile().length() + PAGE_BYTES - 1) / PAGE_BYTES * PAGE_BYTES / 1024)
          .sum();
    }
  }

  private static boolean mount(String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("mount"));
    command.addAll(List.of(arguments));
    return ChildProcess.of(command).start().waitFor() == 0;
  }
}
