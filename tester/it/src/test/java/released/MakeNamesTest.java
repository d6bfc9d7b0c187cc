package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import labkit.runner.ChildProcess;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Make still has the targets and variables that the last release gave its users. */
class MakeNamesTest {

  @Test
  void everyReleasedNameIsKnownOrHasAStepInTheChangelog() throws Exception {
    List<String> released = Files.readAllLines(MakeNames.RELEASED);

    assertThat(released).contains("rsm1", "SEED=");
    Set<String> current = MakeNames.current();
    assertThat(released).allMatch(name -> current.contains(name) || Changelog.mentions(name));
  }

  @Test
  void aReleasePromisesNewNamesExceptThoseForContributors(@TempDir Path folder) throws Exception {
    Path addition = folder.resolve("new.mk");
    Files.writeString(
        addition,
        """
        INSTRUCTOR_TARGETS += new-report
        INSTRUCTOR_VARIABLES += NEW_PLAN
        CONTRIBUTOR_VARIABLES += NEW_SHARD
        new-report new-soak: tools
        """);

    assertThat(MakeNames.forUsers(addition))
        .contains("new-report", "NEW_PLAN=", "rsm1")
        .doesNotContain("new-soak", "NEW_SHARD=");
  }

  /** If a phony target has lost its rule, make does nothing and succeeds. */
  @Test
  void everyTargetHasARecipeOrAPrerequisite() throws Exception {
    String database = ShellCommand.run("make -pqr help").text();
    Pattern emptyRule = Pattern.compile("(?m)^([a-z][a-z0-9-]*):\n(?:#.*\n)*+\n");

    assertThat(emptyRule.matcher(database).results().map(rule -> rule.group(1))).isEmpty();
  }

  @Test
  void everyVariableOfTheKitsTargetsIsStillRead() throws Exception {
    StringBuilder readers =
        new StringBuilder(
            Files.readString(
                Path.of("tester/grading/src/main/java/labkit/course/MakeVariables.java")));
    for (Path makefile : ChildProcess.MAKEFILES) {
      readers.append(Files.readString(makefile));
    }

    assertThat(MakeNames.expand("$(OWN)"))
        .filteredOn(
            name -> !Pattern.compile("(\\$[({$]|\")" + name + "\\b").matcher(readers).find())
        .isEmpty();
  }
}
