package labkit.simulator.slicing;

/**
 * A reason to suspect a line, with a strength between 0 and about 1. A line's odds grow
 * exponentially with the weighted sum of its clues. docs/contributors/mutants.md says how the
 * weights were fitted, and how to judge a change.
 */
enum Clue {
  // ---- From the slice of the wrong event, the exception or the lost wakeup

  /** It threw the exception, or is at either end of a lost wakeup. It is always shown. */
  ORIGIN(3.2),
  IN_SLICE(2.2),
  WROTE_INTO_SLICE(2.6),

  /** It wrote into the slice by dropping data. */
  DISCARDED_DATA(4.5),

  /** It replaced an object that it could have passed on with a new one of the same type. */
  REBUILT_VALUE(3.5),

  // ---- From the slice of the waiting threads and of the last messages and results

  IN_WIDER_SLICE(0.5),

  /** In either slice, it skipped a change. */
  SKIPPED_CHANGE(0.4),

  // ---- From comparing parts of the run

  RAN_NEAR_THE_SYMPTOM(1.6),
  RAN_DURING_HANG(1.0),

  /** It has mostly gone one way since the hang began, and rarely did before. */
  NEW_HABIT(2.0),

  /** It is among the last branches to have gone some way for the first time. */
  NEW_PATH(1.4),

  /** Code that runs all the time has had many chances to fail sooner. */
  RAN_OFTEN(-1.0),

  // ---- From the code alone

  IN_SUSPECTED_LAYER(3.0),
  TESTS(1.2),
  COMPUTES(0.9),
  IN_METHOD_WITH_UNUSED_PARAMETER(2.2),

  // ---- From the words that its identifiers share with the report

  METHOD_MATCHES_FAILURE(1.3),
  LINE_MATCHES_FAILURE(1.6),
  MATCHES_TEST_NAME(2.2);

  final double weight;

  Clue(double weight) {
    this.weight = weight;
  }
}
