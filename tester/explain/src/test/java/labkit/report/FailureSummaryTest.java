package labkit.report;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import labkit.GoldenFile;
import labkit.events.Assumption;
import labkit.events.ContractEvent.Executed;
import labkit.events.ContractEvent.StartReturned;
import labkit.events.ContractEvent.SubmitCalled;
import labkit.events.ContractEvent.SubmitRefused;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.RecordedEvent;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.index.Lifetime;
import labkit.index.RunIndex;
import labkit.script.Action;
import labkit.timeline.LogCommands;
import labkit.timeline.RpcCounts;
import labkit.timeline.ServerTable;
import labkit.timeline.SyntheticRun;
import labkit.timeline.SyntheticRunParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The summary that is printed below a failure. */
@Tag("golden")
class FailureSummaryTest {

  private final SyntheticRun script = new SyntheticRun();

  private static void assertGolden(String name, List<String> lines) {
    GoldenFile.assertMatches("failure-summary/" + name, String.join("\n", lines));
  }

  @Test
  void tableShowsEachServersState() {
    script.start(4).requestVote(0, 1, 7, 11).vote(1, 7).requestVote(0, 2, 7, 11).vote(2, 7);
    script.appendEntries(0, 1, 7, 11, 3, 11).accept(1, 7);
    script.add(new Event.Applied(0, 11, "x")).add(new Event.Applied(1, 10, "x"));
    script.add(new Event.Crashed(2)).partition(List.of(List.of(0, 3), List.of(1)));
    assertGolden("servers", ServerTable.of(script.timeline()));
  }

  @Test
  void tableShowsTheStateAtTheFailure() {
    script.start(3).fail("here").add(new Event.Crashed(0));
    assertThat(ServerTable.of(script.timeline())).anyMatch(line -> line.startsWith("S0      foll"));
  }

  @Test
  void followsOnlyTheSubmitThatHungOrWasRejected() {
    List<Event> hung = List.of(new SubmitCalled(0, 2, "b"), new StartReturned(0, 2, 8, 1));
    List<Event> rejected =
        List.of(
            new SubmitCalled(0, 1, "a"),
            new Executed(0, 7, "a", "x"),
            new StartReturned(0, 1, 7, 1),
            new SubmitRefused(0, 1, false));
    rejected.forEach(script::add);
    hung.forEach(script::add);
    List<RecordedEvent> calls = script.add(new SubmitCalled(0, 3, "c")).timeline().entries();
    Lifetime server = RunIndex.of(calls).server(0);

    assertThat(ContractCalls.ofBlamedSubmit(ViolationKind.NO_REPLY_AFTER_APPLYING, calls, server))
        .map(RecordedEvent::event)
        .isEqualTo(hung);
    assertThat(ContractCalls.ofBlamedSubmit(ViolationKind.LEADER_DENIES_LEADING, calls, server))
        .map(RecordedEvent::event)
        .isEqualTo(rejected);
  }

  @Test
  void tableShowsSnapshots() {
    script.start(3).add(new Event.SnapshotApplied(0, 1_000_040));
    script.appendEntries(1, 2, 7, 11, 3, 11).accept(2, 7).add(new Event.Saved(2, 10, 10, true));
    assertGolden("servers-with-snapshots", ServerTable.of(script.timeline()));
  }

  @Test
  void tableClaimsNothingAboutDroppedEvents() throws InterruptedException {
    script.start(2).add(new Event.Applied(0, 5, "x"));
    // The log walks the stack for each event, so use a new thread, whose stack is short.
    Event saved = new Event.Saved(0, 10, 0, false);
    Thread.startVirtualThread(() -> Collections.nCopies(60_000, saved).forEach(script::add)).join();
    assertThat(ServerTable.of(script.timeline()))
        .anyMatch(line -> line.startsWith("S0      follower") && line.matches(".*- +-"))
        .anyMatch(line -> line.startsWith("(early events were dropped"));
    assertThat(script.recording().log().describeGaps())
        .singleElement()
        .asString()
        .contains("2 events", "S0", "0.003 s");
  }

  @Test
  void labelsFoldedEventsByKind() {
    script.start(6).fail("here");
    assertThat(LastEvents.of(script.timeline(), 20))
        .anyMatch(line -> line.endsWith("… 4 more starts and stops"));
    SyntheticRun both =
        new SyntheticRun().start(2).add(new Event.Crashed(0)).start(1).start(1).fail("here");
    assertThat(LastEvents.of(both.timeline(), 20))
        .anyMatch(line -> line.endsWith("… 3 more starts and stops"));
    SyntheticRun heals = new SyntheticRun().start(1);
    for (int i = 0; i < 5; i++) {
      heals.partition(List.of(List.of(0), List.of(1))).partition(List.of(List.of(0, 1)));
    }
    assertThat(LastEvents.of(heals.timeline(), 20))
        .anyMatch(line -> line.endsWith("… 8 more network changes"));
  }

  @Test
  void printsNothingWithoutServersOrEvents() {
    assertThat(ServerTable.of(script.call(0, "Put").timeline())).isEmpty();
    assertThat(LastEvents.of(new SyntheticRun().timeline(), 10)).isEmpty();
  }

  @Test
  void selectsTheRelevantEvents() {
    script.start(2).call(0, "Put(\"x\")").done("OK").call(1, "Get(\"x\")");
    script.requestVote(0, 1, 7, 0).vote(1, 7).appendEntries(0, 1, 7, 0, 0, 0).accept(1, 7);
    script.partition(List.of(List.of(0), List.of(1)));
    script.add(new Event.Annotated(1, "look here")).add(new Event.Applied(0, 1, "x"));
    script.requestVote(1, 0, 8, 0).answer(0, "{'term':8,'voteGranted':false}");
    script.fail("no agreement").add(new Event.Crashed(0));
    assertGolden("last-events", LastEvents.of(script.timeline(), 20));
    assertGolden("last-three-events", LastEvents.of(script.timeline(), 3));
  }

  @Test
  void tellsADisputedEntrysHistory() {
    script.start(3).appendEntries(0, 1, 1, 0, 1, 0).accept(1, 1).add(new Event.Applied(1, 1, "x"));
    script.appendEntries(2, 0, 2, 0, 1, 0).accept(0, 2).add(new Event.Applied(0, 1, "y"));
    script.add(new Event.Conflict(1, 1, 0)).fail("different commands");
    EntryHistory history = EntryHistory.ofFailure(script.timeline()).orElseThrow();

    assertGolden("entry-history", history.lines());
  }

  @Test
  void tracesTheEntryThatTheFailureNamesRatherThanTheViolations() {
    SyntheticRunParser run = new SyntheticRunParser();
    run.step("S0 asks S1 t1 0: granted; S0 sends S1 t1 0+3: ok; S1 asks S2 t2 1");
    Violation lost = run.run().monitors().violations().getFirst();
    assertThat(EntryHistory.of(run.run().timeline(), lost).orElseThrow().lines())
        .startsWith("history of entry 3:");

    run.run().add(new Event.Conflict(2, 0, 1)).fail("different commands");
    assertThat(EntryHistory.of(run.run().timeline(), lost).orElseThrow().lines())
        .startsWith("history of entry 2:");
  }

  @Test
  void overwrittenEntriesDoNotCrowdOutWhatWasApplied() {
    script.start(3);
    for (int term = 1; term <= 9; term++) {
      script.appendEntries(2, 0, term, 0, 1, 0).accept(0, term);
    }
    script.add(new Event.Applied(0, 1, "x")).add(new Event.Applied(1, 1, "y"));
    script.add(new Event.Conflict(1, 0, 1)).fail("different commands");
    assertThat(EntryHistory.ofFailure(script.timeline()).orElseThrow().lines())
        .anyMatch(line -> line.endsWith("leader of t9"))
        .filteredOn(line -> line.contains("applied"))
        .hasSize(2);
  }

  @Test
  @SuppressWarnings("UnusedVariable") // the fields are read by reflection
  void showsTheContentsOfACommandWithoutToString() throws IOException {
    class Op {
      final int[] ids = {4, 2};
    }
    record Batch(List<Op> ops) {}
    Event.Applied applied = new Event.Applied(0, 1, new Batch(List.of(new Op())));
    String contents = "Batch[ops=[Op[ids=[4, 2]]]]";
    LogCommands labels = new LogCommands();
    labels.onApplied(applied);

    assertThat(script.start(1).add(applied).textLog(SyntheticRun.PASSED)).contains(contents);
    assertThat(labels.entries()).map(LogCommands.Entry::text).containsExactly(contents);
  }

  @Test
  void foldsRepeatedEvents() {
    script.start(2);
    for (int term = 1; term <= 16; term++) {
      script.requestVote(term % 2, 1 - term % 2, term, 0);
    }
    script.fail("no leader");
    assertGolden("folded-elections", LastEvents.of(script.timeline(), 20));
  }

  @Test
  void includesTheOperationsThatTheCheckerNames() {
    script.call(0, "Put(\"x\")").done("OK").call(1, "Get(\"x\")").done("old").call(2, "Get(\"y\")");
    script.add(new Event.NotLinearizable("stale read", List.of(), List.of(2)));
    assertGolden("not-linearizable", LastEvents.of(script.timeline(), 20));
  }

  @Test
  void noLineIsLongerThanAHundredColumns() {
    script.start(1).add(new Event.Annotated(0, "a\n".repeat(1_000_000))).fail("b".repeat(5000));
    assertThat(LastEvents.of(script.timeline(), 20))
        .allSatisfy(line -> assertThat(line).hasSizeLessThanOrEqualTo(100));
  }

  @Test
  void includesConflictingAppliesAndSnapshots() {
    script.start(2).add(new Event.Applied(0, 5, "a")).add(new Event.Applied(0, 6, "other"));
    script.add(new Event.SnapshotApplied(1, 4)).add(new Event.Applied(1, 5, "b"));
    for (int term = 1; term <= 30; term++) {
      script.requestVote(0, 1, term, 0);
    }
    script.add(new Event.Conflict(5, 0, 1)).fail("wrong");
    assertThat(LastEvents.of(script.timeline(), 8))
        .anyMatch(line -> line.endsWith("applied 5: a"))
        .anyMatch(line -> line.endsWith("applied 5: b"))
        .anyMatch(line -> line.matches(".* S1 .*snapshot.* 4"))
        .noneMatch(line -> line.contains("other"));
  }

  @Test
  void includesTheLastCompletedOperation() {
    script.start(1).call(0, "first").done("OK").call(0, "Get(\"x\")").done("wrong");
    script.fail("Wrong value");
    assertThat(LastEvents.of(script.timeline(), 8))
        .anyMatch(line -> line.endsWith("call op2 Get(\"x\")"))
        .anyMatch(line -> line.endsWith("return op2 wrong"))
        .noneMatch(line -> line.contains("first"));
  }

  @Test
  void saysHowTheAttemptsAtOnePutDiffer() {
    SyntheticRunParser steps = new SyntheticRunParser();
    String put = "C0 sends S0 KVServer.put {'id':{'number':%d},'key':'k'}: ErrVersion";
    steps.step("C0 calls Put(\"k\", \"v\", version 0)");
    steps.step(put.formatted(4) + "; " + put.formatted(4));
    assertThat(ChangedRetry.describe(steps.run().timeline().calls().getFirst())).isEmpty();
    steps.step(put.formatted(5));
    assertThat(ChangedRetry.describe(steps.run().timeline().calls().getFirst()))
        .contains(
            "the attempts were not the same request: they differ in the field number (4, then 5)");
  }

  @Test
  void doesNotCallAShutdownACrash() {
    script.start(1).add(Event.Step.SHUTDOWN).add(new Event.Crashed(0));
    assertThat(LastEvents.of(script.timeline(), 8).getLast()).endsWith("stopped by kill()");
    script.add(new Event.Started(0)).add(new Event.Crashed(0));
    assertThat(LastEvents.of(script.timeline(), 8).getLast()).endsWith("crashed");
  }

  @Test
  void breaksDownExcessRpcsByTypeAndLink() {
    script.start(3);
    for (int i = 0; i < 30; i++) {
      script.appendEntries(0, 1 + i % 2, 1, 0, 0, 0);
    }
    script.at(1).requestVote(2, 0, 2, 0).fail("too many RPCs (31) for 1 second of idleness");
    assertThat(RpcCounts.ifLimitExceeded(script.timeline()))
        .as("the wording does not decide")
        .isEmpty();
    script.recording().log().diagnosis().ranker().setFailureHarm(Harm.MESSAGES);
    assertGolden("too-many-rpcs", new FailureSummary(script.recording()).full().text());
    assertThat(
            new FailureSummary(new SyntheticRun().start(1).fail("no leader").recording())
                .full()
                .text())
        .noneMatch(line -> line.contains("RPCs"));
  }

  @Test
  void namesTheVotersAndLearners() {
    SyntheticRunParser run = new SyntheticRunParser();
    run.run().recording().log().diagnosis().waive(Assumption.FIXED_MEMBERSHIP);
    run.step("C0 sends S0 Store.membership {}: {'voters':[0],'learners':[]}");
    run.step("C0 sends S0 Store.addLearner {'server':1}: {'outcome':'OK'}");
    run.step("C0 sends S0 Store.promote {'server':1}: {'outcome':'REFUSED'}");
    run.step("C0 sends S1 Store.remove {'server':0}: {'outcome':'WRONG_LEADER'}");
    run.step("C0 sends S0 Store.addLearner {'server':2}: delivered");

    assertGolden("members", new FailureSummary(run.run().fail("no").recording()).brief().text());
  }

  @Test
  void mentionsASubmitThatGaveUpOnlyIfItsServerStillLed() {
    SyntheticRunParser run = new SyntheticRunParser();
    run.step("C0 calls submit(Inc[]) to S0; S0 rsm submit 1; S0 rsm start 1 7 t1; S0 rsm refuse 1");
    assertThat(new FailureSummary(run.run().recording()).brief().text()).isEmpty();
    run.step("S0 rsm submit 2; S0 rsm start 2 8 t1");
    assertThat(new FailureSummary(run.run().recording()).brief().text())
        .anyMatch(it -> it.contains("entry 7"));
  }

  @Test
  void takesTheFirstVotersFromAScript() {
    script.recording().log().diagnosis().waive(Assumption.FIXED_MEMBERSHIP);
    script.start(5).add(new Event.ScriptLine(1, "voters 2", new Action.Voters(2)));
    script.partition(List.of(List.of(0, 1), List.of(2, 3, 4))).fail("no");
    assertThat(new FailureSummary(script.recording()).full().text())
        .anyMatch(it -> it.contains("members: voters S0 S1;"))
        .noneMatch(it -> it.contains("isolated"));
  }
}
