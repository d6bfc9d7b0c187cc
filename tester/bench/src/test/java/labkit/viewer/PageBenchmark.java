package labkit.viewer;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures how long a real browser takes to open and redraw a large timeline. The on-screen times
 * include the wait for the next frame, at 60 frames per second.
 */
public final class PageBenchmark {

  private static final int EVENTS = 100_000;
  private static final int OPENINGS = 5;
  private static final int REDRAWS = 20;

  @SuppressWarnings("InlineFormatString") // too long to inline
  private static final String TIME_UNTIL_PAINTED =
      "new Promise(done => { const begin = performance.now(); %s;"
          + " requestAnimationFrame(() => requestAnimationFrame("
          + "() => done(performance.now() - begin))); })";

  private PageBenchmark() {}

  /**
   * Prints the results.
   *
   * @param arguments pages to compare with, such as the one that an earlier version wrote
   */
  public static void main(String[] arguments) throws IOException {
    Path page = Path.of("target", "page-bench", "page.html");
    PageData data = SampleRuns.large(EVENTS);
    double writing = median(IntStream.range(0, OPENINGS).mapToDouble(_ -> write(page, data)));
    System.out.printf(
        Locale.ROOT,
        "%,d events: file %.1f MB, written in %.0f ms (all times are medians)%n",
        EVENTS,
        Files.size(page) / 1e6,
        writing);
    try (Chromium browser = Chromium.start().orElseThrow(() -> new IOException(Chromium.MISSING))) {
      measureOpening(
          browser, Stream.concat(Stream.of(arguments).map(Path::of), Stream.of(page)).toList());
      browser.evaluate("page.goToStep(20)");
      measureRedraw(browser, "a step", i -> "page.goToStep(" + (21 + i) + ")");
      browser.press("t");
      browser.press("w");
      measureRedraw(
          browser,
          "a zoom of the whole run",
          i -> i % 2 == 0 ? "page.zoom(0.9)" : "page.zoom(1 / 0.9)");
    }
  }

  /** Alternates between the pages, so that a change in the machine's load affects all alike. */
  private static void measureOpening(Chromium browser, List<Path> pages) {
    double[][] millis = new double[pages.size()][OPENINGS];
    for (int round = 0; round < OPENINGS; round++) {
      for (int i = 0; i < pages.size(); i++) {
        millis[i][round] = open(browser, pages.get(i));
      }
    }
    for (int i = 0; i < pages.size(); i++) {
      System.out.printf(
          Locale.ROOT, "%s opens in %.0f ms%n", pages.get(i), median(Arrays.stream(millis[i])));
    }
  }

  private static void measureRedraw(Chromium browser, String what, IntFunction<String> change) {
    double[] drawing = new double[REDRAWS];
    double[] screen = new double[REDRAWS];
    for (int i = 0; i < REDRAWS; i++) {
      screen[i] = browser.number(TIME_UNTIL_PAINTED.formatted(change.apply(i)));
      drawing[i] = browser.number("page.timings.lastDrawMillis");
    }
    System.out.printf(
        Locale.ROOT,
        "%s is drawn in %.0f ms, and on the screen after %.0f ms%n",
        what,
        median(Arrays.stream(drawing)),
        median(Arrays.stream(screen)));
  }

  private static double write(Path page, PageData data) {
    long begin = System.nanoTime();
    try {
      PageWriter.write(page, data);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return (System.nanoTime() - begin) / 1e6;
  }

  private static double open(Chromium browser, Path page) {
    browser.open(page, 1366, 768);
    return browser.number("page.timings.firstFrameMillis");
  }

  private static double median(DoubleStream values) {
    double[] sorted = values.sorted().toArray();
    return sorted[sorted.length / 2];
  }
}
