package labkit.viewer;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** Checks the page that is open in a browser with axe-core. */
final class Accessibility {

  private static final String CHECK =
      """
      axe.run(document, { resultTypes: ['violations'], preload: false,
          rules: { 'label-content-name-mismatch': { enabled: true } } }).then(({ violations }) =>
        violations
          .flatMap(({ id, impact, nodes }) => nodes.map((node) => `${impact} ${id}: ${node.target}: ${node.failureSummary}`)))
      """;

  private Accessibility() {}

  /** The findings, each with its impact, its rule and the element that breaks it. */
  static List<String> findings(Chromium browser) {
    if (browser.text("typeof axe").equals("undefined")) {
      browser.evaluate(axeSource() + "\n;0");
    }
    return browser.strings(CHECK);
  }

  private static String axeSource() {
    try (InputStream in = Accessibility.class.getResourceAsStream("/axe.min.js")) {
      if (in == null) {
        throw new IOException("add com.deque.html.axe-core:selenium to this module's tests");
      }
      return new String(in.readAllBytes(), UTF_8);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
