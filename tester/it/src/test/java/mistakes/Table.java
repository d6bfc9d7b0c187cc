package mistakes;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import labkit.runner.workers.WorkerSetup.Search;
import mistakes.Finder.Sign;

/** Hunts all mistakes, or those that the arguments name, and prints a table of them in Markdown. */
final class Table {

  static final String HEAD =
      "| mistake | caught by | first seed | failing | CPU s | first line |\n"
          + "| --- | --- | ---: | ---: | ---: | --- |";

  private Table() {}

  public static void main(String[] arguments) throws Exception {
    Options.run(arguments, Table::print);
  }

  private static int print(Options options) throws Exception {
    int lastSeed = options.lastSeed.orElse(Hunt.LAST_SEED);
    Hunt.Plan plan =
        new Hunt.Plan(options.tests, 1, lastSeed, options.counted.orElse(0), Search.NONE);
    System.out.println(HEAD);
    List<Hunt> hunts =
        options.printRows(options.mistakes(), mistake -> huntAloud(mistake, plan), Table::row);
    System.out.println(summary(hunts));
    if (options.isShown) {
      hunts.forEach(hunt -> hunt.found().ifPresent(found -> show(hunt.mistake(), found)));
    }
    // One that was found within the seeds that were tried must be found again.
    List<String> lost =
        hunts.stream()
            .filter(hunt -> hunt.found().isEmpty())
            .map(Hunt::mistake)
            .filter(mistake -> mistake.finder().seed() <= lastSeed)
            .map(EditedSolution::title)
            .toList();
    if (lost.isEmpty()) {
      return 0;
    }
    System.out.println("no longer found: " + String.join(", ", lost));
    return 1;
  }

  private static String summary(List<Hunt> hunts) {
    List<Duration> costs =
        hunts.stream().filter(hunt -> hunt.found().isPresent()).map(Hunt::cpu).sorted().toList();
    Duration median = costs.isEmpty() ? Duration.ZERO : costs.get(costs.size() / 2);
    return "%nfound %d of %d, by tests of these kinds: %s; median CPU s to the first failure: %s"
        .formatted(costs.size(), hunts.size(), kinds(hunts), Hunt.seconds(median));
  }

  /** It takes a while: one wants to see that it goes on. */
  private static Hunt huntAloud(EditedSolution mistake, Hunt.Plan plan) {
    Hunt hunt = Hunt.of(mistake, plan);
    System.err.printf(
        "%s: %s%n",
        mistake.title(),
        hunt.found()
            .map(found -> found.test() + ", seed " + found.seed() + ": " + found.firstLine())
            .orElse("not found"));
    return hunt;
  }

  private static String row(Hunt hunt) {
    EditedSolution mistake = hunt.mistake();
    Optional<Hunt.Found> found = hunt.found();
    return "| `%s`: %s | %s | %s | %s | %s | %s |"
        .formatted(
            mistake.title(),
            mistake.sentence(),
            found.map(it -> caughtBy(mistake.finder().sign(), it.test())).orElse("nothing yet"),
            found.map(it -> String.valueOf(it.seed())).orElse(""),
            hunt.failing().map(String::valueOf).orElse(""),
            found.isPresent() ? Hunt.seconds(hunt.cpu()) : "",
            found.isPresent() ? hunt.verdict() : "");
  }

  private static String caughtBy(Sign sign, String test) {
    return switch (sign) {
      case FAILURE -> test;
      case WARNING -> "a warning of " + test;
      case RACE -> test + " with RACE=1";
    };
  }

  private static String kinds(List<Hunt> hunts) {
    return hunts.stream()
        .flatMap(hunt -> hunt.found().stream())
        .collect(Collectors.groupingBy(Hunt.Found::kind, TreeMap::new, Collectors.counting()))
        .entrySet()
        .stream()
        .map(kind -> kind.getKey() + " " + kind.getValue())
        .collect(Collectors.joining(", "));
  }

  private static void show(EditedSolution mistake, Hunt.Found found) {
    System.out.printf("## %s%n%n```%n", mistake.title());
    LabRun.of(
            Optional.of(mistake.compile()),
            mistake.finder().lab(),
            "^" + found.test() + "$",
            "-sim",
            "-seed",
            String.valueOf(found.seed()),
            mistake.finder().sign() == Sign.RACE ? "-race" : "-race=false")
        .forEach(System.out::println);
    System.out.println("```");
  }
}
