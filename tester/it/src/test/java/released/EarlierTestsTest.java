package released;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.ProjectLayout;
import labkit.SourceText;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.TestList;
import labkit.rules.EarlierFiles;
import labkit.rules.Rules;
import labkit.script.ChoiceTable;
import labkit.solution.Compilation;
import labkit.solution.EarlierTests;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The labs' tests describe only the latest rules, and earlier ones can be derived from them. */
class EarlierTestsTest {

  private static final Rules OLDEST = Rules.V1_2_0;

  private static final Pattern VERSION =
      Pattern.compile(
          StringUtils.join(Rules.values(), "|").replace(".", "\\.")
              + "|hasRulesOf|RuleChange|\\.rules\\(\\)|(earlier|older) rules");

  @Test
  void noFileThatStudentsGetMentionsAVersion() throws IOException {
    for (Path folder : List.of(CURRENT.testSources(), CURRENT.scripts())) {
      assertThat(FileTree.files(folder))
          .as("record a change for earlier rules as in CONTRIBUTING.md, rather than guarding it")
          .isNotEmpty()
          .noneMatch(file -> VERSION.matcher(asHandedOut(file)).find());
    }
  }

  private static String asHandedOut(Path file) {
    String text = SourceText.of(file).text();
    return file.endsWith("choices.txt") ? ChoiceTable.withoutVersions(text) : text;
  }

  @Test
  void everyChangeCanBeUndone() {
    Set<String> named = new TreeSet<>();
    EarlierFiles earlier =
        EarlierFiles.of(
            OLDEST,
            name -> {
              named.add(name);
              return Optional.of(Path.of(name))
                  .filter(Files::exists)
                  .map(file -> SourceText.of(file).text());
            });

    assertThat(earlier.conflicts()).as("update the lines in the version's patch too").isEmpty();
    assertThat(named)
        .as("a patch applies only to tests, and must follow a file that moves")
        .isNotEmpty()
        .isEqualTo(earlier.texts().keySet())
        .allMatch(name -> name.matches("src/test/java/.*\\.java"));
  }

  private static EarlierFiles afterEdit(Rules rules, BinaryOperator<String> editByName) {
    return EarlierFiles.of(
        rules, name -> Optional.of(editByName.apply(name, SourceText.of(Path.of(name)).text())));
  }

  private static String reformat(String text) {
    return text.replaceAll("(?m)^import .*\n| // .*", "")
        .replaceAll("([,(])\n *", "$1")
        .replace(";\n", " ; // it's new\n\n")
        .replace("\n", "\r\n");
  }

  @Test
  void commentsAndLayoutChangeNoEarlierTest() {
    EarlierFiles original = afterEdit(OLDEST, (_, text) -> text);
    EarlierFiles edited = afterEdit(OLDEST, (_, text) -> reformat(text));

    assertThat(edited.conflicts()).isEmpty();
    assertThat(original.texts())
        .allSatisfy((name, text) ->
            assertThat(meaningOf(edited.texts().getOrDefault(name, "")))
                .isEqualTo(meaningOf(text)));
  }

  private static String meaningOf(String text) {
    return text.replaceAll("(?m)^import .*|// .*|\\s", "");
  }

  @Test
  @Tag("long")
  void everyChangeNamesTestsOfOneLab() throws IOException {
    TestList tests = TestList.read(CURRENT);
    assertThat(afterEdit(OLDEST, (_, _) -> "").conflicts())
        .isNotEmpty()
        .allSatisfy(conflict ->
            assertThat(
                    tests.parts().stream()
                        .filter(part ->
                            tests.tests(part).stream()
                                .anyMatch(it -> conflict.affects(tests.declaringPackage(it), it)))
                        .map(TestList.Part::lab)
                        .distinct())
                .hasSize(1));
  }

  /** A quick stand-in for the explorations' frozen hashes, which {@link RunsTest} only samples. */
  @ParameterizedTest
  @CsvSource({
    "V1_2_0, 600, 212, 417, 264, 814",
    "V1_3_0, 630, 230, 443, 264, 814",
    "V1_4_0, 667, 234, 460, 268, 814",
    "V1_5_0, 710, 250, 460, 278, 814",
    "V1_6_0, 762, 250, 479, 296, 814"
  })
  void releasedRulesKeepTheirNumberOfScenarios(
      Rules rules, int raft, int rsm, int kvraft, int shardkv, int production) {
    assertThat(Stream.of("raft", "rsm", "kvraft", "shardkv", "production"))
        .map(lab -> ChoiceTable.scenarios(ChoiceTable.bundled(lab, rules), rules).size())
        .as("a new table, which no old plan lists, only needs these numbers updated")
        .containsExactly(raft, rsm, kvraft, shardkv, production);
  }

  @Test
  @Tag("long")
  void theGraderHasTheTestsOfEveryVersion() throws IOException {
    KitClasses kit = KitClasses.open(CURRENT);

    assertThat(kit.under(Rules.LATEST).testFolders()).hasSize(1);
    assertThat(Stream.of(Rules.values()).filter(rules -> !rules.isAtLeast(Rules.V1_5_0)))
        .allSatisfy(rules ->
            assertThat(kit.under(rules).testFolders().getFirst())
                .isNotEqualTo(kit.testFolders().getFirst())
                .isDirectoryRecursivelyContaining("glob:**/RefusalChecks.class"));
  }

  @Test
  @Tag("long")
  void anInstructorsEditReachesTheEarlierClass(@TempDir Path folder) throws Exception {
    ProjectLayout project = new ProjectLayout(folder);
    Path source = Path.of("labkit/labs/mr/Straggler.java");
    String text = Files.readString(CURRENT.testSources().resolve(source));
    Path edited =
        Files.writeString(
            FileTree.withParents(project.testSources().resolve(source)),
            text.replace("class Straggler {", "class Straggler { public static int added;"));
    Path todays = Files.createDirectory(folder.resolve("todays"));
    assertThat(
            Compilation.compileSilently(
                List.of(edited), List.of(), List.of("-proc:none", "-d", todays.toString())))
        .isEmpty();
    EarlierTests tests = new EarlierTests(project, OLDEST);
    Path classes = folder.resolve("classes");

    assertThat(tests.compile(todays, List.of(), folder.resolve("sources"), classes)).isEmpty();

    assertThat(tests.notes()).isEmpty();
    assertThat(classes.resolve("labkit/labs/mr/Straggler.class"))
        .content(ISO_8859_1)
        .contains("added", "crashPoints")
        .doesNotContain("afterPieces");
  }
}
