package labkit.simulator;

/** What is recorded of the adverse choices of a run. */
public enum ChoiceRecorder {
  NONE,
  /** Each choice without names and places, which are expensive. */
  IDENTITIES,
  /** Each choice, with thread, place and message. */
  WORDS
}
