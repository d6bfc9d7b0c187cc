package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows of requirements.txt agree with the assignments and the catalog. */
class RequirementsTest {

  private static final Path TABLES = Path.of("tester/it/src/test/resources/requirements.txt");

  private static final Pattern ROW = Pattern.compile("(?m)^(.+) \\| (.+)$");
  private static final Pattern MUTANT = Pattern.compile("`([^`]+)`");
  private static final Pattern LIST_ITEM = Pattern.compile("(?m)^(?:\\*|\\d+\\.) (.+(?:\n +.+)*)");

  /** A section starts with a heading or a bold label, and ends at the next one. */
  private static final Pattern RULES =
      Pattern.compile("(?ms)^(?:#+ |\\*\\*)(?:Requirements|Rules|Hints)(.*?)(?=^#|^\\*\\*\\w+\\.)");

  private record Row(List<String> quotations, String evidence) {}

  @ParameterizedTest
  @ValueSource(strings = {"lab4.md", "lab6.md"})
  void everyRowNamesCaughtMutantsOrGivesAReason(String lab) throws IOException {
    List<PatchedSolution> catalog = Catalog.mutants();
    for (Row row : rowsFor(lab)) {
      List<PatchedSolution> mutants =
          findAll(MUTANT, row.evidence).stream()
              .map(title -> PatchedSolution.named(title, catalog))
              .toList();
      if (!row.evidence.matches("(Unobservable|Advice|Not caught): .+")) {
        assertThat(mutants)
            .as(row.toString())
            .isNotEmpty()
            .noneMatch(mutant -> mutant.detector().symptom() == Detector.Symptom.WARNING);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"lab4.md", "lab6.md"})
  void theTableQuotesEveryListedRuleAndHint(String lab) throws IOException {
    String assignment = Files.readString(Path.of("docs", lab));
    List<String> quotations =
        rowsFor(lab).stream().flatMap(row -> row.quotations.stream()).toList();
    String text = StringUtils.normalizeSpace(assignment);
    assertThat(quotations)
        .filteredOn(quotation -> !text.contains(quotation))
        .as("quotations in %s that are not in %s", TABLES, lab)
        .isEmpty();
    assertThat(findAll(LIST_ITEM, String.join("\n", findAll(RULES, assignment))))
        .hasSizeGreaterThan(20)
        .map(StringUtils::normalizeSpace)
        .filteredOn(item -> quotations.stream().noneMatch(item::contains))
        .as("rules and hints that need a row in %s", TABLES)
        .isEmpty();
  }

  private static List<Row> rowsFor(String lab) throws IOException {
    String rest = StringUtils.substringAfter(Files.readString(TABLES), "[" + lab + "]\n");
    List<Row> rows =
        ROW.matcher(StringUtils.substringBefore(rest, "\n["))
            .results()
            .map(row -> new Row(List.of(row.group(1).split(" … ", -1)), row.group(2)))
            .toList();
    assertThat(rows).isNotEmpty();
    return rows;
  }

  private static List<String> findAll(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1)).toList();
  }
}
