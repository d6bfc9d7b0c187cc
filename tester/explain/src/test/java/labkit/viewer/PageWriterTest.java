package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.Sampled;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import shardkv.ShardConfig;

/** The HTML timeline, in a browser. */
class PageWriterTest extends BrowserTest {

  // ---- Opening

  static Stream<PageData> runs() {
    return Stream.of(
        SampleRuns.staleRead(3),
        SampleRuns.staleRead(15),
        SampleRuns.empty(),
        SampleRuns.page(new SyntheticRun().start(1)),
        SampleRuns.longRun(),
        SampleRuns.crowd(),
        SampleRuns.conflict(),
        SampleRuns.deadlockedRun(),
        SampleRuns.splitVotes(),
        SampleRuns.pending());
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("runs")
  void opensWithoutErrors(PageData run) throws IOException {
    open(run);
    assertThat(isHidden("problem")).isTrue();
    ClusterData.Problem problem = run.cluster().problem();
    assertThat(textOf("sentence"))
        .isEqualTo(problem == null ? run.verdict().sentence() : problem.headline());
    assertThat(number("page.view.fromMicros"))
        .isLessThanOrEqualTo((double) run.focus().fromMicros());
    assertThat(number("page.view.toMicros"))
        .isGreaterThanOrEqualTo((double) Math.min(run.focus().toMicros(), run.endMicros()));
    press("t", "Home", "End");
    assertThat(count(".server")).isEqualTo(run.servers().size());
  }

  @Test
  void opensAtTheOffendingOperationsAndWhoAnsweredThem() throws IOException {
    PageData run = SampleRuns.staleRead(15);
    open(run);
    for (int operation : run.focus().operations()) {
      assertThat(run.operations().get(operation).fromMicros())
          .isGreaterThan((long) number("page.view.fromMicros"));
      assertThat(run.operations().get(operation).toMicros())
          .isLessThan((long) number("page.view.toMicros"));
    }
    assertThat(labels())
        .contains("Put(\"x\", \"2\", version 1) → OK", "Get(\"x\") → \"1\", version 1");
    assertThat(number("page.drawn.focusedMessages")).isEqualTo(2);
    assertThat(labels()).contains("S2, leader t8: OK", "S0, leader t7, isolated: OK");
    toggle("get");
    assertThat(number("page.drawn.focusedMessages")).isEqualTo(2);
  }

  @Test
  void filtersByTheOffendingKeyUntilAllKeysIsClicked() throws IOException {
    open(SampleRuns.crowd());
    assertThat(text(element("key") + ".value")).isEqualTo("x");
    assertThat(number("page.drawn.operations")).isEqualTo(2);
    assertThat(height("C0")).isGreaterThan(14);
    assertThat(height("C7")).isZero();
    double messages = number("page.drawn.messages");
    click("all-keys");
    assertThat(text(element("key") + ".value")).isEmpty();
    assertThat(number("page.drawn.operations")).isGreaterThan(40);
    assertThat(number("page.drawn.messages")).isGreaterThan(messages + 300);
    assertThat(height("C0")).isGreaterThan(14);
    assertThat(isHidden("all-keys")).isTrue();
  }

  @Test
  void showsUninvolvedClientsOnlyWhenAsked() throws IOException {
    open(SampleRuns.staleRead(15));
    assertThat(height("C0")).isZero();
    browser().clickOn("#filters summary");
    assertNoAxeFindings();
    toggle("uninvolved clients");
    assertThat(height("C0")).isPositive();
  }

  @Test
  void drawsDenseMessagesAsBarsByDefault() throws IOException {
    open(SampleRuns.crowd());
    assertThat(number("page.drawn.bars")).isGreaterThan(300);
    assertThat(number("page.drawn.focusedMessages")).isEqualTo(2);
    assertThat(textOf("thinned")).contains("gray bars").contains("all arrows");
    toggle("all arrows");
    assertThat(number("page.drawn.bars")).isZero();
  }

  @Test
  void alwaysShowsErrorMarks() throws IOException {
    open(SampleRuns.conflict());
    assertThat(labels())
        .contains("applied 5: a (as leader of t3)", "applied 5: b", "S1, follower t3: ");
    press("n");
    assertThat(textOf("title")).isEqualTo("applied 5: a (as leader of t3)");
    press("n");
    assertThat(textOf("title")).isEqualTo("applied 5: b (as follower)");
  }

  @Test
  void pointsToAFailureBeyondTheView() throws IOException {
    open(SampleRuns.deadlockedRun());
    assertThat(labels()).contains("✗ failed at 120.000 s ▸");
    click(positionOf("check", 0));
    assertThat(number("page.view.toMicros")).isGreaterThan(120_000_000);
    assertThat(labels()).contains("✗ test took longer than 120 seconds");
  }

  @Test
  void showsWarnings() throws IOException {
    open(SampleRuns.deadlockedRun());
    assertThat(textOf("why")).contains("deadlock: ");
    assertThat(labels()).contains("waits for the reply of ", "waits for a lock");
    open(SampleRuns.staleRead(3));
    assertThat(isHidden("found")).isTrue();
  }

  @Test
  void separatesSimultaneousVoteRequests() throws IOException {
    open(SampleRuns.splitVotes());
    assertThat(text("page.drawn.said")).contains("vote denied t4");
    assertThat(Math.abs(positionOf("message", 0).x() - positionOf("message", 1).x()))
        .isGreaterThan(3);
  }

  @Test
  void drawsAnElectionRatherThanASaveAtTheSamePlace() throws IOException {
    open(SampleRuns.splitVotes());
    assertThat(number("page.drawn.marks")).isEqualTo(4);
    assertThat(number("page.drawn.marksLeftOut")).isEqualTo(2);
    assertThat(text("page.drawn.texts.map(({ text }) => text).join()"))
        .contains("candidate of t4")
        .doesNotContain("persisted");
  }

  @Test
  void keepsAllLanesOfServersOnTheScreen() throws IOException {
    open(SampleRuns.staleRead(15), WIDTH, 600);
    double bottom = number("document.getElementById('lanes').clientHeight");
    for (int server = 0; server < 5; server++) {
      assertThat(height("S" + server)).isGreaterThan(25);
      assertThat(number("page.lane('S" + server + "').bottom")).isLessThanOrEqualTo(bottom);
    }
  }

  @Test
  void reportsCorruptData() throws IOException {
    Path page = write(SampleRuns.empty());
    Files.writeString(page, Files.readString(page).replaceFirst("base64\">....", "base64\">AAAA"));
    browser().open(page, WIDTH, HEIGHT);
    assertThat(textOf("problem")).contains("TypeError");
    open(SampleRuns.empty()); // a test must not end with a script error
  }

  // ---- Several groups of servers

  @Test
  void togglesAWholeGroup() throws IOException {
    open(GroupsOfServersTest.run());
    assertThat(height("S201")).isPositive();
    toggle("group 2");
    assertThat(height("S201")).isZero();
    assertThat(height("S0")).isPositive();
  }

  /** Three groups, of which the third has been removed. */
  private static SyntheticRun groups() {
    SyntheticRun run = new SyntheticRun().start(1);
    for (int group = 1; group <= 3; group++) {
      run.startGroup(group);
    }
    return run.add(new Event.GroupRemoved(3)).at(2);
  }

  private static SyntheticRun freeze(SyntheticRun run, int shard) {
    String request = "{'shard':%d,'num':2}".formatted(shard);
    run.send(Caller.client(7), 100, "ShardServer.freezeShard", request);
    return run.answer(100, "{'outcome':'OK'}");
  }

  @Test
  void loadingARunClearsEarlierMigrationSteps() throws IOException {
    int shard = ShardConfig.shardOf("x");
    open(freeze(groups(), shard).fail("wrong"));
    SyntheticRun next = groups().call(0, "x", "Get").call(1, "y", "Get").request(1, "y");
    freeze(next, shard).add(new Event.NotLinearizable("stale read", List.of(), List.of(1)));
    String data = PageBuilder.build(next.timeline(), SyntheticRun.failed()).toJson();
    browser().evaluate("page.load(" + data + ")");
    browser().frame();
    assertThat(number("page.drawn.messages")).as("the step, not the Get of y").isEqualTo(1);
  }

  @Test
  void showsShardsAndGroupsAndTheirServersOnDemand() throws IOException {
    // Group 1 has frozen shard 5, and no controller finishes the move.
    open(freeze(groups(), 5).at(9).fail("nobody serves shard 5"));
    assertThat(List.of(height("shard 0"), height("shard 5"), height("group 1")))
        .allMatch(height -> height > 12);
    assertThat(List.of(height("group 3"), height("S100"), height("S201"))).containsOnly(0.0);
    assertThat(text("page.drawn.phases")).contains("no controller asks a group to install it");

    toggle("group 2");
    assertThat(height("S201")).isPositive();
    assertThat(height("S100")).isZero();
  }

  @Test
  void expandsAGroupForAServersErrorEvenIfItsTextMentionsAShard() throws IOException {
    open(
        freeze(groups(), 5)
            .add(new Event.Threw(201, "no shard 5", false, true, Optional.empty()))
            .fail("wrong"));

    assertThat(height("S201")).isPositive();
    assertThat(height("S100")).isZero();
  }

  // ---- Hostile values and large runs

  @Test
  void showsHostileValuesAsText() throws IOException {
    open(SampleRuns.hostile());
    press("w", "n", "n", "n", "n", "n", "n", "n", "n");
    find("window.injected");
    press("Enter");
    assertThat(text("typeof window.injected")).isEqualTo("undefined");
    assertThat(number("document.images.length")).isZero();
    assertThat(number("document.scripts.length")).isEqualTo(3);
    assertThat(textOf("test")).isEqualTo("</script><script>window.injected = 1</script>");
    assertThat(text("page.drawn.labels.join()")).doesNotContain("\n");
  }

  @ParameterizedTest
  @ValueSource(ints = {10_000, 100_000})
  @Sampled("10000$")
  void opensALargeRun(int events) throws IOException {
    open(SampleRuns.large(events));
    press("w");
    assertThat(number("page.drawn.messages")).isGreaterThan(0.15 * events);
    assertThat(number("page.drawn.lost")).isGreaterThan(0.01 * events);
    assertThat(textOf("thinned")).contains("gray bars");
    toggle("all arrows");
    assertThat(textOf("thinned")).contains("arrows is drawn");
    toggle("all arrows");
    for (int i = 0; i < 20; i++) {
      press("+");
    }
    assertThat(number("page.drawn.every")).isEqualTo(1);
    assertThat(textOf("thinned")).isEmpty();
  }
}
