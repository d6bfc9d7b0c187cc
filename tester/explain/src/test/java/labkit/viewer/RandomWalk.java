package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * Clicks and presses keys at random on the open page. After each gesture, the views must agree on
 * the moment. After each step of a few gestures, Back must undo each one that has moved, and a
 * reload must give the same screen.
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

  /** One control of each kind that is on the screen, except those that play, export or present. */
  private static final String KINDS_OF_CONTROL =
      """
      [...new Set([...document.querySelectorAll('#app :is(button, canvas, #scrubber, [role=button], td[data-operation])')]
        .filter((it) => it.checkVisibility())
        .filter((it) => !it.matches('#play, #present, #copy, #svg, #export-storyboard, #save-with-code'))
        .map((it) => it.id ? '#' + it.id
          : `#${it.closest('[id]').id} ${it.localName}${it.getAttributeNames()
              .filter((name) => name.startsWith('data-')).map((name) => `[${name}]`).join('')}`))]
      """;

  /** What a click at a point would select, in the form of {@link #SELECTION}; empty if nothing. */
  private static final String CLICKED_ITEM =
      """
      (({ server, message, operation } = {}) =>
        server ? 'role ' + server : message ? 'message ' + message : operation ? 'operation ' + operation : ''
      )(document.elementFromPoint(%s, %s).closest('[data-server], [data-message], [data-operation]')?.dataset)
      """;

  private static final String SELECTION =
      "`${page.selected?.type} ${page.selected?.server ?? page.selected?.index}`";

  private static final String PLACE_WITHOUT_VIEW = "JSON.stringify({ ...page.place, view: null })";

  private final Chromium browser;
  private final Random random;
  private final List<String> gestures = new ArrayList<>();

  /** The address before each gesture of this step that has moved. */
  private final List<String> departures = new ArrayList<>();

  /** If the latest move was a key press, that key and its view. Back undoes its repeats with it. */
  private String movingKey = "";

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

  /** Clicks each kind of control in the current view once, and goes Back if that has moved. */
  static void checkEveryControl(Chromium browser) {
    RandomWalk walk = new RandomWalk(browser, /* seed= */ 0);
    for (String control : browser.strings(KINDS_OF_CONTROL)) {
      List<String> targets = browser.strings(TARGETS.formatted(control, 0.4, 0.5));
      if (!targets.isEmpty()) {
        walk.click(targets.getLast());
        browser.evaluate("document.querySelector('dialog[open]')?.close()");
        walk.goBack();
      }
    }
  }

  private void step() {
    for (int i = random.nextInt(MAX_GESTURES_PER_STEP); i >= 0; i--) {
      switch (random.nextInt(5)) {
        case 0 -> switchViews();
        case 1 -> press(pick(KEYS));
        default -> click();
      }
      List<String> moments = browser.strings(MOMENTS);
      assertThat(moments).as("the moments after %s", gestures).containsOnly(moments.getFirst());
      assertThat(browser.problems()).as("the errors after %s", gestures).isEmpty();
    }
    List<String> screen = browser.strings(SCREEN);
    for (int moves = goBack(); moves > 0; moves--) {
      browser.traverseHistory("forward");
    }
    browser.reload();
    browser.frame();
    gestures.add("reload");
    assertThat(browser.strings(SCREEN))
        .as("the screen after %s", gestures)
        .containsExactlyElementsOf(screen);
  }

  /** Undoes this step's moves, and returns how many there were. */
  private int goBack() {
    int moves = departures.size();
    while (!departures.isEmpty()) {
      gestures.add("Back");
      assertThat(browser.number("navigation.currentEntry.index"))
          .as("the entries of this page before %s", gestures)
          .isPositive();
      browser.traverseHistory("back");
      assertThat(address()).as("the place after %s", gestures).isEqualTo(departures.removeLast());
    }
    movingKey = "";
    return moves;
  }

  private String address() {
    return browser.text("page.address");
  }

  /** {@code key} is empty for a click. */
  private void perform(String key, Runnable gesture) {
    String departure = address();
    boolean isRepeat = !key.isEmpty() && key.equals(movingKey);
    gesture.run();
    browser.await("page.isAddressCurrent()");
    if (!isRepeat) {
      boolean hasMoved = !address().equals(departure);
      movingKey = hasMoved ? key : "";
      if (hasMoved) {
        departures.add(departure);
      }
    }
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
    double before = browser.number("page.cursor.micros");
    perform(key + browser.text("page.place.view"), () -> browser.press(key));
    int direction = key.equals("]") ? 1 : key.equals("[") ? -1 : 0;
    assertThat(direction * Math.round(browser.number("page.cursor.micros") - before))
        .as("how far the clock moved in the key's direction, after %s", gestures)
        .isNotNegative();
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
      click(pick(targets));
    }
  }

  private void click(String target) {
    gestures.add("click at " + target);
    String[] point = target.split(" ", 3);
    String item = browser.text(CLICKED_ITEM.formatted(point[0], point[1]));
    perform("", () -> browser.click(Double.parseDouble(point[0]), Double.parseDouble(point[1])));
    if (!item.isEmpty()) {
      assertThat(browser.text(SELECTION)).as("the selection after %s", gestures).isEqualTo(item);
    }
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
