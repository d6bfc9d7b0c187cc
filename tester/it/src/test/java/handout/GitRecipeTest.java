package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the git commands of the students' manual against two bare repositories. The course's accepts
 * any push, as it would if the instructor had given the class write access by mistake.
 */
@Tag("long")
class GitRecipeTest {

  private static final Path PAGE = Path.of("docs", "students", "getting-started.md");
  private static final Pattern CODE_BLOCK = Pattern.compile("(?s)```\n(.*?)```");
  private static final String GIT_SETTINGS =
      "export GIT_CONFIG_GLOBAL=/dev/null GIT_AUTHOR_NAME=Ada GIT_AUTHOR_EMAIL=ada@example.org"
          + " GIT_COMMITTER_NAME=Ada GIT_COMMITTER_EMAIL=ada@example.org GIT_EDITOR=true; ";

  /** What version 2.0.0 told students to do. It left their branch tracking the course's. */
  private static final String OLD_RECIPE =
      "git remote rename origin course && git remote add origin YOUR_URL && git push origin HEAD";

  @TempDir private Path folder;

  /** Where the student's shell is. */
  private Path current = Path.of("");

  /** The two repositories disagree about the name of the default branch. */
  @BeforeEach
  void publishTheFirstLab() throws Exception {
    current = folder;
    run("git init --bare -b labs course.git && git init --bare -b main own.git");
    run("git init -b labs staff");
    publish("lab3.md");
  }

  @Test
  void aNewStudentOnlyEverPushesToTheirOwnRepository() throws Exception {
    follow(recipe("### Set up git"));

    assertWorkStaysPrivateAndUpdatesArrive();
  }

  @Test
  void theSameRecipeSetsUpASecondComputer() throws Exception {
    follow(recipe("### Set up git"));
    run("touch Laptop.java && git add -A && git commit -m Laptop && git push");
    current = Files.createDirectory(folder.resolve("desktop"));

    follow(recipe("### Set up git"));

    assertThat(current.resolve("Laptop.java")).exists();
    assertWorkStaysPrivateAndUpdatesArrive();
  }

  @Test
  void repairsACloneOfTheCoursesRepository() throws Exception {
    cloneTheCourse();

    follow(recipe("### If you cloned the course's repository"));

    assertWorkStaysPrivateAndUpdatesArrive();
  }

  @Test
  void repairsACloneThatStillTracksTheCourse() throws Exception {
    cloneTheCourse();
    run(OLD_RECIPE);

    follow(recipe("### If you cloned the course's repository").stream().skip(2).toList());

    assertWorkStaysPrivateAndUpdatesArrive();
  }

  /** A filter would commit pointers instead of the files, and fail where it is not installed. */
  @ParameterizedTest
  @ValueSource(strings = {".gitattributes", "src/handout/.gitattributes"})
  void aGlobalFilterSuchAsLfsDoesNotApply(String attributes) throws Exception {
    current = folder.resolve("staff");
    FileTree.copy(Path.of(attributes), current.resolve(".gitattributes"));
    Files.writeString(folder.resolve("global"), "* filter=lfs");

    assertThat(run("git -c core.attributesFile=../global check-attr filter lib/kit.jar a.png lab"))
        .doesNotContain("lfs");
  }

  private void cloneTheCourse() throws Exception {
    run("git clone COURSE_URL labs");
    current = folder.resolve("labs");
    run("touch Early.java && git add -A && git commit -m Early");
  }

  /** The commands of the first code block below a heading. */
  private static List<String> recipe(String heading) throws IOException {
    String page = Files.readString(PAGE);
    assertThat(page.indexOf(heading)).as(heading).isNotNegative();
    return CODE_BLOCK
        .matcher(page.substring(page.indexOf(heading)))
        .results()
        .findFirst()
        .orElseThrow()
        .group(1)
        .lines()
        .toList();
  }

  /** After each command, a copy of the clone commits some work and tries to push it. */
  private void follow(List<String> commands) throws Exception {
    for (String command : commands) {
      current = Path.of(run(command + "\npwd").lines().toList().getLast());
      if (Files.exists(current.resolve(".git"))) {
        String destinations =
            run(
                """
                copy=$(mktemp -d ../copy.XXXXXX) && cp -R . "$copy" && cd "$copy" &&
                git commit -q --allow-empty -m Work && { git push --dry-run || true; }\
                """);
        assertThat(destinations).as("after %s", command).doesNotContain("course.git");
      }
    }
  }

  private void assertWorkStaysPrivateAndUpdatesArrive() throws Exception {
    assertThat(current.resolve("lab3.md")).exists();
    publish("lab4.md");
    run("touch Solution.java");
    follow(recipe("## Getting updates"));
    // An editor pushes to the upstream branch, whatever git's own default is.
    assertThat(run("git rev-parse --abbrev-ref @{upstream}")).startsWith("origin/");

    run("git push && ! git push course HEAD:oops");

    assertThat(filesEverIn("own.git")).contains("Solution.java", "lab4.md");
    assertThat(filesEverIn("course.git")).containsExactlyInAnyOrder("lab3.md", "lab4.md");
  }

  private List<String> filesEverIn(String repository) throws Exception {
    return run("git -C '%s' log --all --format= --name-only".formatted(folder.resolve(repository)))
        .lines()
        .toList();
  }

  private void publish(String file) throws Exception {
    run(
        "cd '%s' && touch %s && git add -A && git commit -m Lab && git push COURSE_URL labs"
            .formatted(folder.resolve("staff"), file));
  }

  private String run(String command) throws Exception {
    String typed =
        command
            .replace("COURSE_URL", "'" + folder.resolve("course.git") + "'")
            .replace("YOUR_URL", "'" + folder.resolve("own.git") + "'");
    ShellCommand.Result result = ShellCommand.runIn(current, GIT_SETTINGS + "set -e; " + typed);
    assertThat(result.status()).as("%s%n%s", command, result.text()).isZero();
    return result.text();
  }
}
