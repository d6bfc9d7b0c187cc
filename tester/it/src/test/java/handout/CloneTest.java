package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A handout that was committed, and the workflow that GitHub runs in a clone of it. */
class CloneTest {

  private static final Pattern STEP = Pattern.compile("(?m)^ +- run: (.*)$");

  /** What templates for Java, Gradle, Maven and Python ignore, and lists of one's own. */
  private static final String IGNORED =
      "build/\n**/build/\nlib/\nbin/\n*.jar\n*.class\n*.log\n.vscode/\n.*\ndocs/\n/lab\n";

  private static Repository clone;

  @BeforeAll
  static void isCommittedWhereMuchIsIgnored() {
    Repository course = Repository.whole().copy("course");
    String git =
        "git -c user.name=ada -c user.email=ada@example.org -c core.excludesFile=../ignored";
    Repository.Printed committed =
        course.type(
            "printf '%s' >../ignored && cp ../ignored ../.gitignore && git init -q .. && "
                    .formatted(IGNORED)
                + git
                + " add . && "
                + git
                + " commit -qm Labs && rm -rf ../../clone && git clone -q .. ../../clone");
    assertThat(committed.status()).as(committed.err()).isZero();
    clone = Repository.at("clone");
  }

  @Test
  void hasAllFiles() {
    assertThat(clone.files()).containsAll(Repository.whole().files());
  }

  @Test
  @Tag("long")
  void isRedForWhatAGraderRefuses() throws IOException {
    Path file = clone.folder().resolve("src/main/java/raft/Stops.java");
    Files.writeString(file, "package raft; class Stops { void now() { System.exit(0); } }");
    Repository.Printed printed = clone.type(steps().getFirst());
    Files.delete(file);
    assertThat(printed.status()).isEqualTo(1);
    assertThat(printed.out() + printed.err()).contains("raft/Stops.java:1: java.lang.System.exit ");
  }

  @Tag("long")
  @Test
  void isGreenWhenAllIsSolved() throws IOException {
    clone.withReference();
    for (String step : steps()) {
      assertThat(clone.type("SOME_SEEDS=1 " + step).status()).as(step).isZero();
    }
  }

  private static List<String> steps() throws IOException {
    return STEP.matcher(Files.readString(clone.folder().resolve(".github/workflows/ci.yml")))
        .results()
        .map((MatchResult step) -> step.group(1))
        .toList();
  }
}
