package labkit.simulator;

import java.util.Set;

/**
 * Which choices of a run may be adverse; all others take their usual value. A choice's value
 * depends only on the seed and the choice's identity, so the remaining adverse choices keep theirs.
 */
@SuppressWarnings("ClassInitializationDeadlock") // the records have nothing to initialize
public sealed interface AllowedChoices {

  /** All choices: the normal run of the seed. */
  record All() implements AllowedChoices {}

  /** No choice: the usual run. */
  record None() implements AllowedChoices {}

  /** The choices of some kinds. */
  record Kinds(Set<ChoiceKind> kinds) implements AllowedChoices {

    public Kinds {
      kinds = Set.copyOf(kinds);
    }
  }

  /** The choices with these identities. */
  record Only(Set<Long> ids) implements AllowedChoices {

    public Only {
      ids = Set.copyOf(ids);
    }
  }

  /** The first choices of the run: later ones are not adverse. */
  record Prefix(long count) implements AllowedChoices {}

  AllowedChoices ALL = new All();
  AllowedChoices NONE = new None();

  /**
   * Whether a choice may be adverse.
   *
   * @param number its index among the choices of the run that were drawn adverse
   */
  default boolean allows(long number, long id, ChoiceKind kind) {
    return switch (this) {
      case All _ -> true;
      case None _ -> false;
      case Kinds some -> some.kinds.contains(kind);
      case Only some -> some.ids.contains(id);
      case Prefix first -> number < first.count;
    };
  }
}
