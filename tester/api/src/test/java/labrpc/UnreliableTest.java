package labrpc;

import static labrpc.ScriptedRandom.HOLD_BACK;
import static labrpc.ScriptedRandom.HOLD_BACK_SPREAD;
import static labrpc.ScriptedRandom.LOSS_OR_UNREACHABLE_DELAY;
import static labrpc.ScriptedRandom.REQUEST_DELAY;
import static labrpc.ScriptedRandom.UNREACHABLE_LONG_DELAY;
import static labrpc.ScriptedRandom.givingUpAfter;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CountDownLatch;
import labrpc.SingleServerNetwork.BackgroundCall;
import labrpc.SingleServerNetwork.Pong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests loss, delay and reordering. Times have only lower bounds, since a machine can be slow. */
@Timeout(120)
class UnreliableTest {

  private static final int LOST = 9;
  private static final int ARRIVES = 10;

  private final CountDownLatch drawStarted = new CountDownLatch(1);
  private final CountDownLatch drawMayFinish = new CountDownLatch(1);

  @Test
  void losesRequestsAndReplies() throws Exception {
    SingleServerNetwork net = new SingleServerNetwork(new Random(2026), new Echo());
    net.network.reliable(false);
    int calls = 3000;
    List<BackgroundCall> pings = new ArrayList<>();
    for (int i = 0; i < calls; i++) {
      pings.add(net.pingInBackground(i));
    }
    int answered = 0;
    for (BackgroundCall ping : pings) {
      answered += ping.result().isPresent() ? 1 : 0;
    }
    // 90% of requests arrive, and 90% of their replies. The bounds are six standard deviations.
    assertThat(net.network.rpcCount("s")).isBetween(2700 - 99, 2700 + 99);
    assertThat(answered).isBetween(2430 - 129, 2430 + 129);
    assertThat(net.network.totalRpcs()).isEqualTo(calls);
  }

  @Test
  void aLostRequestNeverReachesTheServer() {
    SingleServerNetwork net = unreliable(LOST);
    assertThat(net.ping(1)).isEmpty();
    assertThat(net.network.rpcCount("s")).isZero();
  }

  @Test
  void aLostReplyLeavesTheRequestExecuted() {
    SingleServerNetwork net = unreliable(ARRIVES, LOST);
    long before = net.network.totalBytes();
    assertThat(net.ping(1)).isEmpty();
    assertThat(net.network.rpcCount("s")).isEqualTo(1);
    assertThat(net.network.totalBytes() - before).isEqualTo("{\"n\":1}".length());
  }

  @Test
  void delaysTheRequest() {
    SingleServerNetwork net = unreliable(ARRIVES, ARRIVES);
    long start = System.nanoTime();
    assertThat(net.ping(1)).contains(new Pong(1));
    assertThat(elapsed(start)).isGreaterThanOrEqualTo(Duration.ofMillis(26));
  }

  @Test
  void holdsRepliesBackSoThatOthersOvertakeThem() throws Exception {
    // The first reply is held back until a second call has completed.
    Iterator<Integer> holds = List.of(1, 2).iterator();
    ScriptedRandom random =
        ScriptedRandom.holdingBack(0)
            .on(HOLD_BACK, holds::next)
            .on(HOLD_BACK_SPREAD, this::pausedDraw);
    SingleServerNetwork net = new SingleServerNetwork(random, new Echo());
    net.network.longReordering(true);
    long start = System.nanoTime();
    BackgroundCall first = net.pingInBackground(1);
    drawStarted.await();
    assertThat(net.ping(2)).contains(new Pong(2));
    assertThat(first.task().isDone()).isFalse();
    drawMayFinish.countDown();
    assertThat(first.result()).contains(new Pong(1));
    assertThat(elapsed(start)).isGreaterThanOrEqualTo(Duration.ofMillis(200));
  }

  // A held reply is already in the network, so it needs neither its server nor its link.

  @Test
  void aHeldReplyArrivesAfterItsEndIsDisabled() throws Exception {
    SingleServerNetwork net = holdingBack(150);
    BackgroundCall ping = callWithHeldReply(net);
    net.network.enable("e", false);
    assertThat(ping.result()).contains(new Pong(1));
  }

  @Test
  void aHeldReplyArrivesAfterItsServerDies() throws Exception {
    SingleServerNetwork net = holdingBack(150);
    BackgroundCall ping = callWithHeldReply(net);
    net.handlerThreads.forEach(Thread::interrupt);
    net.network.deleteServer("s");
    net.network.addServer("s", net.server(new Echo()));
    assertThat(ping.result()).contains(new Pong(1));
  }

  @Test
  void deletingTheEndDropsAHeldReply() throws Exception {
    SingleServerNetwork net = holdingBack(Integer.MAX_VALUE / 2);
    BackgroundCall ping = callWithHeldReply(net);
    net.network.deleteEnd("e");
    assertThat(ping.result()).isEmpty();
  }

  @Test
  void cleanupEndsACallWithAHeldReply() throws Exception {
    SingleServerNetwork net = holdingBack(Integer.MAX_VALUE / 2);
    BackgroundCall ping = callWithHeldReply(net);
    net.network.cleanup();
    assertThatThrownBy(ping::result).hasCauseInstanceOf(NetworkClosedException.class);
  }

  private SingleServerNetwork holdingBack(int ms) {
    drawMayFinish.countDown();
    Random random = ScriptedRandom.holdingBack(ms).on(HOLD_BACK_SPREAD, this::pausedDraw);
    SingleServerNetwork net = new SingleServerNetwork(random, new Echo());
    net.network.longReordering(true);
    return net;
  }

  private BackgroundCall callWithHeldReply(SingleServerNetwork net) throws InterruptedException {
    BackgroundCall ping = net.pingInBackground(1);
    drawStarted.await();
    net.joinHandlers();
    return ping;
  }

  @Test
  void takesUpTo99MsToGiveUp() {
    SingleServerNetwork net = new SingleServerNetwork(givingUpAfter(99), new Echo());
    net.network.deleteServer("s");
    long start = System.nanoTime();
    assertThat(net.ping(1)).isEmpty();
    assertThat(elapsed(start)).isGreaterThanOrEqualTo(Duration.ofMillis(99));
  }

  @Test
  void drawsFromLongDelaysWhenTheyAreOn() {
    SingleServerNetwork net =
        new SingleServerNetwork(new ScriptedRandom().on(UNREACHABLE_LONG_DELAY, 120), new Echo());
    net.network.longDelays(true);
    net.network.enable("e", false);
    long start = System.nanoTime();
    assertThat(net.ping(1)).isEmpty();
    assertThat(elapsed(start)).isGreaterThanOrEqualTo(Duration.ofMillis(120));
  }

  @Test
  void givesUpSoonOnADeletedEndEvenWithLongDelays() {
    SingleServerNetwork net = new SingleServerNetwork(givingUpAfter(3), new Echo());
    net.network.longDelays(true);
    net.network.deleteEnd("e");
    assertThat(net.ping(1))
        .isEmpty(); // drawing a long delay would fail, because it is not scripted
  }

  @Test
  void deliversARequestInTransitAlthoughTheEndIsDisabled() throws Exception {
    SingleServerNetwork net = withSlowRequests(new Echo());
    BackgroundCall ping = net.pingInBackground(1);
    drawStarted.await();
    net.network.enable("e", false);
    assertThat(ping.result()).isEmpty(); // returns at once, with the request still in flight
    drawMayFinish.countDown();
    net.joinHandlers();
    assertThat(net.network.rpcCount("s")).isEqualTo(1);
  }

  @Test
  void deliversNoRequestToAServerThatWasDeletedMeanwhile() throws Exception {
    Echo old = new Echo();
    Echo successor = new Echo();
    SingleServerNetwork net = withSlowRequests(old);
    BackgroundCall ping = net.pingInBackground(1);
    drawStarted.await();
    net.network.deleteServer("s");
    net.network.addServer("s", net.server(successor));
    assertThat(ping.result()).isEmpty();
    drawMayFinish.countDown();
    net.joinHandlers();
    assertThat(old.arrived).isEmpty();
    assertThat(successor.arrived).isEmpty();
  }

  /** Requests stay in flight until the test lets them arrive. */
  private SingleServerNetwork withSlowRequests(Object receiver) {
    ScriptedRandom random =
        new ScriptedRandom()
            .on(REQUEST_DELAY, this::pausedDraw)
            .on(LOSS_OR_UNREACHABLE_DELAY, ARRIVES);
    SingleServerNetwork net = new SingleServerNetwork(random, receiver);
    net.network.reliable(false);
    return net;
  }

  /** An unreliable network in which successive messages are {@link #LOST} or {@link #ARRIVES}. */
  private static SingleServerNetwork unreliable(Integer... lossDraws) {
    Iterator<Integer> next = List.of(lossDraws).iterator();
    ScriptedRandom random =
        new ScriptedRandom().on(REQUEST_DELAY, 26).on(LOSS_OR_UNREACHABLE_DELAY, () -> next.next());
    SingleServerNetwork net = new SingleServerNetwork(random, new Echo());
    net.network.reliable(false);
    return net;
  }

  /** Blocks until the test allows it, which keeps the message in flight, and then returns 0. */
  private int pausedDraw() {
    drawStarted.countDown();
    try {
      drawMayFinish.await();
    } catch (InterruptedException e) {
      throw new AssertionError(e);
    }
    return 0;
  }

  private static Duration elapsed(long startNanos) {
    return Duration.ofNanos(System.nanoTime() - startNanos);
  }
}
