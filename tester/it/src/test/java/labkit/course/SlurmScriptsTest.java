package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.files.FileTree;
import labkit.grader.ScriptedMachine;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the Slurm scripts against mock commands that record their arguments. */
class SlurmScriptsTest {

  @TempDir private Path folder;

  private MockKit cluster;

  @BeforeEach
  void writeMockCommands() throws IOException {
    cluster = new MockKit(folder);
    command("scontrol", "echo 'MaxArraySize            = 1001'");
    command("squeue", "");
    command(
        "sbatch",
        """
        echo "$GRADE_BASE $@" >>"$ASKED"
        echo "$(wc -l <"$ASKED" | tr -d ' ');cluster\"\
        """);
  }

  private void command(String name, String script) throws IOException {
    Path file = folder.resolve("bin").resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, "#!/bin/sh\n" + script + "\n");
    assertThat(file.toFile().setExecutable(true)).isTrue();
  }

  private String submit(String... arguments) throws Exception {
    Path script = cluster.out().resolve(".slurm").resolve("submit.sh");
    String[] command =
        Stream.concat(Stream.of("sh", script.toString()), Stream.of(arguments))
            .toArray(String[]::new);
    Files.deleteIfExists(folder.resolve("asked"));
    String path = folder.resolve("bin") + ":" + System.getenv("PATH");
    return GradeCommand.shell(Map.of("PATH", path, "ASKED", folder + "/asked"), command);
  }

  private String runElement(String... variables) throws Exception {
    Path job = cluster.out().resolve(".slurm");
    List<String> command = new ArrayList<>(List.of("env", "GRADE_JOB=" + job));
    command.addAll(List.of(variables));
    command.addAll(List.of("sh", job + "/element.sh"));
    return GradeCommand.shell(Map.of(), command.toArray(String[]::new));
  }

  private List<String> submittedJobs() throws IOException {
    return Files.readAllLines(folder.resolve("asked"));
  }

  /** Here sbatch runs each job at once, but loses the one for bob. */
  @Test
  @Tag("long")
  void gradesAClassWithTheRealGrader() throws Exception {
    command(
        "sbatch",
        """
        for script; do case $script in --array=*) last=${script#*-array=0-} ;; esac; done
        for index in $(seq 0 "${last:-0}"); do
          [ "$index" = 1 ] || SLURM_JOB_ID=1 SLURM_ARRAY_TASK_ID=$index sh "$script" >&2 || exit
        done
        echo 1
        """);
    Path submissions = folder.resolve("class");
    Files.writeString(FileTree.withParents(submissions.resolve("ada/notes.txt")), "to do");
    GradingTestBase.writeStubs(submissions.resolve("bob"), "raft");
    Path plan = Files.writeString(folder.resolve("plan.json"), StoredResultsTestBase.ONE_TEST);
    Path out = cluster.out();
    String[] arguments = {
      "slurm", "--submissions=" + submissions, "--plan=" + plan, "--out=" + out, "--cpus=1"
    };
    assertThat(GradeCommand.runInProcess(new ScriptedMachine(), arguments).status()).isZero();

    assertThat(submit()).contains("1 to 2 of 2").endsWith("status 0");
    assertThat(out.resolve("grades.csv")).content().contains("ada,REFUSED,", "bob,INCOMPLETE,");
  }

  @Test
  void splitsALargeClassIntoSeveralArrays() throws Exception {
    cluster.write(IntStream.range(0, 2500).mapToObj(i -> "id" + i).toList());
    assertThat(submit()).contains("\njob 4: ").endsWith("status 0");
    assertThat(submittedJobs()).hasSize(4);
    assertThat(submittedJobs().get(0)).startsWith("0 ").contains(" --array=0-1000 ");
    assertThat(submittedJobs().get(1)).startsWith("1001 ").contains(" --array=0-1000 ");
    assertThat(submittedJobs().get(2)).startsWith("2002 ").contains(" --array=0-497 ");
    assertThat(submittedJobs().get(3)).contains(" --dependency=afterany:1:2:3 ");
  }

  /** Sites may disable arrays, or limit the number of elements to less than the maximum index. */
  @Test
  void arraysAreAsLargeAsTheClusterAllows() throws Exception {
    cluster.write(List.of("ada", "bob", "eve"));
    command(
        "scontrol",
        "echo 'MaxArraySize = 1001'; echo 'SchedulerParameters = bf_window=9,max_array_tasks=2'");
    assertThat(submit()).endsWith("status 0");
    assertThat(submittedJobs()).hasSize(3);
    assertThat(submittedJobs().get(0)).startsWith("0 ").contains(" --array=0-1 ");
    assertThat(submittedJobs().get(1)).startsWith("2 ").contains(" --array=0-0 ");

    command("scontrol", "echo 'MaxArraySize = 0'; echo 'SchedulerParameters = (null)'");
    assertThat(submit()).endsWith("status 0");
    assertThat(submittedJobs()).hasSize(4).noneMatch(job -> job.contains("--array"));
    assertThat(submittedJobs().get(2)).startsWith("2 ").endsWith("element.sh");
    assertThat(submittedJobs().get(3)).contains(" --dependency=afterany:1:2:3 ");
  }

  /** Some sites set SBATCH_EXPORT=NONE, with which jobs would lose their variables. */
  @Test
  void exportsVariablesRegardlessOfSiteDefaults() throws Exception {
    cluster.write(List.of("ada"));
    submit();
    assertThat(submittedJobs()).hasSize(2).allMatch(job -> job.contains(" --export=ALL "));
    assertThat(submittedJobs()).allMatch(job -> job.contains(" --propagate=NONE "));
  }

  @Test
  void resubmitsOnlyWhatTheGraderLists() throws Exception {
    cluster.write(List.of("ada", "bob", "eve"));
    finish("bob");
    assertThat(submit("--missing")).startsWith("job 1: submissions 1 to 2 of 2");
    assertThat(submittedJobs().getFirst()).contains(" --array=0-1 ");
    runElement("GRADE_BASE=0", "SLURM_ARRAY_TASK_ID=1");
    assertThat(cluster.out().resolve("calls")).content().contains("--only=eve");

    finish("ada");
    assertThat(submit("--missing")).hasLineCount(2).endsWith("status 0");
    assertThat(folder.resolve("asked")).doesNotExist();
  }

  private void finish(String id) throws IOException {
    Files.writeString(
        Files.createDirectories(cluster.out().resolve(id)).resolve("result.json"), "GRADED");
  }

  @Test
  void waitsForItsOwnEarlierJobsOnly() throws Exception {
    cluster.write(List.of("ada"));
    command("squeue", "echo '5 /another/.slurm/element.sh'");
    assertThat(submit()).endsWith("status 0");

    command("squeue", "for job in 7 7 8; do echo \"$job $GRADE_JOB/element.sh\"; done");
    assertThat(submit("--missing")).endsWith("scancel 7 8\nstatus 2");
    assertThat(folder.resolve("asked")).doesNotExist();
  }

  @Test
  void waitsForJobsInHiddenPartitionsAndForAnUnknownQueue() throws Exception {
    cluster.write(List.of("ada"));

    command("squeue", "case \" $* \" in *' --all '*) echo \"7 $GRADE_JOB/element.sh\" ;; esac");
    assertThat(submit()).endsWith("scancel 7\nstatus 2");
    command("squeue", "exit 1");
    assertThat(submit()).endsWith("nothing was submitted\nstatus 2");
    assertThat(folder.resolve("asked")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"8", "8M", "8000K"})
  void rejectsAMemorySizeThatNoJobFitsIn(String size) throws Exception {
    String[] arguments = {"slurm", "--submissions=" + folder.resolve("none"), "--memory=" + size};
    assertThat(GradeCommand.runInProcess(new ScriptedMachine(), arguments).err())
        .startsWith("--memory must");
  }

  /** A node could replace the cache while other nodes have it mapped. */
  @Test
  void aJobWritesNoSharedClassCache() throws Exception {
    command("java", "echo \"$@\"");
    Path grade = FileTree.withParents(folder.resolve("build/grade"));
    Files.copy(Path.of("build", "grade"), grade);
    Files.writeString(grade.resolveSibling("jdk"), "pwd");
    String[] run = {"sh", grade.toString(), "run"};

    assertThat(GradeCommand.shell(Map.of("SLURM_JOB_ID", ""), run)).contains("grade.jsa");
    assertThat(GradeCommand.shell(Map.of("SLURM_JOB_ID", "1"), run))
        .contains("GraderCommand run")
        .doesNotContain("grade.jsa");
  }

  @Test
  void rejectsInvalidOptions() throws Exception {
    cluster.write(List.of("ada"));
    assertThat(submit("--mising")).isEqualTo("usage: submit.sh [--missing]\nstatus 2");
  }

  @Test
  void passesAnyIdToTheGraderUnchanged() throws Exception {
    List<String> ids = List.of("ada", "o'neil $(touch x) \"", "--plan", "refused", "once");
    cluster.write(ids);
    submit();
    for (int i = 0; i < ids.size(); i++) {
      String output = runElement("GRADE_BASE=1", "SLURM_ARRAY_TASK_ID=" + (i - 1));
      // A refused submission's job succeeds, but a killed job does not.
      assertThat(output).endsWith(ids.get(i).equals("once") ? "status 137" : "status 0");
    }
    assertThat(runElement("GRADE_BASE=3")).as("a job without an array").endsWith("status 0");
    List<String> calls = Files.readAllLines(cluster.out().resolve("calls"));
    assertThat(String.join("|", calls.subList(0, 12)))
        .isEqualTo(
            "run|--plan|%1$s/plan.json|--key|%1$s/plan.json.key|--out|%2$s|--isolation|box|--jobs|1|--only=ada"
                .formatted(folder, cluster.out()));
    assertThat(calls).contains("--only=o'neil $(touch x) \"", "--only=--plan");
    assertThat(folder.resolve("x")).doesNotExist();
  }
}
