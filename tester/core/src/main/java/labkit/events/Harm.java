package labkit.events;

/** What a violation can lead to, and what a failure shows. */
public enum Harm {
  /** Servers disagree, or a client gets a wrong answer. Progress may end, too. */
  DATA,
  /**
   * The same, but only if a server crashes before it has saved what it lacks. A violation that has
   * led to this has {@link #DATA_OVER_RESTART}. No failure shows it.
   */
  DATA_IN_CRASH,
  /** The same as {@link #DATA}: a server has started without something that it had not saved. */
  DATA_OVER_RESTART,
  /** There is no leader, no agreement or no answer as long as it lasts. */
  PROGRESS,
  /** Operations take too long. */
  TIME,
  /** Servers send too many messages, or too large ones. */
  MESSAGES,
  /** Servers keep too much, or what others have. */
  SPACE
}
