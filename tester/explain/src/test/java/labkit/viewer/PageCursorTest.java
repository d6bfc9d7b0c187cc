package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.util.Optional;
import labkit.events.Event;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Test;

/** The timeline's cursor, its comparison with a passing run, and its SVG export. */
class PageCursorTest extends BrowserTest {

  /** S0 commits entry 6, and then S1 throws. */
  private static SyntheticRun run() {
    SyntheticRun run = new SyntheticRun().start(3);
    for (int follower = 0; follower < 2; follower++) {
      run.at(0.1).appendEntries(2, follower, 1, 0, 5, 0).accept(follower, 1).arrive();
    }
    run.at(0.3).requestVote(0, 1, 2, 5).vote(1, 2).arrive();
    run.at(0.35).appendEntries(0, 1, 2, 5, 1, 0).at(0.399).accept(1, 2).at(0.42).arrive();
    String heartbeat = "{'term':2,'prevLogIndex':6,'prevLogTerm':2,'entries':[],'leaderCommit':6}";
    run.at(0.43).send(0, 1, "Raft.appendEntries", heartbeat);
    run.at(0.44).add(new Event.Threw(1, "no leader", false, true, Optional.empty()));
    return run.at(0.45).add(new Event.Applied(1, 6, "x"));
  }

  @Test
  void cursorStartsAtTheProblemAndShowsAllServerStates() throws IOException {
    open(run().fail("wrong"));
    assertThat(number("page.cursor.micros")).isEqualTo(440_000);
    assertThat(states())
        .contains(
            "S0: leader, term 2, voted for S0, log 1–5 t1, 6 t2, committed 6, applied 0, matchIndex S1 6")
        .contains("S1: follower, term 2, voted for S0, log 1–5 t1, 6 t2, committed 0, applied 0");
    assertThat(count("#log-grid tbody tr")).isEqualTo(3);
  }

  @Test
  void showsTheSnapshotOfATrimmedLog() throws IOException {
    String snapshot = "{'term':2,'lastIncludedIndex':120,'lastIncludedTerm':1}";
    SyntheticRun run = run().at(0.2).send(0, 2, "Raft.installSnapshot", snapshot);
    run.answer(2, "{'term':2}").add(new Event.SnapshotApplied(2, 120));
    open(run.fail("wrong"));
    assertThat(states())
        .contains("S2: follower, term 2, snapshot through 120 (from S0), log empty, committed 120");
  }

  @Test
  void keysStepFromEventToEvent() throws IOException {
    open(run().fail("wrong"));
    press("]");
    assertThat(number("page.cursor.micros")).isEqualTo(450_000);
    assertThat(states()).contains("log 1–5 t1, 6 t2, committed 6, applied 6");
    press("[", "[");
    assertThat(number("page.cursor.micros")).isLessThan(440_000);
    assertThat(states())
        .contains("S0: leader, term 2")
        .contains("S1: follower, term 2, voted for S0");
  }

  @Test
  void clickMovesTheCursorAndUpdatesTheUrl() throws IOException {
    open(run().fail("wrong"));
    browser().click(300, 680);
    double shown = canvasWidth() - 50;
    double expected =
        number("page.view.fromMicros")
            + (300 - 50) * number("page.view.toMicros - page.view.fromMicros") / shown;
    assertThat(number("page.cursor.micros")).isCloseTo(expected, within(2000.0));
    browser().await("location.hash.startsWith('#view=timeline&t=0.2')");
  }

  @Test
  void clickOnAnErrorLabelMovesTheCursorThere() throws IOException {
    open(run().fail("wrong"));
    press("[");
    String label = "page.drawn.taken[0]";
    double x = number("(%1$s.x1 + %1$s.x2) / 2".formatted(label));
    browser().click(x, number("(%1$s.y1 + %1$s.y2) / 2".formatted(label)) + canvasTop());
    assertThat(number("page.cursor.micros")).isEqualTo(440_000);
    assertThat(textOf("title")).isEqualTo("threw no leader");
    assertThat(textOf("texts")).isEmpty();
  }

  @Test
  void summarizesPendingOperationsInOneLabel() throws IOException {
    SyntheticRun run = run();
    for (int i = 0; i < 37; i++) {
      run.at(0.25 + 0.001 * i).call(i % 2, "Put(\"k\")");
    }
    open(run.at(2).fail("wrong"));
    assertThat(labels()).contains("37 operations pending since 0.250 s").doesNotContain("no reply");
    String top = "page.lane('S0').bottom - page.lane('S0').height";
    assertThat(number("page.drawn.taken.filter(({ y2 }) => y2 > " + top + ").length"))
        .as("what S1 threw")
        .isEqualTo(1);
  }

  @Test
  void showsIndexesEvenInNarrowLanes() throws IOException {
    open(SampleRuns.staleRead(15), WIDTH, 560);
    assertThat(height("S0")).isLessThan(40);
    assertThat(text("page.drawn.texts.map(({ text }) => text).join()"))
        .containsPattern("committed \\d+");
  }

  @Test
  void messageColorsAreTheSameInEveryRun() throws IOException {
    open(SampleRuns.staleRead(3));
    String first = colorOf("appendEntries");
    open(SampleRuns.splitVotes());
    assertThat(colorOf("requestVote")).isEqualTo("var(--message-1)").isNotEqualTo(first);
    assertThat(first).isEqualTo("var(--message-0)");
  }

  private static String colorOf(String kind) {
    return text(chip(kind) + ".querySelector('i').style.color");
  }

  @Test
  void showsThePassingRunAndMarksTheFirstDifference() throws IOException {
    SyntheticRun passing = run().at(0.25).call(0, "Put(\"k\")").at(0.295).done("OK");
    SyntheticRun failing = run().at(0.25).call(0, "Put(\"k\")").at(2).fail("wrong");
    open(SampleRuns.withPassingRun(failing, passing));
    assertThat(textOf("difference")).contains("S0 requestVote t2", "C0 return op1 OK");
    press("b");
    assertThat(number("page.panes.length")).isEqualTo(2);
    assertThat(text("page.panes[0].labels")).contains("≠ ");
    assertThat(text("page.panes[1].labels")).contains("≠ ", "C0 return op1 OK");
    assertThat(number("page.cursor.micros")).isEqualTo(295_000);
    press("b");
    assertThat(labels()).doesNotContain("≠");
  }

  @Test
  void selectionInThePassingRunStaysInItsPane() throws IOException {
    SyntheticRun passing =
        run().at(0.25).call(0, "Put").at(0.26).done("OK").call(1, "Get").at(0.295).done("1");
    open(SampleRuns.withPassingRun(run().at(0.25).call(0, "Put").at(2).fail("wrong"), passing));
    press("b");
    browser().move(300, HEIGHT - 100);
    click(positionOf("operation", 1));
    assertThat(textOf("title")).startsWith("C1: Get");
    browser().move(300, canvasTop() + 60);
    press("+", ".", "b");
    assertThat(isHidden("details")).isTrue();
  }

  @Test
  void svgExportMatchesTheCanvas() throws IOException {
    open(SampleRuns.staleRead(15));
    String parsed = "new DOMParser().parseFromString(page.svg(), 'image/svg+xml')";
    assertThat(number(parsed + ".querySelectorAll('parsererror').length")).isZero();
    assertThat(text(parsed + ".documentElement.textContent"))
        .contains("S0", "S4", "leader t8", "Put(\"x\", \"2\", version 1) → OK");
    assertThat(number(parsed + ".querySelectorAll('path, rect').length")).isGreaterThan(80);
    open(SampleRuns.hostile());
    assertThat(number(parsed + ".querySelectorAll('parsererror, script, img').length")).isZero();
  }

  private String states() {
    return text("page.states()");
  }
}
