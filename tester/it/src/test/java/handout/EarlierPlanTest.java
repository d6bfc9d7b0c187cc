package handout;

import static org.assertj.core.api.Assertions.assertThat;

import handout.HandoutCopy.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A handout grades and replays with the tests of its plan's rules. */
@Tag("long")
@Tag("concurrent")
class EarlierPlanTest {

  /** Version 1.4.0 added the first test, and made the second start its commands more slowly. */
  private static final String PLAN =
      """
      {"name": "earlier", "seeds": 1, "isolation": "none", "audit": "none", "rules": "1.3.0", "parts": [
        {"name": "3A", "tests": [{"name": "TestContractOutage3A", "points": 1}]},
        {"name": "3B", "tests": [{"name": "TestTortureLag3B", "points": 1}]}]}
      """;

  private static final String APPEND = "log.append(new LogEntry(currentTerm, command));";
  private static final String FAILURE = "too many at once";

  @Test
  void runsANewTestAndReplaysAFailureThatOnlyTheEarlierTestCauses() throws IOException {
    HandoutCopy handout = HandoutCopy.shared().copy("earlier-plan").withJvmCaches().withReference();
    Files.writeString(handout.folder().resolve("build/plan.json"), PLAN);
    edit(
        handout.folder().resolve("src/main/java/raft/Raft.java"),
        APPEND,
        "if (log.lastIndex() - commitIndex > 200) { throw new IllegalStateException(\"%s\"); } %s"
            .formatted(FAILURE, APPEND));

    String graded = StringUtils.normalizeSpace(handout.run("./lab J=1 grade").text());

    assertThat(graded).contains("3A PASS 1 of 1", "3B FAIL 0 of 1", FAILURE);
    String replay = graded.replaceFirst(".*replay: (\\./lab RULES=1.3.0 .*? torture\\d?) .*", "$1");
    assertThat(replay).startsWith("./lab");
    assertThat(handout.run(replay).text())
        .contains(FAILURE, "RULES=1.3.0 runs earlier versions of some tests");
    assertThat(handout.run(replay.replace("RULES=1.3.0 ", "")).status()).isZero();

    edit(
        handout.folder().resolve("src/test/java/raft/TortureNumbersTest.java"),
        "fillLog(MANY_ENTRIES)",
        "fillLog(100)");
    Output edited = handout.run(replay.replace("RULES=1.3.0 ", "-rules 1.3.0 "));
    assertThat(edited.status()).as(edited.text()).isZero();
    assertThat(edited.err()).contains("TortureNumbersTest.java, because that code has been edited");
  }

  private static void edit(Path file, String text, String replacement) throws IOException {
    assertThat(file).content().contains(text);
    Files.writeString(file, Files.readString(file).replace(text, replacement));
  }
}
