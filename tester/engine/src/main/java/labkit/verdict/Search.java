package labkit.verdict;

import java.util.List;

/**
 * How much of an {@link Exploration} a task asks for. Other tests ignore it.
 *
 * @param runs the suspect, or the runs to help with; empty for the other scopes
 */
public record Search(Scope scope, List<Run> runs) {

  public static final Search THOROUGH = new Search(Scope.THOROUGH, List.of());
  public static final Search UNTIL_FAILURE = new Search(Scope.UNTIL_FAILURE, List.of());
  public static final Search FIRST_SCENARIOS = new Search(Scope.FIRST_SCENARIOS, List.of());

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
    SUSPECT,
    /** Some runs for another worker's {@link #UNTIL_FAILURE}. Its result means nothing. */
    HELP
  }

  /** Whether the whole exploration may still fail if this search does not. */
  public boolean isPartial() {
    return scope != Scope.THOROUGH && scope != Scope.UNTIL_FAILURE;
  }

  public static Search around(Run suspect) {
    return new Search(Scope.AROUND_SUSPECT, List.of(suspect));
  }

  public static Search only(Run suspect) {
    return new Search(Scope.SUSPECT, List.of(suspect));
  }

  public static Search helping(List<Run> runs) {
    return new Search(Scope.HELP, runs);
  }
}
