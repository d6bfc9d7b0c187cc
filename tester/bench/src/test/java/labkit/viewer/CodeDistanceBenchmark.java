package labkit.viewer;

import com.google.gson.Gson;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.ToIntFunction;
import mutants.PatchedSolution;
import mutants.TimelineSample;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * {@code make code-clicks}: how many clicks lead from where the Code view opens to a mutant's
 * faulty method. It follows the links that the page really draws, but not its stepping buttons, nor
 * its list of methods, which reaches everything.
 */
@Command(name = "code-clicks")
public final class CodeDistanceBenchmark implements Callable<Integer> {

  private static final Path FOLDER = Path.of("target", "code-clicks");
  private static final int MAX_CLICKS = 5;

  /**
   * A breadth-first search. It follows only two links for each expression, so it may overestimate a
   * distance, and underestimate the number of methods within one.
   */
  private static final String SEARCH =
      """
      ((faulty, maxClicks, usesStarts) => {
        const { trace, place: opening, linksAt } = page.code;
        if (!trace) return { clicks: -1 };
        const siteAt = (step) => trace.sites[trace.steps[step].site];
        const methodAt = (step) => trace.methods[siteAt(step).method];
        const isFaulty = ({ step }) => faulty.some(({ file, first, last }) =>
          trace.files[methodAt(step).file].name === file && first <= siteAt(step).line && siteAt(step).line <= last);
        const methods = new Set();
        const followed = new Map();
        const result = { clicks: -1, methodsRun: new Set(trace.steps.map((_, i) => methodAt(i).name)).size };
        const choices = [];
        result.isAtSubject = !['SUSPECT', 'LONG_WAIT', 'LAST_CALL', 'LAST_STEP'].includes(trace.starts[0].reason);
        result.openingLinks = linksAt(opening, true).length;
        let places = [opening];
        for (let clicks = 0; clicks <= maxClicks; clicks++) {
          for (const { step } of places) methods.add(methodAt(step).name);
          if (result.clicks < 0 && places.some(isFaulty)) Object.assign(result, { clicks, methodsAsNear: methods.size });
          places = clicks === maxClicks ? [] : places.flatMap((from) => {
            const links = linksAt(from, usesStarts && clicks === 0);
            choices.push(links.length);
            return links.filter(({ step, value, field }) => {
              const kind = [trace.steps[step].site, trace.values[value]?.name, trace.values[field]?.name].join();
              const steps = followed.get(kind) ?? [];
              return steps.length < 2 && !steps.includes(step) && followed.set(kind, [...steps, step]);
            });
          });
        }
        return { ...result, methodsInReach: methods.size, choices: choices.sort((a, b) => a - b)[choices.length >> 1] };
      })
      """;

  /** {@code clicks} is negative if the method is out of reach. The counts of methods include it. */
  private record Distance(
      int clicks,
      int methodsAsNear,
      int methodsInReach,
      int methodsRun,
      int choices,
      boolean isAtSubject,
      int openingLinks) {}

  @Option(names = "-mutants")
  private int count = 60;

  /** For tuning the view, which must not use the held-out mutants. */
  @Option(names = "-training")
  private boolean isTraining;

  private CodeDistanceBenchmark() {}

  public static void main(String[] arguments) {
    System.exit(new CommandLine(new CodeDistanceBenchmark()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException {
    List<Distance> withStarts = new ArrayList<>();
    List<Distance> withoutStarts = new ArrayList<>();
    System.out.println(
        "| mutant | clicks | without the other places to start | methods as near | MB |");
    System.out.println("| --- | ---: | ---: | ---: | ---: |");
    try (Chromium browser = Chromium.start().orElseThrow(() -> new IOException(Chromium.MISSING))) {
      for (PatchedSolution mutant : TimelineSample.mutants(!isTraining).limit(count).toList()) {
        TimelineSample sample = TimelineSample.of(mutant, FOLDER);
        withStarts.add(measure(browser, sample, /* usesStarts= */ true));
        withoutStarts.add(measure(browser, sample, /* usesStarts= */ false));
        System.out.printf(
            Locale.ROOT,
            "| `%s` | %d | %d | %d | %.1f |%n",
            sample.mutant(),
            withStarts.getLast().clicks,
            withoutStarts.getLast().clicks,
            withStarts.getLast().methodsAsNear,
            sample.page().toFile().length() / 1e6);
      }
    }
    System.out.printf(
        "%d of %d open at the failure's subject, with a median of %d links%n",
        withStarts.stream().filter(Distance::isAtSubject).count(),
        withStarts.size(),
        median(withStarts, Distance::openingLinks));
    summarize("with all links", withStarts);
    summarize("without the suspect lines and the other places to start", withoutStarts);
    return 0;
  }

  private static Distance measure(Chromium browser, TimelineSample sample, boolean usesStarts) {
    if (!Files.exists(sample.page())) {
      return new Distance(-1, 0, 0, 0, 0, false, 0);
    }
    Gson gson = new Gson();
    browser.open(
        URI.create(sample.page().toUri() + "#view=code"), BrowserTest.WIDTH, BrowserTest.HEIGHT);
    String arguments =
        "(%s, %d, %b)".formatted(gson.toJson(sample.faultyMethods()), MAX_CLICKS, usesStarts);
    return gson.fromJson(browser.evaluate(SEARCH + arguments), Distance.class);
  }

  private static void summarize(String label, List<Distance> all) {
    List<Distance> found = all.stream().filter(it -> it.clicks >= 0).toList();
    System.out.printf(
        "%s: %d of %d within %d clicks%n  medians: %d clicks, %d links per place, %d methods as near, %d of %d within %4$d clicks%n",
        label,
        found.size(),
        all.size(),
        MAX_CLICKS,
        median(found, Distance::clicks),
        median(found, Distance::choices),
        median(found, Distance::methodsAsNear),
        median(found, Distance::methodsInReach),
        median(found, Distance::methodsRun));
  }

  private static int median(List<Distance> all, ToIntFunction<Distance> figure) {
    return all.stream().mapToInt(figure).sorted().skip(all.size() / 2).findFirst().orElse(0);
  }
}
