package labkit.verdict;

import org.jspecify.annotations.Nullable;

/**
 * How much of an {@link Exploration} a task asks for. Other tests ignore it.
 *
 * @param suspect the run to start from; null unless the scope needs one
 */
public record Search(Scope scope, @Nullable Run suspect) {

  public static final Search THOROUGH = new Search(Scope.THOROUGH, null);
  public static final Search UNTIL_FAILURE = new Search(Scope.UNTIL_FAILURE, null);
  public static final Search FIRST_SCENARIOS = new Search(Scope.FIRST_SCENARIOS, null);

  /** One run of an exploration: a scenario, and the point at which a thread stalls. */
  public record Run(int scenario, int stallPoint) {}

  public enum Scope {
    /** Everything, with a summary of several failures. */
    THOROUGH,
    /** Stops at the first failure, which is all that a verdict needs. */
    UNTIL_FAILURE,
    /** The beginning of {@link #UNTIL_FAILURE}, so a failure is the same. A pass is no verdict. */
    FIRST_SCENARIOS,
    /**
     * The suspect, and its scenario's other stalls, since an edit can renumber them. It makes only
     * runs that the whole exploration would make, so a failure is a verdict. A pass is not.
     */
    AROUND_SUSPECT,
    /** Only the suspect, reported like any script. */
    SUSPECT
  }

  /** Whether the whole exploration may still fail if this search does not. */
  public boolean isPartial() {
    return scope != Scope.THOROUGH && scope != Scope.UNTIL_FAILURE;
  }

  public static Search around(Run suspect) {
    return new Search(Scope.AROUND_SUSPECT, suspect);
  }

  public static Search only(Run suspect) {
    return new Search(Scope.SUSPECT, suspect);
  }
}
