package labkit.events;

import java.util.Optional;
import java.util.function.Predicate;

/** What held up a failed run, which an experiment in a rerun may be able to explain. */
public sealed interface OpenQuestion {

  /** The stage at which work has stopped or spends its time, if one is known. */
  Optional<Violation> account();

  /** Selects the threads that could complete that stage. */
  Predicate<ThreadPosition> threads();

  /** Why has work stopped? */
  record Stuck(Optional<Violation> account, Predicate<ThreadPosition> threads)
      implements OpenQuestion {

    public static final Stuck ANYWHERE = new Stuck(Optional.empty(), _ -> true);
  }

  /** Could one of a slow stage's threads have stopped waiting sooner? */
  record Slow(Optional<Violation> account, Predicate<ThreadPosition> threads)
      implements OpenQuestion {}
}
