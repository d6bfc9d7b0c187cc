package labkit.simulator.fields;

import java.util.List;

/** One branch in a solution's code as it applies to one object's fields, and how it has gone. */
final class Condition {

  static final long NEVER = -1;

  /** The branch's number in {@link CodeSites}. */
  final int site;

  final StackTraceElement place;

  /** What its latest test read, in order; never empty. */
  List<Variable> variables;

  long lastTestNanos = NEVER;

  /** When a test last went the other way than the latest one. */
  long lastOtherwiseNanos = NEVER;

  /** Whether a long-lived thread tests it, as opposed to a handler or one RPC's thread. */
  boolean isInMainLoop;

  private boolean lastOutcome;

  Condition(int site, StackTraceElement place, List<Variable> variables) {
    this.site = site;
    this.place = place;
    this.variables = variables;
  }

  void onTest(boolean outcome, long nanos) {
    if (lastTestNanos != NEVER && outcome != lastOutcome) {
      lastOtherwiseNanos = lastTestNanos;
    }
    lastOutcome = outcome;
    lastTestNanos = nanos;
  }
}
