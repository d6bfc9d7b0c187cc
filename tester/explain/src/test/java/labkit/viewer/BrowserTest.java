package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.RequiredTools;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The base class for tests that open pages in a real browser. They are skipped without one. */
@Tag("long")
abstract class BrowserTest {

  static final int WIDTH = 1366;
  static final int HEIGHT = 768;

  /** Shared by all test classes in this JVM. */
  private static Optional<Chromium> started = Optional.empty();

  @TempDir Path folder;

  @BeforeAll
  static void startBrowser() throws IOException {
    if (started.isEmpty()) {
      started = Chromium.start();
      started.ifPresent(it -> Runtime.getRuntime().addShutdownHook(new Thread(it::close)));
    }
    if (started.isEmpty()) {
      System.err.println(Chromium.MISSING);
    }
    RequiredTools.require(started.isPresent(), Chromium.MISSING);
  }

  /** A page may keep drawing, or polling a server. */
  @AfterAll
  static void leavePage() {
    started.ifPresent(Chromium::closePage);
  }

  @AfterEach
  void assertNoScriptErrors() {
    assertThat(browser().problems()).isEmpty();
  }

  static Chromium browser() {
    return started.orElseThrow();
  }

  Path write(PageData data) throws IOException {
    Path page = folder.resolve("page.html");
    PageWriter.write(page, data);
    return page;
  }

  /** Opens the timeline of a run. */
  void open(PageData data, int width, int height) throws IOException {
    open(data, "view=timeline", width, height);
  }

  void open(PageData data, String fragment, int width, int height) throws IOException {
    browser().open(URI.create(write(data).toUri() + "#" + fragment), width, height);
    assertThat(browser().problems()).isEmpty();
  }

  void open(PageData data) throws IOException {
    open(data, WIDTH, HEIGHT);
  }

  void openCluster(PageData data) throws IOException {
    browser().open(write(data), 1280, 720);
  }

  void open(SyntheticRun failed) throws IOException {
    open(SampleRuns.page(failed, "wrong"));
  }

  /** Evaluates a JavaScript expression in the page. */
  static double number(String expression) {
    return browser().number(expression);
  }

  /** Like {@link #number}, as a string. An array's elements are separated by commas. */
  static String text(String expression) {
    return browser().text("String(" + expression + ")");
  }

  static String element(String id) {
    return "document.getElementById('" + id + "')";
  }

  static String textOf(String id) {
    return text(element(id) + ".textContent");
  }

  /** The text of each element that matches a CSS selector. */
  static List<String> texts(String selector) {
    return browser()
        .strings("[...document.querySelectorAll(`" + selector + "`)].map((it) => it.textContent)");
  }

  static int count(String selector) {
    return texts(selector).size();
  }

  /** The cells in a row of the log grid, counted from 0. */
  static List<String> logRow(int row) {
    return texts("#log-grid tbody tr:nth-child(" + (row + 1) + ") td");
  }

  /** Asserts that axe-core finds nothing serious or critical. */
  static void assertAccessible() {
    assertThat(Accessibility.findings(browser()))
        .allMatch(it -> it.matches("(?s)(minor|moderate) .*"));
  }

  static void assertNoAxeFindings() {
    assertThat(Accessibility.findings(browser())).isEmpty();
  }

  static boolean isHidden(String id) {
    return browser().evaluate(element(id) + ".hidden").getAsBoolean();
  }

  static double height(String lane) {
    return number("page.lane('" + lane + "').height");
  }

  /** The labels that are drawn next to highlighted items. */
  static String labels() {
    return text("page.drawn.labels.join('\\n')");
  }

  /** An item's position in the window. */
  record Point(double x, double y) {}

  static Point positionOf(String type, int index) {
    String point = "page.placeOf('" + type + "', " + index + ")";
    return new Point(number(point + ".x"), number(point + ".y") + canvasTop());
  }

  static double canvasWidth() {
    return number(element("lanes") + ".clientWidth");
  }

  static double canvasTop() {
    return number(element("lanes") + ".getBoundingClientRect().top");
  }

  static void press(String... keys) {
    List.of(keys).forEach(browser()::press);
  }

  /** Searches for a text, and goes to the first hit. */
  static void find(String text) {
    press("/");
    browser().type(text);
    press("Enter");
  }

  static void click(String id) {
    browser().evaluate(element(id) + ".click()");
    browser().frame();
  }

  static void click(Point point) {
    browser().click(point.x, point.y);
  }

  /** A JavaScript expression for the filter whose label ends with this name. */
  static String chip(String name) {
    return "[...document.querySelectorAll('.chip')].find(it => it.textContent.endsWith('%s'))"
        .formatted(name);
  }

  static void toggle(String name) {
    browser().evaluate(chip(name) + ".querySelector('input').click()");
    browser().frame();
  }
}
