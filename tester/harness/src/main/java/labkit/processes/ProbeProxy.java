package labkit.processes;

import java.util.Set;
import labkit.monitors.facts.CommandReader;
import trace.Probe;

/** Reports what the code under test logs, and what it applies, to the test. */
final class ProbeProxy extends Probe {

  private static final String ALL = "all";
  private static final int LONGEST_TEXT = 10_000;

  private final Reports test;
  private final Set<String> topics;
  private final boolean reportsApplied;

  /** Guarded by this. */
  private final CommandReader commands = new CommandReader();

  ProbeProxy(Reports test, Set<String> topics, boolean reportsApplied) {
    this.test = test;
    this.topics = topics;
    this.reportsApplied = reportsApplied;
  }

  @Override
  public boolean wants(String topic) {
    return topics.contains(ALL) || topics.contains(topic);
  }

  @Override
  public void logged(String topic, String text) {
    test.logged(shortened(topic), shortened(text));
  }

  @Override
  public boolean takesAnnotations() {
    return true;
  }

  @Override
  public void annotated(String text) {
    test.annotated(shortened(text));
  }

  @Override
  public void applied(int index, Object command) {
    if (reportsApplied) {
      test.applied(index, textOf(command));
    }
  }

  @Override
  public void snapshotApplied(int index) {
    if (reportsApplied) {
      test.snapshotApplied(index);
    }
  }

  /**
   * The text by which the test compares what servers apply. The student's toString(), which may do
   * anything, is only asked if there is no other one.
   */
  private synchronized String textOf(Object command) {
    try {
      return shortened(commands.text(command).orElseGet(() -> String.valueOf(command)));
    } catch (RuntimeException e) {
      return "a " + command.getClass().getSimpleName() + " whose toString() throws " + e;
    }
  }

  private static String shortened(String text) {
    return text.length() <= LONGEST_TEXT ? text : text.substring(0, LONGEST_TEXT);
  }
}
