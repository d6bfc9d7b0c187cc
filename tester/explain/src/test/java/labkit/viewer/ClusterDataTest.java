package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.script.Action;
import labkit.timeline.LogCommands;
import labkit.timeline.LogTable;
import labkit.timeline.SyntheticRun;
import labkit.viewer.ClusterData.Problem;
import labkit.viewer.ClusterData.Step;
import labkit.viewer.ScriptOutline.Scene;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterDataTest {

  private static ClusterData cluster(SyntheticRun run) {
    return ScriptedRuns.passed(run).cluster();
  }

  record Entries(int first, int last, int term) {}

  /** A server's log at the end of the run. */
  static List<Entries> finalLog(ClusterData cluster, int server) {
    List<Entries> log = new ArrayList<>();
    int position = cluster.servers().get(server).states().getLast().log();
    while (position != LogTable.EMPTY) {
      LogTable.Segment run = Objects.requireNonNull(cluster.logs().get(position));
      log.addFirst(new Entries(run.first(), run.last(), run.term()));
      position = run.previous();
    }
    return log;
  }

  @Test
  void linesThatShareATimestampEndAtDifferentEvents() {
    List<Step> steps = cluster(ScriptedRuns.story("x")).steps();
    assertThat(steps).extracting(Step::line).containsExactly(0, 4, 5, 8, 9, 10);
    assertThat(steps.subList(3, 6)).extracting(Step::atMicros).containsOnly(1_000_000L);
    assertThat(steps).extracting(Step::event).isSorted().doesNotHaveDuplicates();
  }

  @Test
  void aPauseLastsUntilItsServerCrashes() {
    SyntheticRun run =
        new SyntheticRun().start(2).add(new Event.ScriptLine(1, "", new Action.Pause(1)));
    List.of(0, 1)
        .forEach(it -> run.add(new Event.ScriptLine(2, "", new Action.Crash(List.of(it)))));
    assertThat(cluster(run).steps()).map(Step::paused).endsWith(Set.of(1), Set.of(1), Set.of());
  }

  @Test
  void showsAnEntryThatTheLeaderHasNotSent() {
    ClusterData cluster = cluster(ScriptedRuns.story("x"));
    assertThat(finalLog(cluster, 0)).containsExactly(new Entries(1, 2, 1));
    assertThat(finalLog(cluster, 1)).containsExactly(new Entries(1, 1, 1));
    assertThat(cluster.commands().getFirst().entries())
        .containsExactly(new LogCommands.Entry(1, 1, "x"), new LogCommands.Entry(2, 1, "unsent"));
  }

  @Test
  void aSubmitAddsItsEntryOnlyWhenStartReturns() {
    SyntheticRun run = new SyntheticRun().start(2).appendEntries(0, 1, 1, 0, 1, 0).accept(1, 1);
    run.add(new ContractEvent.SubmitCalled(0, 1, "x"));
    assertThat(finalLog(cluster(run), 0)).containsExactly(new Entries(1, 1, 1));
    run.add(new ContractEvent.StartReturned(0, 1, 2, 1));
    assertThat(finalLog(cluster(run), 0)).containsExactly(new Entries(1, 2, 1));
  }

  @Test
  void putsNoCommandAtTheIndexOfAHiddenNoOp() {
    SyntheticRun run = new SyntheticRun().start(2);
    run.send(0, 1, "Raft.appendEntries", ScriptedRuns.append(0, "null")).accept(1, 1);
    run.add(new Event.ScriptLine(1, "submit S0 x", new Action.Submit(0, "x")));
    run.add(new Event.Accepted(0, 1, 1));
    run.send(0, 1, "Raft.appendEntries", ScriptedRuns.append(1, "'x'")).accept(1, 1);
    assertThat(cluster(run).commands().getFirst().entries())
        .containsExactly(new LogCommands.Entry(1, 1, "no-op"), new LogCommands.Entry(2, 1, "x"));
  }

  @Test
  void dropsAnUnsentEntryThatANewLeaderOverwrites() {
    SyntheticRun run = ScriptedRuns.story("x").add(new Event.Accepted(0, 3, 1));
    run.appendEntries(1, 0, 2, 1, 1, 0).accept(0, 2);
    assertThat(finalLog(cluster(run), 0))
        .containsExactly(new Entries(1, 1, 1), new Entries(2, 2, 2));
  }

  @Test
  void fillsAGapOnlyBetweenEqualTerms() {
    SyntheticRun run = new SyntheticRun().start(2).appendEntries(0, 1, 1, 0, 2, 0).accept(1, 1);
    run.appendEntries(0, 1, 1, 9, 1, 0).accept(1, 1);
    String heartbeat = "{'term':2,'prevLogIndex':20,'prevLogTerm':2,'entries':[],'leaderCommit':0}";
    run.send(0, 1, "Raft.appendEntries", heartbeat).accept(1, 2);
    assertThat(finalLog(cluster(run), 1))
        .containsExactly(new Entries(1, 10, 1), new Entries(11, 19, 0), new Entries(20, 20, 2));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          17 | 17
          null | no-op
          {'Op':{'id':5,'req':{'PutArgs':{'key':'k','value':'v','version':0}}}} | Put k=v
          {'Op':{'id':5,'req':{'kvraft.rpc.GetArgs':{'key':'k'}}}} | Get k
          {'Op':{'id':5,'req':{'FreezeArgs':{'shard':3,'num':2}}}} | Freeze 3
          {'Op':{'id':5,'req':{'Inc':{}}}} | Inc
          {'a':1,'b':2} | {"a":1,"b":2}
          """)
  void labelsCommands(String json, String label) {
    SyntheticRun run =
        new SyntheticRun().start(2).send(0, 1, "Raft.appendEntries", ScriptedRuns.append(0, json));
    assertThat(cluster(run).commands().getFirst().entries())
        .containsExactly(new LogCommands.Entry(1, 1, label));
  }

  @Test
  void listsBothCommandsIfALeaderReusesAnIndex() {
    SyntheticRun run = new SyntheticRun().start(2);
    run.send(0, 1, "Raft.appendEntries", ScriptedRuns.append(0, "'a'"));
    run.send(0, 1, "Raft.appendEntries", ScriptedRuns.append(0, "'b'"));
    assertThat(cluster(run).commands().getFirst().entries())
        .containsExactly(new LogCommands.Entry(1, 1, "a / b"));
  }

  @Test
  void claimsNoLogIfItCannotReadTheRequestsOrTheReplies() {
    SyntheticRun customReplies = new SyntheticRun().start(2).appendEntries(0, 1, 1, 0, 2, 0);
    for (SyntheticRun run :
        List.of(ScriptedRuns.customNames(), customReplies.answer(1, "{'x':'y'}"))) {
      assertThat(cluster(run).areLogsReadable()).isFalse();
      assertThat(cluster(run).logs()).isEmpty();
    }
  }

  @Test
  void aTestStepsThroughItsNotableEventsAndItsProblem() {
    ClusterData cluster = SampleRuns.staleRead(3).cluster();
    assertThat(cluster.script()).isNull();
    assertThat(cluster.steps())
        .extracting(Step::text)
        .containsSubsequence(
            "S0 is leader in term 7",
            "S2 is leader in term 8",
            "First violation",
            "The test fails");
  }

  @Test
  void aConflictNamesItsServersAndItsIndex() {
    Problem problem = Objects.requireNonNull(cluster(ScriptedRuns.divergedLogs()).problem());
    assertThat(problem.servers()).containsExactly(0, 1);
    assertThat(problem.indexes()).containsExactly(121);
  }

  @Test
  void readsTheQuestionTheCaptionsAndTheAnswer() {
    ScriptOutline outline =
        ScriptOutline.of(
            """
            # What happens
            # next?
            # All start empty.
            servers 3

            # An aside.

            elect S0 # not a caption
            # S0
            # crashes.
            crash S0

            # Nothing.
            """);
    assertThat(outline.question()).isEqualTo("What happens next?");
    assertThat(outline.scenes())
        .extracting(Scene::line, Scene::caption)
        .containsExactly(tuple(4, "All start empty."), tuple(8, ""), tuple(11, "S0 crashes."));
    assertThat(outline.answer()).isEqualTo("Nothing.");
  }
}
