package labkit.cluster.clients;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import labkit.cluster.TestRun;
import org.apiguardian.api.API;

/** The loop that a client runs with its clerk (the service's client stub) until told to stop. */
@API(status = MAINTAINED)
@FunctionalInterface
public interface ClientLoop<C extends RecordedStore> {

  PutCounts run(C clerk, AtomicBoolean stop) throws InterruptedException;

  /** Runs clients concurrently for the given time, and returns their combined Put counts. */
  static <C extends RecordedStore> PutCounts runAll(
      TestRun run, int clients, Supplier<C> newClerk, Duration time, ClientLoop<? super C> loop)
      throws InterruptedException, ExecutionException {
    AtomicBoolean stop = new AtomicBoolean();
    List<CompletableFuture<PutCounts>> counts = new ArrayList<>();
    for (int i = 0; i < clients; i++) {
      C clerk = newClerk.get();
      counts.add(run.fork("client-" + clerk.client(), () -> loop.run(clerk, stop)));
    }
    Thread.sleep(time);
    stop.set(true);
    PutCounts sum = PutCounts.NONE;
    for (CompletableFuture<PutCounts> count : counts) {
      sum = sum.plus(count.get());
    }
    return sum;
  }
}
