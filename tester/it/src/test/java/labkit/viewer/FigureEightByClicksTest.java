package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A lecturer builds Figure 8 of the Raft paper with the mouse, and presents it by keyboard. */
@Tag("soak")
class FigureEightByClicksTest extends BrowserTest {

  private static final int MAX_ACTIONS = 25;

  private static PlayCommand play;

  private int actions;

  @BeforeAll
  static void start() throws IOException {
    play = PlayCommand.start("raft1");
    browser().open(play.address(), 1280, 720);
    browser().await("play.shown.version > 0");
  }

  @AfterAll
  static void end() {
    if (play != null) {
      play.close();
    }
  }

  private void awaitRun() {
    actions++;
    PlayPageTest.awaitRun();
    assertThat(textOf("result")).as(textOf("sentence")).isIn("passed", "nothing run yet");
  }

  private void act(int server, String action) {
    PlayPageTest.choose("[data-server='" + server + "']", action);
    awaitRun();
  }

  private void clickButton(String selector) {
    browser().clickOn(selector);
    awaitRun();
  }

  private void isolate(int... servers) {
    for (int server : servers) {
      browser().clickOn("[data-server='" + server + "']", Chromium.SHIFT);
    }
    clickButton("#partition");
  }

  private void advance(String seconds) {
    clickButton("[data-wait='" + seconds + "']");
  }

  /** Each server's log as its terms, such as {@code 124}. */
  private static List<String> logs() {
    return List.of(0, 1, 2, 3, 4).stream()
        .map(server -> texts("#log-grid tbody tr:nth-child(%d) td b".formatted(server + 1)))
        .map(terms -> String.join("", terms))
        .toList();
  }

  @Test
  void buildsTheFigureAndStepsThroughIt() {
    browser().evaluate("document.getElementById('count').focus()");
    press("5");
    awaitRun();
    act(0, "Elect");
    act(0, "Submit");
    advance("0.2");

    isolate(0, 1);
    act(0, "Submit");
    advance("0.05");
    List<String> a = logs();

    act(0, "Crash");
    act(4, "Elect");
    act(4, "Isolate");
    act(4, "Submit");
    List<String> b = logs();

    act(4, "Crash");
    isolate(3, 4);
    act(0, "Restart");
    act(0, "Elect");
    advance("0.05");
    List<String> c = logs();

    act(0, "Crash");
    clickButton("#heal");
    act(4, "Restart");
    act(4, "Elect");
    act(4, "Submit");
    advance("0.2");
    List<String> d = logs();

    assertThat(actions).isLessThanOrEqualTo(MAX_ACTIONS);
    assertThat(a).containsExactly("11", "11", "1", "1", "1");
    assertThat(b).containsExactly("11", "11", "1", "1", "12");
    assertThat(c).containsExactly("11", "11", "11", "1", "12");
    assertThat(d).containsExactly("11", "124", "124", "124", "124");
    assertThat(unrequestedElections()).isEmpty();

    press("Home");
    for (List<String> panel : List.of(a, b, c, d)) {
      while (!logs().equals(panel)) {
        assertThat(text("page.cursor.isAtEnd")).as("has not shown " + panel).isEqualTo("false");
        press("ArrowRight");
      }
    }
    assertThat(browser().problems()).isEmpty();
  }

  /** The servers that became candidates during any line but their own {@code elect}. */
  private static String unrequestedElections() {
    return text(
        """
        play.shown.data.cluster.servers.flatMap(({ number, states }) => states
          .filter((state, i) => state.role === 'CANDIDATE' && state.term !== states[i - 1].term)
          .map(({ event }) => page.steps.find((step) => step.event >= event).text)
          .filter((line) => line !== 'elect S' + number)
          .map((line) => `S${number} during ${line}`))
        """);
  }
}
