package mistakes;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.runner.workers.WorkerSetup.Search;
import mistakes.MutantSearch.Detection;

/**
 * {@code make causes}: prints a Markdown table of what a student reads when each mutant fails. It
 * shows the report's first line, that line's label, and the number of faults and delays before and
 * after minimization. Like a student's solution, each mutant lacks the parts after the one that
 * catches it.
 */
final class CauseTable {

  private static final String HEADER =
      "| mutant | first line | label | faults | after minimization | CPU s |\n"
          + "| --- | --- | --- | ---: | ---: | ---: |";

  private static final Pattern TOTAL_CHOICES = Pattern.compile("(?<= of )[0-9,]+(?= events)");
  private static final Pattern REMAINING_CHOICES = Pattern.compile("[0-9,]+(?= of [0-9,]+ events)");

  /** Matches if minimization left few enough faults and delays to list them all. */
  private static final Pattern FEW_CHOICES =
      Pattern.compile("^why: the failure (needs only|does not depend)");

  private CauseTable() {}

  public static void main(String[] arguments) throws Exception {
    TableOptions.run(arguments, CauseTable::print);
  }

  private static int print(TableOptions options) throws Exception {
    System.out.println(HEADER);
    List<MutantSearch> searches =
        options.printRows(
            options.selectedMutants(), mutant -> search(mutant, options), CauseTable::row);
    List<MutantSearch> failed =
        searches.stream().filter(search -> search.detection().isPresent()).toList();
    System.out.printf(
        "%n%d failures, %d minimized to five faults or fewer; labels: %s%n",
        failed.size(),
        failed.stream()
            .filter(search -> findInMinimization(search.detection(), FEW_CHOICES).isPresent())
            .count(),
        failed.stream().collect(Collectors.groupingBy(MutantSearch::label, Collectors.counting())));
    return 0;
  }

  private static MutantSearch search(PatchedSolution mutant, TableOptions options) {
    return MutantSearch.run(
        options.useCompleteSolutions ? mutant : PartialSolutions.withoutLaterParts(mutant),
        new MutantSearch.Plan(
            Optional.empty(),
            mutant.detector().seed(),
            options.lastSeed.orElse(MutantSearch.LAST_SEED),
            0,
            options.minimizeThoroughly ? Search.ASKED : Search.IF_CHEAP));
  }

  private static String row(MutantSearch search) {
    return search
        .detection()
        .map(found ->
            "| `%s` | %s | %s | %s | %s | %s |"
                .formatted(
                    search.mutant(),
                    found.firstLine().replace("|", "\\|"),
                    search.label(),
                    findInMinimization(search.detection(), TOTAL_CHOICES).orElse(""),
                    findInMinimization(search.detection(), REMAINING_CHOICES).orElse(""),
                    MutantSearch.seconds(search.cpu())))
        .orElseGet(() -> "| `%s` | not caught | | | | |".formatted(search.mutant()));
  }

  /** The first match in the summary line of the minimization. */
  private static Optional<String> findInMinimization(Optional<Detection> found, Pattern pattern) {
    return found.stream()
        .flatMap(detection -> detection.minimization().stream().limit(1))
        .flatMap(line -> pattern.matcher(line).results())
        .map(MatchResult::group)
        .findFirst();
  }
}
