package labkit.simulator.choices;

import java.util.Set;

/**
 * Selects which of a seed's faults and delays are injected; the other {@link Choices} (the
 * simulator's random decisions) take their defaults, such as no loss. Rerunning a failed seed with
 * fewer injections reveals which ones the failure needs.
 */
@SuppressWarnings("ClassInitializationDeadlock") // the records have no static initializers
public sealed interface AllowedInjections {

  /** The seed's normal run. */
  record All() implements AllowedInjections {}

  record Kinds(Set<ChoiceKind> kinds) implements AllowedInjections {

    public Kinds {
      kinds = Set.copyOf(kinds);
    }
  }

  record Only(Set<Long> ids) implements AllowedInjections {

    public Only {
      ids = Set.copyOf(ids);
    }
  }

  AllowedInjections ALL = new All();
  AllowedInjections NONE = new Kinds(Set.of());

  default boolean allows(long choiceId, ChoiceKind kind) {
    return switch (this) {
      case All _ -> true;

      case Kinds allowed -> allowed.kinds.contains(kind);
      case Only allowed -> allowed.ids.contains(choiceId);
    };
  }
}
