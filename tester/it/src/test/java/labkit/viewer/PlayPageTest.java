package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import mutants.SolutionSources;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** A student drives a cluster in the playground, and edits their Raft while it is open. */
class PlayPageTest extends BrowserTest {

  @TempDir private static Path solution;

  private static PlayCommand play;

  @BeforeAll
  static void start() throws IOException {
    SolutionSources.writeReference(solution);
    play = PlayCommand.start("SOLUTION=" + solution, "raft1");
    browser().open(play.address(), 1600, 900);
    browser().await("play.shown.version > 0");
  }

  @AfterAll
  static void end() {
    if (play != null) {
      play.close();
    }
  }

  private static void awaitRun() {
    browser().await("!play.isRunning");
    browser().frame();
  }

  /** Clicks a server or a message, and then an action in its menu. */
  private static void choose(String selector, String action) {
    browser().clickOn(selector);
    int position = texts("#menu button").indexOf(action);
    assertThat(position).as(action + " in " + textOf("menu")).isNotNegative();
    browser().clickOn("#menu button:nth-child(" + (position + 1) + ")");
    awaitRun();
  }

  private static void runScript(String script) {
    browser().evaluate("document.activeElement.blur()");
    browser()
        .evaluate("document.getElementById('script').value = `%s`; play.run()".formatted(script));
    browser().frame();
  }

  private static String script() {
    return text("document.getElementById('script').value");
  }

  @Test
  void actionsWriteTheScriptWithoutLettingTimePass() {
    runScript("elect S0");
    choose("[data-server='1']", "Elect");
    choose("[data-server='0']", "Crash");
    choose("[data-server='2']", "Select");
    browser().clickOn("#partition");
    awaitRun();
    assertThat(script()).isEqualTo("elect S0\nelect S1\ncrash S0\npartition S2 | S0 S1\n");
    assertThat(texts(".server .role")).containsExactly("crashed", "leader", "follower");
    assertThat(browser().problems()).isEmpty();
  }

  @Test
  void theKeyboardActsOnAServerAndKeepsItsFocus() {
    runScript("elect S0");
    browser().evaluate("document.querySelector('[data-server]').focus()");
    press("Enter", "Enter");
    awaitRun();
    assertThat(script()).contains("submit S0 x1");
    assertThat(logRow(0).getFirst()).isEqualTo("1 x1");
    assertThat(text("document.activeElement.dataset.server")).isEqualTo("0");
  }

  @Test
  void droppingAMessageChangesNothingBeforeIt() {
    runScript("latency 0.01\nelect S0\nwait 0.5");
    press("ArrowLeft", "m", "m", "m", "m", "m", "m");
    int index = (int) number("document.querySelector('.flight').dataset.message");
    String before =
        "JSON.stringify(play.shown.data.messages.sentMicros.slice(0, %d))".formatted(index);
    String expected = text(before);
    choose(".flight .halo", "Drop");
    browser().clickOn("[data-wait='0.2']");
    awaitRun();
    assertThat(script()).contains("lose appendEntries from S0 to S").doesNotContain("wait 0.5");
    assertThat(number("play.shown.data.messages.deliveredMicros[" + index + "]")).isNegative();
    assertThat(text(before)).isEqualTo(expected);
  }

  @Test
  void actingInThePastForksAndUndoRestoresTheFuture() {
    String original = "elect S0\n\n# my own words\ncrash S1\nwait 0.2\n";
    runScript(original);
    press("ArrowLeft", "ArrowLeft");
    choose("[data-server='2']", "Crash");
    assertThat(script()).isEqualTo("elect S0\ncrash S2\n");
    assertThat(text("[...play.drafts.values()]")).contains(original);
    reload();
    browser().press("z", Chromium.CTRL);
    awaitRun();
    assertThat(script()).isEqualTo(original);
    assertThat(texts(".server .role")).containsExactly("leader", "crashed", "follower");
    browser().press("z", Chromium.CTRL | Chromium.SHIFT);
    assertThat(script()).isEqualTo("elect S0\ncrash S2\n");
  }

  @Test
  void playKeepsTheClockRunningPastTheEnd() {
    runScript("latency 0.01");
    assertThat(textOf("result")).isEqualTo("nothing run yet");
    browser().evaluate(element("speed") + ".value = 10");
    click("play");
    browser().await("page.cursor.micros > 1100000 && document.querySelector('.server.leader')");
    click("play");
    awaitRun();
    assertThat(script()).matches("latency 0.01\nwait [0-9.]+ # Play\n");
    click("undo");
    awaitRun();
    assertThat(script()).isEqualTo("latency 0.01");
  }

  @Test
  void explainsWhyALaggingServerCannotBeElected() {
    runScript("elect S0\npartition S0 S1 | S2\nsubmit S0 x\nwait 0.05\nheal");
    browser().clickOn("[data-server='2']");
    assertThat(texts("#menu button:disabled")).contains("Elect");
    assertThat(textOf("menu")).contains("behind that of S0 and S1");
    assertThat(textOf("partition")).isEqualTo("Isolate S2");
    press("Escape");
  }

  @Test
  void anExampleOpensAtItsQuestionAndFitsAPhone() {
    openScript("label === 'figure-8'");
    awaitRun();
    assertThat(textOf("caption")).startsWith("Question: Figure 8");
    browser().resize(390, 800);
    browser().frame();
    double width = number("document.body.scrollWidth");
    browser().resize(1600, 900);
    browser().frame();
    assertThat(width).isLessThanOrEqualTo(390);
  }

  @Test
  void anActionReplacesALineThatFailed() {
    runScript("crash S0\nsubmit S0 x\nheal");
    assertThat(textOf("result")).isEqualTo("failed");
    choose("[data-server='0']", "Restart");
    assertThat(script()).isEqualTo("crash S0\nrestart S0\n");
  }

  @Test
  void hasNoAccessibilityFindings() {
    runScript("latency 0.01\nelect S0\n\n# <b>A caption\nsubmit S0 <i>\nwait 0.005");
    assertThat(textOf("caption")).startsWith("<b>A caption");
    browser().clickOn("[data-server='0']");
    assertNoAxeFindings();
    press("Escape", "e");
    browser().prefer("dark");
    assertNoAxeFindings();
    click("show-steps");
  }

  private static void reload() {
    browser().follow("({ click: () => location.reload() })");
    browser().await("play.shown.version > 0");
  }

  @Test
  void anEditedSolutionRunsTheSameScript() throws IOException {
    runScript("elect S0\nsubmit S0 x");
    Path raft = solution.resolve("raft/Raft.java");
    String original = Files.readString(raft);
    String anchor = "return new StartResult(log.lastIndex()";
    assertThat(original).contains(anchor);

    Files.writeString(raft, original.replace(anchor, "retur new StartResult(log.lastIndex()"));
    browser()
        .await("document.getElementById('error').textContent.includes('error: not a statement')");
    assertThat(textOf("result")).isEqualTo("not run");

    Files.writeString(raft, original.replace(anchor, "System.exit(3); " + anchor));
    browser().await("document.getElementById('error').textContent.includes('System.exit(3)')");

    Files.writeString(
        raft, original.replace(anchor, "System.out.println(\"<b>hello\"); " + anchor));
    browser().await("document.getElementById('printed').textContent.endsWith('S0 <b>hello')");
    assertThat(script()).isEqualTo("elect S0\nsubmit S0 x");
    assertThat(textOf("result")).isEqualTo("passed");
  }

  @Test
  void noVerdictOutlastsItsScript() {
    String isBannerShown = element("verdict") + ".checkVisibility()";
    runScript("crash S0\nsubmit S0 x");
    assertThat(text(isBannerShown)).isEqualTo("true");

    click("show-editor");
    browser().type("\nnonsense");
    assertThat(textOf("result")).isEqualTo("not run");
    assertThat(text(isBannerShown)).isEqualTo("false");
    assertThat(textOf("line-numbers")).isEqualTo("1\n2\n3");

    click("run-now");
    awaitRun();
    assertThat(textOf("error")).contains("nonsense");
    assertThat(textOf("result")).isEqualTo("not run");
    click("show-steps");
  }

  @Test
  void reloadKeepsThePlace() {
    runScript("elect S0\ncrash S1\nwait 0.2");
    press("ArrowLeft", "t");
    browser().await("page.isAddressCurrent()");
    String place = text("JSON.stringify([page.cursor, page.view, page.place.view])");
    reload();
    assertThat(text("JSON.stringify([page.cursor, page.view, page.place.view])")).isEqualTo(place);
    press("t");
  }

  @Test
  void spacePlaysAPresentationUpToItsAnswer() {
    runScript("# Who leads?\n\nelect S0\n\n# S0 does.");
    browser().evaluate(element("speed") + ".value = 10");
    browser().clickOn("#present");
    press("Home", " ");
    browser().await(element("caption") + ".textContent.startsWith('Answer')");
    assertThat(textOf("play")).isEqualTo("Play");
    assertThat(count(".presenting")).isEqualTo(1);
    press("f");
  }

  /** WSL 2 relays only IPv4 sockets to the browser on Windows. */
  @Test
  @EnabledOnOs(OS.LINUX)
  void theServerListensOnAnIpv4Socket() throws IOException {
    assertThat(Files.readString(Path.of("/proc/net/tcp")))
        .contains("0100007F:%04X 00000000:0000 0A".formatted(play.address().getPort()));
  }

  @Test
  void buttonsKeepComments() {
    runScript("servers 3 # few\nelect S0 # first\nwait 1 # settle");
    browser().evaluate("document.querySelector('[data-wait]').click()");
    assertThat(script()).endsWith("wait 1 # settle\nwait 0.05\n");

    browser()
        .evaluate(
            "document.getElementById('count').value = 5, document.getElementById('count').onchange()");
    assertThat(script()).startsWith("servers 5 # few\nelect S0 # first\n");

    assertThat(
            text("play.withActionAt('wait 1 # why', 'heal', 500100, [{line: 1, startMicros: 0}])"))
        .isEqualTo("wait 0.5 # why\nheal\nwait 0.5\n");
  }

  @Test
  void aDraftSurvivesReloadOpeningAScriptAndClosingTheTab() {
    String draft = "wait 0.1 # " + UUID.randomUUID();
    click("show-editor");
    browser().evaluate("document.getElementById('script').select()");
    browser().type(draft);

    reload();
    assertThat(script()).isEqualTo(draft);

    openScript("label === 'minority'");
    assertThat(script()).doesNotContain(draft).contains("partition");

    browser().await("play.unsent.size === 0");
    browser().open(play.address(), 1600, 900);
    browser().await("play.shown.version > 0");
    // Playgrounds share their drafts, so the newest one may be another test's.
    openScript("label.startsWith('Draft') && label.includes('" + draft.substring(0, 20) + "')");
    assertThat(script()).isEqualTo(draft);
    assertThat(browser().problems()).isEmpty();
  }

  @Test
  void eachScriptKeepsItsNameWhenUndoReturnsToIt() {
    String name = element("name") + ".value";
    openScript("label === 'minority'");
    runScript("elect S2 # mine");

    openScript("label === 'figure-8'");
    awaitRun();
    assertThat(text(name)).isEqualTo("figure-8");

    reload();
    click("undo");
    awaitRun();
    assertThat(script()).isEqualTo("elect S2 # mine");
    assertThat(text(name)).isEqualTo("minority");
  }

  @Test
  void aWrongLineOpensTheEditorAfterAReload() {
    runScript("nonsense");
    reload();
    assertThat(isHidden("editor")).isFalse();
    click("show-steps");
  }

  @Test
  void backUndoesAClickOnAStep() {
    runScript("elect S0\ncrash S1\nwait 0.2");
    String end = text("page.address");
    browser().clickOn("#steps [data-step='1']");
    assertThat(text("page.address")).isNotEqualTo(end);
    browser().traverseHistory("back");
    assertThat(text("page.address")).isEqualTo(end);
  }

  private static void openScript(String condition) {
    browser()
        .evaluate(
            "[...document.getElementById('scripts').options].find(({ label }) => %s).selected = true"
                .formatted(condition));
    browser().evaluate("document.getElementById('scripts').onchange()");
  }

  @Test
  void aScriptThatIsTooLargeIsRefusedAndStaysInTheEditor() {
    browser().evaluate("document.getElementById('script').value = '#'.repeat(300000); play.run()");
    assertThat(textOf("error")).contains("100,000");

    browser().evaluate("document.getElementById('name').value = 'large'; play.save()");
    assertThat(textOf("saved")).isEqualTo("Not saved.");
    assertThat(script()).hasSize(300_000);

    runScript("wait 1");
    browser().await("play.unsent.size === 0");
    browser().open(play.address(), 1600, 900); // clears the errors from the browser's console
    browser().await("play.shown.version > 0");
  }

  /** A lecturer builds Figure 8 of the Raft paper with the mouse, and presents it by keyboard. */
  @Nested
  class FigureEight {

    private static final int MAX_ACTIONS = 25;

    private int actions;

    @AfterEach
    void restoreTheWindow() {
      browser().resize(1600, 900);
      runScript("");
    }

    private void countAction() {
      actions++;
      awaitRun();
      assertThat(textOf("result")).as(textOf("sentence")).isIn("passed", "nothing run yet");
    }

    private void act(int server, String action) {
      choose("[data-server='" + server + "']", action);
      countAction();
    }

    private void clickButton(String selector) {
      browser().clickOn(selector);
      countAction();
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
      browser().resize(1280, 720);
      runScript("");
      browser().evaluate("document.getElementById('count').focus()");
      press("5");
      countAction();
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
}
