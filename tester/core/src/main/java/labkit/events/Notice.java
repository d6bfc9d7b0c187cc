package labkit.events;

import org.jspecify.annotations.Nullable;

/**
 * Something to tell the user about a run, which does not make it fail.
 *
 * @param scenario the name of the run's script, if the run is one of an exploration's many
 * @param topic shared by notices that differ only in their place; null if only numbers vary
 */
public record Notice(
    Level level, String text, Subject subject, @Nullable String scenario, @Nullable String topic) {

  /** The topic of a note about a write to one of Raft's fields that breaks a rule of Figure 2. */
  public static final String WRONG_WRITE = "WRONG_WRITE";

  /** Decides which notices are shown first. All of them are printed as notes. */
  public enum Level {
    /** Probably a bug. */
    WARNING,
    /** Possibly harmless, but it may explain a failure. */
    NOTE
  }

  public enum Subject {
    /** Why the run has neither passed nor failed. */
    UNDECIDED,
    /** An invariant violation that did not fail the run. */
    VIOLATION,
    /** Memory that servers or clients share only because they run in one JVM. */
    SHARED_STATE,
    /** Anything else that the solution does. */
    BEHAVIOR,
    /** What the test could not check. */
    COVERAGE
  }

  public Notice(Level level, String text, Subject subject) {
    this(level, text, subject, null, null);
  }

  public Notice(Level level, String text) {
    this(level, text, Subject.BEHAVIOR);
  }

  public static Notice warning(String text) {
    return new Notice(Level.WARNING, text);
  }

  public static Notice note(String text) {
    return new Notice(Level.NOTE, text);
  }

  /** They share a topic, so that a test's undecided runs are counted together. */
  public static Notice undecided(String why) {
    return new Notice(Level.WARNING, why, Subject.UNDECIDED, null, "undecided");
  }

  public boolean isUndecided() {
    return subject == Subject.UNDECIDED;
  }

  public Notice about(Subject newSubject) {
    return new Notice(level, text, newSubject, scenario, topic);
  }

  public Notice in(String script) {
    return new Notice(level, text, subject, script, topic);
  }

  public Notice withTopic(String newTopic) {
    return new Notice(level, text, subject, scenario, newTopic);
  }

  public String line() {
    return "note: " + text;
  }
}
