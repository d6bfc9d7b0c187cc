package architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A huge message from one of the kit's tests neither stalls the build nor floods its log. */
class HugeOutputTest {

  private static final int HUGE = 3_000_000;
  private static final int MAX_PRINTED = 20_000;
  private static final String ESCAPE = "\033";
  private static final String NEXT_FAILURE = "[ERROR] SecondTest.fails:7 expected 1";

  /** Ends a filter that takes quadratic time. Unlike a timeout, it ignores the machine's load. */
  private static final String CPU_LIMIT = "ulimit -t 30; ";

  @TempDir private Path folder;

  @ParameterizedTest(name = "{index}")
  @ValueSource(strings = {ESCAPE + "[1;31mred" + ESCAPE + "[0m ", "<p>"})
  void truncatesALongLine(String text) throws Exception {
    assertThat(showFailure(text.repeat(HUGE / text.length())))
        .endsWith(" [line truncated]\n" + NEXT_FAILURE + "\n")
        .doesNotContain(ESCAPE);
  }

  /** Half of a character would make the log invalid UTF-8, which some versions of sed reject. */
  @ParameterizedTest
  @ValueSource(strings = {"", "a", "ab"})
  void truncatesBetweenCharacters(String padding) throws Exception {
    assertThat(showFailure(padding + "é ".repeat(MAX_PRINTED)))
        .containsPattern("é +\\[line truncated]");
  }

  @Test
  void truncatesAMessageOfManyLines() throws Exception {
    assertThat(showFailure("\n<p>".repeat(MAX_PRINTED)))
        .endsWith("<p>\n[message truncated]\n" + NEXT_FAILURE + "\n");
  }

  @Test
  void truncatesAReasonForSkipping() throws Exception {
    Files.copy(Path.of("tester/tools/test-results"), folder.resolve("test-results"));
    Files.writeString(
        FileTree.withParents(folder.resolve("target/surefire-reports/TEST-a.FirstTest.xml")),
        "<testcase/>\n<testcase>\n<skipped message=\"" + "x".repeat(HUGE) + "\"/>\n");

    String printed = ShellCommand.runIn(folder, CPU_LIMIT + "sh test-results 0").text();

    assertThat(printed.length()).isLessThan(MAX_PRINTED);
    assertThat(printed).startsWith("note: 1 skipped: xxx").contains("the kit's own tests: 1");
  }

  /** Returns what {@code build/kit} prints if Maven reports this failure, and then another. */
  private String showFailure(String message) throws Exception {
    Files.writeString(
        folder.resolve("output"), "[ERROR] FirstTest.fails:3 " + message + "\n" + NEXT_FAILURE);
    Path maven = Files.writeString(folder.resolve("maven"), "cat \"$(dirname \"$0\")/output\"");

    String printed =
        ShellCommand.run(CPU_LIMIT + "MVN='sh %s' sh build/kit maven".formatted(maven)).text();

    assertThat(printed.length()).isLessThan(MAX_PRINTED);
    assertThat(printed).startsWith("[ERROR] FirstTest.fails:3 ");
    return printed;
  }
}
