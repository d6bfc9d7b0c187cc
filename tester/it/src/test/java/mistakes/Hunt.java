package mistakes;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import labkit.runner.workers.TaskResult;
import labkit.runner.workers.TaskResult.NeededChoices;
import labkit.runner.workers.WorkerSetup.Search;

/**
 * How a mistake was found.
 *
 * @param found what has found it; empty: nothing in the seeds allowed
 * @param cpu of all seeds up to the first that found it
 * @param failing how many of the seeds to be counted have found it; empty: nothing was counted
 */
record Hunt(
    EditedSolution mistake, Optional<Found> found, Duration cpu, Optional<Integer> failing) {

  /** A mistake that no seed up to this one shows is taken for not found. */
  static final int LAST_SEED = 50;

  /**
   * What has found it.
   *
   * @param firstLine what a sweep shows first: what was wrong before, if that is known
   * @param choices lines about the choices that the failure takes; none: nobody has searched
   */
  record Found(String test, int seed, String firstLine, List<String> choices) {

    /** The kind of test: of the course, of the contracts, or torture. */
    String kind() {
      if (test.startsWith("TestContract")) {
        return "contract";
      }
      return test.startsWith("TestTorture") ? "torture" : "course";
    }
  }

  /**
   * What is to be done.
   *
   * @param tests a regular expression; empty: the test that is known to find the mistake
   * @param counted in this many seeds those are counted that find it; 0: none
   * @param search for the choices that a failure takes
   */
  record Plan(Optional<String> tests, int firstSeed, int lastSeed, int counted, Search search) {}

  /** With the seed that is known to find it, and if it does no longer, with the others. */
  static Hunt fromTheKnownSeed(EditedSolution mistake) {
    int known = mistake.finder().seed();
    Hunt hunt = of(mistake, new Plan(Optional.empty(), known, known, 0, Search.NONE));
    return hunt.found.isPresent()
        ? hunt
        : of(mistake, new Plan(Optional.empty(), 1, LAST_SEED, 0, Search.NONE));
  }

  /** As planned. */
  static Hunt of(EditedSolution mistake, Plan plan) {
    Finder finder = mistake.finder();
    String testClass = finder.lab().testClass();
    try (TestProcess process =
        new TestProcess(
            Optional.of(mistake.compile()),
            testClass,
            TestProcess.simulation(finder.races(), "", plan.search))) {
      Pattern wanted = Pattern.compile(plan.tests.orElse("^" + finder.test() + "$"));
      List<String> tests =
          process.tests().stream().filter(test -> wanted.matcher(test).find()).toList();
      if (tests.isEmpty()) {
        throw new IllegalArgumentException("%s has no test %s".formatted(testClass, wanted));
      }
      Optional<Found> found = first(process, tests, finder, plan);
      Duration cpu = process.cpu();
      Optional<Integer> failing =
          plan.counted == 0 ? Optional.empty() : Optional.of(count(process, found, finder, plan));
      return new Hunt(mistake, found, cpu, failing);
    }
  }

  /** All tests with one seed, then all with the next one. */
  private static Optional<Found> first(
      TestProcess process, List<String> tests, Finder finder, Plan plan) {
    for (int seed = plan.firstSeed; seed <= plan.lastSeed; seed++) {
      for (String test : tests) {
        TaskResult result = process.run(test, seed);
        Optional<String> line = firstLine(result, finder);
        if (line.isPresent()) {
          NeededChoices choices = result.details().choices();
          return Optional.of(
              new Found(test, seed, line.get(), choices == null ? List.of() : choices.lines()));
        }
      }
    }
    return Optional.empty();
  }

  private static int count(TestProcess process, Optional<Found> found, Finder finder, Plan plan) {
    int failing = 0;
    int first = found.map(Found::seed).orElse(plan.counted + 1); // those before it have passed
    for (int seed = first; seed <= plan.counted; seed++) {
      TaskResult result = process.run(found.orElseThrow().test(), seed);
      failing += firstLine(result, finder).isPresent() ? 1 : 0;
    }
    return failing;
  }

  /** What a sweep shows first, if the mistake shows. */
  private static Optional<String> firstLine(TaskResult result, Finder finder) {
    return switch (finder.sign()) {
      case FAILURE, RACE ->
          result.isFailure()
              ? Optional.of(result.theFailure().headlines().getFirst())
              : Optional.empty();
      case WARNING ->
          result.warnings().stream()
              .filter(warning -> finder.verdict(warning).isPresent())
              .findFirst();
    };
  }

  /** What its first line tells a student. */
  String verdict() {
    return found
        .flatMap(it -> mistake.finder().verdict(it.firstLine))
        .map(verdict -> verdict.name().toLowerCase(Locale.ROOT))
        .orElse("not judged");
  }

  static String seconds(Duration duration) {
    return String.format(Locale.ROOT, "%.1f", duration.toMillis() / 1e3);
  }
}
