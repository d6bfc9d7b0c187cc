package labrpc;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import labrpc.hooks.NetworkObserver;

/** A network with one server, named "s", and one enabled client end for it, named "e". */
final class SingleServerNetwork {

  record Ping(int n) {}

  record Pong(int n) {}

  /** A call that runs on its own thread. */
  record BackgroundCall(Thread thread, FutureTask<Optional<Pong>> task) {

    /** Waits for the result. The timeout guards against a call that never returns. */
    Optional<Pong> result() throws Exception {
      return task.get(60, TimeUnit.SECONDS);
    }
  }

  final Network network;
  final ClientEnd end;

  /** The exceptions that escaped from handler threads. */
  final List<Throwable> uncaught = new CopyOnWriteArrayList<>();

  final List<Thread> handlerThreads = new CopyOnWriteArrayList<>();

  SingleServerNetwork(Random random, Object receiver) {
    this(random, receiver, NetworkObserver.NONE);
  }

  SingleServerNetwork(Random random, Object receiver, NetworkObserver observer) {
    network = new Network(random, observer);
    network.addServer("s", server(receiver));
    end = connectedEnd("e");
  }

  /** A reliable network, which fails the test if it draws a random number. */
  SingleServerNetwork(Object receiver) {
    this(new ScriptedRandom(), receiver);
  }

  Server server(Object receiver) {
    return new Server(
            task -> {
              Thread thread =
                  Thread.ofVirtual()
                      .uncaughtExceptionHandler((_, e) -> uncaught.add(e))
                      .unstarted(task);
              handlerThreads.add(thread);
              return thread;
            })
        .addService(Service.of("Echo", receiver));
  }

  ClientEnd connectedEnd(String name) {
    ClientEnd newEnd = network.makeEnd(name);
    network.connect(name, "s");
    network.enable(name, true);
    return newEnd;
  }

  Optional<Pong> ping(int n) {
    return end.call("Echo.ping", new Ping(n), Pong.class);
  }

  BackgroundCall pingInBackground(int n) {
    FutureTask<Optional<Pong>> task = new FutureTask<>(() -> ping(n));
    return new BackgroundCall(Thread.startVirtualThread(task), task);
  }

  /** Waits for all handler threads to exit. */
  void joinHandlers() throws InterruptedException {
    for (Thread thread : handlerThreads) {
      thread.join();
    }
  }
}
