package labkit.report;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.timeline.Script;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** Tests of pages in a real browser. Without one they are skipped. */
@Tag("long")
abstract class BrowserTest {

  static final int WIDTH = 1366;
  static final int HEIGHT = 768;

  private static Optional<Chromium> started = Optional.empty();

  @TempDir Path folder;

  @BeforeAll
  static void startTheBrowser() throws IOException {
    started = Chromium.start();
    if (started.isEmpty()) {
      System.err.println(Chromium.MISSING);
    }
    assumeTrue(started.isPresent(), Chromium.MISSING);
  }

  @AfterAll
  static void endTheBrowser() {
    started.ifPresent(Chromium::close);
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
    browser().open(URI.create(write(data).toUri() + "#view=timeline"), width, height);
    assertThat(browser().problems()).isEmpty();
  }

  void open(PageData data) throws IOException {
    open(data, WIDTH, HEIGHT);
  }

  void open(Script failed) throws IOException {
    open(PageBuilder.build(failed.timeline(), Script.failed("wrong")));
  }

  /** The value of an expression in the page. */
  static double number(String expression) {
    return browser().number(expression);
  }

  /** The same as text; the elements of a list are separated by commas. */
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
        .evaluate("[...document.querySelectorAll(`" + selector + "`)].map((it) => it.textContent)")
        .getAsJsonArray()
        .asList()
        .stream()
        .map(JsonElement::getAsString)
        .toList();
  }

  static int count(String selector) {
    return texts(selector).size();
  }

  /** The cells in a row of the log grid, counted from 0. */
  static List<String> logRow(int row) {
    return texts("#log-grid tbody tr:nth-child(" + (row + 1) + ") td");
  }

  static void assertAccessible() {
    assertThat(Accessibility.seriousFindings(browser())).isEmpty();
  }

  static boolean isHidden(String id) {
    return browser().evaluate(element(id) + ".hidden").getAsBoolean();
  }

  static double height(String lane) {
    return number("page.lane('" + lane + "').height");
  }

  /** The texts that are drawn beside what stands out. */
  static String labels() {
    return text("page.drawn.labels.join('\\n')");
  }

  /** Where an item is in the window. */
  record Place(double x, double y) {}

  static Place placeOf(String type, int index) {
    String place = "page.placeOf('" + type + "', " + index + ")";
    return new Place(number(place + ".x"), number(place + ".y") + canvasTop());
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

  static void click(Place place) {
    browser().click(place.x, place.y);
  }

  /** The filter whose name ends like this. */
  static String chip(String name) {
    return "[...document.querySelectorAll('.chip')].find(it => it.textContent.endsWith('%s'))"
        .formatted(name);
  }

  static void toggle(String name) {
    browser().evaluate(chip(name) + ".querySelector('input').click()");
    browser().frame();
  }
}
