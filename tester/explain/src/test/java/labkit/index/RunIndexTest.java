package labkit.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.EnumSet;
import labkit.GoldenFile;
import labkit.events.Caller;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.messages.MessageFields;
import labkit.timeline.EventFormatter;
import labkit.timeline.SyntheticRun;
import labkit.timeline.Timeline;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RunIndexTest {

  private final SyntheticRun run = new SyntheticRun().start(2);

  @Test
  @Tag("golden")
  void describesEachOutcome() {
    SyntheticRun other =
        new SyntheticRun().appendEntries(0, 1, 7, 0, 0, 0).lose(0, Event.Loss.UNREACHABLE);
    GoldenFile.assertMatches(
        "rpc-outcomes",
        String.join(
            "\n",
            "sent: " + outcome(run.appendEntries(0, 1, 7, 0, 0, 0)),
            "delivered: " + outcome(run.deliver(1)),
            "replied: " + outcome(run.accept(1, 7)),
            "reply lost: " + outcome(run.lose(0, Event.Loss.REPLY_LOST)),
            "unreachable: " + outcome(other)));
  }

  @Test
  void usesTheFirstDeliveryOfADuplicate() {
    run.appendEntries(0, 1, 7, 0, 0, 0).accept(1, 7).refuse(1, 8).arrive().arrive();
    Rpc rpc = onlyRpc(run);
    assertThat(outcome(run)).isEqualTo("ok t7");
    assertThat(rpc.delivered().orElseThrow().nanos()).isEqualTo(3_000_000);
    assertThat(rpc.eventCount()).isEqualTo(4);
    assertThat(run.state(1).term()).isEqualTo(8);
  }

  @Test
  void ignoresEventsOfADroppedRequest() {
    run.accept(1, 7).arrive().lose(0, Event.Loss.CUT);
    assertThat(run.timeline().rpcs()).isEmpty();
    assertThat(run.state(1).term()).isEqualTo(MessageFields.UNKNOWN);
  }

  @Test
  @Tag("long")
  void doesNotReportADroppedReplyEventAsMissing() {
    run.appendEntries(0, 1, 7, 0, 0, 0);
    for (int i = 0; i < 60_000; i++) {
      run.add(new Event.Saved(1, 1, 0, false));
    }
    assertThat(outcome(run)).isEqualTo("the outcome was not recorded");
    assertThat(outcome(run.arrive())).isEqualTo("arrived");
  }

  @Test
  void sortsEventsByTimeRatherThanNumber() {
    run.at(2).call(0, "Put").at(1).call(0, "Get");
    assertThat(run.timeline().entries()).extracting(RecordedEvent::nanos).isSorted();
  }

  @Test
  void givesAnRpcToTheInnermostCallForItsKey() {
    run.call(1, "", "release").call(1, "a", "Put").request(1, "a").request(1, "b").request(2, "a");
    assertThat(run.timeline().rpcs())
        .map(rpc -> rpc.call().map(it -> it.called.text()).orElse("none"))
        .containsExactly("Put", "release", "none");
  }

  @Test
  void givesALateCopyToTheCallThatSentTheOriginal() {
    run.call(1, "a", "first").request(1, "a").done("OK").call(1, "b", "second").request(1, "b");
    Event.Sent copy =
        new Event.Sent(99, Caller.client(1), 0, "KVServer.get", SyntheticRun.json("{'key':'a'}"));
    Timeline timeline = run.add(new Event.Redelivered(copy)).timeline();

    assertThat(timeline.rpcOf(copy).flatMap(Rpc::call)).contains(timeline.calls().getFirst());
    assertThat(timeline.rpcs()).hasSize(2);
    assertThat(timeline.calls().getFirst().rpcs()).hasSize(1);
  }

  @Test
  void aServerOfAGroupThatIsAddedAgainHasNotRestarted() {
    run.startGroup(1).add(new Event.Crashed(100)).add(new Event.Started(100));
    run.add(new Event.Crashed(100)).add(new Event.GroupRemoved(1)).startGroup(1);
    RunIndex index = run.timeline().index;

    assertThat(index.lifetimesOf(100)).map(Lifetime::isRestart).containsExactly(false, true, false);
    assertThat(index.groups()).map(it -> it.end().isPresent()).containsExactly(true, false);
  }

  @Test
  void aServerWhoseFirstStartWasEvictedStillRestarts() {
    Timeline timeline = run.add(new Event.Crashed(5)).add(new Event.Started(5)).timeline();
    assertThat(timeline.index.server(5).isRestart()).isTrue();
  }

  @Test
  void aLiveIndexKeepsOnlyWhatIsUnderWay() {
    for (int i = 0; i < 50; i++) {
      run.call(1, "a", "Get").request(1, "a").lose(0, Event.Loss.CUT);
      run.request(1, "a").answer(0, "{'err':'OK'}").arrive().done("OK");
      run.add(new ContractEvent.SubmitCalled(1, i, "x"))
          .add(new ContractEvent.SubmitDone(1, i, "x"));
      run.appendEntries(0, 1, 7, 0, 0, 0).add(new Event.Crashed(0)).add(new Event.Started(0));
    }
    run.call(2, "b", "Get").request(2, "b").add(new ContractEvent.SubmitCalled(1, 50, "y"));
    RunIndex index = RunIndex.live(EnumSet.allOf(Caller.Kind.class));
    run.replayTo(index::add);

    assertThat(index.calls()).singleElement().matches(it -> it.rpcs().isEmpty());
    assertThat(index.rpcs()).singleElement().matches(it -> it.from().equals(Caller.client(2)));
    assertThat(index.lifetimesOf(0)).hasSize(2);
    assertThat(index.server(1).submits()).isEmpty();
    assertThat(index.server(1).pendingSubmits()).hasSize(1);
  }

  private static String outcome(SyntheticRun synthetic) {
    return new EventFormatter(synthetic.timeline()).describeOutcome(onlyRpc(synthetic));
  }

  private static Rpc onlyRpc(SyntheticRun synthetic) {
    assertThat(synthetic.timeline().rpcs()).hasSize(1);
    return synthetic.timeline().rpcs().getFirst();
  }
}
