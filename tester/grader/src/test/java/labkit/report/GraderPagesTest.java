package labkit.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import labkit.grader.marks.SampleClass;
import labkit.grader.reports.ClassReport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The pages of a class. */
class GraderPagesTest extends BrowserTest {

  @TempDir private static Path out;

  @BeforeAll
  static void writeThem() throws IOException {
    SampleClass.write(out);
    ClassReport.write(out);
  }

  @ParameterizedTest
  @CsvSource({"1440, 900, light", "1440, 900, dark", "1280, 720, light", "1280, 720, dark"})
  void theThreeCommonestMistakesAreSeenWithoutScrolling(int width, int height, String scheme) {
    browser().open(out.resolve("report.html"), width, height);
    browser().prefer(scheme);
    for (int i = 1; i <= 3; i++) {
      assertThat(number(box(".mistakes > li:nth-child(" + i + ")") + ".bottom"))
          .isBetween(1.0, (double) height);
    }
    assertThat(text("document.querySelector('.mistakes .what bdi').textContent"))
        .isEqualTo("S3 votes for S4, whose log is behind its own");
    assertThat(number("document.documentElement.scrollWidth")).isLessThanOrEqualTo((double) width);
    assertThat(number(CONTRAST)).isGreaterThan(4.5);
    assertThat(browser().problems()).isEmpty();
  }

  /** On a telephone, a wide table scrolls by itself. */
  @Test
  void aSmallScreenShowsEverythingInOneColumn() {
    browser().open(out.resolve("report.html"), 390, 800);
    assertThat(number("document.documentElement.scrollWidth")).isLessThanOrEqualTo(390.0);
    assertThat(number(box("#mistakes") + ".top - " + box("ul.help") + ".bottom")).isPositive();
    assertThat(browser().problems()).isEmpty();
  }

  private static String box(String selector) {
    return "document.querySelector('" + selector + "').getBoundingClientRect()";
  }

  /** Of the text on its paper, as WCAG has it, the least of all that there is. */
  private static final String CONTRAST =
      """
      (() => {
        const draw = document.createElement('canvas').getContext('2d', {willReadFrequently: true});
        const paper = getComputedStyle(document.body).backgroundColor;
        const light = layers => {
          layers.forEach(color => { draw.fillStyle = color; draw.fillRect(0, 0, 1, 1); });
          const part = [...draw.getImageData(0, 0, 1, 1).data].slice(0, 3).map(byte => byte / 255)
            .map(c => c <= 0.03928 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4);
          return 0.2126 * part[0] + 0.7152 * part[1] + 0.0722 * part[2];
        };
        return Math.min(...[...document.querySelectorAll('body *')].filter(element =>
          [...element.childNodes].some(node => node.nodeType === 3 && node.data.trim())).map(element => {
          const style = getComputedStyle(element);
          const below = light([paper, style.backgroundColor]);
          const above = light([style.color]);
          return (Math.max(below, above) + 0.05) / (Math.min(below, above) + 0.05);
        }));
      })()
      """;

  @Test
  void eachLinkLeadsToTheFeedbackOfThatStudent() {
    browser().open(out.resolve("report.html"), 1280, 720);
    int links = (int) number("document.querySelectorAll('#submissions + .wide a').length");
    assertThat(links).isEqualTo(17);
    for (int i = 0; i < links; i++) {
      browser().open(out.resolve("report.html"), 1280, 720);
      String link = "document.querySelectorAll('#submissions + .wide a')[" + i + "]";
      String id = text(link + ".textContent");
      browser().follow(link);
      assertThat(text("document.title")).isEqualTo("Feedback");
      assertThat(text("document.querySelector('h1').textContent")).isEqualTo("Feedback for " + id);
      assertThat(browser().problems()).isEmpty();
    }
  }

  @Test
  void nothingOfASubmissionBecameAnElement() {
    browser().open(out.resolve(SampleClass.SCRIPT_ID, "feedback", "index.html"), 1280, 720);
    assertThat(number("document.querySelectorAll('script, img, [onload], [onerror]').length"))
        .isZero();
    assertThat(text("document.querySelectorAll('pre')[1].textContent"))
        .contains("</pre></script><img src=x onerror=alert(1)>");
  }
}
