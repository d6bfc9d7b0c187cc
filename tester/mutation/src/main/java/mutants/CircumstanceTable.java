package mutants;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toList;

import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.cluster.requirements.Cell;
import labkit.engine.Runner;
import labkit.simulator.rewriting.RewrittenClassCache;
import org.apache.commons.lang3.Validate;

/**
 * {@code make circumstances}: the pairs of circumstances in which each part's graded runs put each
 * requirement at stake. Exits with status 1 if the reference leaves a cell empty without an excuse.
 */
final class CircumstanceTable {
  private static final List<PatchedSolution> DESIGNS =
      Stream.of(
              BaseSolution.REFERENCE,
              BaseSolution.MONITORS,
              BaseSolution.EXECUTORS,
              BaseSolution.DRAWN)
          .map(PatchedSolution::of)
          .toList();

  private record Result(PatchedSolution design, CellSearch search) {}

  private final Cells cells;
  private final List<CellSearch.Run> runs;
  private final List<String> parts;

  private CircumstanceTable(Cells cells, List<CellSearch.Run> runs) {
    this.cells = cells;
    this.runs = runs;
    parts = runs.stream().map(CellSearch.Run::part).distinct().sorted().toList();
  }

  public static void main(String[] arguments) throws Exception {
    TableOptions.run(arguments, CircumstanceTable::print);
  }

  private static int print(TableOptions options) throws Exception {
    Pattern tests = Pattern.compile(options.tests().orElse(""));
    RewrittenClassCache.ensureCached(); // or every worker would rewrite the JDK
    Cells cells = Cells.read();
    List<CellSearch.Run> runs =
        CellSearch.gradedRuns(cells, tests.asPredicate(), options.lastSeedOr(1));
    Validate.isTrue(!runs.isEmpty(), "no extra test of a measured part matches %s", tests);
    CircumstanceTable table = new CircumstanceTable(cells, runs);
    List<Result> results =
        options.printRows(
            options.select(DESIGNS),
            table::measure,
            it -> table.describe(it) + (options.showOutput ? describeTests(it.search) : ""));
    List<String> failures = results.stream().flatMap(it -> it.search.failures.stream()).toList();
    List<Cell> missing =
        results.stream()
            .filter(it -> it.design.base() == BaseSolution.REFERENCE)
            .flatMap(it -> table.parts.stream().flatMap(part -> it.search.missingIn(part).stream()))
            .toList();
    return Math.max(
        TableOptions.reportFailures("failed", failures),
        TableOptions.reportFailures("empty, and not listed in " + Cells.FILE, missing));
  }

  private Result measure(PatchedSolution design, Runner runner) {
    Optional<Path> classes =
        design.base() == BaseSolution.REFERENCE ? Optional.empty() : Optional.of(design.compile());
    CellSearch search = new CellSearch(runner, classes, cells);
    runs.forEach(search::make);
    return new Result(design, search);
  }

  private String describe(Result result) {
    Map<String, List<Cell>> rows =
        cells.all().stream()
            .filter(cell -> parts.contains(cells.partOf(cell)))
            .collect(
                groupingBy(
                    cell -> cells.partOf(cell) + " | " + cell.requirement(),
                    TreeMap::new,
                    toList()));
    StringBuilder text = new StringBuilder("\n## " + result.design + "\n\n");
    text.append("| part | requirement | reached | cannot occur | empty | the empty pairs |\n");
    text.append("| --- | --- | ---: | ---: | ---: | --- |\n");
    rows.forEach((title, row) -> text.append(describeRow(title, row, result.search)));
    return text.toString();
  }

  private String describeRow(String title, List<Cell> row, CellSearch search) {
    Predicate<Cell> isImpossible =
        cell -> cells.excuseFor(cell).equals(Optional.of(Cells.Excuse.IMPOSSIBLE));
    List<Cell> unreached = row.stream().filter(it -> !search.reached.contains(it)).toList();
    List<Cell> empty = unreached.stream().filter(isImpossible.negate()).toList();
    return "| %s | %d | %d | %d | %s |\n"
        .formatted(
            title,
            row.size() - unreached.size(),
            unreached.size() - empty.size(),
            empty.size(),
            empty.stream().map(it -> it.first() + "+" + it.second()).collect(joining(" ")));
  }

  /**
   * A test that reaches no cell of its own may only repeat others. The catalog has the last word.
   */
  private static String describeTests(CellSearch search) {
    Map<Cell, Integer> testsByCell = new LinkedHashMap<>();
    search
        .yields
        .values()
        .forEach(it -> it.cells.forEach(c -> testsByCell.merge(c, 1, Integer::sum)));
    StringBuilder text = new StringBuilder("\n| test | runs | cells | only here | CPU s |\n");
    text.append("| --- | ---: | ---: | ---: | ---: |\n");
    new TreeMap<>(search.yields)
        .forEach((test, it) ->
            text.append(
                String.format(
                    Locale.ROOT,
                    "| %s | %d | %d | %d | %.1f |\n",
                    test,
                    it.runs,
                    it.cells.size(),
                    it.cells.stream()
                        .filter(cell -> testsByCell.getOrDefault(cell, 0) == 1)
                        .count(),
                    it.cpu.toMillis() / 1e3)));
    return text.toString();
  }
}
