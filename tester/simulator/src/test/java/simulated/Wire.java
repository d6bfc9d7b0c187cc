package simulated;

import java.util.function.IntSupplier;

/** Stands in for the network, which is not part of a solution. */
public interface Wire {

  /** Runs the handler on another server, and returns a copy of its reply. */
  int call(IntSupplier handler) throws InterruptedException;
}
