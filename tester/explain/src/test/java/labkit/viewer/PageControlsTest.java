package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.Arrays;
import javax.imageio.ImageIO;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The timeline's keyboard, mouse and filter controls, on a run with a stale read. */
class PageControlsTest extends BrowserTest {

  private static final PageData RUN = SampleRuns.staleRead(3);

  /** The two operations that the verdict mentions. */
  private static final int PUT = RUN.focus().operations().get(0);

  private static final int GET = RUN.focus().operations().get(1);

  @BeforeEach
  void openTheRun() throws IOException {
    open(RUN);
    assertThat(number("page.selected.index")).isEqualTo(GET);
    press("Escape");
  }

  @Test
  void showsTheWholeSeed() {
    assertThat(textOf("seed")).contains(Long.toString(SampleRuns.SEED));
  }

  // ---- Zooming and panning

  @Test
  void zoomsAroundThePointer() {
    double before = span();
    Point point = positionOf("operation", GET);
    browser().wheel(point.x(), point.y(), -300);
    assertThat(span()).isLessThan(before * 0.7);
    assertThat(positionOf("operation", GET).x()).isCloseTo(point.x(), within(60.0));
  }

  @Test
  void zoomsAndPansByKeyboard() {
    double before = span();
    press("+");
    assertThat(span()).isLessThan(before);
    press("-");
    assertThat(span()).isCloseTo(before, within(1.0));
    double from = from();
    press("ArrowRight");
    assertThat(from()).isGreaterThan(from);
    assertThat(span()).isCloseTo(before, within(1.0));
    press("w");
    assertThat(from()).isLessThanOrEqualTo(0);
    assertThat(to()).isGreaterThanOrEqualTo(3_800_000);
    press("Home");
    assertThat(from()).isCloseTo(from, within(1.0));
  }

  @Test
  void pansByDragging() {
    double from = from();
    browser().drag(600, 680, 800, 680);
    assertThat(from()).isLessThan(from);
    assertThat(browser().evaluate("page.selected").isJsonNull()).isTrue();
  }

  @Test
  void zoomsToARangeDraggedOnTheAxis() {
    double before = span();
    double y = canvasTop() + 10;
    browser().drag(400, y, 600, y);
    assertThat(span() / before).isCloseTo(200.0 / (canvasWidth() - 50), within(0.01));
  }

  @Test
  void keepsItsRangeOnResize() {
    double from = from();
    double to = to();
    browser().resize(900, 600);
    browser().await("document.getElementById('lanes').width === 900");
    browser().frame();
    assertThat(from()).isEqualTo(from);
    assertThat(to()).isEqualTo(to);
  }

  // ---- Filters

  @Test
  void showsHeartbeatsOnlyWhenAsked() {
    press("w");
    double without = number("page.drawn.messages");
    toggle("heartbeats");
    assertThat(number("page.drawn.messages")).isGreaterThan(without);
  }

  @Test
  void hidesAServerAndItsMessages() {
    double all = number("page.drawn.messages");
    toggle("S2");
    assertThat(number("page.drawn.messages")).isLessThan(all);
    assertThat(height("S2")).isZero();
  }

  @Test
  void showsTheOperationsOfOneKey() {
    click("all-keys");
    browser().evaluate("document.getElementById('key').focus()");
    browser().type("x");
    assertThat(number("page.drawn.operations")).isEqualTo(4);
  }

  // ---- Search and navigation

  @Test
  void searchCentersTheHitAndShowsEarlierMessages() {
    find("leader of t8");
    assertThat(textOf("hits")).isEqualTo("1 of 1");
    assertThat(text("page.selected.type")).isEqualTo("mark");
    assertThat((from() + to()) / 2).isCloseTo(2_470_000, within(1.0));
    assertThat(textOf("facts")).contains("vote granted t8", "S4", "2.462000 s");
  }

  @Test
  void stepsThroughSearchHits() {
    find("voteGranted\":true");
    assertThat(textOf("hits")).isEqualTo("1 of 6");
    press("Enter");
    assertThat(textOf("hits")).isEqualTo("2 of 6");
  }

  @Test
  void stepsThroughErrors() {
    assertThat(number("page.errors")).isEqualTo(4);
    press("n");
    assertThat(number("page.selected.index")).isEqualTo(PUT);
    press("n");
    assertThat(number("page.selected.index")).isEqualTo(GET);
    press("n");
    assertThat(text("page.selected.type")).isEqualTo("check");
    assertThat(to()).isGreaterThan(3_800_000);
    press("p");
    assertThat(number("page.selected.index")).isEqualTo(GET);
    assertThat(from()).isLessThan(2_740_000);
  }

  @Test
  void showsAMessageWhenItIsClicked() {
    // S2's message that carries the Put.
    click(positionOf("message", Arrays.binarySearch(RUN.messages().sentMicros(), 2_612_000)));
    assertThat(text("page.selected.type")).isEqualTo("message");
    assertThat(textOf("details")).contains("Sent", "\"leaderId\": 2", "\"success\": true");
    press("Escape");
    assertThat(isHidden("details")).isTrue();
  }

  @Test
  void stepsThroughALanesItems() {
    click(positionOf("operation", PUT));
    assertThat(number("page.selected.index")).isEqualTo(PUT);
    press(".");
    assertThat(number("page.selected.index")).isEqualTo(GET + 1);
    press(",");
    assertThat(number("page.selected.index")).isEqualTo(PUT);
  }

  @Test
  void reachesLanesAndMessagesByKeyboard() {
    click("all-keys");
    press("n", "ArrowDown");
    assertThat(textOf("title")).startsWith("C2: Put");
    press("ArrowDown");
    assertThat(textOf("title")).isEqualTo("S0: leader t7, isolated");
    press("m");
    assertThat(textOf("said")).startsWith("S0 to S1: appendEntries");
  }

  @Test
  void searchFindsHiddenItems() {
    toggle("saves");
    press("w");
    find("persisted 412");
    assertThat(text("page.selected.type")).isEqualTo("mark");
    assertThat(number("page.drawn.marks")).isPositive();
  }

  // Whether there is a clipboard depends on the browser.
  @Test
  void copiesTheCommandOrSelectsIt() {
    click("copy");
    browser().await("document.getElementById('copy').textContent !== 'Copy'");
    assertThat(textOf("copy")).containsAnyOf("Copied", "Ctrl+C");
  }

  @Test
  void opensTheHelpAndClosesIt() {
    press("?");
    assertThat(text(element("help") + ".open")).isEqualTo("true");
    browser().evaluate("document.querySelector('#help button').click()");
    assertThat(text(element("help") + ".open")).isEqualTo("false");
  }

  @Test
  void showsATooltipOnHover() {
    Point point = positionOf("operation", GET);
    browser().move(point.x(), point.y());
    assertThat(textOf("tooltip")).contains("C2: Get(\"x\") → \"1\", version 1", "12.00 ms");
  }

  // ---- Appearance

  @Test
  void followsThePreferredColorScheme() throws IOException {
    assertThat(brightness()).isGreaterThan(150);
    browser().prefer("dark");
    browser().await("document.documentElement.dataset.scheme === 'dark'");
    browser().frame();
    assertThat(brightness()).isLessThan(80);
  }

  private static double from() {
    return number("page.view.fromMicros");
  }

  private static double to() {
    return number("page.view.toMicros");
  }

  private static double span() {
    return to() - from();
  }

  // Samples a pixel that shows the page's background.
  private static double brightness() throws IOException {
    BufferedImage image = ImageIO.read(new ByteArrayInputStream(browser().png()));
    Color background = new Color(image.getRGB(WIDTH - 3, 20));
    return (background.getRed() + background.getGreen() + background.getBlue()) / 3.0;
  }
}
