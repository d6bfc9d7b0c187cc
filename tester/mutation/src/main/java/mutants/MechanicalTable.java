package mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.engine.Runner;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.TestList;
import mutants.MechanicalSearch.Result;
import mutants.Survivors.Category;
import org.apache.commons.lang3.Validate;

/**
 * {@code make mechanical-mutants}: runs each lab's graded tests on its mechanical mutants, and
 * fails unless the results agree with the list of {@link Survivors}.
 */
final class MechanicalTable {

  private static final String CAUGHT = "caught";
  private static final String UNEXPLAINED = "UNEXPLAINED";
  private static final String MISLABELED = "MISLABELED";
  private static final List<String> COLUMNS =
      List.of(
          CAUGHT,
          Category.EQUIVALENT.label(),
          Category.ALLOWED.label(),
          Category.UNCHECKED.label(),
          Category.HOLE.label(),
          UNEXPLAINED,
          MISLABELED);

  /** A survivor gets one seed of every test that triggers it, which can take a minute. */
  private static final int WEEKS_TO_RECHECK_SURVIVORS = 26;

  private final TableOptions options;
  private final Survivors survivors = Survivors.read();
  private final KnownFailures knownFailures = KnownFailures.read();
  private final TestList testList = TestList.read(ProjectLayout.CURRENT);
  private final List<MutatedLab> labs = MutatedLab.all();
  private final List<MechanicalMutant> all =
      labs.stream().flatMap(lab -> lab.mutants().stream()).toList();

  private MechanicalTable(TableOptions options) throws IOException {
    this.options = options;
  }

  public static void main(String[] arguments) throws Exception {
    TableOptions.run(arguments, options -> new MechanicalTable(options).print());
  }

  private int print() throws Exception {
    List<MechanicalMutant> selected = select(all, options);
    List<MechanicalMutant> postponed = postponed(selected, survivors, options, Week.current());
    List<MechanicalMutant> due = selected.stream().filter(it -> !postponed.contains(it)).toList();
    List<List<Result>> byLab =
        options.printRows(labs, (lab, runner) -> search(runner, lab, due), _ -> "");

    System.out.printf("%n| lab | mutants | %s |%n", String.join(" | ", COLUMNS));
    System.out.println("| --- |" + " ---: |".repeat(COLUMNS.size() + 1));
    for (int i = 0; i < labs.size(); i++) {
      printRow(labs.get(i), byLab.get(i).stream().map(this::status).toList());
    }
    if (!postponed.isEmpty()) {
      System.out.printf(
          "%nnote: %d listed survivors were not run, because it is not their week; add LAST_SEED=1"
              + " to run them all%n",
          postponed.size());
    }
    List<Result> results = byLab.stream().flatMap(List::stream).toList();

    offer(knownFailures.updatedBy(results, all));
    if (results.stream().map(this::status).noneMatch(Set.of(UNEXPLAINED, MISLABELED)::contains)) {
      return 0;
    }
    System.out.printf(
        "%nSome results disagree with %s. Improve a test, or update that file.%n", Survivors.FILE);
    return 1;
  }

  private static void printRow(MutatedLab lab, List<String> statuses) {
    if (!statuses.isEmpty()) {
      System.out.printf("| %s | %d |", lab.number(), statuses.size());
      COLUMNS.forEach(it -> System.out.printf(" %d |", Collections.frequency(statuses, it)));
      System.out.println();
    }
  }

  private void offer(KnownFailures updated) throws IOException {
    if (!updated.equals(knownFailures)) {
      Path file =
          Files.createDirectories(MechanicalSearch.HOME).resolve(KnownFailures.FILE.getFileName());
      Files.write(file, updated.lines());
      System.out.printf("note: to save the next search: cp %s %s%n", file, KnownFailures.FILE);
    }
  }

  /** The listed survivors whose turn it is not. None waits if the user has asked for specifics. */
  static List<MechanicalMutant> postponed(
      List<MechanicalMutant> selected, Survivors survivors, TableOptions options, Week week) {
    if (isSpecific(options)) {
      return List.of();
    }
    // In this order, a week's share is mostly of one lab, and needs only that lab's reference runs.
    List<MechanicalMutant> listed =
        selected.stream()
            .filter(mutant -> survivors.categoryOf(mutant).isPresent())
            .sorted(Comparator.comparing(MechanicalMutant::name))
            .toList();
    List<MechanicalMutant> due = week.shareOf(listed, WEEKS_TO_RECHECK_SURVIVORS);
    return listed.stream().filter(mutant -> !due.contains(mutant)).toList();
  }

  private static boolean isSpecific(TableOptions options) {
    return !options.titles.isEmpty() || options.tests.isPresent() || options.lastSeed.isPresent();
  }

  /** Shuffles by hash, so that a shard is a fair sample. */
  static List<MechanicalMutant> select(List<MechanicalMutant> all, TableOptions options) {
    for (String scope : options.titles) {
      Validate.isTrue(
          all.stream().anyMatch(mutant -> mutant.isIn(scope)),
          "no mutants in %s; name a package, class or method, such as raft.Log.merge",
          scope);
    }

    return options.inShard(
        all.stream()
            .filter(mutant ->
                options.titles.isEmpty() || options.titles.stream().anyMatch(mutant::isIn))
            .sorted(Comparator.comparing(mutant -> ShortHash.of(mutant.name())))
            .toList());
  }

  /** Prints a line for each of these mutants that belongs to the lab. */
  private List<Result> search(Runner runner, MutatedLab lab, List<MechanicalMutant> due)
      throws IOException {
    List<MechanicalMutant> mutants = lab.mutants().stream().filter(due::contains).toList();
    if (mutants.isEmpty()) {
      return List.of();
    }

    Pattern wanted = Pattern.compile(options.tests.orElse(""));
    List<PlannedTest> tests =
        gradedTests(lab).filter(test -> wanted.matcher(test.name()).find()).toList();
    if (tests.isEmpty()) {
      throw new IllegalArgumentException(
          "no graded test of Lab " + lab.number() + " matches " + wanted);
    }
    System.out.printf("Lab %s: %d mutants, %d tests%n", lab.number(), mutants.size(), tests.size());
    List<Result> results = new ArrayList<>();
    try (MechanicalSearch search = new MechanicalSearch(runner, lab, testList, tests)) {
      for (MechanicalMutant mutant : mutants) {
        Result result = confirmOrSearch(search, mutant);
        results.add(result);
        String message =
            result
                .failure()
                .filter(_ -> options.showOutput)
                .map(it -> "\n    " + it.message())
                .orElse("");
        System.out.println(
            "%-11s %s  [%s]%s".formatted(status(result), mutant.name(), evidence(result), message));
      }
    }
    return results;
  }

  private Result confirmOrSearch(MechanicalSearch search, MechanicalMutant mutant) {
    int seeds = survivors.categoryOf(mutant).isPresent() ? 1 : DefaultPlan.DEFAULT_SEEDS;
    return knownFailures
        .of(mutant)
        .flatMap(known -> search.confirm(mutant, known))
        .orElseGet(() -> search.search(mutant, options.lastSeedOr(seeds)));
  }

  /** Lab 3 has one deadline that it leaves to a test of Lab 4. */
  private Stream<PlannedTest> gradedTests(MutatedLab lab) {
    Stream<PlannedTest> own = DefaultPlan.of(testList, List.of(lab.number())).tests();
    return lab.number().equals("3")
        ? Stream.concat(own, DefaultPlan.of(testList, List.of("4B")).test("TestSpeed4B").stream())
        : own;
  }

  private String status(Result result) {
    return status(result, survivors.categoryOf(result.mutant()));
  }

  /** A hole may be caught by chance, but a mutant that is listed as harmless must never fail. */
  static String status(Result result, Optional<Category> category) {
    if (result.failure().isEmpty() || category.equals(Optional.of(Category.HOLE))) {
      return category.map(Category::label).orElse(UNEXPLAINED);
    }
    return category.isEmpty() ? CAUGHT : MISLABELED;
  }

  private static String evidence(Result result) {
    if (result.caughtBy().isPresent()) {
      return result.caughtBy().get().toString();
    }
    return result.passed()
        + " runs passed"
        + (result.undecided() == 0 ? "" : ", " + result.undecided() + " undecided");
  }
}
