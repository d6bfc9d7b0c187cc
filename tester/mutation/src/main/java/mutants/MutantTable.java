package mutants;

import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import labkit.ProjectLayout;
import labkit.TestName;
import labkit.engine.Runner;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.TestList;
import labkit.simulator.rewriting.RewrittenClassCache;
import labkit.verdict.WorkerSetup.Minimization;
import mutants.Detector.Label;
import mutants.Detector.Symptom;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * {@code make mutants}: one pass over the catalog. It verifies each mutant, finds a seed that fails
 * it, checks the label of the report's first line, and measures the report. Like a student's
 * solution, a mutant implements its lab only up to the part (such as 3B) whose test catches it.
 */
final class MutantTable {

  static final String HEADER =
      "| mutant | caught by | seed | failing seeds | skipped | first line | label | rows | CPU s |\n"
          + "| --- | --- | ---: | ---: | --- | --- | --- | ---: | ---: |";

  /** The share of reports that must fit on a screen, if there are enough of them to judge. */
  private static final int MIN_PERCENT_ON_SCREEN = 90;

  private static final int MIN_REPORTS_TO_JUDGE = 50;

  private static final double DETECTION_PROBABILITY = 0.99;

  private MutantTable() {}

  public static void main(String[] arguments) throws Exception {
    TableOptions.run(arguments, MutantTable::print);
  }

  static int print(TableOptions options) throws Exception {
    int lastSeed = options.lastSeedOr(MutantSearch.LAST_SEED);
    RewrittenClassCache.ensureCached(); // or every worker would rewrite the JDK
    System.out.println(HEADER);
    List<MutantSearch> searches =
        options.printRows(
            options.selectedMutants(),
            (mutant, runner) -> search(runner, mutant, options),
            search -> row(search) + (options.showOutput ? reportOf(search) : ""));
    if (options.tests.isEmpty() && !hasStudentSolutions(options)) {
      searches.forEach(MutantTable::noteStaleSeed);
    }
    Plan plan = coursePlan();
    options.seedsToCount.ifPresent(seeds ->
        searches.forEach(it -> proposeSeeds(it, seeds, plan).ifPresent(System.out::println)));
    System.out.println(summary(searches));
    // Other tests than a mutant's own may rightly report something else.
    int mislabeled =
        reportMislabeled(
            options.tests.isEmpty() ? searches : List.of(),
            it -> hasStudentSolutions(options) ? List.of(it.labels().getFirst()) : it.labels());
    int ungraded = options.tests.isEmpty() ? reportUngraded(searches, plan) : 0;
    return NumberUtils.max(
        mislabeled,
        ungraded,
        reportMissed(searches, lastSeed),
        reportHidden(searches),
        reportLong(searches));
  }

  /**
   * The default plan of all six labs, exactly as courses get it. Mutants are measured against it.
   */
  static Plan coursePlan() throws IOException {
    return DefaultPlan.of(
        TestList.read(ProjectLayout.CURRENT), List.of("1", "2", "3", "4", "5", "6"));
  }

  /** How many seeds of a test can cost points; 0 if the test is not graded. */
  static int gradedSeeds(Plan plan, String test) {
    return plan.test(test).filter(it -> it.points() > 0).map(Plan.PlannedTest::seeds).orElse(0);
  }

  private static boolean isSweep(TableOptions options) {
    return options.tests.isPresent() || options.seedsToCount.isPresent();
  }

  private static boolean hasStudentSolutions(TableOptions options) {
    return !options.useCompleteSolutions && !options.racesOnly && !isSweep(options);
  }

  private static MutantSearch search(Runner runner, PatchedSolution mutant, TableOptions options) {
    int lastSeed = options.lastSeedOr(MutantSearch.LAST_SEED);

    boolean isUnfinished =
        hasStudentSolutions(options) && mutant.detector().symptom() != Symptom.RACE;
    return MutantSearch.run(
        runner,
        isUnfinished ? PartialSolutions.withoutLaterParts(mutant) : mutant,
        isSweep(options)
            ? MutantSearch.Plan.sweep(options.tests, lastSeed, options.seedsToCount.orElse(0))
            : MutantSearch.Plan.report(mutant, lastSeed, Minimization.IF_CHEAP));
  }

  /** It is a regression if more than one report in ten is longer than a screen. */
  static int reportLong(List<MutantSearch> searches) {
    List<MutantSearch> reported = searches.stream().filter(it -> it.report().isPresent()).toList();
    List<PatchedSolution> tooLong =
        reported.stream()
            .filter(it -> !it.report().orElseThrow().fitsOnScreen())
            .map(MutantSearch::mutant)
            .toList();
    boolean areTooMany =
        reported.size() >= MIN_REPORTS_TO_JUDGE
            && 100 * tooLong.size() > (100 - MIN_PERCENT_ON_SCREEN) * reported.size();
    return areTooMany ? TableOptions.reportFailures("too many reports are too long", tooLong) : 0;
  }

  /** It is a regression if a report's first line has none of the labels that are expected. */
  static int reportMislabeled(
      List<MutantSearch> searches, Function<Detector, List<Label>> expected) {
    return report(
        "not labeled as in the catalog",
        searches,
        (search, detector) ->
            search.detection().isPresent()
                && !detector.labels().isEmpty()
                && search.label().filter(expected.apply(detector)::contains).isEmpty());
  }

  /** It is a regression if a mutant survives although its known seed was among those tried. */
  static int reportMissed(List<MutantSearch> searches, int lastSeed) {
    return report(
        "no longer caught",
        searches,
        (search, detector) -> search.detection().isEmpty() && detector.seed() <= lastSeed);
  }

  /** It is a regression if the seed that catches a mutant is not one that the default plan runs. */
  static int reportUngraded(List<MutantSearch> searches, Plan plan) {
    return report(
        "caught only beyond the default plan's seeds",
        searches,
        (search, detector) ->
            detector.failsWithoutRaceDetection()
                && search.detection().stream()
                    .anyMatch(it -> it.seed() > gradedSeeds(plan, it.test())));
  }

  /** A bug that makes its own test skip most runs would cost no points with few seeds. */
  static int reportHidden(List<MutantSearch> searches) {
    return report(
        "its test skips most seeds",
        searches,
        (search, detector) -> search.skips().isMostlySkipped(detector.test()));
  }

  private static int report(
      String problem, List<MutantSearch> searches, BiPredicate<MutantSearch, Detector> hasProblem) {
    return TableOptions.reportFailures(
        problem,
        searches.stream()
            .filter(it -> hasProblem.test(it, it.mutant().detector()))
            .map(MutantSearch::mutant)
            .toList());
  }

  /** Any change to a test or to the scheduler can change which seed fails first. */
  private static void noteStaleSeed(MutantSearch search) {
    search
        .detection()
        .filter(found -> found.seed() != search.mutant().detector().seed())
        .ifPresent(found ->
            System.out.printf(
                "note: set SEED=%d for %s in the catalog%n", found.seed(), search.mutant()));
  }

  /**
   * A note if a course's secret seeds could miss a mutant. It never proposes fewer seeds, because
   * the tests must also catch bugs that have no mutant.
   */
  static Optional<String> proposeSeeds(MutantSearch search, int countedSeeds, Plan plan) {
    double rate = (search.failingSeeds().orElse(0) + 0.5) / (countedSeeds + 1); // never 0 or 1
    int needed = (int) Math.ceil(Math.log(1 - DETECTION_PROBABILITY) / Math.log(1 - rate));
    return search
        .detection()
        .filter(_ -> search.mutant().detector().failsWithoutRaceDetection())
        .map(MutantSearch.Detection::test)
        .filter(test -> !TestName.of(test).isExploration() && needed > gradedSeeds(plan, test))
        .map(test ->
            "note: %s needs %d seeds of %s, and the default plan has %d"
                .formatted(search.mutant(), needed, test, gradedSeeds(plan, test)));
  }

  private static String summary(List<MutantSearch> searches) {
    List<StudentReport> reports = searches.stream().flatMap(it -> it.report().stream()).toList();
    return """
    caught: %s
    first lines that name the cause: %s
    reports that fit on a screen: %s
    skipped runs: %d\
    """
        .formatted(
            share(searches, it -> it.detection().isPresent()),
            share(searches, it -> it.label().equals(Optional.of(Label.NAMES))),
            share(reports, StudentReport::fitsOnScreen),
            searches.stream().mapToInt(it -> it.skips().total()).sum());
  }

  private static <T> String share(List<T> all, Predicate<T> isCounted) {
    long count = all.stream().filter(isCounted).count();
    return all.isEmpty()
        ? "not measured"
        : String.format(
            Locale.ROOT, "%d of %d (%.1f%%)", count, all.size(), 100.0 * count / all.size());
  }

  private static String row(MutantSearch search) {
    PatchedSolution mutant = search.mutant();
    return search
        .detection()
        .map(found ->
            "| `%s` | %s | %d | %s | %s | %s | %s | %s | %s |"
                .formatted(
                    mutant,
                    caughtBy(mutant.detector().symptom(), found.test()),
                    found.seed(),
                    search.failingSeeds().map(String::valueOf).orElse(""),
                    search.skips().describe(),
                    found.firstLine().replace("|", "\\|"),
                    search
                        .label()
                        .map(it -> it.name().toLowerCase(Locale.ROOT))
                        .orElse("unlabeled"),
                    search.report().map(it -> String.valueOf(it.rows())).orElse(""),
                    String.format(Locale.ROOT, "%.1f", search.cpu().toMillis() / 1e3)))
        .orElseGet(() ->
            "| `%s` | not caught | | | %s | | | | |".formatted(mutant, search.skips().describe()));
  }

  private static String caughtBy(Symptom symptom, String test) {
    return switch (symptom) {
      case FAILURE -> test;
      case WARNING -> "a warning in " + test;
      case RACE -> test + " with RACE=1";
    };
  }

  private static String reportOf(MutantSearch search) {
    return search
        .detection()
        .flatMap(MutantSearch.Detection::report)
        .map(StudentReport::lines)
        .map(lines -> "\n\n```\n" + String.join("\n", lines) + "\n```\n\n")
        .orElse("");
  }
}
