package labkit.cluster;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import labkit.cluster.ServerFactory.Replica;
import labkit.events.Event;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;

/** What the tests of clusters have in common. */
final class Clusters {

  /** For what must happen, even on a busy computer. */
  static final Duration PATIENCE = Duration.ofSeconds(20);

  /** For what must not happen. */
  static final Duration SHORT = Duration.ofMillis(50);

  private Clusters() {}

  /** Starts servers on a reliable network. */
  static Cluster start(int size, ServerFactory factory) {
    Cluster cluster = new Cluster(size, Cluster.Net.RELIABLE, factory);
    cluster.servers().startAll();
    return cluster;
  }

  /** Starts one server without services, whose constructor does this. */
  static Cluster startOne(Runnable constructor) {
    return start(1, doing(constructor));
  }

  static ServerFactory doing(Runnable constructor) {
    return (_, _, _) -> {
      constructor.run();
      return Replica.of();
    };
  }

  /** Calls code as that of a server. */
  static void call(ServerGroup servers, int server, Runnable code) {
    servers.ask(server, returning(code));
  }

  static Supplier<Boolean> returning(Runnable code) {
    return () -> {
      code.run();
      return true;
    };
  }

  /** Starts a thread of the test. */
  static <T> Future<T> fork(Callable<T> task) {
    return TestRun.current().fork("client", task);
  }

  /** Throws as an expression. */
  static <T, E extends Throwable> T raise(E thrown) throws E {
    throw thrown;
  }

  /** The events of the latest test until now. */
  static List<Event> events() {
    return RecordedRun.latest().orElseThrow().log().entries().stream()
        .map(RecordedEvent::event)
        .toList();
  }

  static <E extends Event> List<E> events(Class<E> type) {
    return events().stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Who has sent requests to whom, such as {@code S0>2}. */
  static List<String> requests() {
    return events(Event.Sent.class).stream().map(sent -> sent.from() + ">" + sent.to()).toList();
  }
}
