package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import labkit.events.Event;
import labkit.timeline.Labels;
import org.junit.jupiter.api.Test;

/** An operation's story, the replicas' values and the checker's proof, in a browser. */
class StoryViewTest extends BrowserTest {

  @Test
  void aFailureOpensWithEachAttemptOfTheGuiltyOperation() throws IOException {
    openCluster(ServiceRun.retriedPut(Event.Answer.REFUSED, "ErrVersion").page());

    assertThat(textOf("story-title")).startsWith("C0: Put").endsWith("ErrVersion");
    List<String> attempts = texts("#story .attempts > li");
    assertThat(attempts).hasSize(3);
    assertThat(attempts.get(0)).contains("S0", "ErrWrongLeader", "index 1", "returns OK");
    assertThat(attempts.get(1)).contains("S2").doesNotContain("index");
    assertThat(attempts.get(2)).contains("S1", "index 2", "returns ErrVersion");
    assertThat(texts("thead .wrong")).containsExactly("▼ 1", "▼ 2");
    assertThat(texts("tbody tr:nth-child(2) .outcome"))
        .containsExactly("v0 → OK", "v0 → ErrVersion");
    assertNoAxeFindings();
  }

  @Test
  void aCallALogCellAndABarEachOpenTheStory() throws IOException {
    openCluster(ServiceRun.retriedPut(Event.Answer.MAYBE, "ErrMaybe").page());
    for (String selector : List.of("#calls button", "td[data-operation]")) {
      assertThat(isHidden("story")).isTrue();
      browser().clickOn(selector);
      assertThat(isHidden("story")).isFalse();
      assertThat(count("td.followed")).isPositive();
      press("Escape");
    }
    press("t");
    click(positionOf("operation", 0));
    assertThat(count("#details .attempts > li")).isEqualTo(3);
    assertThat(number("page.drawn.followedMessages")).isEqualTo(3);
    assertNoAxeFindings();
  }

  @Test
  void numbersTheLogAsItsRpcsDoIfRaftHidesItsNoOps() throws IOException {
    ServiceRun service = new ServiceRun();
    ServiceRun.Command put = ServiceRun.put("a", 0);
    service.callPut(0, "a", 0);
    for (int follower = 1; follower <= 2; follower++) {
      service.run.send(0, follower, "Raft.appendEntries", ScriptedRuns.append(0, "null"));
      service.run.accept(follower, 1).arrive();
      service.append(0, follower, 1, 2, put);
    }
    service.apply(1, put, 0, 1);
    open(service.page(), "view=cluster&t=99", 1280, 720);

    assertThat(IntStream.range(0, 3).mapToObj(row -> logRow(row).getFirst()))
        .allMatch(it -> it.contains("no-op"));
    assertThat(isHidden("shifted")).isFalse();
  }

  @Test
  void foldsALongSearchForTheLeader() throws IOException {
    ServiceRun service = new ServiceRun();
    service.callGet(0);
    for (int i = 0; i < 30; i++) {
      service.reply(service.deliver(0, 1, ServiceRun.get()), 0, 1, "{'err':'ErrWrongLeader'}");
    }
    service.run.at(5);
    open(service.page(), "view=cluster", 1280, 720);
    assertThat(texts("#story summary b")).containsExactly("Attempts 1–29");
    assertThat(count("#story [data-message]")).isEqualTo(30);
    assertNoAxeFindings();
  }

  @Test
  void marksTheReplicaWhoseReplyDisagreesWithItsLog() throws IOException {
    openCluster(ServiceRun.staleAfterSnapshot().page());
    assertThat(texts("td.value span")).containsOnly("version 2");
    assertThat(texts("td.value.wrong small")).containsExactly("✗ replied v1");
    assertThat(texts("td.snapshot small")).containsExactly("1–2, its own", "1–2, from S0");
    double replied = number("page.cursor.micros");
    browser().clickOn(".finding button");
    assertThat(number("page.cursor.micros")).isLessThan(replied);
    assertThat(count("td.value.wrong")).isZero();
  }

  @Test
  void drawsOnlyTheProofsOperationsInOrder() throws IOException {
    openCluster(ServiceRun.staleAfterSnapshot().page());
    assertThat(texts("#proof-bars span"))
        .containsExactly(
            "C0: Put(\"k\", \"b\", version 1) → OK", "✗ C1: Get(\"k\") → \"a\", version 1");
    String bars = "[...document.querySelectorAll('#proof rect')].map(it => it.getBBox())";
    assertThat(number(bars + "[0].x + " + bars + "[0].width")).isLessThan(number(bars + "[1].x"));
    browser().prefer("dark");
    assertNoAxeFindings();
    browser().clickOn("#proof-bars button");
    assertThat(textOf("story-title")).startsWith("C0: Put");
  }

  @Test
  void showsTheIndexAtWhichASubmitWaits() throws IOException {
    openCluster(ServiceRun.overwrittenSubmit().page());
    assertThat(textOf("story-body")).contains("overwritten by Inc from term 2");
    assertThat(texts("#calls em")).contains("→ waiting at index 2…");
  }

  @Test
  void aSubmitHasNoEntryUntilSomethingShowsThatItGotOne() throws IOException {
    ServiceRun service = new ServiceRun();
    service.callPut(0, "a", 0);
    service.run.appendEntries(0, 1, 1, 0, 0, 0).accept(1, 1).at(1);
    service.deliver(0, 0, ServiceRun.put("a", 0));
    service.run.at(2);
    service.append(0, 1, 1, 1, ServiceRun.put("a", 0));

    open(service.page(), "view=cluster&t=1.5", 1280, 720);
    assertThat(count("#log-grid td.entry")).isZero();
    assertThat(texts("#calls em")).containsExactly("→ waiting…");
    press("End");
    assertThat(texts("#calls em")).containsExactly("→ waiting at index 1…");
  }

  @Test
  void aFindingLeavesRoomForTheClusterOnALaptop() throws IOException {
    open(ServiceRun.retriedPut(Event.Answer.REFUSED, "ErrVersion").page(), "", 1366, 650);
    assertThat(number(element("ring") + ".getBoundingClientRect().height")).isGreaterThan(150);
    assertThat(number(element("story-body") + ".scrollHeight"))
        .isEqualTo(number(element("story-body") + ".clientHeight"));
  }

  @Test
  void aSavedHistoryShowsItsProofAlone() throws IOException {
    HistoryPage history = new HistoryPage();
    history.add(1, Labels.called(0, 0, "k", "Put(<img src=x>)"));
    history.add(1, new Event.Returned(0, Event.Answer.DONE, "OK"));
    history.add(-5, Labels.called(1, 1, "k", "Get"));
    history.add(1e300, new Event.Returned(1, Event.Answer.REFUSED, "ErrNoKey"));
    Path page = folder.resolve("proof.html");
    history.write(page, "h", new Event.NotLinearizable("lost", List.of("k", "why"), List.of(0, 1)));
    browser().open(page, 1280, 720);
    assertThat(texts("#proof-bars span"))
        .containsExactly("C0: Put(<img src=x>) → OK", "✗ C1: Get → ErrNoKey");
    assertThat(number(element("proof") + ".offsetWidth")).isGreaterThan(1200);
    assertNoAxeFindings();
  }
}
