package mistakes;

import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.runner.workers.WorkerSetup.Search;
import mistakes.Hunt.Found;

/**
 * Lets each mistake fail and prints, in Markdown, what a student reads then: the first line of a
 * sweep, what was said of that line, and the choices that the failure takes. The solution lacks all
 * parts after the one whose test finds the mistake, as that of a student would.
 */
final class Causes {

  private static final String HEAD =
      "| mistake | first line | it | choices | left | CPU s |\n"
          + "| --- | --- | --- | ---: | ---: | ---: |";

  private static final Pattern CHOICES = Pattern.compile("(?<= of )[0-9,]+(?= events)");
  private static final Pattern LEFT = Pattern.compile("[0-9,]+(?= of [0-9,]+ events)");

  /** So few that each can be read. */
  private static final Pattern FEW =
      Pattern.compile("^why: the failure (needs only|does not depend)");

  private Causes() {}

  public static void main(String[] arguments) throws Exception {
    Options.run(arguments, Causes::print);
  }

  private static int print(Options options) throws Exception {
    System.out.println(HEAD);
    List<Hunt> hunts =
        options.printRows(options.mistakes(), mistake -> hunt(mistake, options), Causes::row);
    List<Hunt> failed = hunts.stream().filter(hunt -> hunt.found().isPresent()).toList();
    System.out.printf(
        "%nof %d failures %d take five choices or fewer; %s%n",
        failed.size(),
        failed.stream().filter(hunt -> first(hunt.found(), FEW).isPresent()).count(),
        failed.stream().collect(Collectors.groupingBy(Hunt::verdict, Collectors.counting())));
    return 0;
  }

  private static Hunt hunt(EditedSolution mistake, Options options) {
    return Hunt.of(
        options.isFinished ? mistake : Unfinished.atItsPart(mistake),
        new Hunt.Plan(
            Optional.empty(),
            mistake.finder().seed(),
            options.lastSeed.orElse(Hunt.LAST_SEED),
            0,
            options.isWhyAsked ? Search.ASKED : Search.IF_CHEAP));
  }

  private static String row(Hunt hunt) {
    return hunt.found()
        .map(found ->
            "| `%s` | %s | %s | %s | %s | %s |"
                .formatted(
                    hunt.mistake(),
                    found.firstLine().replace("|", "\\|"),
                    hunt.verdict(),
                    first(hunt.found(), CHOICES).orElse(""),
                    first(hunt.found(), LEFT).orElse(""),
                    Hunt.seconds(hunt.cpu())))
        .orElseGet(() -> "| `%s` | nothing failed | | | | |".formatted(hunt.mistake()));
  }

  /** What the first line about the choices says. */
  private static Optional<String> first(Optional<Found> found, Pattern pattern) {
    return found.stream()
        .flatMap(it -> it.choices().stream().limit(1))
        .flatMap(line -> pattern.matcher(line).results())
        .map(MatchResult::group)
        .findFirst();
  }
}
