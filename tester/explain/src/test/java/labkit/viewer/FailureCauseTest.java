package labkit.viewer;

import static labkit.timeline.SyntheticRun.thread;
import static labkit.viewer.ClusterDataTest.finalLog;
import static labkit.viewer.PageBuilderTest.errors;
import static labkit.viewer.SampleRuns.warning;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.Harm;
import labkit.events.MessageJson;
import labkit.events.Subject;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.report.Cause;
import labkit.report.FailureSummary;
import labkit.timeline.FirstDifference;
import labkit.timeline.LogTable;
import labkit.timeline.SyntheticRun;
import labkit.viewer.ClusterDataTest.Entries;
import org.junit.jupiter.api.Test;

/** The timeline opens at the cause of a failure rather than at its symptom. */
class FailureCauseTest {

  private SyntheticRun run = SyntheticRun.watched();

  @Test
  void focusesOnTheFirstViolationRatherThanTheFailure() {
    twoVotes().at(28.9).fail("there is more than one leader");
    PageData page = build();
    String headline = ViolationKind.VOTED_TWICE.headline("S1", 3);
    assertThat(page.verdict().sentence()).startsWith("first wrong: 2.").contains(headline);
    assertThat(problemOf(page).atMicros()).isBetween(2_000_000L, 2_100_000L);
    assertThat(page.focus().fromMicros()).isBetween(1_700_000L, 2_000_000L);
    assertThat(page.focus().toMicros()).isLessThan(2_500_000);
    assertThat(errors(page))
        .extracting(PageData.Mark::server, PageData.Mark::text)
        .containsExactly(tuple(1, headline));
    assertThat(page.focus().messages()).as("both votes").containsExactly(0, 1);
  }

  @Test
  void identifiesTheShardOfAViolationAndOfEachMigrationRequest() {
    run.start(1).add(new Event.GroupAdded(1, 1)).add(new Event.Started(100));
    Caller client = Caller.client(0);
    run.send(client, 100, "ShardServer.freezeShard", "{'shard':5,'num':2}");
    run.answer(100, "{'outcome':'OK'}");
    run.send(client, 100, "ShardServer.deleteShard", "{'shard':5,'num':2}");
    run.answer(100, "{'outcome':'OK'}");
    run.send(client, 100, "ShardServer.handOver", "{'shard':7}");
    run.send(client, 100, "ShardServer.read", "{'shard':7,'key':'x'}").fail("wrong");

    PageData page = build();

    assertThat(page.messages().shard()).containsExactly(5, 5, 7, -1);
    assertThat(errors(page))
        .extracting(PageData.Mark::server, PageData.Mark::shard)
        .containsExactly(tuple(100, 5));
  }

  @Test
  void labelsAnObservationAsAStallOrAsSlowness() {
    Evidence evidence = Evidence.of(ViolationKind.NO_ELECTION);
    assertThat(labelOf(evidence)).isEqualTo("Start of the hang");
    assertThat(labelOf(evidence.harms(Harm.TIME))).isEqualTo("Start of the slowness");
  }

  private String labelOf(Evidence observed) {
    Cause cause = Cause.of(run.timeline(), observed.observedAt(0));
    return ClusterData.Problem.of(run.timeline(), cause).label();
  }

  private SyntheticRun twoVotes() {
    run.at(1).start(3).at(2);
    for (int candidate : List.of(0, 2)) {
      run.add(new Event.Saved(candidate, 10, 0, false)).requestVote(candidate, 1, 3, 0);
      run.deliver(1).add(new Event.Saved(1, 10, 0, false));
      MessageJson granted = SyntheticRun.json("{'term':3,'voteGranted':true}");
      run.add(new Event.Answered(candidate / 2 + 1, 1, granted));
    }
    return run;
  }

  @Test
  void focusesOnTheCallThatCompletesADeadlock() {
    run = new SyntheticRun();
    run.at(1).start(2).at(2).requestVote(0, 1, 3, 0).deliver(1);
    run.at(4).requestVote(1, 0, 3, 0).deliver(0).requestVote(1, 0, 3, 0).at(9).deliver(0);
    run.at(30).requestVote(0, 0, 3, 0).vote(0, 3).at(120);
    run.add(warning(Event.Warning.DEADLOCK, thread("raft", 0), " waits for ", thread("raft", 1)));
    run.fail("test took longer than 120 seconds");
    PageData page = build();
    assertThat(problemOf(page).atMicros()).isEqualTo(4_001_000);
    assertThat(page.focus().fromMicros()).isGreaterThan(1_800_000).isLessThan(4_001_000);
    assertThat(page.focus().toMicros()).isBetween(4_001_000L, 5_000_000L);
    assertThat(page.focus().messages()).containsExactly(0, 1);
    assertThat(page.verdict().sentence()).startsWith("test took longer");
  }

  /** The check of durability stops the recording, and then restarts servers from old disks. */
  @Test
  void opensAtTheEntryThatALaterCheckBlamesEvenIfNoMessageIsReadable() {
    run.start(2).at(1).send(0, 1, "Raft.deliver", "{'content':'AAEC'}").answer(1, "{}");
    run.at(2).add(new Event.Applied(0, 1, "a")).add(new Event.Applied(1, 1, "a"));
    run.at(8).add(new Event.Crashed(0)).add(new Event.Started(0)).add(new Event.Applied(0, 1, "a"));
    EventLog log = run.recording().log();
    log.turnOff();
    log.diagnosis().subjects().blame(new Subject(List.of(0), List.of(1)));
    log.diagnosis().onFailure(/* failingServer= */ Optional.empty());

    PageData page = PageBuilder.build(run.timeline(), SyntheticRun.failed("not persisted"));

    assertThat(problemOf(page).atMicros()).isEqualTo(2_000_000);
    assertThat(problemOf(page).indexes()).containsExactly(1);
    assertThat(page.focus().toMicros()).isBetween(2_000_000L, 2_500_000L);
    assertThat(page.verdict().sentence()).isEqualTo("not persisted");
  }

  @Test
  void showsAnExceptionWhereItWasThrown() {
    run.at(1).start(2).at(2).appendEntries(0, 1, 3, 0, 1, 0).deliver(1);
    String exception =
        "NullPointerException: no leader, in handler at Raft.java:7, called at Log.java:8";
    run.add(new Event.Threw(1, exception, true, true, Optional.empty()))
        .fail("java.lang.NullPointerException: no leader");
    PageData page = build();
    assertThat(page.verdict().sentence()).isEqualTo("S1 threw " + exception);
    assertThat(problemOf(page).atMicros()).isEqualTo(2_002_000);
    assertThat(page.focus().messages()).containsExactly(0);
    assertThat(errors(page)).extracting(PageData.Mark::text).containsExactly("threw " + exception);
  }

  @Test
  void saysSoIfAViolationRestsOnAnInferredSnapshotIndex() {
    run.start(1)
        .add(new Event.Applied(0, 1, "a"))
        .add(new Event.Saved(0, 9, 9, true, 1, MessageJson.NONE));
    run.add(new Event.Crashed(0)).start(1).add(new Event.Applied(0, 1, "a")).fail("wrong");
    assertThat(new FailureSummary(run.recording()).brief().text())
        .anyMatch(it -> it.contains("index 1 is inferred"));
  }

  @Test
  void rpcCountFailureShowsTheWholeRunAndABreakdown() {
    run.start(3);
    for (int i = 0; i < 9; i++) {
      run.at(1 + i / 100.0).appendEntries(0, 1 + i % 2, 1, 0, 1, 0);
    }
    run.at(5).fail("too many RPCs (9) for 1 entries");
    run.recording().log().diagnosis().ranker().setFailureHarm(Harm.MESSAGES);
    PageData page = build();
    assertThat(page.focus().fromMicros()).isZero();
    assertThat(page.focus().toMicros()).isEqualTo(5_000_000);
    assertThat(page.focus().isAboutRpcs()).isTrue();
    assertThat(page.checks().getLast().text())
        .startsWith("too many RPCs (9) for 1 entries: appendEntries 9: S0->S1 5, S0->S2 4");
    assertThat(page.verdict().found().getLast())
        .contains("1.0 s", "appendEntries 9: S0->S1 5, S0->S2 4");
  }

  @Test
  void neverHidesAHeartbeatThatAdvancesTheCommitIndex() {
    run.start(2).appendEntries(0, 1, 3, 0, 2, 0).accept(1, 3);
    run.appendEntries(0, 1, 3, 2, 0, 2).accept(1, 3);
    run.appendEntries(0, 1, 3, 2, 0, 2).accept(1, 3);
    assertThat(build().messages().empty()).containsExactly(0, 0, 1);
  }

  @Test
  void recordsServerStateOverTime() {
    run.start(2).requestVote(0, 1, 3, 0).vote(1, 3).add(new Event.Accepted(0, 1, 3));
    run.appendEntries(0, 1, 3, 0, 1, 0).accept(1, 3).arrive();
    ClusterData cluster = build().cluster();
    assertThat(cluster.servers())
        .extracting(server -> server.states().getLast())
        .extracting(ClusterData.State::vote, ClusterData.State::match)
        .containsExactly(tuple(0, Map.of(1, 1)), tuple(0, null));
    assertThat(finalLog(cluster, 0))
        .isEqualTo(finalLog(cluster, 1))
        .containsExactly(new Entries(1, 1, 3));
    assertThat(cluster.servers().get(1).states().getFirst().log()).isEqualTo(LogTable.EMPTY);
  }

  @Test
  void groupsLogEntriesByTerm() {
    run.start(2).appendEntries(0, 1, 3, 0, 3, 0).accept(1, 3);
    run.appendEntries(0, 1, 4, 3, 2, 0).accept(1, 4);
    assertThat(finalLog(build().cluster(), 1))
        .containsExactly(new Entries(1, 2, 3), new Entries(3, 3, 1), new Entries(4, 5, 4));
    run.appendEntries(1, 0, 5, 0, 2, 0).accept(0, 5);
    assertThat(finalLog(build().cluster(), 0)).containsExactly(new Entries(1, 2, 5));
  }

  @Test
  void aViolationNamesTheEntryToHighlight() {
    run.start(3).requestVote(0, 1, 1, 0).vote(1, 1).arrive();
    run.appendEntries(0, 1, 1, 0, 3, 0).accept(1, 1).arrive();
    run.add(new Event.Applied(0, 1, "a")).add(new Event.Applied(0, 3, "c")).fail("wrong");
    ClusterData.Problem problem = problemOf(build());
    assertThat(problem.servers()).containsExactly(0);
    assertThat(problem.indexes()).containsExactly(2, 3, 1);
  }

  @Test
  void findsTheFirstDifferenceBetweenTwoRuns() {
    run.start(1).call(0, "Put").request(0, "x").lose(0, Event.Loss.REPLY_LOST).fail("wrong");
    SyntheticRun passing = new SyntheticRun().start(1).call(0, "Put").request(0, "x");
    passing.answer(0, "{'err':'OK'}").arrive().done("OK");
    FirstDifference difference =
        FirstDifference.of(run.timeline(), passing.timeline()).orElseThrow();
    assertThat(difference.atMicros()).isEqualTo(3000);
    assertThat(difference.here()).contains("#1 lost:");
    assertThat(difference.there()).startsWith("0.005000s #1 ").endsWith("OK");
    PageData page = SampleRuns.withPassingRun(run, passing);
    PageData.Comparison beside = Objects.requireNonNull(page.beside());
    assertThat(beside.run().operations().getFirst().answer()).isEqualTo("OK");
    assertThat(FirstDifference.of(run.timeline(), run.timeline())).isEmpty();
  }

  private static ClusterData.Problem problemOf(PageData page) {
    return Objects.requireNonNull(page.cluster().problem());
  }

  private PageData build() {
    return PageBuilder.build(run.timeline(), SyntheticRun.failed());
  }
}
