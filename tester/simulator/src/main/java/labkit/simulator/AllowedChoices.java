package labkit.simulator;

import java.util.Set;

/**
 * Selects which {@link Choices} may take their seeded (<em>adverse</em>) value, such as a lost
 * message; the rest take their defaults. Minimization uses this to find the faults that a failure
 * needs. Disallowing one choice does not change the values of the others.
 */
@SuppressWarnings("ClassInitializationDeadlock") // the records have no static initializers
public sealed interface AllowedChoices {

  /** The seed's normal run. */
  record All() implements AllowedChoices {}

  /** A run in which every choice takes its default. */
  record None() implements AllowedChoices {}

  record Kinds(Set<ChoiceKind> kinds) implements AllowedChoices {

    public Kinds {
      kinds = Set.copyOf(kinds);
    }
  }

  record Only(Set<Long> ids) implements AllowedChoices {

    public Only {
      ids = Set.copyOf(ids);
    }
  }

  /** Only the first {@code count} adverse choices of the run. */
  record Prefix(long count) implements AllowedChoices {}

  AllowedChoices ALL = new All();
  AllowedChoices NONE = new None();

  /** Whether a choice may be adverse. {@code drawIndex} is the number of earlier adverse draws. */
  default boolean allows(long drawIndex, long id, ChoiceKind kind) {
    return switch (this) {
      case All _ -> true;
      case None _ -> false;
      case Kinds allowed -> allowed.kinds.contains(kind);
      case Only allowed -> allowed.ids.contains(id);
      case Prefix prefix -> drawIndex < prefix.count;
    };
  }
}
