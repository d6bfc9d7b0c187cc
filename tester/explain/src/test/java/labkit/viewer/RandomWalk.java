package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Clicks and presses keys at random on the open page. After each gesture, the views must agree on
 * the moment, and after each step of a few gestures, a reload must give the same screen.
 *
 * <p>It leaves alone the display settings, such as filters, which are not part of the place.
 */
final class RandomWalk {

  private static final int STEPS = 8;
  private static final int MAX_GESTURES_PER_STEP = 4;

  private static final List<String> VIEW_KEYS = List.of("t", "c");
  private static final List<String> KEYS =
      List.of(
          "ArrowLeft ArrowRight ArrowUp ArrowDown Home End Escape [ ] v m n p . , + - w b"
              .split(" "));

  /** Each kind of control is equally likely, however many the page has of it. */
  private static final List<String> CONTROLS =
      List.of(
          "#go-to-problem, #go-to-code, #show-proof, #finding .mention",
          "#previous-step, #next-step, #scrubber, [data-step]",
          "[data-operation], [data-micros], #close-story, #close",
          "[data-message], [data-server], [data-client], #menu button",
          "#lanes, #overview",
          "#lanes",
          "#details button, #next-error, #in, #whole, #beside",
          "#code-tools button, #no-record button",
          "#code-source [data-place], #code-source [data-line]",
          "#code-side [data-place]");

  /**
   * The points, as "x y name", at which a click would hit a control. Canvases use all their area.
   */
  private static final String TARGETS =
      """
      [...document.querySelectorAll('%s')].flatMap((control) => {
        const { x, y, width, height } = control.getBoundingClientRect();
        const isArea = control.matches('canvas, input');
        const point = [x + width * (isArea ? %s : 0.5), y + height * (isArea ? %s : 0.5)].map(Math.round);
        const name = control.id || control.textContent.slice(0, 40);
        return control.contains(document.elementFromPoint(...point)) ? `${point.join(' ')} ${name}` : [];
      })
      """;

  /** The moment in seconds, according to the page's state, its address and the visible clock. */
  private static final String MOMENTS =
      """
      (() => {
        const { cursor, code, view } = page.place;
        const { trace } = page.code;
        const clock = document.getElementById(view === 'code' ? 'code-clock' : 'clock');
        const address = new URLSearchParams(location.hash.slice(1)).get('t');
        return [
          cursor.micros,
          Number.parseFloat(clock.textContent) * 1e6,
          address === null ? cursor.micros : Math.round(address * 1e6),
          code && trace.isSameRun ? trace.steps[code.step].micros : cursor.micros,
        ].map((micros) => (micros / 1e6).toFixed(3));
      })()
      """;

  /** The visible text, what is highlighted, and the timeline's pixels. Popups do not count. */
  private static final String SCREEN =
      """
      (() => {
        for (const id of ['menu', 'tooltip']) document.getElementById(id).style.display = 'none';
        const text = document.getElementById('app').innerText;
        for (const id of ['menu', 'tooltip']) document.getElementById(id).style.display = '';
        const marked = [...document.querySelectorAll('[aria-current], [aria-pressed=true], .current, .marked, .followed')]
          .filter((it) => it.checkVisibility() && it.getAttribute('aria-current') !== 'false')
          .map((it) => 'marked: ' + it.textContent);
        const pixels = page.place.view === 'timeline' ? document.getElementById('lanes').toDataURL() : '';
        const hash = [...pixels].reduce((sum, it) => (sum * 31 + it.charCodeAt(0)) | 0, 0);
        return [...text.split('\\n'), ...marked, 'canvas: ' + hash];
      })()
      """;

  private static final String PLACE_WITHOUT_VIEW = "JSON.stringify({ ...page.place, view: null })";

  private final Chromium browser;
  private final Random random;
  private final List<String> gestures = new ArrayList<>();

  private RandomWalk(Chromium browser, long seed) {
    this.browser = browser;
    random = new Random(seed);
  }

  static void check(Chromium browser, long seed) {
    RandomWalk walk = new RandomWalk(browser, seed);
    for (int i = 0; i < STEPS; i++) {
      walk.step();
    }
  }

  private void step() {
    for (int i = random.nextInt(MAX_GESTURES_PER_STEP); i >= 0; i--) {
      switch (random.nextInt(5)) {
        case 0 -> switchViews();
        case 1 -> press(pick(KEYS));
        default -> click();
      }
      browser.await("page.isAddressCurrent()");
      List<String> moments = browser.strings(MOMENTS);
      assertThat(moments).as("the moments after %s", gestures).containsOnly(moments.getFirst());
      assertThat(browser.problems()).as("the errors after %s", gestures).isEmpty();
    }
    List<String> screen = browser.strings(SCREEN);
    browser.reload();
    browser.frame();
    gestures.add("reload");
    assertThat(browser.strings(SCREEN))
        .as("the screen after %s", gestures)
        .containsExactlyElementsOf(screen);
  }

  private void switchViews() {
    String before = browser.text(PLACE_WITHOUT_VIEW);
    press(pick(VIEW_KEYS));
    assertThat(browser.text(PLACE_WITHOUT_VIEW))
        .as("the place after %s", gestures)
        .isEqualTo(before);
  }

  private void press(String key) {
    gestures.add(key);
    browser.press(key);
  }

  private void click() {
    List<String> targets = List.of();
    for (int i = 0; i < CONTROLS.size() && targets.isEmpty(); i++) {
      // The left edge of the timeline has the lanes' names, which are filters.
      targets =
          browser.strings(
              TARGETS.formatted(pick(CONTROLS), random.nextDouble(0.1, 1), random.nextDouble()));
    }
    if (!targets.isEmpty()) {
      String target = pick(targets);
      gestures.add("click at " + target);
      String[] parts = target.split(" ", 3);
      browser.click(Double.parseDouble(parts[0]), Double.parseDouble(parts[1]));
    }
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
