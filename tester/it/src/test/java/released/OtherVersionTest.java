package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import labkit.KitVersion;
import labkit.course.GradeCommand;
import labkit.course.GradeCommand.Output;
import labkit.files.FileTree;
import labkit.grader.ResultsFolder;
import labkit.grader.ResultsFolder.Metadata;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import ownlab.KitCopy;

/**
 * What an instructor can do with a course that version 1.7.0 has graded. In its finished folder,
 * ada passed the audit, bob has a decision, cy failed the audit, dee has a waiver, eve's code does
 * not compile, and fay earned partial credit. The other folder's grader was killed.
 */
@Tag("long")
class OtherVersionTest {

  private static final String COMMIT = "check out commit 9fb1d86fe";

  @TempDir private Path course;

  @BeforeEach
  void copyTheCourse() throws IOException {
    FileTree.copy(Release.named("9fb1d86").folder(), course);
    Files.writeString(
        FileTree.withParents(course.resolve("class/ada/rsm/Rsm.java")), "class Rsm {}");
  }

  /** A word that starts with a slash is a path in the course's folder. */
  private Output grade(String command) throws Exception {
    return GradeCommand.runInProcess(
        Arrays.stream(command.split(" "))
            .map(word -> word.startsWith("/") ? course + word : word)
            .toArray(String[]::new));
  }

  private SubmissionResult result(String row) throws IOException {
    return SubmissionResult.read(course.resolve(row));
  }

  private Map<Path, Integer> contents() throws IOException {
    Map<Path, Integer> hashes = new TreeMap<>();
    for (Path file : FileTree.files(course)) {
      hashes.put(file, Arrays.hashCode(Files.readAllBytes(file)));
    }
    // Reading a key or taking a lock hides its file from git.
    hashes.keySet().removeIf(file -> file.endsWith(".gitignore") || file.endsWith(".locks/.all"));
    return hashes;
  }

  private void assertRefused(String command, String... advice) throws Exception {
    Map<Path, Integer> before = contents();

    Output output = grade(command);

    assertThat(output.err()).hasLineCount(1).contains(advice);
    assertThat(output.status()).isEqualTo(2);
    assertThat(contents()).isEqualTo(before);
  }

  private void edit(String file, String text, String replacement) throws IOException {
    edit(course.resolve(file), text, replacement);
  }

  private static void edit(Path file, String text, String replacement) throws IOException {
    assertThat(file).content().contains(text);
    Files.writeString(file, Files.readString(file).replace(text, replacement));
  }

  // ---- The plan

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run --submissions /class --out /new",
        "run --submissions /class --out /marks",
        "slurm --submissions /class --out /new",
        "check /class",
        "calibrate",
        "export-autograder gradescope /upload --key /plan.key"
      })
  void itsPlanIsRefusedWithBothWaysForward(String command) throws Exception {
    assertRefused(command + " --plan /plans/changes.json", "1.7.0", COMMIT, "plan --update");
  }

  @Test
  void itsPlanBuildsNoHandout() throws Exception {
    ShellCommand.Result output =
        ShellCommand.run(
            "make -s handout PARTS=4 PLAN='%1$s/plans/changes.json' OUT='%1$s/handout'"
                .formatted(course));

    assertThat(output.text()).contains(COMMIT, "plan --update");
    assertThat(output.status()).isNotZero();
    assertThat(course.resolve("handout/raft-labs")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "'\"rules\": \"99.1.0\",', check out version 99.1.0",
    "'', names no version",
    "'\"rules\": \"1.2.0\",', " + COMMIT
  })
  void theVersionIsCheckedBeforeTheNamesOfTheTests(String version, String advice) throws Exception {
    Files.writeString(
        course.resolve("plan.json"),
        """
        {%s "name": "lab4", "parts": [{"name": "4A", "tests": [{"name": "TestGone4A", "points": 1}]}]}
        """
            .formatted(version));

    assertRefused("check /class --plan /plan.json", advice, "plan --update");
  }

  @Test
  void anUpdatedPlanKeepsItsChangesButNeedsANewFolder() throws Exception {
    Output update = grade("plan --update /plans/changes.json");

    assertThat(update.out()).contains("1.7.0", KitVersion.ofTests());
    assertThat(course.resolve("plans/changes.json"))
        .content()
        .contains("DEPOSED_SUBMIT", "withheld");
    assertThat(course.resolve("plans/changes.json.bak")).content().contains("1.7.0");
    for (String command :
        List.of(
            "run --out /marks", "run --out /half-graded --only ada", "slurm --out /half-graded")) {
      assertRefused(
          command + " --submissions /class --plan /plans/changes.json --key /plan.key",
          COMMIT,
          "new folder");
    }
  }

  // ---- The results

  @ParameterizedTest
  @ValueSource(
      strings = {
        "reveal /marks --key /plan.key",
        "replay /marks fay TestLeaderPartition4A 1 --key /plan.key",
        "replay /marks fay TestBasic4A --timeline"
      })
  void itsRunsCannotBeRepeatedHere(String command) throws Exception {
    assertRefused(command, COMMIT);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "marks/ada",
        "marks/cy",
        "marks/dee",
        "marks/eve",
        "marks/fay",
        "half-graded/cy",
        "half-graded/dee"
      })
  void aDecisionCanBeMadeAndWithdrawn(String row) throws Exception {
    String decide = "decide /" + row.replace('/', ' ');
    SubmissionResult before = result(row);

    assertThat(grade(decide + " 7.25 Reviewed.").status()).isZero();
    assertThat(result(row).points()).hasValue(7.25);
    assertThat(course.resolve(row).resolveSibling("grades.csv")).content().contains(",7.25,");

    assertThat(grade(decide + " --remove").status()).isZero();
    assertThat(result(row))
        .usingRecursiveComparison()
        .ignoringFields(before.status() == Status.INCOMPLETE ? "why" : "none")
        .isEqualTo(before);
  }

  @Test
  void itsOwnDecisionCanBeWithdrawn() throws Exception {
    grade("decide /marks bob --remove");

    assertThat(result("marks/bob").withoutCost())
        .isEqualTo(result("half-graded/bob").withoutCost());
  }

  @Test
  void aHalfGradedFolderKeepsWhatWasFinished() throws Exception {
    Output output = grade("merge /half-graded");

    assertThat(output.status()).isEqualTo(3);
    assertThat(output.err()).contains("dee: this kit cannot finish", COMMIT);
    assertThat(course.resolve("half-graded/grades.csv"))
        .content()
        .contains("ada,GRADED,8.0,", "bob,GRADED,0.0,", "cy,INCOMPLETE,,", "dee,INCOMPLETE,,");
    assertThat(course.resolve("half-graded/report.html")).content().contains(COMMIT);
  }

  @ParameterizedTest
  @CsvSource({"'\"points\": 2', '\"points\": 3'", "'\"dee\"', '\"fay\"'"})
  void anEditToItsPlanIsRefusedRatherThanIgnored(String text, String replacement) throws Exception {
    edit("marks/plan.json", text, replacement);

    assertRefused("merge /marks", "has changed", COMMIT);
  }

  @Test
  void aLostResultIsNotRecomputedByOtherRules() throws Exception {
    Files.delete(course.resolve("marks/fay/result.json"));

    assertRefused("decide /marks fay 1 Reviewed.", "result.json", COMMIT);
    Output merge = grade("merge /marks");
    assertThat(merge.err()).contains("fay has no readable result.json");
    assertThat(merge.status()).isEqualTo(3);
  }

  @Test
  void aRowCopiedIntoThisVersionsFolderIsNeitherCountedNorReplaced() throws Exception {
    ResultsFolder current = new ResultsFolder(course.resolve("new"));
    FileTree.copy(course.resolve("marks/ada"), current.submissionFolder("ada"));
    grade("plan --update /plans/changes.json");
    Files.copy(course.resolve("plans/changes.json"), current.planFile());
    current.writeMetadata(new Metadata("kit", "key"));

    assertRefused("merge /new", "ada was graded with version 1.7.0");
    assertRefused(
        "run --submissions /class --plan /plans/changes.json --out /new", "move that folder out");
    assertRefused("export csv /new", "move that folder out");
  }

  @Test
  void aRowFromThisVersionCannotJoinItsFolder() throws Exception {
    edit("marks/fay/result.json", "1.7.0", KitVersion.number());

    assertRefused("merge /marks", "fay was graded with version " + KitVersion.number());
    assertRefused("decide /marks fay 1 Reviewed.", "move that folder out");
  }

  /** One of the renamed tests is also the audit's probe, and the other is withheld. */
  @Test
  void itsResultsOutliveARenamedTest(@TempDir Path folder) throws Exception {
    KitCopy _ = KitCopy.create(folder);
    edit(folder.resolve("src/test/java/rsm/RsmTest.java"), "TestRestartReplay4A", "TestReplay4A");
    edit(folder.resolve("src/test/java/rsm/ContractRsmTest.java"), "LostPlace4A", "LostIndex4A");
    Path marks = course.resolve("marks");
    String grades = Files.readString(marks.resolve("grades.csv"));
    Files.delete(marks.resolve("grades.csv"));
    Path roster = Files.writeString(course.resolve("roster.csv"), "ID\nada\nfay\n");

    ProcessBuilder commands =
        GradeCommand.process(EndOfSemester.class, marks.toString(), roster.toString());
    Output output = GradeCommand.run(commands.directory(folder.toFile()), folder);

    assertThat(output.out() + output.err())
        .contains("fay\tgraded\t5 of 8", "4 graded;")
        .doesNotContain("custom");
    assertThat(marks.resolve("grades.csv")).hasContent(grades);
    assertThat(marks.resolve("fay/feedback/index.html"))
        .content()
        .doesNotContain("not implemented");
    assertThat(FileTree.entries(course))
        .filteredOn(file -> file.toString().endsWith(".csv") && !file.equals(roster))
        .anySatisfy(file -> assertThat(file).content().contains("fay,3.6"));
  }

  /** Runs several commands in one JVM, with the kit in its working directory. */
  static final class EndOfSemester {
    private EndOfSemester() {}

    public static void main(String[] arguments) throws Exception {
      String marks = arguments[0];
      assertThat(run("export", "csv", marks)).isZero();
      assertThat(run("export", "gradescope", marks)).isZero();
      assertThat(run("decide", marks, "fay", "5", "Reviewed.")).isZero();
      assertThat(run("decide", marks, "fay", "--remove")).isZero();
      run("gradebook", marks, arguments[1]);
      System.exit(run("merge", marks));
    }

    private static int run(String... arguments) throws Exception {
      Output output = GradeCommand.runInProcess(arguments);
      System.out.print(output.out() + output.err());
      return output.status();
    }
  }
}
