package labrpc;

import static labrpc.ScriptedRandom.LOSS_OR_UNREACHABLE_DELAY;
import static labrpc.ScriptedRandom.REQUEST_DELAY;
import static labrpc.ScriptedRandom.givingUpAfter;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import labrpc.SingleServerNetwork.BackgroundCall;
import labrpc.hooks.NetworkObserver;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests the events that a {@link NetworkObserver} receives for each call. */
@Timeout(120)
class NetworkObserverTest {

  /** Records each event as a line of text. */
  private static final class RecordingObserver implements NetworkObserver {

    final List<String> lines = new CopyOnWriteArrayList<>();

    @Override
    public void sent(long rpc, String end, String server, String method, byte[] request) {
      lines.add("%d sent by %s to %s: %s %s".formatted(rpc, end, server, method, text(request)));
    }

    @Override
    public void delivered(long rpc, String server) {
      lines.add(rpc + " delivered to " + server);
    }

    @Override
    public void answered(long rpc, String server, byte[] reply) {
      lines.add(rpc + " answered by " + server + ": " + text(reply));
    }

    @Override
    public void arrived(long rpc, String end) {
      lines.add(rpc + " arrived at " + end);
    }

    @Override
    public void lost(long rpc, String end, Loss why) {
      lines.add(rpc + " lost by " + end + ": " + why);
    }

    @Override
    public void treats(Treatment treatment, boolean isOn) {
      lines.add(treatment + " " + isOn);
    }

    private static String text(byte[] json) {
      return new String(json, StandardCharsets.UTF_8);
    }
  }

  private static final String SENT = "1 sent by e to s: Echo.ping {\"n\":1}";
  private static final String ANSWERED = "1 answered by s: {\"n\":1}";

  private final RecordingObserver observer = new RecordingObserver();

  private SingleServerNetwork observed(Random random, Object receiver) {
    return new SingleServerNetwork(random, receiver, observer);
  }

  @Test
  void reportsEachStageOfASuccessfulCall() {
    assertThat(observed(new ScriptedRandom(), new Echo()).ping(1)).isPresent();
    assertThat(observer.lines)
        .containsExactly(SENT, "1 delivered to s", ANSWERED, "1 arrived at e");
  }

  @Test
  void reportsAnUnreachableServer() {
    SingleServerNetwork net = observed(givingUpAfter(0), new Echo());
    net.network.enable("e", false);
    assertThat(net.ping(1)).isEmpty();
    assertThat(observer.lines).containsExactly(SENT, "1 lost by e: UNREACHABLE");
  }

  @Test
  void distinguishesLostRequestsFromLostReplies() {
    AtomicInteger draws = new AtomicInteger();
    // Loses the first call's request, and the second call's reply.
    ScriptedRandom random =
        new ScriptedRandom()
            .on(REQUEST_DELAY, 0)
            .on(LOSS_OR_UNREACHABLE_DELAY, () -> draws.getAndIncrement() == 1 ? 99 : 0);
    SingleServerNetwork net = observed(random, new Echo());
    net.network.reliable(false);
    assertThat(net.ping(1)).isEmpty();
    assertThat(net.ping(1)).isEmpty();
    assertThat(observer.lines)
        .containsExactly(
            "UNRELIABLE true",
            SENT,
            "1 lost by e: REQUEST_LOST",
            SENT.replace("1 sent", "2 sent"),
            "2 delivered to s",
            ANSWERED.replace("1 answered", "2 answered"),
            "2 lost by e: REPLY_LOST");
  }

  @Test
  void reportsADisconnectedCallAsLostOnce() throws Exception {
    SlowEcho slow = new SlowEcho();
    SingleServerNetwork net = observed(new ScriptedRandom(), slow);
    BackgroundCall call = net.pingInBackground(1);
    slow.running.await();
    net.network.enable("e", false);
    assertThat(call.result()).isEmpty();
    assertThat(observer.lines).containsExactly(SENT, "1 delivered to s", "1 lost by e: CUT");
    slow.mayReturn.countDown();
  }

  @Test
  void distinguishesHandlerFailuresFromNetworkLoss() {
    assertThat(observed(new ScriptedRandom(), new HandlerTest.Failing()).ping(1)).isEmpty();
    assertThat(observer.lines)
        .containsExactly(SENT, "1 delivered to s", "1 lost by e: HANDLER_FAILED");
  }

  @Test
  void reportsAHeldReplyWhenItArrives() throws Exception {
    SingleServerNetwork net = observed(ScriptedRandom.holdingBack(100), new Echo());
    BackgroundCall call = callWithHeldReply(net);
    net.network.deleteServer("s");
    assertThat(observer.lines)
        .containsExactly("LONG_REORDERING true", SENT, "1 delivered to s", ANSWERED);
    assertThat(call.result()).isPresent();
    assertThat(observer.lines).last().isEqualTo("1 arrived at e");
  }

  @Test
  void reportsAHeldReplyAsLostIfItsCallerIsInterrupted() throws Exception {
    Random forever = ScriptedRandom.holdingBack(Integer.MAX_VALUE / 2);
    BackgroundCall call = callWithHeldReply(observed(forever, new Echo()));
    call.thread().interrupt();
    assertThat(call.result()).isEmpty();
    assertThat(observer.lines).last().isEqualTo("1 lost by e: CUT");
  }

  /** Starts a call, and returns once the network is holding its reply. */
  private BackgroundCall callWithHeldReply(SingleServerNetwork net) throws InterruptedException {
    net.network.longReordering(true);
    BackgroundCall call = net.pingInBackground(1);
    while (!observer.lines.contains(ANSWERED)) {
      Thread.sleep(5);
    }
    return call;
  }

  @Test
  void reportsASettingOnlyWhenItChanges() {
    Network network = new Network(new ScriptedRandom(), observer);
    network.reliable(true);
    network.longReordering(true);
    network.longReordering(true);
    network.longReordering(false);
    network.longDelays(true);
    network.duplicating(true);
    assertThat(observer.lines)
        .containsExactly(
            "LONG_REORDERING true",
            "LONG_REORDERING false",
            "LONG_DELAYS true",
            "DUPLICATING true");
  }
}
