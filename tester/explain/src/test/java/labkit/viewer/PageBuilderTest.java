package labkit.viewer;

import static labkit.timeline.SyntheticRun.PASSED;
import static labkit.timeline.SyntheticRun.thread;
import static labkit.viewer.SampleRuns.warning;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.groups.Tuple.tuple;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.GoldenFile;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.Event.Warning;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.events.ThreadSentence;
import labkit.messages.RaftMessage;
import labkit.timeline.RunSummary;
import labkit.timeline.ServerRole;
import labkit.timeline.SyntheticRun;
import labkit.timeline.Timeline;
import labkit.viewer.PageData.Band;
import labkit.viewer.PageData.Check;
import labkit.viewer.PageData.MarkKind;
import labkit.viewer.PageData.Phase;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PageBuilderTest {

  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private final SyntheticRun run = new SyntheticRun();

  @Test
  void buildsAPageForAnEmptyRun() {
    PageData page = passed();
    assertThat(page.endMicros()).isZero();
    assertThat(page.servers()).isEmpty();
    assertThat(page.focus().toMicros() - page.focus().fromMicros()).isEqualTo(20_000);
    assertThat(page.toJson()).contains("\"test\":\"TestSomething\"");
  }

  @Test
  void rolesHaveNoGaps() {
    run.at(0.001).start(2);
    run.requestVote(0, 1, 3, 0).vote(1, 3);
    run.appendEntries(0, 1, 3, 0, 1, 0);
    run.partition(List.of(List.of(0), List.of(1)));
    run.add(new Event.Crashed(0));
    assertThat(passed().servers().getFirst().roles())
        .containsExactly(
            new Phase(0, ServerRole.DOWN, 0, false),
            new Phase(1000, ServerRole.FOLLOWER, 0, false),
            new Phase(3000, ServerRole.CANDIDATE, 3, false),
            new Phase(6000, ServerRole.LEADER, 3, false),
            new Phase(7000, ServerRole.LEADER, 3, true),
            new Phase(8000, ServerRole.DOWN, 3, false));
    assertThat(passed().servers().get(1).roles())
        .containsExactly(
            new Phase(0, ServerRole.DOWN, 0, false),
            new Phase(2000, ServerRole.FOLLOWER, 0, false),
            new Phase(5000, ServerRole.FOLLOWER, 3, false),
            new Phase(7000, ServerRole.FOLLOWER, 3, true));
  }

  @Test
  @Tag("golden")
  void describesEachMark() {
    run.start(1).requestVote(0, 1, 3, 0).appendEntries(0, 1, 3, 0, 1, 0);
    run.add(new Event.Saved(0, 1234, 0, false)).add(new Event.Saved(0, 1234, 500, true));
    run.add(new Event.Applied(0, 1, "x=1")).add(new Event.SnapshotApplied(0, 9));
    run.add(new Event.Annotated(0, "look\nhere")).add(new Event.Logged(0, "vote", "got 2"));
    run.add(new Event.Annotated(Caller.TESTER, "now")).add(new Event.Crashed(0));
    GoldenFile.assertMatches(
        "timeline-marks",
        passed().marks().stream()
            .map(mark -> mark.kind() + ": " + mark.text())
            .collect(Collectors.joining("\n")));
  }

  @Test
  void startMarkShowsTheRestoredState() {
    run.add(new Event.Started(0)).add(new Event.Started(1)).add(new Event.Crashed(1));
    run.add(new Event.Started(1)).add(new Event.StateRestored(1, 30, 4046));
    assertThat(passed().marks().stream().map(PageData.Mark::text))
        .containsExactly("started", "started", "crashed", "starts with a snapshot");
  }

  @Test
  void tracksCommitAndAppliedIndexes() {
    run.start(2).appendEntries(0, 1, 3, 0, 4, 3).accept(1, 3);
    run.add(new Event.Applied(1, 1, "")).add(new Event.Applied(1, 2, ""));
    assertThat(passed().cluster().servers().get(1).states())
        .extracting(it -> tuple(it.atMicros(), it.commit(), it.applied()))
        .containsSubsequence(tuple(1000L, 0, 0), tuple(5000L, 1, 1), tuple(6000L, 2, 2));
  }

  @Test
  void storesMessagesAsColumns() {
    run.start(2).appendEntries(0, 1, 3, 0, 0, 3).accept(1, 3).arrive();
    run.requestVote(1, 0, 4, 0).lose(1, Event.Loss.REQUEST_LOST);
    PageData.Messages messages = passed().messages();
    assertThat(messages.kinds())
        .containsExactly(
            new PageData.MessageKind(
                "appendEntries", "appendEntries", RaftMessage.Kind.APPEND_ENTRIES),
            new PageData.MessageKind("requestVote", "requestVote", RaftMessage.Kind.REQUEST_VOTE));
    assertThat(messages.parties()).containsExactly(Caller.server(0), Caller.server(1));
    assertThat(messages.kind()).containsExactly(0, 1);
    assertThat(messages.from()).containsExactly(0, 1);
    assertThat(messages.to()).containsExactly(1, 0);
    assertThat(messages.sentMicros()).containsExactly(2000, 6000);
    assertThat(messages.deliveredMicros()).containsExactly(3000, -1);
    assertThat(messages.answeredMicros()).containsExactly(4000, -1);
    assertThat(messages.arrivedMicros()).containsExactly(5000, -1);
    assertThat(messages.lostMicros()).containsExactly(-1, 7000);
    assertThat(messages.empty()).containsExactly(0, 0); // it advances the commit index
    assertThat(messages.agreed()).containsExactly(1, -1);
    assertThat(messages.what())
        .containsExactly(
            "appendEntries t3 prev 0 (t1) heartbeat commit 3", "requestVote t4 last 0 (t1)");
    assertThat(messages.outcome()).containsExactly("ok t3", "lost: request dropped");
    assertThat(messages.reply()).containsExactly("{\"term\":3,\"success\":true}", "");
  }

  @Test
  void truncatesLongJsonAndShowsItsSize() {
    run.start(2).send(0, 1, "Raft.appendEntries", "{'data':'" + "x".repeat(5000) + "'}");
    String[] requests = passed().messages().request();
    assertThat(requests[0]).hasSize(600 + 15).endsWith("xx… (5,011 bytes)");
  }

  @Test
  void listsClientOperations() {
    run.call(3, "Put(\"x\")").add(new Event.Returned(1, Event.Answer.MAYBE, "ErrMaybe"));
    run.call(-1, "Get(\"x\")").call(3, "Get").add(new Event.Abandoned(3));
    PageData page = passed();
    assertThat(page.clients()).containsExactly(-1, 3);
    assertThat(page.operations())
        .map(it ->
            tuple(it.client(), it.fromMicros(), it.toMicros(), it.what(), it.answer(), it.result()))
        .containsExactly(
            tuple(3, 0L, 1000L, "Put(\"x\")", "ErrMaybe", "MAYBE"),
            tuple(-1, 2000L, null, "Get(\"x\")", "", "PENDING"),
            tuple(3, 3000L, 4000L, "Get", "no result", "MAYBE"));
  }

  @Test
  void bandsSpanEachNetworkCondition() {
    List<List<Integer>> sides = List.of(List.of(0, 1), List.of(2));
    run.add(new Event.NetworkModeChanged(Event.NetworkMode.UNRELIABLE, true));
    run.partition(sides).partition(sides).partition(List.of(List.of(0, 1, 2)));
    run.add(new Event.NetworkModeChanged(Event.NetworkMode.UNRELIABLE, false));
    List<List<Integer>> alone = List.of(List.of(0), List.of(1), List.of(2));
    run.partition(alone);
    assertThat(passed().bands())
        .containsExactly(
            new Band(0, 4000L, "UNRELIABLE", "unreliable"),
            new Band(1000, 3000L, "PARTITION", "partition S0 S1 | S2"),
            new Band(5000, null, "PARTITION", "partition S0 | S1 | S2"));
  }

  @Test
  void listsStepsAndFailuresAsChecks() {
    run.add(new Event.Step("checking for a leader", Event.StepResult.OK));
    run.fail("no leader\nat all");
    assertThat(failed("no leader").checks())
        .containsExactly(
            new Check(0, "checking for a leader", Event.StepResult.OK, null),
            new Check(1000, "no leader", Event.StepResult.FAILED, "no leader\nat all"));
  }

  // ---- The focus and the verdict

  @Test
  void focusesOnTheOffendingOperations() {
    run.at(1).call(0, "Put").at(2).call(1, "Get").at(3).done("OK").at(50);
    run.add(new Event.NotLinearizable("stale read", List.of("because"), List.of(2, 99)));
    PageData page = failed("history is wrong");
    assertThat(page.focus())
        .isEqualTo(
            new PageData.Focus(
                1_700_000, 3_300_000, List.of(1), List.of(), "x", List.of(), List.of(), false));
    assertThat(page.verdict().sentence()).isEqualTo("history is not linearizable: stale read");
  }

  @Test
  void widensATinyRange() {
    run.at(1).call(0, "Put").done("OK").at(5);
    run.add(new Event.NotLinearizable("lost write", List.of(), List.of(1)));
    PageData.Focus focus = failed("wrong").focus();
    assertThat(focus.toMicros() - focus.fromMicros()).isEqualTo(20_000);
    assertThat(focus.fromMicros()).isLessThan(1_000_000);
  }

  @Test
  void focusesJustBeforeTheFailure() {
    run.at(9).start(1).at(10).fail("no leader\nfor 5 s").at(12).start(1);
    PageData page = failed("\n  no leader\nfor 5 s");
    assertThat(page.focus()).isEqualTo(focusOf(8_500_000, 10_000_000));
    assertThat(page.verdict().sentence()).isEqualTo("no leader");
    assertThat(failed().verdict().sentence()).isEqualTo("no leader");
  }

  @Test
  void focusIncludesARecentPendingCall() {
    run.at(1).call(0, "long ago").at(6).call(1, "pending").at(9).start(1).at(10).fail("stuck");
    assertThat(failed().focus()).isEqualTo(focusOf(5_900_000, 10_000_000, 1));
  }

  @Test
  void focusesOnTheEndOfAPassingRun() {
    run.at(20).start(1);
    assertThat(passed().focus()).isEqualTo(focusOf(15_000_000, 20_000_000));
    assertThat(passed().verdict().sentence()).isEqualTo("passed");
  }

  @ParameterizedTest
  @CsvSource({"a, a", "b, ''"})
  void selectsAKeyOnlyIfAllOffendingOperationsShareIt(String secondKey, String shown) {
    run.call(0, "a", "Get").call(1, secondKey, "Get").call(2, "b", "Get");
    run.add(new Event.NotLinearizable("stale read", List.of(), List.of(1, 2)));
    assertThat(failed().focus().key()).isEqualTo(shown);
  }

  @Test
  void matchesClientRpcsToOperationsByKey() {
    run.start(1).request(0, "x").call(1, "Get").call(0, "Get").request(0, "y").request(0, "x");
    run.request(1, "x").done("1").request(0, "x").appendEntries(0, 0, 1, 0, 0, 0);
    assertThat(passed().messages().operation()).containsExactly(-1, -1, 1, 0, -1, -1);
  }

  @Test
  void highlightsRpcsThatMayHaveExecutedAnOperation() {
    run.start(2).call(0, "Get");
    run.request(0, "x").answer(0, "{'err':'ErrWrongLeader'}").arrive();
    run.request(0, "x").lose(0, Event.Loss.REQUEST_LOST);
    run.request(0, "x").answer(0, "{'err':'OK','value':'1'}").lose(0, Event.Loss.REPLY_LOST);
    run.request(0, "x").add(new Event.Delivered(4, 0));
    run.request(0, "x").answer(0, "{'err':'ErrNoKey'}").arrive().done("no key");
    run.request(0, "x").answer(0, "{'err':'OK'}").arrive();
    run.add(new Event.NotLinearizable("stale read", List.of(), List.of(1)));
    assertThat(failed().focus().messages()).containsExactly(2, 3, 4);
  }

  // ---- Conflicting commands

  @Test
  void focusesOnBothConflictingApplies() {
    run.at(1).start(3).at(2).appendEntries(0, 1, 3, 4, 2, 0).accept(1, 3);
    run.at(3).add(new Event.Applied(0, 5, "a")).add(new Event.Applied(1, 4, "other"));
    run.at(4).appendEntries(2, 1, 4, 5, 1, 0).accept(1, 4).appendEntries(2, 1, 4, 4, 0, 0);
    run.appendEntries(2, 1, 4, 4, 1, 0).refuse(1, 4);
    run.at(5).add(new Event.Applied(2, 5, "b")).add(new Event.Conflict(5, 0, 2)).fail("wrong");
    PageData page = failed();
    assertThat(page.focus().fromMicros()).isBetween(2_000_000L, 2_950_000L);
    assertThat(page.focus().toMicros()).isBetween(5_001_000L, 6_000_000L);
    assertThat(errors(page))
        .containsExactly(
            new PageData.Mark(3_000_000, 0, MarkKind.ERROR, "applied 5: a (as leader of t3)"),
            new PageData.Mark(5_000_000, 2, MarkKind.ERROR, "applied 5: b (as leader of t4)"));
    assertThat(page.focus().messages()).containsExactly(0);
    assertThat(page.focus().labels()).containsExactly("appendEntries t3 [5..6] (5 of t3)");
  }

  @Test
  void focusesOnTheSecondApplyIfTheyAreFarApart() {
    run.start(2).at(1).add(new Event.Applied(0, 5, "a"));
    run.at(50).add(new Event.Applied(1, 5, "b")).add(new Event.Conflict(5, 0, 1)).fail("wrong");
    PageData page = failed();
    assertThat(page.focus().fromMicros()).isGreaterThan(47_000_000);
    assertThat(errors(page)).hasSize(2);
  }

  @Test
  void marksAConflictThatCameFromASnapshot() {
    run.start(2).at(1).add(new Event.Applied(0, 5, "a"));
    run.at(2).add(new Event.Conflict(5, 0, 1)).fail("wrong");
    assertThat(errors(failed()))
        .extracting(PageData.Mark::server, PageData.Mark::text)
        .containsExactly(
            tuple(0, "applied 5: a (as follower)"),
            tuple(1, "applied a command at index 5 that differs from S0's (as follower)"));
  }

  // ---- Stalled runs

  @Test
  void focusesOnTheLastProgressBeforeAStall() {
    run.start(2).at(20).requestVote(0, 1, 3, 0).at(21).vote(1, 3).arrive();
    run.at(90).appendEntries(0, 1, 3, 0, 0, 0).accept(1, 3).arrive();
    // The first heartbeat shows a new leader. Later ones and unanswered requests are not progress.
    run.at(110).appendEntries(0, 1, 3, 0, 0, 0).accept(1, 3).arrive();
    run.requestVote(1, 0, 3, 0).add(new Event.Delivered(4, 0));
    run.at(120).fail("test took longer than 120 seconds");
    assertThat(failed().focus()).isEqualTo(focusOf(89_000_000, 90_500_000));
  }

  @Test
  void highlightsOperationsPendingSinceTheLastProgress() {
    run.at(1).call(0, "done").done("OK").at(4).call(1, "stuck").at(5).start(1);
    run.at(60).call(2, "later").at(120).fail("test took longer than 120 seconds");
    assertThat(failed().focus()).isEqualTo(focusOf(3_900_000, 5_500_000, 1));
  }

  // ---- Warnings

  @Test
  void listsWarningsAndMarksTheirServers() {
    run.at(3).start(3).at(120);
    run.add(SyntheticRun.deadlock());
    run.add(warning(Warning.BUSY_LOOP, "busy loop in ", raft(2), " and ", raft(77)));
    run.add(warning(Warning.LOCK_ACROSS_RPC, "a lock is held across an RPC, not by server-0-1"));
    run.fail("test took longer than 120 seconds");
    PageData page = failed("Fatal: test took longer than 120 seconds");
    assertThat(page.verdict().found())
        .containsExactly(
            "deadlock: raft of server-0-0 waits for itself, in the end",
            "    raft of server-0-0 waits for the reply of handler of server-0-1",
            "    handler of server-0-1 waits for a lock",
            "busy loop in raft of server-0-2 and raft of server-0-77",
            "a lock is held across an RPC, not by server-0-1");
    assertThat(errors(page))
        .containsExactly(
            error(0, "raft waits for the reply of handler of S1"),
            error(1, "handler waits for a lock"),
            error(2, "busy loop in raft and raft of S77"));
  }

  // A thread's name may contain anything, so server numbers are never parsed from text.
  @Test
  void ignoresServerNamesInPlainText() {
    run.at(3).start(2);
    var odd = new ThreadSentence.ServerThread(1, "server-0-0", "server-0-0 of Ann");
    run.add(warning(Warning.BUSY_LOOP, "    busy loop: ", odd, " (server-9-0)"));
    PageData page = passed();
    assertThat(page.verdict().found())
        .containsExactly("    busy loop: server-0-0 of Ann (server-9-0)");
    assertThat(errors(page)).containsExactly(error(1, "    busy loop: server-0-0 (server-9-0)"));
  }

  @Test
  void marksAMerelyMentionedServerOnce() {
    run.at(3).start(2);
    List<ThreadSentence> details =
        List.of(
            ThreadSentence.of(raft(0), " waits for ", raft(1)),
            ThreadSentence.of(raft(0), " waits, too"));
    run.add(new Event.Warned(Event.Warning.DEADLOCK, ThreadSentence.of("all wait"), details));
    assertThat(errors(passed()))
        .containsExactly(
            error(0, "raft waits for raft of S1"),
            error(0, "raft waits, too"),
            error(1, "raft of S0 waits for raft"));
  }

  /** An error mark at the start of S1, which was the last progress. */
  private static PageData.Mark error(int server, String text) {
    return new PageData.Mark(3_001_000, server, MarkKind.ERROR, text);
  }

  private static ThreadSentence.ServerThread raft(int server) {
    return thread("raft", server);
  }

  @Test
  void verdictUsesTheReasonRatherThanThePrintedLines() {
    run.fail("no leader\nat all");
    Report printed =
        Report.of(Role.MESSAGE, 0, "Fatal: no agreement").plus(Role.STACK, 4, "RaftTest.java:7");
    RunSummary summary =
        new RunSummary(RunSummary.Result.FAILED, "panic: is what it says", printed, "", true);
    assertThat(build(summary).verdict().sentence()).isEqualTo("panic: is what it says");
    assertThat(build(summary).verdict().lines()).isEqualTo(printed.lines());
    RunSummary stopped =
        new RunSummary(
            RunSummary.Result.INTERRUPTED,
            "signal: INT",
            Report.of(Role.MESSAGE, 0, "by you"),
            "",
            true);
    assertThat(build(stopped).verdict().sentence()).isEqualTo("interrupted: signal: INT");
  }

  @Test
  void sanitizesAndTruncatesHostileText() {
    String text = "a\u0007\n\u202e</script>".repeat(100_000);
    run.start(1).add(new Event.Logged(0, text, text)).add(new Event.Annotated(0, text));
    run.add(new Event.Applied(0, 1, text)).call(0, text).done(text).fail(text);
    PageData page = failed(text);
    assertThat(page.toJson()).hasSizeLessThan(10_000);
    assertThat(page.marks())
        .allSatisfy(mark ->
            assertThat(mark.text())
                .hasSizeLessThanOrEqualTo(200)
                .doesNotContainPattern("[\\p{Cntrl}\u202e]"));
  }

  // ---- Long runs

  @Tag("long")
  @Test
  void thinsALongRunAndSaysSo() {
    run.start(3);
    for (int i = 0; i < 19_900; i++) {
      run.appendEntries(0, 1 + i % 2, 3, i, i % 2, i).accept(1 + i % 2, 3).arrive();
      run.add(new Event.Applied(0, i + 1, "x")).add(new Event.Applied(1 + i % 2, i + 1, "x"));
    }
    run.fail("at last").at(400);
    // Measure CPU time, because elapsed time means nothing on a busy machine.
    long beforeNanos = THREADS.getCurrentThreadCpuTime();
    PageData page = failed("at last");
    assertThat(THREADS.getCurrentThreadCpuTime() - beforeNanos).isLessThan(10_000_000_000L);

    assertThat(page.notes())
        .anyMatch(note ->
            note.matches("[0-9,]+ heartbeats are omitted .* but none between [0-9.]+ s and .*"))
        .anyMatch(note -> note.contains("indexes may lag"));
    assertThat(drawnPoints(page)).isBetween(99_000L, 100_000L);
    assertThat(page.cluster().servers().getFirst().states()).hasSizeLessThan(5000);
    // Near the failure nothing is missing.
    long fromMicros = page.focus().fromMicros();
    assertThat(Arrays.stream(page.messages().sentMicros()).filter(at -> at >= fromMicros))
        .hasSize(250);
  }

  @Test
  void omitsHeartbeatsFirstWithinTheFocus() {
    run.start(2).call(0, "Put");
    for (int i = 0; i < 1_400; i++) {
      run.appendEntries(0, 1, 3, i / 2, i % 2, i / 2).accept(1, 3).arrive();
      run.add(new Event.Applied(0, i, "x")).add(new Event.Applied(1, i, "x"));
      run.add(new Event.Saved(1, i, 0, false)).add(new Event.Saved(1, i, 0, false));
    }
    run.done("OK").add(new Event.NotLinearizable("stale read", List.of(), List.of(1)));
    PageData page = thinnedPage(run.timeline());
    assertThat(page.notes())
        .anySatisfy(note -> assertThat(note).matches("[0-9,]+ heartbeats .* even some between .*"))
        .noneSatisfy(note -> assertThat(note).matches("[0-9,]+ messages .*"));
    assertThat(drawnPoints(page)).isBetween(9_900L, 10_000L);
  }

  @Test
  void omitsOtherMessagesTooButNeverHighlightedOnes() {
    run.start(2).call(0, "Get").request(0, "x").answer(0, "{'err':'OK'}").arrive().done("OK");
    run.add(new Event.NotLinearizable("stale read", List.of(), List.of(1)));
    for (int i = 0; i < 3_000; i++) {
      run.appendEntries(0, 1, 3, i, 1, i).accept(1, 3).arrive();
    }
    PageData page = thinnedPage(run.timeline());
    assertThat(drawnPoints(page)).isBetween(9_900L, 10_000L);
    assertThat(page.focus().messages()).containsExactly(0);
    assertThat(page.notes())
        .anyMatch(note -> note.matches(".* messages .* but none between 0.000 s .*"));
    assertThat(page.messages().what()[0]).startsWith("get");
  }

  private static PageData.Focus focusOf(long fromMicros, long toMicros, Integer... operations) {
    return new PageData.Focus(
        fromMicros, toMicros, List.of(), List.of(operations), "", List.of(), List.of(), false);
  }

  static List<PageData.Mark> errors(PageData page) {
    return page.marks().stream().filter(mark -> mark.kind() == MarkKind.ERROR).toList();
  }

  private PageData passed() {
    return build(PASSED);
  }

  private PageData failed(String... lines) {
    return build(SyntheticRun.failed(lines));
  }

  private PageData build(RunSummary summary) {
    return PageBuilder.build(run.timeline(), summary);
  }

  // What is drawn: each time of a message, each mark, operation and step.
  private static long drawnPoints(PageData page) {
    PageData.Messages all = page.messages();
    long times =
        Stream.of(
                all.sentMicros(),
                all.deliveredMicros(),
                all.answeredMicros(),
                all.arrivedMicros(),
                all.lostMicros())
            .flatMapToLong(Arrays::stream)
            .filter(micros -> micros >= 0)
            .count();
    return times + page.marks().size() + page.operations().size() + page.checks().size();
  }

  private static PageData thinnedPage(Timeline timeline) {
    return new PageBuilder(timeline, new PageServers(timeline), 10_000)
        .build(SyntheticRun.failed("wrong"));
  }
}
