package labkit.report;

import static labkit.timeline.SyntheticRun.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import labkit.GoldenFile;
import labkit.events.Caller;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.MessageDetail;
import labkit.events.MessageJson;
import labkit.events.OneLine;
import labkit.timeline.RunSummary;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("golden")
class TextLogTest {

  private final SyntheticRun script = new SyntheticRun();

  @Test
  void writesOneLinePerEventInOrder() throws IOException {
    script.start(2).at(1.305213).appendEntries(0, 1, 7, 11, 3, 11).accept(1, 7).arrive();
    script.requestVote(1, 0, 8, 14).lose(1, Event.Loss.REQUEST_LOST);
    script.call(0, "Put(\"x\", \"a\")").add(new Event.Returned(1, Event.Answer.MAYBE, "ErrMaybe"));
    script.partition(List.of(List.of(0), List.of(1)));
    script.add(new Event.NetworkModeChanged(Event.NetworkMode.UNRELIABLE, true));
    script
        .add(new Event.StateObserved(0, 7, true))
        .add(new Event.Logged(1, "election", "2 votes\n"));
    script.add(new Event.Saved(0, 1234, 0, false)).add(new Event.Annotated(-1, "look"));
    script.add(new Event.Step("checking for a leader", Event.StepResult.FAILED));
    script.add(new Event.NotLinearizable("stale read", List.of("because"), List.of(1, 2)));
    script.add(new Event.Crashed(1)).fail("no\nleader");
    assertGolden("all-events", written(SyntheticRun.failed("no leader", "  at all")));
  }

  @Test
  void writesOrphanedEvents() throws IOException {
    script.add(new Event.Answered(9, 0, SyntheticRun.json("{'term':3}")));
    script.add(new Event.Arrived(9, Caller.server(0))).add(new Event.Delivered(8, 0));
    script.add(new Event.Returned(9, Event.Answer.REFUSED, "ErrVersion"));
    assertGolden("orphaned-events", written(PASSED));
  }

  @Test
  void namesTheViolationOfARunThatPassed() throws IOException {
    SyntheticRun run = SyntheticRun.watched().start(3).requestVote(0, 1, 1, 0).vote(1, 1);
    assertThat(run.textLog(PASSED)).contains("# passed\n");

    run.requestVote(2, 1, 1, 0).vote(1, 1);

    assertThat(run.textLog(PASSED)).contains("# passed, but S1 votes twice in term 1");
  }

  @Test
  void namesTheSenderOfADuplicateRequest() throws IOException {
    script.start(2);
    var request = SyntheticRun.json("{'term':3,'lastLogIndex':4,'lastLogTerm':2}");
    script.add(
        new Event.Redelivered(new Event.Sent(9, Caller.server(0), 1, "Raft.requestVote", request)));
    script.add(new Event.Answered(9, 1, SyntheticRun.json("{'term':3,'voteGranted':true}")));
    assertThat(written(SyntheticRun.failed("no leader")))
        .anyMatch(line -> line.matches(".* S1 .* requestVote t3 last 4 \\(t2\\) again <- S0 #9"))
        .anyMatch(line -> line.matches(".* S1 .* vote granted t3 -> S0 #9"));
  }

  @Test
  void marksASnapshotIndexThatNoCallHasShown() throws IOException {
    Event saved = new Event.Saved(0, 10, 50, true, 7, MessageJson.NONE);
    assertThat(script.start(1).add(saved).textLog(PASSED)).contains("through inferred index 7");
    script.add(new ContractEvent.SnapshotCalled(0, 7, 50, 7)).add(saved);
    assertThat(written(PASSED).getLast()).contains("through index 7");
  }

  @Test
  void omitsRedundantGetStateResults() throws IOException {
    script.start(1).requestVote(0, 0, 7, 0);
    script.add(new Event.StateObserved(0, 7, false)).add(new Event.StateObserved(0, 7, true));
    script.add(new Event.StateObserved(0, 7, true)).add(new Event.StateObserved(0, 8, false));
    assertThat(written(SyntheticRun.failed()).stream().filter(line -> line.contains("getState")))
        .extracting(line -> line.substring(32))
        .containsExactly("getState: term 7, leader", "getState: term 8, not leader");
  }

  @Test
  void showsCustomRpcsInPartOrOnRequestInFull() throws IOException {
    String data = "x".repeat(3000);
    script.start(2).send(0, 1, "Raft.gossip", "{'data':'" + data + "'}");
    assertThat(script.textLog(PASSED)).contains("x".repeat(150)).doesNotContain(data);
    StringWriter out = new StringWriter();
    TextLog.write(out, script.timeline(), PASSED, MessageDetail.WHOLE);
    assertThat(out.toString()).contains(data + "\"} -> S1 #1");
  }

  @Test
  void escapesAndTruncatesText() throws IOException {
    String text = "a\u001b[2J\r\n\u2028".repeat(100_000);
    script.start(1).add(new Event.Logged(0, text, text)).add(new Event.Annotated(0, text));
    script.call(0, text).done(text).add(new Event.Applied(0, 1, text)).fail(text);
    List<String> lines = written(SyntheticRun.failed(text));
    assertThat(lines)
        .hasSize(5 + 7)
        .allSatisfy(
            line -> assertThat(line).hasSizeLessThan(1100).doesNotContainPattern("\\p{Cntrl}"));
  }

  @Test
  void printsDetailsBelowAWarning() throws IOException {
    script.start(1).add(SyntheticRun.deadlock());
    assertThat(written(PASSED))
        .endsWith(
            "  0.001000s test                note: deadlock: raft of server-0-0 waits for itself, in the end",
            "                                  raft of server-0-0 waits for the reply of handler of server-0-1",
            "                                  handler of server-0-1 waits for a lock");
  }

  @Test
  void neverSplitsASurrogatePair() {
    assertThat(OneLine.of("😀😀😀", 4)).isEqualTo("😀…");
    assertThat(OneLine.of("abcd", 4)).isEqualTo("abcd");
    assertThat(OneLine.of("abcde", 4)).isEqualTo("abc…");
    assertThat(OneLine.abbreviate("a😀b", 2, 1_048_576)).isEqualTo("a… (1,048,576 bytes)");
    assertThat(OneLine.of("\ud83d", 10)).isEqualTo("\\ud83d");
  }

  private static void assertGolden(String name, List<String> lines) {
    GoldenFile.assertMatches("text-log/" + name, String.join("\n", lines));
  }

  private List<String> written(RunSummary summary) throws IOException {
    return script.textLog(summary).lines().toList();
  }
}
