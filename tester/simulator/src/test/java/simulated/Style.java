package simulated;

import java.util.concurrent.Callable;

/**
 * A small program that uses threads in one particular way.
 *
 * @param name for example, {@code monitors/timed wait}
 * @param expected what the body must return under any schedule
 */
public record Style(String name, String expected, Callable<Object> body) {

  /** Throws unless the body returns the expected result. */
  public void run() throws Exception {
    String found = String.valueOf(body.call());
    if (!found.equals(expected)) {
      throw new AssertionError(name + ": expected " + expected + ", found " + found);
    }
  }

  @Override
  public String toString() {
    return name;
  }
}
