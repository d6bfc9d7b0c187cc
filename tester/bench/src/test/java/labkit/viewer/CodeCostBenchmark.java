package labkit.viewer;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import labkit.events.Report;
import mutants.Catalog;
import mutants.Patch;
import mutants.PatchedSolution;

/**
 * {@code make code-bench}: how long a replay takes to print its verdict and its suspect lines and
 * to write its page, and what that page costs. It alternates with any other checkouts that it is
 * given.
 */
public final class CodeCostBenchmark {

  private static final Path FOLDER = Path.of("target", "code-bench").toAbsolutePath();
  private static final Path PAGE = FOLDER.resolve("page.html");
  private static final int ROUNDS = 5;

  /** What the timed lines of output contain. */
  private static final List<String> MILESTONES =
      List.of("=== RUN", "seed 1: ", Report.SUSPECTS_HEADING, "info: wrote");

  private record Replay(PatchedSolution solution, String test, String lab) {}

  private CodeCostBenchmark() {}

  public static void main(String[] baselines) throws IOException, InterruptedException {
    List<Replay> replays =
        List.of(
            new Replay(Catalog.mutant("vote-for-shorter-log"), "TestBackup3B", "raft1"),
            new Replay(Catalog.mutant("snapshot-forgotten"), "TestSnapshotRecover4C", "kvraft1"),
            new Replay(failingAfter(3), "TestFigure8Unreliable3C", "raft1"),
            new Replay(failingAfter(30), "TestFigure8Unreliable3C", "raft1"));
    List<String> checkouts = Stream.concat(Stream.of(baselines), Stream.of(".")).toList();
    System.out.println(
        "| bug | checkout | first line s | verdict s | suspect lines s | page s | MB | opens in s |");
    System.out.println("| --- | --- | ---: | ---: | ---: | ---: | ---: | ---: |");
    try (Chromium browser = Chromium.start().orElseThrow(() -> new IOException(Chromium.MISSING))) {
      for (Replay replay : replays) {
        Map<String, List<double[]>> rounds = new LinkedHashMap<>();
        replay.solution.write(FOLDER.resolve(replay.solution.title()));
        for (int i = 0; i < ROUNDS; i++) {
          for (String checkout : checkouts) {
            rounds
                .computeIfAbsent(checkout, _ -> new ArrayList<>())
                .add(measure(replay, checkout, browser));
          }
        }
        rounds.forEach((checkout, figures) ->
            System.out.printf(
                "| `%s` | %s | %s |%n", replay.solution.title(), checkout, medians(figures)));
      }
    }
    System.exit(0);
  }

  private static PatchedSolution failingAfter(int seconds) {
    String constant = "private static final int TICK_MS";
    String sleep = "Thread.sleep(TICK_MS);";
    return PatchedSolution.ofReference(
        "throws-after-" + seconds + "-s",
        List.of(
            new Patch("raft/Ticker.java", constant, "private int ticks; " + constant),
            new Patch(
                "raft/Ticker.java",
                sleep,
                sleep
                    + " java.util.Objects.checkIndex(++ticks * TICK_MS / 1000, "
                    + seconds
                    + ");")));
  }

  /** Times count from the start of the command. Only the first round has to compile. */
  private static double[] measure(Replay replay, String checkout, Chromium browser)
      throws IOException, InterruptedException {
    Files.deleteIfExists(PAGE);
    double[] figures = new double[MILESTONES.size() + 2];
    Arrays.fill(figures, Double.NaN);
    long startNanos = System.nanoTime();
    Process make =
        new ProcessBuilder(
                "make",
                "-C",
                checkout,
                "SIM=1",
                "SEED=1",
                "VIS_FILE=" + PAGE,
                "SOLUTION=" + FOLDER.resolve(replay.solution.title()),
                "RUN=-run " + replay.test,
                replay.lab)
            .redirectErrorStream(true)
            .start();
    try (BufferedReader output = make.inputReader()) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        for (int i = 0; i < MILESTONES.size(); i++) {
          figures[i] =
              line.contains(MILESTONES.get(i))
                  ? (System.nanoTime() - startNanos) / 1e9
                  : figures[i];
        }
      }
    }
    make.waitFor();
    figures[MILESTONES.size()] = Files.size(PAGE) / 1e6;
    browser.open(URI.create(PAGE.toUri() + "#view=code"), BrowserTest.WIDTH, BrowserTest.HEIGHT);
    figures[MILESTONES.size() + 1] = browser.number("page.timings.firstFrameMillis") / 1e3;
    browser.closePage();
    return figures;
  }

  private static String medians(List<double[]> rounds) {
    return IntStream.range(0, rounds.getFirst().length)
        .mapToDouble(i -> rounds.stream().mapToDouble(it -> it[i]).sorted().toArray()[ROUNDS / 2])
        .mapToObj(it -> String.format(Locale.ROOT, "%.2f", it))
        .collect(Collectors.joining(" | "));
  }
}
