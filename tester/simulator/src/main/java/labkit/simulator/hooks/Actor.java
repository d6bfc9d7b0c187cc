package labkit.simulator.hooks;

import java.util.OptionalInt;

/** What a race report says of a thread. */
public interface Actor {

  /** What it is called among the threads of its server. */
  String name();

  /** Counted from 1 in the order of the starts. */
  int number();

  /** The server on which it runs; nothing if it runs on behalf of the test. */
  OptionalInt server();

  /** The virtual time since the start of the run. */
  long nanosSinceStart();
}
