package labkit.timeline;

import static org.assertj.core.api.Assertions.assertThat;

import labkit.GoldenFile;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.messages.MessageFields;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class RecordedRpcsTest {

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
            "sent: " + onlyRpc(run.appendEntries(0, 1, 7, 0, 0, 0)).describeOutcome(),
            "delivered: " + onlyRpc(run.deliver(1)).describeOutcome(),
            "replied: " + onlyRpc(run.accept(1, 7)).describeOutcome(),
            "reply lost: " + onlyRpc(run.lose(0, Event.Loss.REPLY_LOST)).describeOutcome(),
            "unreachable: " + onlyRpc(other).describeOutcome()));
  }

  @Test
  void usesTheFirstDeliveryOfADuplicate() {
    run.appendEntries(0, 1, 7, 0, 0, 0).accept(1, 7).refuse(1, 8).arrive().arrive();
    RecordedRpc rpc = onlyRpc(run);
    assertThat(rpc.describeOutcome()).isEqualTo("ok t7");
    assertThat(rpc.delivered().orElseThrow().nanos()).isEqualTo(3_000_000);
    assertThat(rpc.eventCount()).isEqualTo(4);
    assertThat(run.state(1).term()).isEqualTo(8);
  }

  @Test
  void ignoresEventsOfADroppedRequest() {
    run.accept(1, 7).arrive().lose(0, Event.Loss.CUT);
    assertThat(run.timeline().rpcs().all()).isEmpty();
    assertThat(run.state(1).term()).isEqualTo(MessageFields.UNKNOWN);
  }

  @Test
  @Tag("long")
  void doesNotReportADroppedReplyEventAsMissing() {
    run.appendEntries(0, 1, 7, 0, 0, 0);
    for (int i = 0; i < 60_000; i++) {
      run.add(new Event.Saved(1, 1, 0, false));
    }
    assertThat(onlyRpc(run).describeOutcome()).isEqualTo("the outcome was not recorded");
    assertThat(onlyRpc(run.arrive()).describeOutcome()).isEqualTo("arrived");
  }

  @Test
  void sortsEventsByTimeRatherThanNumber() {
    run.at(2).call(0, "Put").at(1).call(0, "Get");
    assertThat(run.timeline().entries()).extracting(RecordedEvent::nanos).isSorted();
  }

  private static RecordedRpc onlyRpc(SyntheticRun synthetic) {
    assertThat(synthetic.timeline().rpcs().all()).hasSize(1);
    return synthetic.timeline().rpcs().all().iterator().next();
  }
}
