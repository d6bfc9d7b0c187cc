package labrpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.ReentrantLock;
import labrpc.SingleServerNetwork.BackgroundCall;
import labrpc.SingleServerNetwork.Ping;
import labrpc.SingleServerNetwork.Pong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests which methods count as RPC handlers, and how missing or failing handlers are reported. */
@Timeout(120)
class HandlerTest {

  static final class Mixed {
    public Pong ping(Ping ping) {
      return new Pong(ping.n());
    }

    Pong hidden(Ping ping) {
      return new Pong(ping.n());
    }

    public void start(Object command) {}

    public Pong two(Ping one, Ping two) {
      return new Pong(one.n() + two.n());
    }

    public int number(Ping ping) {
      return ping.n();
    }

    public static Pong shared(Ping ping) {
      return new Pong(ping.n());
    }

    public WithLock lock(Ping ping) {
      return new WithLock(new ReentrantLock());
    }
  }

  record WithLock(ReentrantLock mutex) {}

  private final SingleServerNetwork net = new SingleServerNetwork(new Mixed());

  @Test
  void anUnknownServiceListsTheServices() {
    assertThatThrownBy(() -> net.end.call("Raft.ping", new Ping(1), Pong.class))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("\"Raft.ping\"", "Echo");
    assertThatThrownBy(() -> net.end.call("ping", new Ping(1), Pong.class))
        .hasMessageContaining("Service.handler");
  }

  @Test
  void anUnknownMethodListsTheHandlers() {
    assertThatThrownBy(() -> net.end.call("Echo.pong", new Ping(1), Pong.class))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("\"Echo.pong\"")
        .hasMessageEndingWith("lock, ping");
  }

  @Test
  void explainsWhyAMethodIsNotAHandler() {
    assertNotAHandler("hidden", "not public");
    assertNotAHandler("start", ": Object;");
    assertNotAHandler("two", " 2 ");
    assertNotAHandler("number", ": int;");
    assertNotAHandler("shared", "static");
  }

  private void assertNotAHandler(String method, String why) {
    assertThatThrownBy(() -> net.end.call("Echo." + method, new Ping(1), Pong.class))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(why, Handler.SIGNATURE_RULE);
  }

  @Test
  void reportsMismatchedTypesToTheCaller() {
    assertThatThrownBy(() -> net.end.call("Echo.ping", new Pong(1), Pong.class))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageMatching("Echo.ping .*[$]Ping.*[$]Pong");
    assertThatThrownBy(() -> net.end.call("Echo.ping", new Ping(1), Ping.class))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageMatching("Echo.ping .*[$]Pong.*[$]Ping");
  }

  @Test
  void reportsAnUnserializableReplyToTheCaller() {
    assertThatThrownBy(() -> net.end.call("Echo.lock", new Ping(1), WithLock.class))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("WithLock.mutex: java.util.concurrent.locks.ReentrantLock ");
  }

  @Test
  void rejectsAServiceWithoutHandlers() {
    assertThatThrownBy(() -> Service.of("thing", new Object()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll("java.lang.Object", Handler.SIGNATURE_RULE);
  }

  static final class Overloaded {
    public Pong ping(Ping ping) {
      return new Pong(ping.n());
    }

    public Pong ping(Pong pong) {
      return pong;
    }
  }

  @Test
  void rejectsOverloadedHandlers() {
    assertThatThrownBy(() -> Service.of(new Overloaded()))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContainingAll(Overloaded.class.getName(), "ping");
  }

  @Test
  void rejectsDuplicateServiceNames() {
    Server server = new Server().addService(Service.of(new Echo()));
    assertThatThrownBy(() -> server.addService(Service.of(new Echo())))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Echo");
  }

  @Test
  void aServiceIsNamedAfterItsClass() {
    assertThat(Service.of(new Echo()).name()).isEqualTo("Echo");
    assertThatThrownBy(() -> Service.of(new Echo() {}))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("Service.of(name, receiver)");
  }

  static final class Failing {
    static final class Bug extends Exception {
      private static final long serialVersionUID = 1;
    }

    public Pong ping(Ping ping) throws Bug {
      if (ping.n() == 1) {
        throw new Bug();
      }
      return new Pong(ping.n());
    }
  }

  @Test
  void rethrowsAHandlersExceptionWithItsOriginalStackTrace() throws Exception {
    SingleServerNetwork failing = new SingleServerNetwork(new Failing());
    assertThat(failing.ping(1)).isEmpty();
    failing.joinHandlers();
    assertThat(failing.uncaught).hasSize(1);
    Throwable bug = failing.uncaught.getFirst();
    assertThat(bug).isInstanceOf(Failing.Bug.class).hasNoCause();
    assertThat(bug.getStackTrace()[0].toString()).contains("HandlerTest$Failing.ping");
  }

  static final class ReturnsNull {
    @SuppressWarnings("NullAway")
    public Pong ping(Ping ping) {
      return null;
    }
  }

  @Test
  void aHandlerThatReturnsNullFails() throws Exception {
    SingleServerNetwork failing = new SingleServerNetwork(new ReturnsNull());
    assertThat(failing.ping(1)).isEmpty();
    failing.joinHandlers();
    assertThat(failing.uncaught).hasSize(1);
    assertThat(failing.uncaught.getFirst())
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContainingAll("Echo.ping", "null", "Pong");
  }

  @Test
  void ignoresAHandlerExceptionAfterItsServerIsDeleted() throws Exception {
    SlowEcho slow = new SlowEcho();
    SingleServerNetwork crashed = new SingleServerNetwork(slow);
    BackgroundCall call = crashed.pingInBackground(1);
    slow.running.await();
    crashed.network.deleteServer("s");
    crashed.handlerThreads.forEach(Thread::interrupt);
    crashed.joinHandlers();
    assertThat(call.result()).isEmpty();
    assertThat(crashed.uncaught).isEmpty();
  }

  @Test
  void reportsAnInterruptedHandlerOnALiveServer() throws Exception {
    SlowEcho slow = new SlowEcho();
    SingleServerNetwork alive = new SingleServerNetwork(slow);
    BackgroundCall call = alive.pingInBackground(1);
    slow.running.await();
    alive.handlerThreads.forEach(Thread::interrupt);
    alive.joinHandlers();
    assertThat(call.result()).isEmpty();
    assertThat(alive.uncaught).hasSize(1).first().isInstanceOf(InterruptedException.class);
  }

  /** Throws an Error when the test allows it, as a failed check in the tester would. */
  static final class Asserting {
    final CountDownLatch running = new CountDownLatch(1);
    final CountDownLatch mayFail = new CountDownLatch(1);

    public Pong ping(Ping ping) throws InterruptedException {
      running.countDown();
      mayFail.await();
      throw new AssertionError("checked");
    }
  }

  @Test
  void reportsAnErrorEvenAfterItsServerIsDeleted() throws Exception {
    Asserting asserting = new Asserting();
    SingleServerNetwork crashed = new SingleServerNetwork(asserting);
    BackgroundCall call = crashed.pingInBackground(1);
    asserting.running.await();
    crashed.network.deleteServer("s");
    asserting.mayFail.countDown();
    crashed.joinHandlers();
    assertThat(call.result()).isEmpty();
    assertThat(crashed.uncaught).hasSize(1).first().isInstanceOf(AssertionError.class);
  }
}
