package labkit.cluster.environment;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/**
 * A test's separate server and client processes, which can be asked which code their threads are
 * running. Thread-safe.
 */
public final class OtherProcesses {

  /** The locations are empty if the process has exited or did not reply. */
  private record Status(String name, Optional<String> locations, boolean isUnresponsive) {}

  /** Ample, because the kit replies on a thread that the student's code cannot block. */
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(2);

  /**
   * A test may have timed out because no virtual thread can run, so its report must not need one.
   */
  private static final Executor PLATFORM_THREADS = task -> Thread.ofPlatform().daemon().start(task);

  private static final String UNRESPONSIVE =
      " is not responding: its process has stopped or is very busy";

  private final List<ProcessControl> processes = new CopyOnWriteArrayList<>();

  public void add(ProcessControl process) {
    processes.add(process);
  }

  public void remove(ProcessControl process) {
    processes.remove(process);
  }

  /** Returns a message suffix that says where a process's threads are, or an empty string. */
  public String locationsOf(String name) {
    return processes.stream()
        .filter(process -> process.toString().equals(name))
        .flatMap(process -> ask(process).locations.stream())
        .filter(locations -> !locations.isEmpty())
        .map("; its threads: "::concat)
        .findFirst()
        .orElse("");
  }

  /** One line per process, saying where its threads are. */
  public List<String> describe() {
    return askAll()
        .flatMap(status ->
            status.isUnresponsive
                ? Stream.of(status.name + UNRESPONSIVE)
                : status.locations.map(where -> status.name + ": " + where).stream())
        .toList();
  }

  /** One note per unresponsive process. */
  public List<String> notes() {
    return askAll()
        .filter(Status::isUnresponsive)
        .map(status -> "note: " + status.name + UNRESPONSIVE)
        .toList();
  }

  private Stream<Status> askAll() {
    List<CompletableFuture<Status>> statuses =
        processes.stream()
            .map(process -> CompletableFuture.supplyAsync(() -> ask(process), PLATFORM_THREADS))
            .toList();
    return statuses.stream().map(CompletableFuture::join);
  }

  private static Status ask(ProcessControl process) {
    try {
      return new Status(process.toString(), process.threadLocations(REPLY_TIMEOUT), false);
    } catch (TimeoutException _) {
      return new Status(process.toString(), Optional.empty(), true);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return new Status(process.toString(), Optional.empty(), false);
    }
  }
}
