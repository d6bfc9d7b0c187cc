package labrpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import codec.Codec;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import labrpc.SingleServerNetwork.Ping;
import labrpc.SingleServerNetwork.Pong;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A value that cannot be serialized is rejected, with a message that names the field. */
class UnserializableTest {

  record AppendEntriesArgs(int term, ReentrantLock lock) {}

  record WithThread(Thread thread) {}

  record WithRunnable(Runnable callback) {}

  record WithStream(Stream<String> stream) {}

  record WithFuture(List<CompletableFuture<String>> futures) {}

  record Outer(Map<String, AppendEntriesArgs> map) {}

  record WithEnd(ClientEnd end) {}

  record Anything(@Nullable Object value) {}

  static final class NeedsArguments {
    final int n;

    NeedsArguments(int n) {
      this.n = n;
    }
  }

  static final class MyLog extends ArrayList<String> {
    private static final long serialVersionUID = 1;
  }

  static class Parent {
    int a = 1;
  }

  static final class Child extends Parent {
    int b = 2;
  }

  record HasParent(Parent parent) {}

  @SuppressWarnings("HidingField")
  static class SameName extends Parent {
    int a = 3;
  }

  static final class Self {
    @Nullable Self self;
  }

  @SuppressWarnings("ClassCanBeStatic")
  final class Inner {}

  @Test
  void namesTheOffendingField() {
    assertThatThrownBy(() -> Codec.encode(new AppendEntriesArgs(1, new ReentrantLock())))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith(
            "AppendEntriesArgs.lock: java.util.concurrent.locks.ReentrantLock ");
  }

  @Test
  void rejectsATypeRegardlessOfItsValue() {
    assertRejected(new Outer(Map.of()), "AppendEntriesArgs.lock: ");
    assertThatThrownBy(() -> Codec.decode(new byte[0], WithThread.class))
        .hasMessageContaining("WithThread.thread: java.lang.Thread ");
  }

  @Test
  void rejectsTypesThatAreNotData() {
    assertRejected(new WithThread(Thread.currentThread()), "WithThread.thread: java.lang.Thread ");
    assertRejected(new WithRunnable(() -> {}), "WithRunnable.callback: java.lang.Runnable ");
    assertRejected(new WithStream(Stream.of()), "WithStream.stream: java.util.stream.Stream ");
    assertRejected(new WithFuture(List.of()), "WithFuture.futures: java.util.concurrent.Comp");
    Runnable lambda = () -> {};
    assertRejected(new Anything(lambda), "Anything.value: a lambda ");
    assertRejected(new Anything(new Object() {}), "Anything.value: an anonymous class ");
    assertRejected(new Anything(new Object()), "Anything.value: a bare Object ");
    assertRejected(
        new WithEnd(new SingleServerNetwork(new Echo()).end), "WithEnd.end: labrpc.ClientEnd ");
  }

  @Test
  void rejectsClassesThatCannotBeInstantiated() {
    class Local {}
    assertRejected(new Anything(new Local()), "static");
    assertRejected(new Inner(), Inner.class.getName());
    assertRejected(new NeedsArguments(1), "constructor");
    assertRejected(new MyLog(), "java.util.ArrayList");
  }

  @Test
  void rejectsASubclassThatWouldLoseFields() {
    assertThat(Codec.decode(Codec.encode(new Child()), Child.class).b).isEqualTo(2);
    assertRejected(new HasParent(new Child()), Parent.class.getName());
    assertRejected(new SameName(), SameName.class.getName());
  }

  @Test
  void rejectsACycle() {
    Self self = new Self();
    self.self = self;
    assertRejected(self, "255");
    List<Object> list = new ArrayList<>();
    list.add(list);
    assertRejected(new Anything(list), "255");
  }

  @Test
  void rejectsANullKey() {
    record Keyed(Map<String, Integer> map) {}
    Map<String, Integer> map = new HashMap<>();
    map.put(null, 1);
    assertRejected(new Keyed(map), "null key");
  }

  @Test
  void refusesToRegisterAnUnserializableType() {
    assertThatThrownBy(() -> Codec.register(AppendEntriesArgs.class))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("AppendEntriesArgs.lock: ");
  }

  @Test
  void aCallThrowsAndSendsNothing() {
    SingleServerNetwork net = new SingleServerNetwork(new Echo());
    assertThatThrownBy(() ->
            net.end.call("Echo.ping", new AppendEntriesArgs(1, new ReentrantLock()), Pong.class))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("AppendEntriesArgs.lock: ");
    assertThat(net.network.totalRpcs()).isZero();
    assertThat(net.end.call("Echo.ping", new Ping(1), Pong.class)).contains(new Pong(1));
  }

  private static void assertRejected(Object value, String message) {
    assertThatThrownBy(() -> Codec.encode(value))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }
}
