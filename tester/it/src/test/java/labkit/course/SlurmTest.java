package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import labkit.MoreOf;
import labkit.course.GradeCommand.Output;
import labkit.grader.grades.Samples;
import mutants.SolutionSources;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the scripts on a real Slurm with arrays of up to 5 elements. Skipped without Slurm. */
class SlurmTest {

  private static final String SCRIPT =
      Path.of("tester/it/src/test/resources/labkit/course/slurm.sh").toString();

  private static final String PLAN =
      Samples.forTheseTests(
          """
          {"name": "small", "seeds": 4, "isolation": "none", "audit": "none", "parts": [
            {"name": "3A", "tests": [{"name": "TestReElection3A", "points": 4}]}]}
          """);

  private static final String EXITS =
      "package raft; class Exits { static void now() { System.exit(0); } }";

  @TempDir private static Path folder;

  private static Map<String, String> environment = Map.of();

  @BeforeAll
  static void startSlurm() throws Exception {
    environment = Map.of("SLURM_CONF", folder.resolve("slurm.conf").toString(), "PORT", freePort());
    String output = shell("sh", SCRIPT, "start", folder.toString());
    if (!output.equals("status 0")) {
      System.err.println(output);
    }
    assumeTrue(output.equals("status 0"), output);
  }

  @AfterAll
  static void stopSlurm() throws Exception {
    shell("sh", SCRIPT, "stop", folder.toString());
  }

  private static String shell(String... command) throws Exception {
    return GradeCommand.shell(environment, command);
  }

  private static String freePort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return String.valueOf(socket.getLocalPort());
    }
  }

  @Test
  @MoreOf("SlurmScriptsTest.resubmitsOnlyWhatTheGraderLists")
  void gradesMergesAndResubmitsMissingElements() throws Exception {
    MockKit cluster = new MockKit(folder.resolve("class"));
    List<String> ids = List.of("ada", "o'neil", "once", "refused", "half", "eve", "a b");
    Path submit = cluster.write(ids);

    assertThat(shell("sh", submit.toString())).endsWith("status 0");
    awaitMerge(cluster);
    assertThat(Files.readAllLines(cluster.out().resolve("merged")))
        .containsExactlyInAnyOrder(results("ada", "o'neil", "refused", "half", "eve", "a b"));

    Files.delete(cluster.out().resolve("merged"));
    assertThat(shell("sh", submit.toString(), "--missing"))
        .contains(" 1 to 2 of 2")
        .endsWith("status 0");
    awaitMerge(cluster);
    assertThat(Files.readAllLines(cluster.out().resolve("merged")))
        .containsExactlyInAnyOrder(results(ids.toArray(String[]::new)));
    assertThat(shell("sh", submit.toString(), "--missing"))
        .doesNotContain("job ")
        .endsWith("status 0");

    Map<String, Long> runs =
        Files.readAllLines(cluster.out().resolve("calls")).stream()
            .filter(word -> word.startsWith("--only="))
            .collect(Collectors.groupingBy(w -> w, Collectors.counting()));
    assertThat(runs)
        .hasSize(7)
        .contains(entry("--only=once", 2L), entry("--only=half", 2L), entry("--only=ada", 1L));
  }

  /** With the real grader: the results are the same as on a single machine. */
  @Test
  @MoreOf("SlurmScriptsTest.gradesAClassWithTheRealGrader")
  void matchesASingleMachineEvenIfAnElementIsKilled() throws Exception {
    Path home = Files.createDirectory(folder.resolve("real"));
    Path submissions = Files.createDirectory(home.resolve("class"));
    for (String id : List.of("ada", "eve")) {
      SolutionSources.writePackages(submissions.resolve(id), "raft");
    }
    SolutionSources.writeMutant("two-votes", submissions.resolve("bob"));
    Files.writeString(submissions.resolve("eve/raft/Exits.java"), EXITS);
    Path plan = Files.writeString(home.resolve("plan.json"), PLAN);
    String one = home.resolve("one").toString();
    String two = home.resolve("two").toString();
    String[] commonArguments = {
      "--submissions", submissions.toString(), "--plan", plan.toString(), "--out"
    };

    assertThat(grade(home, "run", commonArguments, one, "--jobs", "2").status()).isEqualTo(1);
    Output script = grade(home, "slurm", commonArguments, two, "--cpus", "1", "--memory", "900M");
    String submit = script.out().strip().replaceFirst("^sh ", "");
    String output = shell("sh", submit);
    String job = output.replaceFirst("(?s)^job (\\d+):.*", "$1");
    await().atMost(Duration.ofSeconds(120)).until(() -> isRunning(job));
    shell("scancel", "--signal=KILL", "--full", job + "_0");
    await().atMost(Duration.ofMinutes(10)).until(SlurmTest::isQueueEmpty);
    shell("sh", submit, "--missing");
    await().atMost(Duration.ofMinutes(10)).until(SlurmTest::isQueueEmpty);

    Output differences = GradeCommand.run(home, "diff", one, two);
    assertThat(differences.out()).isEqualTo("no differences\n");
    assertThat(differences.status()).isZero();
    assertThat(home.resolve("two/grades.csv")).isNotEmptyFile();
  }

  private static Output grade(
      Path home, String command, String[] commonArguments, String out, String... more)
      throws Exception {
    List<String> all = new ArrayList<>(List.of(command));
    all.addAll(List.of(commonArguments));
    all.add(out);
    all.addAll(List.of(more));
    return GradeCommand.run(home, all.toArray(String[]::new));
  }

  private static boolean isRunning(String job) throws Exception {
    return shell("squeue", "--noheader", "--states=R", "--job=" + job).contains(job + "_0");
  }

  private static void awaitMerge(MockKit cluster) {
    await()
        .atMost(Duration.ofSeconds(120))
        .until(() -> Files.exists(cluster.out().resolve("merged")) && isQueueEmpty());
  }

  private static boolean isQueueEmpty() throws Exception {
    return shell("squeue", "--noheader").equals("status 0");
  }

  private static String[] results(String... ids) {
    return Arrays.stream(ids).map(id -> id + "/result.json").toArray(String[]::new);
  }
}
