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
import labrpc.OneServer.BackgroundCall;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** What an observer of the network is told of each call. */
@Timeout(120)
class NetworkObserverTest {

  /** Writes all of it down. */
  private static final class Notes implements NetworkObserver {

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

  private final Notes notes = new Notes();

  private OneServer observed(Random random, Object receiver) {
    return new OneServer(random, receiver, notes);
  }

  @Test
  void aCallIsSentDeliveredAnsweredAndArrives() {
    assertThat(observed(new ScriptedRandom(), new Echo()).ping(1)).isPresent();
    assertThat(notes.lines).containsExactly(SENT, "1 delivered to s", ANSWERED, "1 arrived at e");
  }

  @Test
  void aCallThatReachesNobodyIsLostAtOnce() {
    OneServer net = observed(givingUpAfter(0), new Echo());
    net.network.enable("e", false);
    assertThat(net.ping(1)).isEmpty();
    assertThat(notes.lines).containsExactly(SENT, "1 lost by e: UNREACHABLE");
  }

  @Test
  void aRequestOrAReplyGetsLost() {
    AtomicInteger draws = new AtomicInteger();
    // The first draw is below the rate of loss, and of the next call the second one.
    ScriptedRandom random =
        new ScriptedRandom()
            .on(REQUEST_DELAY, 0)
            .on(LOSS_OR_UNREACHABLE_DELAY, () -> draws.getAndIncrement() == 1 ? 99 : 0);
    OneServer net = observed(random, new Echo());
    net.network.reliable(false);
    assertThat(net.ping(1)).isEmpty();
    assertThat(net.ping(1)).isEmpty();
    assertThat(notes.lines)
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
  void aCallWhoseWayIsCutIsLostOnceAndForAll() throws Exception {
    SlowEcho slow = new SlowEcho();
    OneServer net = observed(new ScriptedRandom(), slow);
    BackgroundCall call = net.pingInBackground(1);
    slow.running.await();
    net.network.enable("e", false);
    assertThat(call.result()).isEmpty();
    assertThat(notes.lines).containsExactly(SENT, "1 delivered to s", "1 lost by e: CUT");
    slow.mayEnd.countDown();
  }

  @Test
  void aHandlerThatThrowsIsNoLossOfTheNetworks() {
    assertThat(observed(new ScriptedRandom(), new HandlerTest.Failing()).ping(1)).isEmpty();
    assertThat(notes.lines)
        .containsExactly(SENT, "1 delivered to s", "1 lost by e: HANDLER_FAILED");
  }

  @Test
  void aReplyThatIsHeldBackIsToldWhenItArrives() throws Exception {
    OneServer net = observed(ScriptedRandom.holdingBack(100), new Echo());
    BackgroundCall call = answeredCall(net);
    net.network.deleteServer("s");
    assertThat(notes.lines)
        .containsExactly("LONG_REORDERING true", SENT, "1 delivered to s", ANSWERED);
    assertThat(call.result()).isPresent();
    assertThat(notes.lines).last().isEqualTo("1 arrived at e");
  }

  @Test
  void aReplyThatIsHeldBackIsLostWhenNobodyWaitsForItAnyMore() throws Exception {
    Random forEver = ScriptedRandom.holdingBack(Integer.MAX_VALUE / 2);
    BackgroundCall call = answeredCall(observed(forEver, new Echo()));
    call.thread().interrupt();
    assertThat(call.result()).isEmpty();
    assertThat(notes.lines).last().isEqualTo("1 lost by e: CUT");
  }

  /** A call whose reply the network holds back. */
  private BackgroundCall answeredCall(OneServer net) throws InterruptedException {
    net.network.longReordering(true);
    BackgroundCall call = net.pingInBackground(1);
    while (!notes.lines.contains(ANSWERED)) {
      Thread.sleep(5);
    }
    return call;
  }

  @Test
  void whatTheNetworkIsToldIsToldOnce() {
    Network network = new Network(new ScriptedRandom(), notes);
    network.reliable(true);
    network.longReordering(true);
    network.longReordering(true);
    network.longReordering(false);
    network.longDelays(true);
    network.duplicating(true);
    assertThat(notes.lines)
        .containsExactly(
            "LONG_REORDERING true",
            "LONG_REORDERING false",
            "LONG_DELAYS true",
            "DUPLICATING true");
  }
}
