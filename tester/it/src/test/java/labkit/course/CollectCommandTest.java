package labkit.course;

import static labkit.course.ScriptedUploads.BUGGY;
import static labkit.course.ScriptedUploads.CORRECT;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.course.GradeCommand.Output;
import labkit.course.git.Collector;
import labkit.course.git.Collector.Limits;
import labkit.course.git.RepositoryRoster;
import labkit.files.FileTree;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.SubmissionResult.Status;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Collects a class from real repositories. All their commits are dated in January 2020. */
@Tag("long")
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
class CollectCommandTest extends GradingTestBase {

  private static final String DEADLINE = "2020-01-10T23:59Z";

  @BeforeEach
  void pushInTime() throws Exception {
    machine = ScriptedUploads.newMachine();
    commit("ada", BUGGY, 9);
  }

  /** Returns the commit's ID. */
  private String commit(String id, String quality, int day) throws Exception {
    ScriptedUploads.write(folder.resolve(id + "/src/main"), "java", quality, day);
    return git(id, day, "git init -q; git add -A; git commit -qm work; git rev-parse HEAD");
  }

  private String git(String id, int day, String script) throws Exception {
    Map<String, String> environment = new HashMap<>(Map.of("HOME", folder.toString()));
    for (String role : List.of("GIT_AUTHOR_", "GIT_COMMITTER_")) {
      environment.put(role + "NAME", id);
      environment.put(role + "EMAIL", id + "@example.org");
      environment.put(role + "DATE", "2020-01-%02dT12:00:00Z".formatted(day));
    }
    String output =
        GradeCommand.shell(
            environment, "sh", "-ec", "cd \"$0\"; " + script, folder.resolve(id).toString());
    assertThat(output).endsWith("status 0");
    return output.lines().toList().reversed().get(1);
  }

  private Output collect(String csv) throws Exception {
    Path roster = Files.writeString(folder.resolve("roster.csv"), csv.replace('|', '\n'));
    return grade(
        "collect",
        folder.resolve("plan.json").toString(),
        roster.toString(),
        "--deadline",
        DEADLINE,
        "--out=" + out);
  }

  private double pointsOf(String id) throws Exception {
    grade("run", "--out=" + out, "--public-seeds=0");
    return result(id).points().orElse(-1);
  }

  @Test
  void aLateCommitCountsOnlyWithAnExtension() throws Exception {
    String late = commit("ada", CORRECT, 12);
    commit("ada", BUGGY, 20);
    assertThat(collect("ID,Repository|ada,ada").status()).isZero();
    assertThat(pointsOf("ada")).isZero();

    assertThat(collect("ID,Repository,Extension|ada,ada,2020-01-13 12:00").status()).isZero();
    assertThat(pointsOf("ada")).isEqualTo(10);
    assertThat(out.resolve("commits.csv")).content().contains("ada," + late, "DATE_ONLY");
    assertThat(out.resolve("ada/feedback/index.html")).content().contains(late.substring(0, 10));

    collect("ID,Repository,Extension|ada,ada,");
    assertThat(pointsOf("ada")).isEqualTo(10);
    collect("ID,Repository,Extension|ada,ada,none");
    assertThat(pointsOf("ada")).isZero();
  }

  @Test
  void anExtensionNeverShortensTheTime() throws Exception {
    commit("ada", CORRECT, 10);

    assertThat(collect("ID,Repository,Extension|ada,ada,2020-01-09T23:59Z").out())
        .contains("ada: the extension has no effect");
    assertThat(pointsOf("ada")).isEqualTo(10);
  }

  @Test
  void anOutdatedRosterUndoesNoExtension() throws Exception {
    commit("ada", CORRECT, 11);
    collect("ID,Repository,Extension|ada,ada,none");
    collect("ID,Repository,Extension|ada,ada,2020-01-12T23:59Z");

    assertThat(collect("ID,Repository,Extension|ada,ada,none").status()).isOne();
    assertThat(pointsOf("ada")).isEqualTo(10);
  }

  @Test
  void aBackdatedCommitIsFlaggedAndCountsOnlyIfStaffChooseIt() throws Exception {
    collect("ID,Repository|ada,ada");
    String backdated = commit("ada", CORRECT, 10);

    assertThat(collect("ID,Repository|ada,ada").combined())
        .contains("with an earlier date")
        .endsWith("status 1");
    assertThat(pointsOf("ada")).isZero();
    assertThat(out.resolve("report.html")).content().contains("Pushed late with an earlier date");

    collect("ID,Repository,Commit|ada,ada," + backdated.substring(0, 7));
    assertThat(pointsOf("ada")).isEqualTo(10);
  }

  @Test
  void aRepositoryThatIsMissingOrEmptyNeedsReviewAndOneThatVanishesDoesNot() throws Exception {
    Files.createDirectory(folder.resolve("cy"));
    git("cy", 1, "git init -q; echo");
    String roster = "ID,Repository|ada,ada|bob,bob|cy,cy|dee,";
    assertThat(collect(roster).status()).isOne();
    FileTree.delete(folder.resolve("ada"));
    assertThat(collect(roster).out()).contains("ada: cannot read the repository, but");

    pointsOf("ada");
    assertThat(out.resolve("grades.csv"))
        .content()
        .contains("ada,GRADED,0.0", "bob,REVIEW,,", "cy,REVIEW,,", "dee,REVIEW,,");
  }

  @Test
  void anUploadBesideARepositoryNeedsAChoice() throws Exception {
    collect("ID,Repository|ada,ada");
    ScriptedUploads.write(submissions, "ada", CORRECT, 0);
    run();
    assertThat(result("ada").status()).isEqualTo(Status.REVIEW);

    run("--only=ada", "--replace");
    collect("ID,Repository|ada,ada");
    assertThat(pointsOf("ada")).isEqualTo(10);
  }

  @Test
  void runsNothingAndFollowsNoLinkInARepository() throws Exception {
    commit("bob", CORRECT, 1);
    git(
        "bob",
        2,
        "ln -s ../../../../../plan.json src/main/java/raft/Plan.java; git add -A; git commit -m link");
    Path trace = folder.resolve("ran");

    collect("ID,Repository|bob,bob|cy,ext::touch %s|dee,--upload-pack=touch %1$s".formatted(trace));

    assertThat(trace).doesNotExist();
    assertThat(result("bob").why().getFirst()).contains("contains a link");
    assertThat(List.of(result("cy").status(), result("dee").status())).containsOnly(Status.REVIEW);
  }

  @Test
  void aCommitWithTooManyFilesNeedsReview() throws Exception {
    // Each tree lists the one before it ten times, so a few objects stand for a million files.
    git(
        "ada",
        10,
        """
        entry="100644 blob $(echo text | git hash-object -w --stdin)"
        for level in 1 2 3 4 5 6; do
          tree=$(for name in 0 1 2 3 4 5 6 7 8 9; do printf '%s\\t%s\\n' "$entry" $name; done | git mktree)
          entry="040000 tree $tree"
        done
        git update-ref HEAD "$(git commit-tree -m many "$tree")"; echo
        """);

    assertThat(collect("ID,Repository|ada,ada").out()).contains("too large to read");
    assertThat(result("ada").status()).isEqualTo(Status.REVIEW);
  }

  @Test
  void givesUpOnAServerThatNeverAnswers() throws Exception {
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      Path file =
          Files.writeString(
              folder.resolve("roster.csv"),
              "ID,Repository\nbob,git://127.0.0.1:%d/labs\n".formatted(silent.getLocalPort()));
      ZonedDateTime deadline = ZonedDateTime.parse(DEADLINE);
      RepositoryRoster roster = RepositoryRoster.read(file, null, deadline);
      Plan plan = PlanFile.readUnchecked(folder.resolve("plan.json"));
      Limits limits = new Limits(Duration.ofSeconds(1), Duration.ofSeconds(1));
      Collector collector =
          new Collector(new ResultsFolder(out), plan, Set.of("raft"), folder, limits);
      collector.enter(roster, deadline, /* mayGoBack= */ false, (_, _) -> {});

      assertThat(collector.collect(roster))
          .containsExactly(Map.entry("bob", "git did not finish in 1 s"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "ID,Link|ada,ada",
        "ID,Repository|ada,ada|ADA,ada",
        "ID,Repository,Extension|ada,ada,2 days",
        "ID,Repository,Extended until|ada,ada,2020-01-13T12:00",
        "ID,Repository,Commit|ada,ada,main"
      })
  void anInvalidRosterChangesNothing(String csv) throws Exception {
    Output output = collect(csv);
    assertThat(output.status()).isEqualTo(2);
    assertThat(output.err()).hasLineCount(1).contains("roster.csv");
    assertThat(out).doesNotExist();
  }
}
