package labkit.processes.remote;

import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ThreadOwner;
import labkit.cluster.internal.ServerThreads;
import labkit.events.TestOutput;
import labkit.processes.Connection;
import labkit.processes.NodeProcess;
import labkit.processes.Reports;
import labkit.usercode.RemoteThrowable;
import trace.Probe;

/**
 * Handles the reports and misbehavior of a node (a server's or clerk's process). An uncaught
 * exception fails the test with that exception. Any other fault, such as an exit, fails it with a
 * message that names the node, and later faults are then ignored as consequences.
 *
 * <p>Threading: any thread.
 */
final class NodeReports implements Reports {

  private final ThreadOwner owner; // the server instance or test that the node belongs to
  private final String name;
  private final NodeProcess process;
  private final Consumer<Throwable> failTest;
  private final Probe probe = Probe.installed().ofThisServer(); // records the node's events

  /** Completes with the System.nanoTime() at which the node became ready. */
  final CompletableFuture<Long> readyNanos = new CompletableFuture<>();

  private volatile boolean isExitExpected; // if so, faults are ignored

  /** Used only by the thread that reads the node's messages. */
  private boolean hasPrintedUncaught;

  NodeReports(ThreadOwner owner, String name, NodeProcess process, Consumer<Throwable> failTest) {
    this.owner = owner;
    this.name = name;
    this.process = process;
    this.failTest = failTest;
  }

  @Override
  public void ready() {
    readyNanos.complete(System.nanoTime());
  }

  /** Fails the test immediately, because the process may hang instead of exiting. */
  @Override
  public void exitCalled(String call, RemoteThrowable stack) {
    failTestAndKill("called " + call, stack.stackTrace());
  }

  @Override
  public boolean processStarting() {
    process.onChildStarted();
    return true; // unused, but having a result makes the node wait for this call
  }

  @Override
  public void logged(String topic, String text) {
    probe.logged(topic, text);
  }

  @Override
  public void warned(String text) {
    if (!owner.isGone()) {
      Probe.installed().warnOnce(text); // once for the test, rather than for each node
    }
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
  public void threadDied(String thread, RemoteThrowable thrown) {
    if (isExitExpected || owner.isGone()) {
      return;
    }
    if (!hasPrintedUncaught) {
      hasPrintedUncaught = true;
      String threadName = thread.contains(name) ? thread : thread + " of " + name;
      TestOutput.print("note: uncaught exception in thread " + threadName);
    }
    failTest.accept(thrown.toThrowable());
  }

  // ---- Faults

  void expectExit() {
    isExitExpected = true;
  }

  void onOutputClosed() {
    if (isExitExpected) {
      return;
    }
    OptionalInt status = process.awaitExit();
    if (status.isEmpty() || status.getAsInt() == Connection.EXIT_DISCONNECTED) {
      failTestAndKill("closed its standard input or output, which the test needs");
    } else {
      int code = status.getAsInt();
      // By convention, a status above 128 is 128 plus a signal number.
      failTestAndKill(
          "exited unexpectedly: "
              + (code > 128 ? "killed by signal " + (code - 128) : "exit status " + code));
    }
  }

  /**
   * Fails the test because of this node, and kills its process.
   *
   * @param what the rest of a sentence that begins with the node's name
   * @param stack where the fault occurred in the code under test, if known
   */
  synchronized void failTestAndKill(String what, StackTraceElement... stack) {
    if (!isExitExpected && !owner.isGone()) {
      isExitExpected = true;
      String locations = ServerThreads.testThreadLocations(owner.testRun().parts());
      String testSuffix = locations.isEmpty() ? "" : "; the test was" + locations;
      failTest.accept(
          new CheckFailedError(name + " " + what + describeLastOutput() + testSuffix, stack));
    }
    process.kill();
  }

  private String describeLastOutput() {
    String lines =
        process.awaitLastLines().stream()
            .map(String::strip)
            .filter(line -> line.chars().anyMatch(Character::isLetter))
            .collect(Collectors.joining(" | "));
    return lines.isEmpty() ? "" : "; its last output: " + lines;
  }
}
