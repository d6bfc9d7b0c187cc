package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import labkit.ProjectLayout;
import labkit.Sampled;
import labkit.course.reports.ClassReport;
import labkit.course.results.ClassResults;
import labkit.grader.grades.SampleClass;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The class report and the feedback pages in a real browser. */
class GraderPagesTest extends BrowserTest {

  @TempDir private static Path out;

  @BeforeAll
  static void writePages() throws IOException {
    SampleClass.write(out);
    ClassReport.write(ClassResults.read(out), TestList.read(ProjectLayout.CURRENT), List.of());
  }

  @ParameterizedTest
  @CsvSource({"1440, 900, light", "1440, 900, dark", "1280, 720, light", "1280, 720, dark"})
  void reportShowsTheThreeMostCommonBugsWithoutScrolling(int width, int height, String scheme) {
    browser().open(out.resolve("report.html"), width, height);
    browser().prefer(scheme);
    for (int i = 1; i <= 3; i++) {
      assertThat(number(box(".common-bug:nth-child(" + i + ")") + ".bottom"))
          .isBetween(1.0, (double) height);
    }
    assertThat(text("document.querySelector('.common-bug h3 bdi').textContent"))
        .isEqualTo("S3 votes for S4, whose log is behind its own");
    assertThat(number("document.documentElement.scrollWidth")).isLessThanOrEqualTo((double) width);
    assertThat(number(MIN_CONTRAST)).isGreaterThan(4.5);
    assertThat(browser().problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"light", "dark"})
  void feedbackShowsScoresAndFirstBugWithoutScrolling(String scheme) {
    browser().open(out.resolve("ada/feedback/index.html"), 1280, 720);
    browser().prefer(scheme);
    assertThat(number(box("#parts") + ".bottom"))
        .isBetween(1.0, number(box("#fix-first") + ".top"));
    assertThat(number(box("#fix-first") + ".bottom")).isLessThanOrEqualTo(720.0);
    assertThat(text("document.querySelector('#passed li').checkVisibility()")).isEqualTo("false");
    assertThat(number(MIN_CONTRAST)).isGreaterThan(4.5);
    assertThat(browser().problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "report.html, light",
    "report.html, dark",
    "ada/feedback/index.html, light",
    "ada/feedback/index.html, dark"
  })
  @Sampled("light")
  void hasNoSeriousAccessibilityFindings(String page, String scheme) {
    browser().open(out.resolve(page), 1280, 720);
    browser().prefer(scheme);
    // The checker skips whatever is folded away.
    browser().evaluate("document.querySelectorAll('details').forEach((it) => (it.open = true))");
    assertAccessible();
  }

  /** On a phone, a wide table scrolls on its own instead of widening the page. */
  @Test
  void reportUsesOneColumnOnASmallScreen() {
    browser().open(out.resolve("report.html"), 390, 800);
    assertThat(number("document.documentElement.scrollWidth")).isLessThanOrEqualTo(390.0);
    assertThat(number(box("#bugs") + ".top - " + box("#attention") + ".bottom")).isNotNegative();
    assertThat(browser().problems()).isEmpty();
  }

  private static String box(String selector) {
    return "document.querySelector('" + selector + "').getBoundingClientRect()";
  }

  /** The lowest WCAG contrast ratio of any text on the page. */
  private static final String MIN_CONTRAST =
      """
      (() => {
        const draw = document.createElement('canvas').getContext('2d', {willReadFrequently: true});
        const backgrounds = element =>
          element ? [...backgrounds(element.parentElement), getComputedStyle(element).backgroundColor] : [];
        const luminance = layers => {
          layers.forEach(color => { draw.fillStyle = color; draw.fillRect(0, 0, 1, 1); });
          const part = [...draw.getImageData(0, 0, 1, 1).data].slice(0, 3).map(byte => byte / 255)
            .map(c => c <= 0.03928 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4);
          return 0.2126 * part[0] + 0.7152 * part[1] + 0.0722 * part[2];
        };
        return Math.min(...[...document.querySelectorAll('body *')].filter(element =>
          [...element.childNodes].some(node => node.nodeType === 3 && node.data.trim())).map(element => {
          const style = getComputedStyle(element);
          const below = luminance(backgrounds(element));
          const above = luminance([style.color]);
          return (Math.max(below, above) + 0.05) / (Math.min(below, above) + 0.05);
        }));
      })()
      """;

  @Test
  void eachLinkOpensThatStudentsFeedback() {
    browser().open(out.resolve("report.html"), 1280, 720);
    int links = (int) number("document.querySelectorAll('#submissions a').length");
    assertThat(links).isEqualTo(17);
    for (int i = 0; i < links; i++) {
      browser().open(out.resolve("report.html"), 1280, 720);
      String link = "document.querySelectorAll('#submissions a')[" + i + "]";
      String id = text(link + ".textContent");
      browser().follow(link);
      assertThat(text("document.title")).isEqualTo("Feedback for " + id);
      assertThat(text("document.querySelector('h1').textContent")).isEqualTo("Feedback for " + id);
      assertThat(browser().problems()).isEmpty();
    }
  }

  @Test
  void textFromASubmissionNeverBecomesMarkup() {
    browser().open(out.resolve(SampleClass.SCRIPT_ID, "feedback", "index.html"), 1280, 720);
    assertThat(number("document.querySelectorAll('script, img, [onload], [onerror]').length"))
        .isZero();
    assertThat(text("document.querySelector('#other-failures pre').textContent"))
        .contains("</pre></script><img src=x onerror=alert(1)>");
  }
}
