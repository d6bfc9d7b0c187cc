package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import mutants.LabRunner;
import mutants.Patch;
import mutants.PatchedSolution;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The user's place in a run survives Back, Forward, a reload and a copied address. */
class PlaceTest extends BrowserTest {
  private static final Path FOLDER = Path.of("target", "code-view-test", "places");
  private static final Path PAGE = FOLDER.resolve("page.html");

  /** Longer than the pause after which the page updates its address. */
  private static final int PAUSE_MS = 300;

  private static final String FAILING_LINE = "tickets.take();";
  private static final String LINE_BEFORE = "waiting.add(key);";

  /** A Put runs a few lines, and then waits for a ticket that is never issued. */
  private static final List<Patch> HANG =
      List.of(
          new Patch(
              "kvraft/KvServer.java",
              "import java.util.Map;",
              "import java.util.*;\nimport java.util.concurrent.*;"),
          new Patch(
              "kvraft/KvServer.java",
              "public PutReply put(PutArgs args) {",
              """
              public PutReply put(PutArgs args) {
                  try {
                    admit(args.key());
                  } catch (InterruptedException _) {
                    return new PutReply(Err.ErrWrongLeader);
                  }
              """),
          new Patch(
              "kvraft/KvServer.java",
              "private GetReply doGet(",
              """
              private final List<String> waiting = new ArrayList<>();
                private final BlockingQueue<String> tickets = new LinkedBlockingQueue<>();
                private void admit(String key) throws InterruptedException {
                  waiting.clear();
                  waiting.add(key);
                  tickets.take();
                }
                private GetReply doGet(\
              """));

  @BeforeAll
  static void record() throws Exception {
    FileTree.delete(FOLDER);
    PatchedSolution solution = PatchedSolution.ofReference("places", HANG);
    String printed = LabRunner.replay(solution, "kvraft1", PAGE, "-script", "duplicate-put");
    assertThat(PAGE).as(printed).exists();
  }

  @BeforeEach
  void openInANewTab() {
    browser().open(PAGE, WIDTH, HEIGHT);
  }

  /** Otherwise, reloading after the next run would open at this run's failure. */
  @ParameterizedTest
  @ValueSource(strings = {"", "#view=timeline", "#view=code"})
  void openingAPageLeavesItsAddressAlone(String fragment) {
    open(fragment);
    awaitPageTimers();
    assertThat(text("location.hash")).isEqualTo(fragment);
  }

  @Test
  void backAndThenReloadKeepTheSelectedLine() {
    selectTheLineBeforeTheFailure();
    String address = text("location.href");
    click("show-timeline");

    traverseHistory("back", "code");
    assertThat(currentLine()).isEqualTo(LINE_BEFORE);
    // A late change of the address could overlap with a reload, which would lose the entry's state.
    assertThat(text("location.href")).isEqualTo(address);

    browser().reload();
    assertThat(view()).isEqualTo("code");
    assertThat(currentLine()).isEqualTo(LINE_BEFORE);
  }

  @Test
  void copiedAddressOpensAtTheSelectedLine() {
    selectTheLineBeforeTheFailure();
    String address = text("location.href");

    browser().open(URI.create(address), WIDTH, HEIGHT);
    assertThat(view()).isEqualTo("code");
    assertThat(currentLine()).isEqualTo(LINE_BEFORE);

    // Pasting it into a tab that already shows the page does not load the page again.
    openInANewTab();
    browser().evaluate("location.href = '%s'".formatted(address));
    browser().await("document.body.dataset.view === 'code'");
    browser().frame();
    assertThat(currentLine()).isEqualTo(LINE_BEFORE);
  }

  @Test
  void addressOfAnotherRunOpensAtTheFailure() {
    selectTheLineBeforeTheFailure();

    browser().open(URI.create(text("location.href").replace("run=", "run=1")), WIDTH, HEIGHT);

    assertThat(currentLine()).isEqualTo(FAILING_LINE);
    assertThat(isHidden("ignored-address")).isFalse();
    press("ArrowUp");
    assertThat(isHidden("ignored-address")).isTrue();
  }

  @Test
  void reloadKeepsTheStepOfAScript() {
    press("Home");
    for (int step = 1; step <= 3; step++) {
      press("ArrowRight");
      awaitPageTimers();
      browser().reload();
      assertThat(number("page.cursor.position")).isEqualTo(step);
    }
  }

  @Test
  void backAndForwardRestoreACursorThatMovedJustBeforeLeavingTheView() {
    click("show-timeline");
    awaitPageTimers();
    double openingMicros = cursorMicros();

    // A single script, so that no timer fires between the last key and the switch.
    double movedMicros =
        number(
            """
            (() => {
              const key = { key: '[', bubbles: true };
              for (let i = 0; i < 5; i++) {
                document.body.dispatchEvent(new KeyboardEvent('keydown', key));
              }
              const { micros } = page.cursor;
              document.getElementById('show-code').click();
              return micros;
            })()
            """);
    assertThat(movedMicros).isLessThan(openingMicros);
    awaitPageTimers();

    traverseHistory("back", "timeline");
    assertThat(cursorMicros()).as("the cursor after Back").isEqualTo(movedMicros);

    traverseHistory("back", "timeline");
    assertThat(cursorMicros()).as("the cursor before the keys").isEqualTo(openingMicros);
    traverseHistory("forward", "timeline");
    assertThat(cursorMicros()).as("the cursor after Forward").isEqualTo(movedMicros);
  }

  @Test
  void reloadKeepsTheZoomedRange() {
    click("show-timeline");
    awaitPageTimers();
    double openingSpanMicros = number("page.view.toMicros - page.view.fromMicros");
    press("+", "+");
    double fromMicros = number("page.view.fromMicros");
    double toMicros = number("page.view.toMicros");
    assertThat(toMicros - fromMicros).isLessThan(0.9 * openingSpanMicros);
    awaitPageTimers();

    browser().reload();

    assertThat(view()).isEqualTo("timeline");
    // The address rounds times to whole microseconds.
    assertThat(number("page.view.fromMicros")).as("the start").isCloseTo(fromMicros, within(1.0));
    assertThat(number("page.view.toMicros")).as("the end").isCloseTo(toMicros, within(1.0));
  }

  @Test
  void switchingViewsKeepsTheMomentAndTheSelection() {
    press("Home", "ArrowRight", "ArrowRight", "ArrowRight", "ArrowRight");
    String place = placeWithoutView();
    for (String key : List.of("c", "t", "t", "c", "t")) {
      press(key);
      assertThat(placeWithoutView()).as("in the view " + view()).isEqualTo(place);
    }
  }

  @Test
  void aScriptLineLeadsToItsOwnCode() {
    browser().evaluate("page.goToStep(page.steps.findIndex(({ text }) => text.startsWith('put')))");
    press("c");
    assertThat(textOf("code-title")).startsWith("Clerk.put ").contains(" on C0 ");

    press("t", "ArrowLeft", "c");
    assertThat(textOf("code-title")).contains(" on S0 ");
  }

  @Test
  void theCodeViewShowsWhateverWasClicked() {
    press("c");
    String waiting = textOf("code-title");
    press("t", "End", "c");
    assertThat(currentLine()).as("the selected operation's line").isEqualTo(FAILING_LINE);

    press("t", "v");
    browser().clickOn("#ring [data-server='2']");
    assertThat(texts("#ring [aria-current] .name")).containsExactly("S2");
    press("c");
    assertThat(textOf("code-title")).contains(" on S2 ").isNotEqualTo(waiting);
    press("t", "t");
    assertThat(textOf("title")).startsWith("S2: ");
  }

  @Test
  void listsAndScrollingPanesKeepTheirKeys() {
    String place = placeWithoutView();
    browser().evaluate(element("speed") + ".focus()");
    press("ArrowUp", "Home", "ArrowLeft");
    browser().evaluate(element("story-body") + ".style.maxHeight = '10px'");
    browser().evaluate(element("story-body") + ".focus()");
    press("ArrowUp", "End", "Home", "PageUp");
    assertThat(placeWithoutView()).isEqualTo(place);
  }

  @Test
  void theCodeViewSaysWhenItHasNoRecordOfAMoment() {
    click("go-to-code");
    double gapMicros =
        number(
            """
            page.code.trace.steps.map(({ micros }) => micros)
              .find((micros, i, all) => (all[i + 1] ?? Infinity) - micros > 200000) + 100000
            """);
    open("#view=code&t=" + gapMicros / 1e6);

    assertThat(textOf("code-title")).startsWith("No record of your code near");
    assertThat(cursorMicros()).isEqualTo(gapMicros);
    assertAccessible();

    browser().clickOn("#no-record button");
    assertThat(cursorMicros()).isEqualTo(gapMicros - 100_000);
    assertThat(count("#code-source .current")).isEqualTo(1);
  }

  @Test
  void backUndoesASelectionAndThenReturnsToTheOpeningPlace() {
    String opening = placeWithoutView();
    String story = textOf("story-title");
    press("Home");
    awaitPageTimers();
    press("Escape");
    assertThat(isHidden("story")).isTrue();

    traverseHistory("back", "cluster");
    assertThat(isHidden("story")).isFalse();
    assertThat(textOf("story-title")).isEqualTo(story);

    traverseHistory("back", "cluster");
    assertThat(placeWithoutView()).isEqualTo(opening);
  }

  @Test
  void aShortcutDoesNotChooseAnotherMethod() {
    click("go-to-code");
    browser().evaluate(element("code-methods") + ".focus()");
    String place = placeWithoutView();
    press("t");
    assertThat(view()).isEqualTo("cluster");
    assertThat(placeWithoutView()).isEqualTo(place);
  }

  @Test
  void theSelectedItemsLaneIsNeverHidden() {
    click("show-timeline");
    press("Escape");
    toggle("S0");
    assertThat(height("S0")).isZero();
    find("requestVote");
    assertThat(height("S0")).isPositive();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "#view=nowhere&t=-5&step=999&event=x&from=3&to=1",
        "#view=timeline&t=1e99&item=operation.999&beside=selected&from=-1e99&to=1e99",
        "#view=timeline&t=0&item=constructor.0",
        "#view=timeline&t=0&item=role.0.77"
      })
  void ignoresWhatAnAddressGetsWrong(String fragment) {
    open(fragment);
    assertThat(isHidden("problem")).isTrue();
    assertThat(text("page.selected")).isEqualTo("null");
  }

  @Test
  void randomClicksAndKeysKeepOnePlace() {
    RandomWalk.check(browser(), /* seed= */ 1);
    open("#view=code");
    RandomWalk.check(browser(), /* seed= */ 2);
    open("#view=code");
    RandomWalk.checkEveryControl(browser());
  }

  private static void open(String fragment) {
    browser().open(URI.create(PAGE.toUri() + fragment), WIDTH, HEIGHT);
  }

  private static String placeWithoutView() {
    return text("JSON.stringify({ ...page.place, view: null })");
  }

  private static void selectTheLineBeforeTheFailure() {
    click("go-to-code");
    assertThat(currentLine()).isEqualTo(FAILING_LINE);
    press("ArrowUp");
    assertThat(currentLine()).isEqualTo(LINE_BEFORE);
  }

  /** Timers fire in order, so a pending address update runs first, however slow the machine is. */
  private static void awaitPageTimers() {
    browser().frame();
    browser().evaluate("new Promise((done) => setTimeout(done, %d))".formatted(PAUSE_MS));
  }

  /** Presses Back or Forward, and waits until the page has settled in the expected view. */
  private static void traverseHistory(String direction, String expectedView) {
    browser().traverseHistory(direction);
    awaitPageTimers();
    assertThat(view()).as("the view after going " + direction).isEqualTo(expectedView);
  }

  private static double cursorMicros() {
    return number("page.cursor.micros");
  }

  private static String currentLine() {
    return texts("#code-source .current code").getFirst().strip();
  }

  private static String view() {
    return text("document.body.dataset.view");
  }
}
