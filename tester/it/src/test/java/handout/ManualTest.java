package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.TestList;
import labkit.runner.FlagParser;
import labkit.runner.Variable;
import labkit.simulator.choices.Fault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The repository's references to the manual resolve, and its tables agree with the code. */
class ManualTest {

  private static final Path ROOT = Path.of("");
  private static final Path README = Path.of("README.md");

  /** The tests of handouts and submissions invent pages of their own. */
  private static final Pattern SKIPPED =
      Pattern.compile(
          ".*/(target|node_modules)/.*|.*\\.(jar|png|zip)"
              + "|tester/.*/src/test/java/(.*/)?(handout|ownlab|released|semester|uploads)/.*");

  @Test
  void everyLinkResolves() throws IOException {
    List<Path> pages = new ArrayList<>(pages());
    pages.addAll(List.of(README, Path.of("CONTRIBUTING.md"), Path.of("CHANGELOG.md")));
    List<String> broken = new ArrayList<>();
    for (Path page : pages) {
      broken.addAll(DocLinks.brokenLinks(page));
    }
    assertThat(broken).isEmpty();
  }

  @Test
  void everyPageThatAMessageOrCommentNamesExists() throws IOException {
    List<String> missing = new ArrayList<>();
    for (String top :
        ".ci .github Makefile build docs lab pom.xml scripts src tester".split(" ", -1)) {
      for (Path file : FileTree.files(Path.of(top))) {
        if (!SKIPPED.matcher(file.toString()).matches()) {
          missing.addAll(DocLinks.missingPages(ROOT, file));
        }
      }
    }
    assertThat(missing).isEmpty();
  }

  /** A handout may have only one lab, and then it lacks the others' assignments. */
  @Test
  void noAssignmentDependsOnAnother() {
    for (int lab = 1; lab <= 6; lab++) {
      assertThat(Path.of("docs", "lab" + lab + ".md"))
          .content()
          .doesNotContainPattern("\\]\\(lab\\d|\\bas\\s+in\\s+Lab \\d");
    }
  }

  @Test
  void theReadmeListsEveryPage() throws IOException {
    assertThat(README).content().contains(pages().stream().map(it -> "(" + it + ")").toList());
  }

  @Test
  void theReadmeShowsThePointsOfTheDefaultPlan() throws IOException {
    Plan plan = DefaultPlan.of(TestList.read(ProjectLayout.CURRENT), List.of("4"));
    List<String> expected = new ArrayList<>();
    plan.parts().forEach(part -> expected.add(part.name() + " " + Math.round(part.maxPoints())));
    expected.add("total " + Math.round(plan.maxPoints()));

    assertThat(
            Pattern.compile("(?m)^(\\w+)  .* of (\\d+)")
                .matcher(Files.readString(README))
                .results()
                .map(row -> row.group(1) + " " + row.group(2)))
        .containsExactlyElementsOf(expected);
  }

  @Test
  void detectsAMissingPageOrHeading(@TempDir Path folder) throws IOException {
    Path page = folder.resolve("a.md");
    Files.writeString(page, "# A `title`\n[a](#a-title) [b](a.md#other) [c](b.md)\nSee docs/c.md.");

    assertThat(DocLinks.brokenLinks(page))
        .containsExactly(page + " links to a.md#other", page + " links to b.md");
    assertThat(DocLinks.missingPages(folder, Path.of("a.md")))
        .containsExactly("a.md: See docs/c.md.");
  }

  @Test
  void theTablesListExactlyTheFlags() throws IOException {
    List<String> flags = new ArrayList<>(FlagParser.visibleFlagNames());
    flags.add("-watch"); // the launcher handles this one itself

    assertThat(inTables("command-line.md", "(?<=`)-[a-z-]+")).hasSameElementsAs(flags);
  }

  @Test
  void theTablesListExactlyTheVariables() throws IOException {
    String variable = "(?<=[` ])[A-Z_]+(?==)";
    List<String> listed = new ArrayList<>(inTables("command-line.md", variable));
    listed.addAll(inTables("serve.md", variable));

    assertThat(listed)
        .hasSameElementsAs(
            Stream.of(Variable.values())
                .filter(it -> it != Variable.LIBS_OF_POM) // only the launcher sets it
                .map(Variable::name)
                .toList());
  }

  @Test
  void eachVariableIsListedWithItsFlag() throws IOException {
    for (String flag : FlagParser.visibleFlagNames()) {
      for (Variable variable : Variable.forFlag(flag).stream().toList()) {
        assertThat(inTables("command-line.md", "^\\| `" + variable + "=[^|]*\\|[^|]*"))
            .singleElement()
            .asString()
            .contains("`" + flag + "`");
      }
    }
  }

  @Test
  void theTableListsExactlyTheFaults() throws IOException {
    assertThat(inTables("simulation.md", "(?<=^\\| `)[a-z-]+"))
        .hasSameElementsAs(Stream.of(Fault.values()).map(Fault::label).toList());
  }

  private static List<Path> pages() throws IOException {
    return FileTree.files(Path.of("docs")).stream()
        .filter(file -> file.toString().endsWith(".md"))
        .toList();
  }

  /** Every match in the table rows of a students' page. */
  private static List<String> inTables(String page, String regex) throws IOException {
    Pattern pattern = Pattern.compile(regex);
    return Files.readAllLines(Path.of("docs", "students", page)).stream()
        .filter(line -> line.startsWith("|"))
        .flatMap(row -> pattern.matcher(row).results())
        .map(MatchResult::group)
        .toList();
  }
}
