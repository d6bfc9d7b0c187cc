package labkit.checker;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import labkit.checker.KvInput.Put;
import labkit.checker.KvOutput.Found;

/**
 * One key with the exact meaning of ErrMaybe, which makes the general search an oracle for {@link
 * KvChecker}. Such a Put becomes two operations: a retry during the call, and a pending first
 * attempt, which can succeed only if the retry was rejected for being early.
 */
final class RetriedKvModel
    implements Model<RetriedKvModel.State, RetriedKvModel.Attempt, KvOutput> {

  enum Kind {
    ONLY,
    RETRY,
    DELAYED
  }

  record Attempt(Kind kind, KvInput request) {}

  record State(Found key, Set<Put> inFlight) {}

  private final KvModel store = new KvModel();

  static ModelVerdict check(List<Operation<KvInput, KvOutput>> history) {
    List<Operation<Attempt, KvOutput>> attempts = new ArrayList<>();
    for (Operation<KvInput, KvOutput> operation : history) {
      if (operation.input() instanceof Put && KvModel.isMaybe(operation)) {
        attempts.add(attempt(Kind.RETRY, operation));
        attempts.add(attempt(Kind.DELAYED, operation).with(Optional.empty()));
      } else {
        attempts.add(attempt(Kind.ONLY, operation));
      }
    }
    return ModelChecker.check(new RetriedKvModel(), attempts);
  }

  private static Operation<Attempt, KvOutput> attempt(Kind kind, Operation<KvInput, KvOutput> of) {
    Attempt input = new Attempt(kind, of.input());
    return new Operation<>(of.id(), of.client(), input, of.call(), of.callSeconds(), of.returned());
  }

  @Override
  public State initial() {
    return new State(store.initial(), Set.of());
  }

  @Override
  public Step<State, KvOutput> step(State state, Attempt attempt) {
    if (attempt.kind == Kind.DELAYED && !state.inFlight.contains(attempt.request)) {
      return new Step<>(state, new KvOutput.Maybe());
    }
    Step<Found, KvOutput> step = store.step(state.key, attempt.request);
    Set<Put> inFlight = new HashSet<>(state.inFlight);
    if (attempt.kind == Kind.RETRY) {
      inFlight.add((Put) attempt.request);
    }
    inFlight.removeIf(put -> put.version() < step.state().version());
    KvOutput output = attempt.kind == Kind.ONLY ? step.output() : new KvOutput.Maybe();
    return new Step<>(new State(step.state(), inFlight), output);
  }
}
