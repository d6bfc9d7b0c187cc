package labkit.processes;

import labkit.RemoteThrowable;

/** What a node reports to the test; the object 0 there. */
public interface Reports {

  /** The node can be used from now on. */
  void ready();

  /** An exception has ended a thread of the code under test. */
  void died(String thread, RemoteThrowable thrown);

  /** The code under test has called System.exit or the like; {@code stack} says where. */
  void exits(String call, RemoteThrowable stack);

  /** The code under test starts a process. The node waits until the test knows it. */
  boolean startsProcess();

  /** The same as in {@link trace.Probe}, as are the others below. */
  void logged(String topic, String text);

  void annotated(String text);

  void applied(int index, String command);

  void snapshotApplied(int index);
}
