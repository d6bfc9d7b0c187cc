package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import labkit.ProjectLayout;
import labkit.files.GeneratedFolder;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commits and clones a handout, then runs the steps of its GitHub workflow in the clone. */
@Tag("long")
@Tag("concurrent")
class CloneTest {

  private static final Pattern STEP = Pattern.compile("(?m)^ +- run: (.*)$");

  /** Patterns from the usual Java, Gradle, Maven and Python .gitignore files, and a few others. */
  private static final String IGNORE_PATTERNS =
      "build/\n**/build/\nlib/\nbin/\n*.jar\n*.class\n*.log\n.vscode/\n.*\ndocs/\n/lab\n";

  private static HandoutCopy clone;

  @BeforeAll
  static void commitAndCloneWithIgnoreRules() {
    HandoutCopy course = HandoutCopy.shared().copy("course");
    String git =
        "git -c user.name=ada -c user.email=ada@example.org -c core.excludesFile=../ignored";
    course.run("mkdir src/.private && echo TOKEN=secret | tee .env build/.env src/.private/key");
    HandoutCopy.Output committed =
        course.run(
            "printf '%s' >../ignored && cp ../ignored ../.gitignore && git init -q .. && "
                    .formatted(IGNORE_PATTERNS)
                + git
                + " add . && "
                + git
                + " commit -qm Labs && rm -rf ../../clone && git clone -q .. ../../clone");
    assertThat(committed.status()).as(committed.err()).isZero();
    clone = HandoutCopy.at("clone").withJvmCaches();
  }

  @Test
  void cloneHasEveryFile() {
    // The checksums only tell `make handout` whether it may replace the original folder.
    assertThat(HandoutCopy.shared().files())
        .filteredOn(file -> !file.endsWith(GeneratedFolder.CHECKSUMS))
        .isNotEmpty()
        .isSubsetOf(clone.files());
  }

  @Test
  void aFileThatTheStudentIgnoresStaysOut() {
    assertThat(clone.files()).noneMatch(file -> file.endsWith(".env") || file.endsWith("key"));
  }

  @Test
  void workflowFailsOnCodeThatTheGraderRefuses() throws IOException {
    Path file = clone.folder().resolve("src/main/java/raft/Stops.java");
    Files.writeString(file, "package raft; class Stops { void now() { System.exit(0); } }");
    HandoutCopy.Output output = clone.run(workflowSteps().getFirst());
    Files.delete(file);
    assertThat(output.status()).isEqualTo(1);
    assertThat(output.out() + output.err()).contains("raft/Stops.java:1: java.lang.System.exit ");
  }

  @Test
  void workflowPassesOnTheReferenceWhateverTheStudentsOwnTestsDo() throws IOException {
    clone
        .withReference()
        .withQuickPlan(256) // the semester has a full grade
        .withTest("rsm/BrokenTest.java", "package rsm; class BrokenTest { Missing it; }");
    for (String step : workflowSteps()) {
      HandoutCopy.Output output = clone.run(step);
      assertThat(output.status()).as("%s%n%s", step, output.text()).isZero();
      assertThat(output.text()).doesNotContain("BrokenTest");
    }
  }

  /** A class shares its free minutes, and GitHub charges more for other systems. */
  @Test
  void workflowRunsOnlyOnRequestAndOnLinuxAndKeepsTheTimeline() {
    assertThat(clone.folder().resolve(".github/workflows/ci.yml"))
        .content()
        .contains("\non: workflow_dispatch\n", "cancel-in-progress: true", "runs-on: ubuntu-")
        .contains("path: " + ProjectLayout.CURRENT.timelines())
        .doesNotContain("macos-", "windows-");
  }

  private static List<String> workflowSteps() throws IOException {
    return STEP.matcher(Files.readString(clone.folder().resolve(".github/workflows/ci.yml")))
        .results()
        .map((MatchResult step) -> step.group(1))
        .toList();
  }
}
