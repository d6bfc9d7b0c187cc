package mutants;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.runner.workers.WorkerSetup.Minimization;
import mutants.MutantSearch.Detection;

/**
 * {@code make causes}: prints a Markdown table of what a student reads when each mutant fails. It
 * shows the report's first line, a label for how helpful that line is (it names the cause, is near
 * it, or misleads), and the number of injected faults and delays before and after minimization.
 * Like a student's solution, each mutant implements the lab only up to the part (such as 3B) whose
 * test catches it.
 */
final class CauseTable {

  private static final String HEADER =
      "| mutant | first line | label | faults | after minimization | CPU s |\n"
          + "| --- | --- | --- | ---: | ---: | ---: |";

  // The report counts injected faults and delays as "events", as in "needs only 2 of 340 events".
  private static final Pattern FAULTS_BEFORE = Pattern.compile("(?<= of )[0-9,]+(?= events)");
  private static final Pattern FAULTS_AFTER = Pattern.compile("[0-9,]+(?= of [0-9,]+ events)");

  /** Matches if minimization left few enough faults and delays to list them all. */
  private static final Pattern FEW_FAULTS =
      Pattern.compile("^why: the failure (needs only|does not depend)");

  private CauseTable() {}

  public static void main(String[] arguments) throws Exception {
    TableOptions.run(arguments, CauseTable::print);
  }

  static int print(TableOptions options) throws Exception {
    System.out.println(HEADER);
    List<MutantSearch> searches =
        options.printRows(
            options.selectedMutants(), mutant -> findFailure(mutant, options), CauseTable::row);
    List<MutantSearch> failed =
        searches.stream().filter(search -> search.detection().isPresent()).toList();
    System.out.printf(
        "%n%d failures, %d minimized to five faults or fewer; labels: %s%n",
        failed.size(),
        failed.stream()
            .filter(search -> findInMinimization(search.detection(), FEW_FAULTS).isPresent())
            .count(),
        failed.stream().collect(Collectors.groupingBy(MutantSearch::label, Collectors.counting())));
    return Math.max(
        MutantTable.reportMissed(searches, options.lastSeedOr(MutantSearch.LAST_SEED)),
        MutantTable.reportMislabeled(
            searches,
            it -> options.useCompleteSolutions ? it.labels() : List.of(it.labels().getFirst())));
  }

  private static MutantSearch findFailure(PatchedSolution mutant, TableOptions options) {
    return MutantSearch.run(
        options.useCompleteSolutions ? mutant : PartialSolutions.withoutLaterParts(mutant),
        new MutantSearch.Plan(
            Optional.empty(),
            mutant.detector().seed(),
            options.lastSeedOr(MutantSearch.LAST_SEED),
            0,
            options.minimizeThoroughly ? Minimization.THOROUGH : Minimization.IF_CHEAP));
  }

  private static String row(MutantSearch search) {
    return search
        .detection()
        .map(found ->
            "| `%s`%s | %s | %s | %s | %s | %s |"
                .formatted(
                    search.mutant(),
                    found.seed() == search.mutant().detector().seed()
                        ? ""
                        : " (now needs SEED=" + found.seed() + ")",
                    found.firstLine().replace("|", "\\|"),
                    search.label(),
                    findInMinimization(search.detection(), FAULTS_BEFORE).orElse(""),
                    findInMinimization(search.detection(), FAULTS_AFTER).orElse(""),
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
