package labkit.processes;

import labkit.usercode.RemoteThrowable;

/** What a {@link Node} (a child JVM) reports to the test's process through remote calls. */
public interface Reports {

  /** The node has started and accepts calls. */
  void ready();

  /** An uncaught exception has killed a thread of the code under test. */
  void threadDied(String thread, RemoteThrowable thrown);

  /** The code under test has made a {@code call} such as System.exit. The stack shows where. */
  void exitCalled(String call, RemoteThrowable stack);

  /** The code under test is starting a process. The result is unused, but makes the call wait. */
  boolean processStarting();

  /** This and the following methods mirror {@link trace.Probe}. */
  void logged(String topic, String text);

  void warned(String text);

  void annotated(String text);

  void applied(int index, String command);

  void snapshotApplied(int index);
}
