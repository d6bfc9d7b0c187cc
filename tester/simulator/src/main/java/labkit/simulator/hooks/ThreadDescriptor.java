package labkit.simulator.hooks;

import java.util.OptionalInt;

/** A thread, as a race report sees it. */
public interface ThreadDescriptor {

  /** The thread's name, without its server. */
  String name();

  /** The thread's position in start order, from 1. */
  int number();

  /** The ID of the thread's server, as in S201; empty for one of the test's own threads. */
  OptionalInt server();

  /** The current virtual time, relative to the start of the run. */
  long nanosSinceRunStart();
}
