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

/** Helpers for the cluster tests. */
public final class Clusters {

  /** How long to wait for something that must happen, even on a busy machine. */
  static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** How long to wait for something that must not happen. */
  static final Duration SHORT_WAIT = Duration.ofMillis(50);

  private Clusters() {}

  /** Starts servers on a reliable network. */
  public static Cluster start(int size, ServerFactory factory) {
    Cluster cluster = new Cluster(size, Cluster.Net.RELIABLE, factory);
    cluster.servers().startAll();
    return cluster;
  }

  /** Starts one server that has no services and runs this code in its constructor. */
  public static Cluster startOne(Runnable constructor) {
    return start(1, factoryRunning(constructor));
  }

  static ServerFactory factoryRunning(Runnable constructor) {
    return (_, _, _) -> {
      constructor.run();
      return Replica.of();
    };
  }

  /** Runs code as if it were the server's. */
  static void call(ServerGroup servers, int server, Runnable code) {
    servers.ask(server, returning(code));
  }

  static Supplier<Boolean> returning(Runnable code) {
    return () -> {
      code.run();
      return true;
    };
  }

  static <T> Future<T> fork(Callable<T> task) {
    return TestRun.current().fork("client", task);
  }

  /** Throws where an expression is required. */
  static <T, E extends Throwable> T raise(E thrown) throws E {
    throw thrown;
  }

  /** The latest test's events so far. */
  static List<Event> events() {
    return RecordedRun.latest().orElseThrow().log().entries().stream()
        .map(RecordedEvent::event)
        .toList();
  }

  static <E extends Event> List<E> events(Class<E> type) {
    return events().stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Each request's sender and receiver, such as {@code S0>2}. */
  static List<String> requests() {
    return events(Event.Sent.class).stream().map(sent -> sent.from() + ">" + sent.to()).toList();
  }
}
