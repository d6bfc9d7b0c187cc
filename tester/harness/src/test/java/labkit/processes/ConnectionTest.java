package labkit.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import labkit.cluster.GoldenMessages;
import labkit.cluster.ProcessGoneException;
import labkit.processes.Frame.Kind;
import labrpc.hooks.Transport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connects two ends in one process, using a contract that the kit does not know. */
@Tag("golden")
class ConnectionTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("connection");

  record Item(String name, int count) {}

  interface Shelf {
    int put(Item item);

    Map<Item, List<Integer>> all();

    byte @Nullable [] echo(byte @Nullable [] bytes);

    Shelf other(Shelf shelf);

    void fail();

    void sleep() throws InterruptedException;

    default void kill() {}
  }

  private static final class RealShelf implements Shelf {

    private int count;

    @Override
    public synchronized int put(Item item) {
      count += item.count();
      return count;
    }

    @Override
    public synchronized Map<Item, List<Integer>> all() {
      return Map.of(new Item("all", count), List.of(count));
    }

    @Override
    public byte @Nullable [] echo(byte @Nullable [] bytes) {
      return bytes;
    }

    @Override
    public Shelf other(Shelf shelf) {
      return shelf == this ? new RealShelf() : shelf;
    }

    @Override
    public void fail() {
      throw new IllegalStateException("the shelf is broken");
    }

    @Override
    public void sleep() {
      LockSupport.park();
    }
  }

  private static final class Side extends Connection {

    private final AtomicReference<@Nullable String> badFrameMessage = new AtomicReference<>();

    private Side(Pipe out) {
      super(frame -> write(out, frame), 3);
    }

    private static void write(Pipe pipe, byte[] frame) {
      try {
        Channels.newOutputStream(pipe.sink()).write(frame);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }

    @Override
    protected void onBadFrame(BadFrameException call) {
      badFrameMessage.set(call.getMessage());
    }
  }

  private Pipe toCaller;
  private Pipe toOwner;
  private Side caller;
  private Side owner;
  private Shelf shelf;

  @BeforeEach
  void connect() throws IOException {
    toCaller = Pipe.open();
    toOwner = Pipe.open();
    caller = new Side(toOwner);
    owner = new Side(toCaller);
    Thread.ofVirtual().start(() -> readAll(caller, toCaller));
    Thread.ofVirtual().start(() -> readAll(owner, toOwner));
    shelf = caller.proxy(Shelf.class, owner.export(Shelf.class, new RealShelf()));
  }

  private static void readAll(Side side, Pipe pipe) {
    try {
      side.readAll(Channels.newInputStream(pipe.source()));
    } catch (BadFrameException _) {
      // The reply to a call that the test forged.
    }
  }

  @AfterEach
  void disconnect() throws IOException {
    toCaller.sink().close();
    toOwner.sink().close();
  }

  @Test
  void dataIsCopied() {
    assertThat(shelf.put(new Item("é", 3))).isEqualTo(3);
    assertThat(shelf.all()).isEqualTo(Map.of(new Item("all", 3), List.of(3)));
    assertThat(shelf.echo(new byte[] {1, 2})).containsExactly(1, 2);
    assertThat(shelf.echo(null)).isNull();
  }

  @Test
  void passesContractObjectsByReference() {
    RealShelf mine = new RealShelf();

    Shelf stillMine = shelf.other(mine);
    assertThat(stillMine).isSameAs(mine);

    Shelf third = shelf.other(shelf);
    third.put(new Item("a", 7));
    assertThat(third.put(new Item("a", 1))).isEqualTo(8);
    assertThat(shelf.put(new Item("a", 1))).isEqualTo(1);
  }

  @Test
  void anExceptionComesBackWithItsMessageAndPlace() {
    assertThatThrownBy(shelf::fail)
        .hasToString("java.lang.IllegalStateException: the shelf is broken")
        .satisfies(thrown ->
            assertThat(thrown.getStackTrace()[0].getClassName())
                .isEqualTo(RealShelf.class.getName()));
  }

  @Test
  void anInvalidRpcKeepsItsExceptionClass() {
    assertThatThrownBy(() -> exchangeThatThrows(new IllegalArgumentException("no such handler")))
        .isExactlyInstanceOf(IllegalArgumentException.class)
        .hasMessage("no such handler");
    assertThatThrownBy(() -> exchangeThatThrows(new IllegalStateException("closed")))
        .isNotInstanceOf(IllegalArgumentException.class)
        .hasMessage("closed");
  }

  private void exchangeThatThrows(RuntimeException thrown) throws InterruptedException {
    Transport network =
        new Transport() {
          @Override
          public byte[] exchange(String method, String argsType, String replyType, byte[] request) {
            throw thrown;
          }

          @Override
          public boolean isClosed() {
            return false;
          }
        };
    caller
        .proxy(Transport.class, owner.export(Transport.class, network))
        .exchange("Shelf.put", "Item", "Item", new byte[0]);
  }

  @Test
  void recognizesTheKillOfAnyInterface() throws NoSuchMethodException {
    assertThat(Connection.isKill(Shelf.class.getMethod("kill"))).isTrue();
    assertThat(Connection.isKill(Shelf.class.getMethod("fail"))).isFalse();
  }

  @Test
  void interruptEndsAnInterruptibleCall() throws InterruptedException {
    CompletableFuture<Throwable> thrown = new CompletableFuture<>();
    Thread sleeping =
        Thread.ofVirtual()
            .start(() -> {
              try {
                shelf.sleep();
              } catch (InterruptedException e) {
                thrown.complete(e);
              }
            });

    await().until(() -> sleeping.getState() == Thread.State.WAITING);
    sleeping.interrupt();

    assertThat(thrown.join()).isInstanceOf(InterruptedException.class);
  }

  @Test
  void whenTheOtherSideEndsAllCallsFail() {
    CompletableFuture<Void> waiting =
        CompletableFuture.runAsync(() -> {
          try {
            shelf.sleep();
          } catch (InterruptedException e) {
            throw new IllegalStateException(e);
          }
        });

    caller.close();

    assertThatThrownBy(waiting::join).hasCauseInstanceOf(ProcessGoneException.class);
    assertThatThrownBy(shelf::all).isInstanceOf(ProcessGoneException.class);
  }

  // ---- Invalid frames

  private void receive(Kind kind, int number, byte[] @Nullable ... parts) {
    owner.onFrame(new Frame(kind, number, Arrays.asList(parts)));
  }

  private static byte[] text(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  @Test
  void onlyKnownObjectsAndMethodsCanBeCalled() {
    byte[] object = {0, 0, 0, 0};
    assertThatThrownBy(() -> receive(Kind.CALL, 1, new byte[] {0, 0, 0, 9}, text("fail()V")))
        .hasMessageEndingWith(": 9.fail()V")
        .satisfies(GOLDEN.entry("unknown object"));
    for (String method : List.of("fail", "hashCode()I", "getClass()Ljava/lang/Class;", "")) {
      assertThatThrownBy(() -> receive(Kind.CALL, 1, object, text(method)))
          .isInstanceOf(BadFrameException.class)
          .hasMessageEndingWith(": 0." + method);
    }
    assertThatThrownBy(() -> receive(Kind.CALL, 1, object, text("fail()V"), new byte[1]))
        .isInstanceOf(BadFrameException.class)
        .hasMessageEndingWith(": 0.fail()V");
    assertThatThrownBy(() -> receive(Kind.CALL, 1, object)).satisfies(GOLDEN.entry("no method"));
    assertThatThrownBy(() -> receive(Kind.CALL, 1, null, null))
        .satisfies(GOLDEN.entry("no object number"));
    assertThatThrownBy(() -> receive(Kind.ANSWER, 7)).satisfies(GOLDEN.entry("unexpected reply"));
  }

  @Test
  void rejectsMalformedArguments() {
    receive(
        Kind.CALL,
        1,
        new byte[4],
        text("put(Llabkit/processes/ConnectionTest$Item;)I"),
        text("{\"count\":\"many\"}"));

    await().until(() -> owner.badFrameMessage.get() != null);
    GOLDEN.assertMatches(
        "unreadable argument",
        String.valueOf(owner.badFrameMessage.get()).replaceFirst("(?s): .*", ""));
  }

  @Test
  void tooManyCallsAtOnceAreRefused() {
    for (int call = 1; call <= 3; call++) {
      receive(Kind.CALL, call, new byte[4], text("sleep()V"));
    }
    assertThatThrownBy(() -> receive(Kind.CALL, 4, new byte[4], text("sleep()V")))
        .satisfies(GOLDEN.entry("too many calls"));
  }
}
