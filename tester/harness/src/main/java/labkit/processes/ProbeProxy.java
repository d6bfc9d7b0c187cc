package labkit.processes;

import java.util.Set;
import labkit.monitors.facts.CommandReader;
import trace.Probe;

/** Forwards a {@link Node}'s log lines and applied commands to the test. */
final class ProbeProxy extends Probe {

  private static final String ALL_TOPICS = "all";
  private static final int MAX_TEXT_LENGTH = 10_000;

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
    return topics.contains(ALL_TOPICS) || topics.contains(topic);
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
   * Formats a command for comparison across servers. The student's toString() could do anything, so
   * it is only a fallback.
   */
  private synchronized String textOf(Object command) {
    try {
      return shortened(commands.text(command).orElseGet(() -> String.valueOf(command)));
    } catch (RuntimeException e) {
      return "a " + command.getClass().getSimpleName() + " whose toString() throws " + e;
    }
  }

  private static String shortened(String text) {
    return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH);
  }
}
