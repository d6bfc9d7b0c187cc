package labkit.simulator.slicing;

/**
 * A reason to suspect a line, with a strength between 0 and about 1. A line's odds grow
 * exponentially with the weighted sum of its clues. docs/contributors/mutants.md says how the
 * weights were fitted, and how to judge a change.
 */
enum Clue {
  // ---- From the slice of the wrong event, the exception or the lost wakeup

  /** It threw the exception, or is at either end of a lost wakeup. It is always shown. */
  ORIGIN(3.8),
  IN_SLICE(1.8),
  WROTE_INTO_SLICE(2.4),

  /** It wrote into the slice by dropping data. */
  DISCARDED_DATA(4.7),

  /** It wrote into the slice over a value that another method had set, and nothing had read. */
  OVERWROTE_UNREAD_VALUE(4.7),

  /** It replaced an object that it could have passed on with a new one of the same type. */
  REBUILT_VALUE(4.2),

  // ---- From the slice of the waiting threads and of the last messages and results

  IN_WIDER_SLICE(0.3),

  /** In either slice, it skipped a change. */
  SKIPPED_CHANGE(0.3),

  // ---- From comparing parts of the run

  RAN_NEAR_THE_SYMPTOM(1.6),
  RAN_DURING_HANG(1.6),

  /** It has mostly gone one way since the hang began, and rarely did before. */
  NEW_HABIT(2.4),

  /** Because of such a habit, it keeps assigning the value that a variable already has. */
  FUTILE_WRITE(7.0),

  /** It is among the last branches to have gone some way for the first time. */
  NEW_PATH(1.2),

  /** Code that runs all the time has had many chances to fail sooner. */
  RAN_OFTEN(-1.3),

  // ---- From the code alone

  IN_SUSPECTED_LAYER(3.5),
  TESTS(1.5),
  COMPUTES(1.1),
  IN_METHOD_WITH_UNUSED_PARAMETER(2.6),

  // ---- From the words that its identifiers share with the report

  METHOD_MATCHES_FAILURE(1.3),
  LINE_MATCHES_FAILURE(0.5),
  MATCHES_TEST_NAME(2.9);

  final double weight;

  Clue(double weight) {
    this.weight = weight;
  }
}
