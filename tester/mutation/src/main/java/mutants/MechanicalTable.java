package mutants;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.TestList;
import labkit.grader.submissions.KitClasses;
import mutants.MechanicalSearch.Result;
import mutants.Survivors.Category;

/**
 * {@code make mechanical-mutants}: runs each lab's graded tests on its mechanical mutants, and
 * fails unless the results agree with the list of {@link Survivors}. Reuses earlier runs.
 */
final class MechanicalTable {

  private static final Path HOME = Path.of("target", "mechanical-mutants");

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

  private MechanicalTable() {}

  public static void main(String[] arguments) throws Exception {
    TableOptions.run(arguments, MechanicalTable::print);
  }

  private static int print(TableOptions options) throws IOException {
    Survivors survivors = Survivors.read();
    List<MutatedLab> labs = MutatedLab.all();
    List<MechanicalMutant> selected =
        select(labs.stream().flatMap(lab -> lab.mutants().stream()).toList(), options);
    StringBuilder table = new StringBuilder("\n| lab | mutants | ");
    table
        .append(String.join(" | ", COLUMNS))
        .append(" |\n| --- |")
        .append(" ---: |".repeat(COLUMNS.size() + 1));
    boolean agrees = true;
    for (MutatedLab lab : labs) {
      List<MechanicalMutant> mutants = lab.mutants().stream().filter(selected::contains).toList();
      if (!mutants.isEmpty()) {
        List<String> statuses = search(lab, mutants, survivors, options);
        table.append("\n| %s | %d |".formatted(lab.number(), mutants.size()));
        COLUMNS.forEach(
            column -> table.append(" %d |".formatted(Collections.frequency(statuses, column))));
        agrees &= !statuses.contains(UNEXPLAINED) && !statuses.contains(MISLABELED);
      }
    }
    System.out.println(table);
    if (!agrees) {
      System.out.printf(
          "%nSome results disagree with %s. Improve a test, or update that file.%n",
          Survivors.FILE);
    }
    return agrees ? 0 : 1;
  }

  /** Samples by hash, so that a larger sample includes a smaller one and reuses its runs. */
  static List<MechanicalMutant> select(List<MechanicalMutant> all, TableOptions options) {
    for (String scope : options.titles) {
      if (all.stream().noneMatch(mutant -> mutant.isIn(scope))) {
        throw new IllegalArgumentException(
            "no mutants in " + scope + "; name a package, class or method, such as raft.Log.merge");
      }
    }
    if (options.sampleSize < 1) {
      throw new IllegalArgumentException("a sample needs at least one mutant");
    }
    return options.inShard(
        all.stream()
            .filter(mutant ->
                options.titles.isEmpty() || options.titles.stream().anyMatch(mutant::isIn))
            .sorted(Comparator.comparing(mutant -> ShortHash.of(mutant.name())))
            .limit(options.sampleSize)
            .toList());
  }

  /** Prints a line for each mutant, and returns their statuses. */
  private static List<String> search(
      MutatedLab lab, List<MechanicalMutant> mutants, Survivors survivors, TableOptions options)
      throws IOException {
    TestList testList = TestList.read(ProjectLayout.CURRENT);
    String kitHash = KitClasses.open(ProjectLayout.CURRENT).hash();
    Pattern wanted = Pattern.compile(options.tests.orElse(""));
    List<PlannedTest> tests =
        gradedTests(lab, testList).filter(test -> wanted.matcher(test.name()).find()).toList();
    if (tests.isEmpty()) {
      throw new IllegalArgumentException(
          "no graded test of Lab " + lab.number() + " matches " + wanted);
    }
    System.out.printf("Lab %s: %d mutants, %d tests%n", lab.number(), mutants.size(), tests.size());
    List<String> statuses = new ArrayList<>();
    try (MechanicalRuns runs = new MechanicalRuns(lab, testList, kitHash, HOME)) {
      MechanicalSearch search = new MechanicalSearch(runs, tests);
      for (MechanicalMutant mutant : mutants) {
        Optional<Category> category = survivors.categoryOf(mutant);
        // Known survivors take most of the time, so they get only one seed of each test.
        int seeds = options.lastSeedOr(category.isPresent() ? 1 : DefaultPlan.DEFAULT_SEEDS);
        Result result = search.search(mutant, seeds);
        statuses.add(status(result, category));
        System.out.printf("%-11s %s  [%s]%n", statuses.getLast(), mutant.name(), evidence(result));
        if (options.showOutput) {
          result.failure().ifPresent(run -> System.out.println("    " + run.message()));
        }
      }
    }
    return statuses;
  }

  /** Lab 3 has one deadline that it leaves to a test of Lab 4. */
  private static Stream<PlannedTest> gradedTests(MutatedLab lab, TestList testList) {
    Stream<PlannedTest> own = DefaultPlan.of(testList, List.of(lab.number())).tests();
    return lab.number().equals("3")
        ? Stream.concat(own, DefaultPlan.of(testList, List.of("4B")).test("TestSpeed4B").stream())
        : own;
  }

  /** A hole may be caught by chance, but a mutant that is listed as harmless must never fail. */
  static String status(Result result, Optional<Category> category) {
    if (result.failure().isEmpty() || category.equals(Optional.of(Category.HOLE))) {
      return category.map(Category::label).orElse(UNEXPLAINED);
    }
    return category.isEmpty() ? CAUGHT : MISLABELED;
  }

  private static String evidence(Result result) {
    if (result.failure().isPresent()) {
      MechanicalRuns.Key key = result.failure().get().key();
      return key.test() + " SEED=" + key.seed();
    }
    return result.passed()
        + " runs passed"
        + (result.undecided() == 0 ? "" : ", " + result.undecided() + " undecided");
  }
}
