package labkit.monitors.facts;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Predicate;
import labkit.events.Event;

/** Monitors grouped by {@link Listener}, so that each event reaches only those that want it. */
public final class Subscribers {

  private final BiConsumer<Monitor, Throwable> onFailure;
  private List<Monitor> all;
  List<Listener.RequestSent> requestSent;
  List<Listener.CustomRpc> customRpc;
  List<Listener.RequestDelivered> requestDelivered;
  List<Listener.ReplySent> replySent;
  List<Listener.ReplyReceived> replyReceived;
  List<Listener.Applied> applied;
  private Listener.AnyEvent[] anyEvent;

  /** Gives the monitors the facts. If one throws, drops it and calls {@code onFailure}. */
  public Subscribers(
      ClusterFacts facts, List<Monitor> monitors, BiConsumer<Monitor, Throwable> onFailure) {
    this.onFailure = onFailure;
    monitors.forEach(monitor -> monitor.facts = facts);
    subscribe(monitors);
  }

  public void removeIf(Predicate<Monitor> filter) {
    subscribe(all.stream().filter(filter.negate()).toList());
  }

  /** Builds new lists, because {@link #publish} may be iterating over the old lists. */
  private void subscribe(List<Monitor> monitors) {
    all = monitors;
    requestSent = select(monitors, Listener.RequestSent.class);
    customRpc = select(monitors, Listener.CustomRpc.class);
    requestDelivered = select(monitors, Listener.RequestDelivered.class);
    replySent = select(monitors, Listener.ReplySent.class);
    replyReceived = select(monitors, Listener.ReplyReceived.class);
    applied = select(monitors, Listener.Applied.class);
    anyEvent = select(monitors, Listener.AnyEvent.class).toArray(Listener.AnyEvent[]::new);
  }

  private static <L> List<L> select(List<Monitor> monitors, Class<L> listener) {
    return monitors.stream().filter(listener::isInstance).map(listener::cast).toList();
  }

  <L> void publish(List<L> listeners, Consumer<L> callback) {
    for (L listener : listeners) {
      try {
        callback.accept(listener);
      } catch (RuntimeException | Error thrown) {
        unsubscribe((Monitor) listener, thrown);
      }
    }
  }

  /** The hottest loop of the monitors. The array spares it a slow cast to an interface. */
  void publish(Event event) {
    for (Listener.AnyEvent listener : anyEvent) {
      try {
        listener.onEvent(event);
      } catch (RuntimeException | Error thrown) {
        unsubscribe((Monitor) listener, thrown);
      }
    }
  }

  private void unsubscribe(Monitor failed, Throwable thrown) {
    removeIf(failed::equals);
    onFailure.accept(failed, thrown);
  }
}
