package labkit;

/** The place for the breakpoint that {@code STOP=} triggers; see docs/students/debugging.md. */
public final class Debugger {

  private Debugger() {}

  /** Called directly by the solution's code, so stepping out of this method leads to its line. */
  public static void stop() {}
}
