package labkit.simulator.slicing;

/**
 * A step at which a value leaves the solution.
 *
 * @param name of the RPC, the method that returns or the type that is called
 * @param peer the server at the other end of an RPC
 */
record Output(Kind kind, String name, Step step, int peer) {

  enum Kind {
    REQUEST,
    REPLY,
    /** A call to the kit or to precompiled code. */
    CALL,
    /** A method returns a value to the test. */
    RESULT
  }
}
