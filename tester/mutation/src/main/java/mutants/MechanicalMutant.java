package mutants;

/**
 * One small change that {@link Mutator} has made. Its name contains no line number, so edits to
 * other code do not affect it.
 *
 * @param id its number for {@link labkit.mutation.MutantSwitch}
 * @param method such as {@code raft.Leader.send}. A constructor is called {@code new}.
 * @param change such as {@code remove persist()}. Repeats within a method end in #2, #3 and so on.
 */
record MechanicalMutant(int id, String method, String change) {

  /** Whether it is in this package, class or method. */
  boolean isIn(String scope) {
    return (method + ".").startsWith(scope + ".");
  }

  String name() {
    return method + ": " + change;
  }
}
