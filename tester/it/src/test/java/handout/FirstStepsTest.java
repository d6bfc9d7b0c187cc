package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.Sampled;
import labkit.runner.ShellCommand;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import ownlab.KitCopy;

/** Runs a newcomer's first commands exactly as the READMEs give them. */
@Tag("long")
@Tag("concurrent")
class FirstStepsTest {

  private static final Path README = Path.of("README.md");

  /** A zone in which no machine that builds the shared handouts is likely to be. */
  private static final String OTHER_TIME_ZONE = "TZ=Pacific/Chatham";

  @Test
  void theDemoPrintsWhatTheReadmeShows() throws IOException {
    Transcript demo = Transcript.readAll(README).getFirst();

    HandoutCopy.Output printed = HandoutCopy.run(Path.of(""), "COLUMNS=110 " + demo.command());

    assertThat(demo.matches(printed.out())).as(printed.text()).isTrue();
    assertThat(printed.status()).isZero();
  }

  @Test
  void theReadmeLeadsToAFailingTestAndNeverErasesTheWork(@TempDir Path parent)
      throws IOException, InterruptedException {
    List<String> commands =
        firstCodeBlock(StringUtils.substringAfter(Files.readString(README), "## Do Lab 4"));
    KitCopy checkout = KitCopy.create(Files.createDirectory(parent.resolve("raft-labs")));

    ShellCommand.Result first =
        checkout.run("export J=1 %s; %s".formatted(OTHER_TIME_ZONE, String.join(" && ", commands)));
    assertThat(commands).hasSize(3);
    assertThat(first.text())
        .containsSubsequence(commands.get(1), "Done(not executed)", "Next: TestBasic4A fails");

    assertThat(Files.mismatch(parent.resolve("lab4/raft-labs.zip"), HandoutCopy.shared("4").zip()))
        .as("the zip is reproducible, including its compiled Raft")
        .isEqualTo(-1);
    // Running the tests does not count as a change.
    assertThat(checkout.run(commands.getFirst()).status()).isZero();

    Path rsm = parent.resolve("lab4/raft-labs/src/main/java/rsm/Rsm.java");
    Files.writeString(rsm, "// my work");
    assertThat(checkout.run(commands.getFirst()).status()).isNotZero();
    assertThat(rsm).hasContent("// my work");

    // Cleaning works even if the kit does not build.
    Files.writeString(checkout.folder().resolve("src/main/java/raft/Persister.java"), "broken");
    assertThat(checkout.run("make clean").status()).isZero();
    assertThat(checkout.folder().resolve("target")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource({
    "4, TestBasic4A",
    "3 4, TestInitialElection3A",
    "2, TestReliablePut",
    "1, TestWc",
    "5, TestInitQuery5A",
    "6, TestBasic4A"
  })
  @Sampled("] (parts=)?4,")
  void theFirstTestFailsAsDocumented(String parts, String test) throws IOException {
    HandoutCopy handout =
        HandoutCopy.shared(parts).copy("first-steps-" + parts.replace(" ", "")).withJvmCaches();
    String readme = Files.readString(handout.folder().resolve("README.md"));
    String command = firstCodeBlock(readme).getFirst();
    String failure = StringUtils.substringBetween(readme, "fails with `", "`");

    assertThat(String.join("\n", handout.run(command).out()))
        .containsSubsequence(failure, "--- FAIL: " + test);
    assertThat(Files.readAllLines(handout.folder().resolve("docs/students/getting-started.md")))
        .filteredOn(line -> line.startsWith("| [Lab "))
        .hasSameSizeAs(parts.split(" ", -1));
  }

  private static List<String> firstCodeBlock(String markdown) {
    return StringUtils.substringBetween(markdown, "```\n", "```").lines().toList();
  }
}
