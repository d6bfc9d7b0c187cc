package labkit.processes.remote;

import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import labkit.RemoteThrowable;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ThreadOwner;
import labkit.events.TestOutput;
import labkit.processes.Connection;
import labkit.processes.NodeProcess;
import labkit.processes.Reports;
import trace.Probe;

/**
 * Passes on what a node reports, and what it does wrong. The first fault ends the test, with a
 * sentence that names the node; later faults are only consequences.
 *
 * <p>Threading: any thread.
 */
final class NodeReports implements Reports {

  private final ThreadOwner owner;
  private final String name;
  private final NodeProcess process;
  private final Consumer<Throwable> failures;
  private final Probe probe = Probe.installed().ofThisServer();

  /** Completes when the process is ready, with the time of that. */
  final CompletableFuture<Long> readyNanos = new CompletableFuture<>();

  /** Whether the node is expected to end, so that nothing is a fault any more. */
  private volatile boolean isEnding;

  /** Used only by the thread that reads the frames. */
  private boolean hasUncaught;

  /**
   * @param owner the server instance, or the test, to which the node belongs
   * @param failures gets the failures
   */
  NodeReports(ThreadOwner owner, String name, NodeProcess process, Consumer<Throwable> failures) {
    this.owner = owner;
    this.name = name;
    this.process = process;
    this.failures = failures;
  }

  @Override
  public void ready() {
    readyNanos.complete(System.nanoTime());
  }

  /** The process may never really exit. */
  @Override
  public void exits(String call, RemoteThrowable stack) {
    blame("called " + call, stack.stackTrace());
  }

  @Override
  public boolean startsProcess() {
    process.childStarted();
    return true;
  }

  @Override
  public void logged(String topic, String text) {
    probe.logged(topic, text);
  }

  @Override
  public void annotated(String text) {
    probe.annotated(text);
  }

  @Override
  public void applied(int index, String command) {
    probe.applied(index, command);
  }

  @Override
  public void snapshotApplied(int index) {
    probe.snapshotApplied(index);
  }

  @Override
  public void died(String thread, RemoteThrowable thrown) {
    if (isEnding || owner.isGone()) {
      return;
    }
    if (!hasUncaught) {
      hasUncaught = true;
      String threadName = thread.contains(name) ? thread : thread + " of " + name;
      TestOutput.print("note: uncaught exception in thread " + threadName);
    }
    failures.accept(thrown.toThrowable());
  }

  // ---- faults

  /** Ignores all faults from now on. */
  void expectEnd() {
    isEnding = true;
  }

  /** Reports that the node has closed its output. */
  void outputEnded() {
    if (isEnding) {
      return;
    }
    OptionalInt status = process.awaitEnd();
    if (status.isEmpty() || status.getAsInt() == Connection.DISCONNECTED) {
      blame("closed its standard input or output, which the test needs");
    } else {
      int code = status.getAsInt();
      blame(
          "exited unexpectedly: "
              + (code > 128 ? "killed by signal " + (code - 128) : "exit status " + code));
    }
  }

  /**
   * Ends the test with a failure of this node, and kills its process.
   *
   * @param what the rest of a sentence that begins with the node's name
   * @param stack the place of the fault in the code under test, if it is known
   */
  synchronized void blame(String what, StackTraceElement... stack) {
    if (!isEnding && !owner.isGone()) {
      isEnding = true;
      String places = owner.testRun().places();
      String test = places.isEmpty() ? "" : "; the test was" + places;
      failures.accept(new CheckFailedError(name + " " + what + lastLines() + test, stack));
    }
    process.kill();
  }

  private String lastLines() {
    String lines =
        process.lastLines().stream()
            .map(String::strip)
            .filter(line -> line.chars().anyMatch(Character::isLetter))
            .collect(Collectors.joining(" | "));
    return lines.isEmpty() ? "" : "; its last output: " + lines;
  }
}
