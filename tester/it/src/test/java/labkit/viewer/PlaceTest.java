package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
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
    PatchedSolution.ofReference("places", HANG).write(FOLDER.resolve("src"));
    String printed =
        ShellCommand.run(
                "make SIM=1 SEED=1 SOLUTION=%s/src VIS_FILE=%s SCRIPT=duplicate-put kvraft1"
                    .formatted(FOLDER, PAGE))
            .text();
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
    browser().open(URI.create(PAGE.toUri() + fragment), WIDTH, HEIGHT);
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

    traverseHistory("back", "cluster");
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
    browser()
        .evaluate(
            """
            new Promise((done) => {
              addEventListener('popstate', () => done(), { once: true });
              history.%s();
            })
            """
                .formatted(direction));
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
