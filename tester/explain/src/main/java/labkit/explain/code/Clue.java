package labkit.explain.code;

/**
 * A reason to prefer one of the lines that are connected to the subject. It has a strength between
 * 0 and 1. A line's odds grow exponentially with the weighted sum of its clues.
 * docs/contributors/mutants.md says where the weights came from, and how to judge a change.
 */
enum Clue {
  // ---- From the dependencies that connect it to the subject

  IN_SLICE(0.5),

  /** A waiting thread, or a message that is sent during a hang, depends on it. */
  IN_SLICE_OF_HANG(0.8),

  /** It is close to the symptom and has rarely run, so it has had few chances to fail sooner. */
  RARE_IN_SLICE(1.1),

  WROTE_INTO_SLICE(0.9),

  /** It wrote into the slice by dropping data. */
  DISCARDED_DATA(3.4),

  /** It wrote into the slice over a value that another method had set, and nothing had read. */
  OVERWROTE_UNREAD_VALUE(7.3),

  // ---- From when it ran

  RAN_NEAR_THE_SYMPTOM(1.2),
  RAN_DURING_HANG(0.6),

  /** Much other code had run before it first did. */
  FIRST_RAN_LATE(1.3),

  /** Hardly any code has run for the first time since it did. */
  FIRST_RAN_LAST(1.7),

  // ---- From the code alone

  IN_SUSPECTED_LAYER(2.6),
  TESTS(1.1),
  COMPARES_ORDER(0.4),
  COMPUTES(1.3),

  // ---- From the words that its identifiers share with the report

  METHOD_MATCHES_FAILURE(1.0),
  BODY_MATCHES_FAILURE(1.6),
  MATCHES_TEST_NAME(1.7);

  final double weight;

  Clue(double weight) {
    this.weight = weight;
  }
}
