package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.Requirement;
import org.apache.commons.lang3.EnumUtils;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The assignments, {@link Requirement}, requirements.txt and the catalog agree. */
class RequirementsTest {

  private static final Path TABLES = Path.of("tester/it/src/test/resources/requirements.txt");

  private static final Pattern ROW = Pattern.compile("(?m)^(.+) \\| (.+)$");
  private static final Pattern DECLARATION = Pattern.compile("(?:class|record|void) ([A-Z]\\w+)");
  private static final Pattern MUTANT = Pattern.compile("`([^`]+)`");
  private static final Pattern LIST_ITEM = Pattern.compile("(?m)^(?:\\*|\\d+\\.) (.+(?:\n +.+)*)");

  private static final Pattern DEADLINE_TABLE =
      Pattern.compile("(?m)^\\| Situation \\|.*\n.*\n((?:\\|.*\n)+)");

  private record Row(String key, String evidence) {

    Optional<Requirement> requirement() {
      return Optional.ofNullable(EnumUtils.getEnum(Requirement.class, key));
    }

    List<String> quotations() {
      return requirement().map(it -> List.of(it.text())).orElse(List.of(key.split(" … ", -1)));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5, 6})
  void everyRowNamesCaughtMutantsOrGivesAReason(int lab) throws IOException {
    List<PatchedSolution> catalog = Catalog.mutants();
    for (Row row : rowsFor(lab)) {
      List<PatchedSolution> mutants =
          findAll(MUTANT, row.evidence).stream()
              .map(title -> PatchedSolution.named(title, catalog))
              .toList();
      if (!row.evidence.matches("(Unobservable|Advice|Not caught): .+")) {
        assertThat(mutants)
            .as(row.toString())
            .hasSizeGreaterThanOrEqualTo(row.requirement().isPresent() ? 2 : 1)
            .anyMatch(mutant -> mutant.detector().symptom() != Detector.Symptom.WARNING);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5})
  void everyRequirementHasARow(int lab) throws IOException {
    assertThat(rowsFor(lab).stream().flatMap(row -> row.requirement().stream()))
        .containsExactlyElementsOf(requirementsOf(lab));
  }

  /** CircumstancesTest shows that the graded runs do reach each stake. */
  @Test
  void everyRequirementHasAStakeAndACheckThatExists() throws IOException {
    Set<String> names = new HashSet<>();
    for (String folder :
        List.of("src/test/java", "tester/harness/src/main/java", "tester/grading/src/main/java")) {
      try (Stream<Path> files = Files.walk(Path.of(folder))) {
        for (Path file : files.filter(Files::isRegularFile).toList()) {
          names.addAll(findAll(DECLARATION, Files.readString(file)));
        }
      }
    }
    Map<Requirement, String> checks = Cells.read().checks();

    assertThat(checks)
        .as("the requirements in %s", Cells.FILE)
        .containsOnlyKeys(Requirement.values());
    assertThat(checks.values()).filteredOn(it -> !names.contains(it)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5})
  void theTablesOfDeadlinesMatchTheList(int lab) throws IOException {
    assertThat(String.join("", findAll(DEADLINE_TABLE, assignment(lab))).lines())
        .containsExactlyInAnyOrderElementsOf(
            requirementsOf(lab).stream()
                .filter(Requirement::isDeadline)
                .map(Requirement::row)
                .toList());
  }

  @ParameterizedTest
  @ValueSource(ints = {3, 4, 5})
  void aDaggerMarksEachOfOurOwnRequirements(int lab) throws IOException {
    String text = StringUtils.normalizeSpace(assignment(lab));
    assertThat(requirementsOf(lab))
        .filteredOn(it -> it.origin() == Requirement.Origin.KIT && !it.isDeadline())
        .allSatisfy(it -> assertThat(text).containsPattern(Pattern.quote(it.text()) + "[^.]*†"));
  }

  @ParameterizedTest
  @CsvSource({
    "3, Requirements",
    "4, Requirements|Hints",
    "5, Requirements",
    "6, Requirements|Rules|Hints"
  })
  void theTableQuotesEveryListedItem(int lab, String headings) throws IOException {
    List<String> quotations =
        rowsFor(lab).stream().flatMap(row -> row.quotations().stream()).toList();
    String text = StringUtils.normalizeSpace(assignment(lab));
    assertThat(quotations)
        .filteredOn(quotation -> !text.contains(quotation))
        .as("quotations that are not in lab%d.md", lab)
        .isEmpty();
    // A section starts with a heading or a bold label, and ends at the next one.
    Pattern section =
        Pattern.compile("(?ms)^(?:#+ |\\*\\*)(?:" + headings + ")(.*?)(?=^#|^\\*\\*\\w+\\.)");
    List<String> sections = findAll(section, assignment(lab));
    assertThat(findAll(LIST_ITEM, String.join("\n", sections)))
        .hasSizeGreaterThan(5)
        .map(StringUtils::normalizeSpace)
        .filteredOn(item -> quotations.stream().noneMatch(item::contains))
        .as("items that need a row in %s", TABLES)
        .isEmpty();
  }

  /** A handout has {@link Requirement} only in a jar, so a comment gives the number. */
  @Test
  void aLabTestShowsEachLimitThatItUses() throws IOException {
    Pattern use =
        Pattern.compile("Requirement\\.([A-Z_]+)\\b(?!\\.describeLimit|\\.isOnlyNoted)(.*)");
    try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String source = Files.readString(file);
        String prose = StringUtils.normalizeSpace(source.replace('*', ' '));
        for (MatchResult match : use.matcher(source).results().toList()) {
          Requirement used = Requirement.valueOf(match.group(1));
          String limit = used.isDeadline() ? used.describeLimit() : String.valueOf(used.amount());
          assertThat(
                  match.group(2).contains("// " + limit) || prose.contains(used + " is " + limit))
              .as("%s says that %s is %s", file, used, limit)
              .isTrue();
        }
      }
    }
  }

  private static List<Requirement> requirementsOf(int lab) {
    return Stream.of(Requirement.values()).filter(it -> it.lab() == lab).toList();
  }

  private static String assignment(int lab) throws IOException {
    return Files.readString(Path.of("docs", "lab" + lab + ".md"));
  }

  private static List<Row> rowsFor(int lab) throws IOException {
    String rest = StringUtils.substringAfter(Files.readString(TABLES), "[lab" + lab + ".md]\n");
    List<Row> rows =
        ROW.matcher(StringUtils.substringBefore(rest, "\n["))
            .results()
            .map(row -> new Row(row.group(1), row.group(2)))
            .toList();
    assertThat(rows).isNotEmpty();
    return rows;
  }

  private static List<String> findAll(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}
