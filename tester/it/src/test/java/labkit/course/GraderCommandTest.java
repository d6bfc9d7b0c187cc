package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import labkit.KitVersion;
import labkit.grader.GoldenEntries;
import org.apache.commons.lang3.ArrayUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Help texts and usage errors. */
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
class GraderCommandTest {

  private static final GoldenEntries WORDING = new GoldenEntries("grader-usage");

  @TempDir private Path folder;

  private static final List<String> COMMANDS =
      List.of(
          "plan check collect run points merge replay reveal diff export decide gradebook calibrate slurm export-autograder"
              .split(" "));

  private static String output(String... arguments) throws Exception {
    return GradeCommand.runInProcess(arguments).combined();
  }

  private static Stream<String> commands() throws Exception {
    return output()
        .lines()
        .dropWhile(line -> !line.equals("Commands:"))
        .skip(1)
        .takeWhile(line -> !line.isBlank())
        .map(line -> line.strip().replaceFirst(" .*", ""));
  }

  @Test
  void printsTheKitsVersion() throws Exception {
    assertThat(output("--version")).endsWith(" " + KitVersion.number() + "\nstatus 0");
  }

  @Test
  @Tag("golden")
  void listsOneCommandPerLine() throws Exception {
    assertThat(commands()).containsAll(COMMANDS).contains("help").hasSize(COMMANDS.size() + 1);
    assertThat(output("--help")).endsWith("status 0");
    WORDING.assertMatches("--help", output("--help"));
  }

  @ParameterizedTest
  @FieldSource("COMMANDS")
  @Tag("golden")
  void everyCommandDocumentsOptionsExampleAndExitStatus(String command) throws Exception {
    String help = output(command, "--help");

    assertThat(help)
        .contains("\nExample:\n", "  build/grade " + command + " ")
        .contains("\nExit status:\n", "  2   ")
        .endsWith("status 0");
    assertThat(help.lines().filter(line -> line.matches(" {2,6}(?:--?[a-z]|[A-Z])\\S*")))
        .as("words without a description")
        .isEmpty();
    assertThat(output("help", command)).isEqualTo(help);
    WORDING.assertMatches(command + " --help", help);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "run",
        "merge",
        "replay",
        "mrege out",
        "help mrege",
        "run --plam p",
        "plan x --seeds 0",
      })
  @Tag("golden")
  void reportsAUsageErrorInOneLine(String arguments) throws Exception {
    String output = output(arguments.split(" "));
    assertThat(output).endsWith("\nstatus 2").hasLineCount(2);
    WORDING.assertMatches(arguments, output);
  }

  @Test
  void listsTheValidLabsForAnUnknownOne() throws Exception {
    assertThat(output("plan", "x", "--labs", "55"))
        .containsSubsequence("55", "1, 2, 3, 4, ")
        .contains(", 2A, 2B, 3A, ")
        .endsWith("status 2");
  }

  @ParameterizedTest
  @CsvSource({
    "4, 4A 4B 4C",
    "'2', 2A 2B",
    "'2b,3A', 2B 3A",
    "'3B,3C', 3B 3C",
    "'3A,4', 3A 4A 4B 4C"
  })
  void aPlanCanHaveOneLabOrOnePart(String arguments, String parts) throws Exception {
    Path file = folder.resolve("plan.json");

    assertThat(output("plan", file.toString(), "--labs", arguments)).endsWith("status 0");

    assertThat(Files.readAllLines(file).stream().filter(line -> line.startsWith("      \"name\"")))
        .containsExactlyElementsOf(
            List.of(parts.split(" ")).stream().map("      \"name\": \"%s\","::formatted).toList());
    assertThat(output("plan", file.toString())).contains("--update").endsWith("status 2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --labs 4 --given     | "raft"
          --labs 5 --given=2,3 | "raft", "kvsrv"
          --labs 5 --given 4   | "rsm", "kvraft"
          """)
  void aPlanListsThePrecompiledPackages(String options, String packages) throws Exception {
    Path file = folder.resolve("plan.json");
    output(ArrayUtils.add(("plan " + options).split(" "), file.toString()));
    assertThat(Files.readString(file)).contains("\"given\": [" + packages + "]");
  }

  /** Instructors need the id to name a submission in the plan. */
  @Test
  @Tag("long")
  void checkShowsTheIdIfItDiffersFromTheName() throws Exception {
    for (String name : List.of("bob", "Lee, Ann")) {
      Files.createDirectory(folder.resolve(name));
    }
    assertThat(output("check", folder.toString(), "--isolation", "none"))
        .contains(folder + "/bob: ", "raft/NAME.java")
        .containsPattern("/Lee, Ann \\(Lee_Ann-[0-9a-f]{8}\\): .*raft/NAME.java");
  }

  /** The instructor's edited points are kept. */
  @Test
  @Tag("long")
  void updateTurnsATrialPlanIntoAFullOne() throws Exception {
    String file = folder.resolve("plan.json").toString();
    String whole = folder.resolve("whole.json").toString();
    output("plan", whole, "--labs", "4");
    output("plan", file, "--labs", "4", "--seeds", "1");
    String points = "\"TestBasic4A\", \"points\": ";
    for (String edited : List.of(file, whole)) {
      String text = Files.readString(Path.of(edited));
      Files.writeString(Path.of(edited), text.replace(points + 2, points + 7));
    }

    assertThat(output("plan", file, "--update")).endsWith("status 0");

    assertThat(Path.of(file))
        .hasSameTextualContentAs(Path.of(whole))
        .content()
        .contains(points + 7);
    assertThat(output("plan", file, "--update", "--labs", "3"))
        .contains("--update", "--labs")
        .endsWith("status 2");
    assertThat(output("plan", folder.resolve("none.json").toString(), "--update"))
        .contains("none.json")
        .endsWith("status 2");
  }
}
