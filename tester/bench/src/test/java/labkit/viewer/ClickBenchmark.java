package labkit.viewer;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;

/** Measures the time from a click in the playground until a real browser has redrawn it. */
final class ClickBenchmark {

  private static final int CLICKS = 15;

  /** Clicks once. Returns the total time, and the part spent waiting for the server. */
  @SuppressWarnings("InlineFormatString") // too long to inline
  private static final String CLICK =
      """
      (async () => {
        document.getElementById('script').value = `%s`;
        await play.run();
        await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
        performance.clearResourceTimings();
        const begin = performance.now();
        await play.act('crash S%d');
        await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
        const request = performance.getEntriesByType('resource').find(({ name }) => name.endsWith('/run'));
        return [performance.now() - begin, request.duration];
      })()
      """;

  private ClickBenchmark() {}

  public static void main(String[] arguments) throws IOException {
    try (Chromium browser = Chromium.start().orElseThrow(() -> new IOException(Chromium.MISSING));
        PlayCommand play = PlayCommand.start("raft1")) {
      browser.open(play.address(), 1920, 1080);
      browser.await("play.shown.version > 0");
      System.out.println();
      System.out.println("| virtual time | a click, ms | of these the program | first click |");
      System.out.println("| ---: | ---: | ---: | ---: |");
      for (int seconds : new int[] {1, 5, 30}) {
        measure(browser, seconds);
      }
    }
    System.exit(0); // don't wait for the browser's threads
  }

  private static void measure(Chromium browser, int seconds) {
    StringBuilder script = new StringBuilder();
    for (int second = 0; second < seconds; second++) {
      script.append(
          "elect S%d\\nsubmit S%d x%d\\nwait 1\\n".formatted(second % 3, second % 3, second));
    }
    List<Double> clicks = new ArrayList<>();
    List<Double> requests = new ArrayList<>();
    for (int click = 0; click < CLICKS; click++) {
      JsonArray times = browser.evaluate(CLICK.formatted(script, click % 3)).getAsJsonArray();
      clicks.add(times.get(0).getAsDouble());
      requests.add(times.get(1).getAsDouble());
    }
    double first = clicks.getFirst();
    System.out.printf(
        Locale.ROOT,
        "| %d s | %.0f | %.0f | %.0f |%n",
        seconds,
        median(clicks),
        median(requests),
        first);
  }

  private static double median(List<Double> times) {
    Collections.sort(times);
    return times.get(times.size() / 2);
  }
}
