package labkit.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import labkit.GoldenFile;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The events of one RPC find each other. */
class RecordedRpcsTest {

  private final Script script = new Script().start(2);

  @Test
  void anRpcIsJoinedFromItsEvents() {
    script.appendEntries(0, 1, 7, 0, 0, 0).accept(1, 7).arrive(0);
    RecordedRpc rpc = only();
    assertThat(rpc.sentNanos()).isEqualTo(2_000_000);
    assertThat(rpc.delivered().orElseThrow().nanos()).isEqualTo(3_000_000);
    assertThat(rpc.answered().orElseThrow().nanos()).isEqualTo(4_000_000);
    assertThat(rpc.arrived().orElseThrow().nanos()).isEqualTo(5_000_000);
    assertThat(rpc.lost()).isEmpty();
    assertThat(rpc.outcome()).isEqualTo("ok t7");
    assertThat(rpc.size()).isEqualTo(4);
  }

  @Test
  @Tag("golden")
  void whatBecameOfARequestIsSaid() {
    Script other = new Script().appendEntries(0, 1, 7, 0, 0, 0).lose(0, Event.Loss.UNREACHABLE);
    GoldenFile.assertMatches(
        "rpc-outcomes",
        String.join(
            "\n",
            "sent: " + only(script.appendEntries(0, 1, 7, 0, 0, 0)).outcome(),
            "delivered: " + only(script.deliver(1)).outcome(),
            "replied: " + only(script.accept(1, 7)).outcome(),
            "reply lost: " + only(script.lose(0, Event.Loss.REPLY_LOST)).outcome(),
            "unreachable: " + only(other).outcome()));
  }

  @Test
  void ofARequestThatCameTwiceTheFirstCounts() {
    script.appendEntries(0, 1, 7, 0, 0, 0).accept(1, 7).refuse(1, 8).arrive(0).arrive(0);
    RecordedRpc rpc = only();
    assertThat(rpc.outcome()).isEqualTo("ok t7");
    assertThat(rpc.delivered().orElseThrow().nanos()).isEqualTo(3_000_000);
    assertThat(script.state(1).term()).isEqualTo(8);
  }

  @Test
  void whatBelongsToADroppedRequestIsLeftOut() {
    script.accept(1, 7).arrive(0).lose(0, Event.Loss.CUT);
    assertThat(script.timeline().rpcs().all()).isEmpty();
    assertThat(script.state(1).term()).isEqualTo(MessageFields.UNKNOWN);
  }

  @Test
  void anAnswerThatWasDroppedIsNotCalledMissing() {
    script.appendEntries(0, 1, 7, 0, 0, 0);
    for (int i = 0; i < 60_000; i++) {
      script.add(new Event.Saved(1, 1, 0, false));
    }
    assertThat(only().outcome()).isEqualTo("the outcome was not recorded");
    assertThat(only(script.arrive(0)).outcome()).isEqualTo("arrived");
  }

  @Test
  void eventsAreInTheOrderOfTimeEvenIfTheyWereNumberedOtherwise() {
    script.at(2).call(0, "Put").at(1).call(0, "Get");
    assertThat(script.timeline().entries()).extracting(RecordedEvent::nanos).isSorted();
  }

  private RecordedRpc only() {
    return only(script);
  }

  private static RecordedRpc only(Script script) {
    assertThat(script.timeline().rpcs().all()).hasSize(1);
    return script.timeline().rpcs().all().iterator().next();
  }
}
