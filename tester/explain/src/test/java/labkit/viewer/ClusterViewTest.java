package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import labkit.events.Event;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Test;

/** The cluster view of a saved run, in a browser. */
class ClusterViewTest extends BrowserTest {

  private static final String HOSTILE = "</script><img src=x onerror=window.injected=1>";

  private void openStory() throws IOException {
    openCluster(ScriptedRuns.passed(ScriptedRuns.story("first")));
    browser().evaluate("page.goToStep(page.finalStep())");
    browser().frame();
  }

  private static PageData divergedLogs() {
    return SampleRuns.page(ScriptedRuns.divergedLogs(), "different");
  }

  @Test
  void aScriptOpensAtItsQuestion() throws IOException {
    openCluster(ScriptedRuns.passed(ScriptedRuns.story("Why so ".repeat(20))));
    assertThat(textOf("caption")).startsWith("Question: Why so");
    assertThat(count("#scenes button:not(.veiled)")).isZero();
    press("f");
    assertThat(number("%1$s.scrollHeight - %1$s.clientHeight".formatted(element("question"))))
        .isZero();
  }

  @Test
  void aCollapsedStretchShowsHowMuchOfItIsCommitted() throws IOException {
    SyntheticRun run = new SyntheticRun().start(9);
    for (int server = 1; server < 9; server++) {
      run.appendEntries(0, server, 1, 0, 20 + 3 * server, 0).accept(server, 1);
      run.add(new Event.Applied(server, 2 * server, "x"));
    }
    openCluster(ScriptedRuns.passed(run));
    assertThat(logRow(1).getFirst()).contains("committed through 2");
  }

  @Test
  void stepsThroughLinesThatShareATimestamp() throws IOException {
    openStory();
    press("ArrowRight");
    assertThat(textOf("caption")).isEqualTo("Answer: It is lost.");
    press("ArrowLeft");
    assertThat(texts(".server .role")).containsExactly("leader", "follower", "crashed");
    press("ArrowLeft");
    assertThat(texts(".server .role")).containsExactly("leader", "follower", "follower");
    assertThat(count(".link")).isEqualTo(1);
    press("ArrowLeft");
    assertThat(count(".link")).isEqualTo(3);
    assertThat(logRow(0)).containsExactly("1 first, committed", "1 unsent", "");
    press("ArrowLeft");
    assertThat(logRow(0)).containsExactly("1 first, committed", "", "");
    assertThat(textOf("caption")).startsWith("S0 leads.");
  }

  @Test
  void bothViewsShareTheCursorAndTheLogs() throws IOException {
    openStory();
    press("Home", "t");
    assertThat(logRow(1)).containsOnly("");
    for (int i = 0; i < 20 && logRow(1).getFirst().isEmpty(); i++) {
      press("]");
    }
    assertThat(logRow(1).getFirst()).isEqualTo("1 first");
    double micros = number("page.cursor.micros");
    assertThat(number(element("log-grid") + ".offsetWidth")).isPositive();
    press("t");
    assertThat(number("page.cursor.micros")).isEqualTo(micros);
    assertThat(texts("#steps [aria-current]")).containsExactly("submit S0 first");
  }

  @Test
  void inspectsAMessageInFlightByKeyboardAndReturnsTheFocus() throws IOException {
    openStory();
    press("Home", "m");
    browser().evaluate("document.querySelector('.flight').focus()");
    press("Enter");
    assertThat(textOf("menu")).contains("S0 → S1: requestVote t1", "voteGranted");
    press("Escape");
    assertThat(text("document.activeElement.dataset.message")).isEqualTo("0");
  }

  @Test
  void playsToTheEndWithMovingMessages() throws IOException {
    openStory();
    press(" ");
    browser().await("document.querySelector('.flight')");
    browser().evaluate(element("speed") + ".value = 10");
    browser().await("page.cursor.isAtEnd && " + element("play") + ".textContent === 'Play'");
    assertThat(count(".flight")).isZero();
  }

  @Test
  void scrubsToAMomentBetweenSteps() throws IOException {
    openStory();
    browser().clickOn("#scrubber");
    assertThat(number("page.cursor.position")).isBetween(2.5, 3.5);
  }

  @Test
  void theStoryboardShowsTheEndOfEachScene() throws IOException {
    openStory();
    assertThat(texts("#scenes span")).containsExactly("S0 leads.", "first");
    browser().clickOn("#scenes button");
    assertThat(texts("#steps [aria-current]")).containsExactly("submit S0 first");
    assertThat(text("page.storyboardSvg()"))
        .contains("S0 leads.", "unsent", "It is lost.", "fill=\"rgb(")
        .doesNotContain("light-dark", "var(");
  }

  @Test
  void aFailureOpensAtItsEntriesAndIsStatedOnce() throws IOException {
    openCluster(divergedLogs());
    assertThat(text("document.body.innerText")).containsOnlyOnce(textOf("sentence"));
    assertThat(texts("thead .wrong")).containsExactly("▼ 121");
    assertThat(texts("td.wrong b")).containsExactly("1", "2");
    assertThat(count(".halo.wrong")).isEqualTo(2);
    assertThat(logRow(2).getFirst()).isEqualTo("snapshot 1–100, from S0");
    assertThat(number("%1$s.scrollWidth - %1$s.clientWidth".formatted(element("log-grid"))))
        .isZero();
    press("Home");
    assertThat(count(".halo.wrong")).isZero();
    press("v");
    assertThat(count(".halo.wrong")).isEqualTo(2);
  }

  @Test
  void aListCountsTheRowsThatDoNotFitAndShowsThemOnRequest() throws IOException {
    SyntheticRun elections = new SyntheticRun().start(3);
    for (int term = 1; term <= 16; term++) {
      elections.requestVote(0, 1, term, 0).vote(1, term).arrive();
    }
    browser().open(write(ScriptedRuns.passed(elections)), 1280, 600);
    press("End");
    int hidden = count("#message-list li[hidden]");
    assertThat(textOf("more-messages")).isEqualTo("+" + hidden + " more");
    assertThat(hidden).isPositive();
    browser().clickOn("#more-messages");
    assertThat(count("#message-list li[hidden]")).isZero();
  }

  @Test
  void aMessageInFlightIsExplainedAndCoversNothing() throws IOException {
    openStory();
    press("Home", "m");
    String overlaps =
        """
        [...document.querySelectorAll('#ring .body')].map((it) => it.getBoundingClientRect())
          .flatMap((a, i, all) => all.slice(i + 1).filter((b) =>
            Math.hypot(a.x + a.right - b.x - b.right, a.y + a.bottom - b.y - b.bottom)
              < a.width + b.width)).length
        """;
    assertThat(count(".flight")).isPositive();
    assertThat(number(overlaps)).isZero();
    assertThat(textOf("ring-legend")).contains("V requestVote");
  }

  @Test
  void drawsUnreadableLogsAsUnknown() throws IOException {
    openCluster(ScriptedRuns.passed(ScriptedRuns.customNames()));
    assertThat(logRow(0)).containsExactly("? x, committed", "unknown");
    assertThat(logRow(1)).containsExactly("?", "unknown");
    assertThat(isHidden("unreadable")).isFalse();
  }

  @Test
  void presentationModeEnlargesTheText() throws IOException {
    openStory();
    String fontSize = "parseFloat(getComputedStyle(document.body).fontSize)";
    double before = number(fontSize);
    press("f");
    assertThat(number(fontSize)).isGreaterThan(before * 1.15);
    assertThat(number(element("sidebar") + ".offsetWidth")).isZero();
  }

  @Test
  void drawsEachGroupWithItsOwnLogs() throws IOException {
    openCluster(SampleRuns.page(GroupsOfServersTest.run(), "no"));
    press("End");
    assertThat(texts(".group .title")).containsExactly("Group 2");
    assertThat(textOf("network")).isEqualTo("partition S200 | S201 S202");
    assertThat(texts("#log-grid tbody th b")).contains("S200", "S201", "S202");
  }

  @Test
  void hostileTextStaysText() throws IOException {
    openCluster(ScriptedRuns.passed(ScriptedRuns.story(HOSTILE)));
    press("End", "ArrowLeft", "ArrowLeft");
    assertThat(List.of(textOf("question"), textOf("caption"), logRow(0).getFirst()))
        .allMatch(shown -> shown.contains(HOSTILE));
    String exported = "new DOMParser().parseFromString(page.storyboardSvg(), 'image/svg+xml')";
    assertThat(number(exported + ".querySelectorAll('parsererror, script, img').length")).isZero();
    assertNothingWasInjected();
    openCluster(SampleRuns.hostile());
    browser().clickOn("g.client");
    assertThat(isHidden("menu")).isFalse();
    assertNothingWasInjected();
  }

  private static void assertNothingWasInjected() {
    assertThat(text("typeof window.injected")).isEqualTo("undefined");
    assertThat(count("img")).isZero();
  }

  @Test
  void hasNoAccessibilityFindings() throws IOException {
    openStory();
    press("ArrowUp", "m");
    assertNoAxeFindings();
    openCluster(divergedLogs());
    browser().prefer("dark");
    assertNoAxeFindings();
    openCluster(SampleRuns.staleRead(3));
    assertNoAxeFindings();
    press("t", "n");
    assertNoAxeFindings();
  }
}
