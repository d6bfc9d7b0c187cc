package labkit.labs.production;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import labkit.cluster.Expect;
import production.rpc.ProductionRsm.Membership;
import production.rpc.ProductionRsm.Outcome;

/**
 * Checks the results of membership changes against the final configuration. OK means that a change
 * took effect, REFUSED that it did not, and WRONG_LEADER allows either.
 */
final class ChangeHistory {

  private enum Status {
    NON_MEMBER,
    LEARNER,
    VOTER;

    static Status of(int server, Membership membership) {
      if (membership.voters().contains(server)) {
        return VOTER;
      }
      return membership.learners().contains(server) ? LEARNER : NON_MEMBER;
    }

    Status after(Operator.Action action) {
      return switch (action) {
        case ADD_LEARNER -> this == NON_MEMBER ? LEARNER : this;
        case PROMOTE -> this == LEARNER ? VOTER : this;
        case REMOVE -> NON_MEMBER;
        case TRANSFER -> this;
      };
    }
  }

  private record Change(
      int at, Operator.Action action, int target, CompletableFuture<Outcome> result) {

    Outcome outcome() {
      return result.getNow(Outcome.WRONG_LEADER);
    }

    @Override
    public String toString() {
      return "%s on S%d %s"
          .formatted(
              action.describe(target),
              at,
              outcome() == Outcome.WRONG_LEADER
                  ? "had no definite result"
                  : "returned " + outcome());
    }
  }

  private final Membership initial;
  private final List<Change> changes = new ArrayList<>();

  /** The targets of different changes that may have taken effect in either order. */
  private final Set<Integer> unordered = new HashSet<>();

  ChangeHistory(Membership initial) {
    this.initial = initial;
  }

  void add(int at, Operator.Action action, int target, CompletableFuture<Outcome> result) {
    if (changesTo(target).stream()
        .anyMatch(it -> it.action != action && it.outcome() == Outcome.WRONG_LEADER)) {
      unordered.add(target);
    }
    changes.add(new Change(at, action, target, result));
  }

  Optional<String> describeFirstWithoutOk() {
    return changes.stream()
        .filter(change -> change.outcome() != Outcome.OK)
        .findFirst()
        .map(Change::toString);
  }

  boolean isEmpty() {
    return changes.isEmpty();
  }

  private List<Change> changesTo(int server) {
    return changes.stream().filter(change -> change.target == server).toList();
  }

  void check(int server, Membership settled) {
    Set<Status> possible = EnumSet.of(Status.of(server, initial));
    for (Change change : changesTo(server)) {
      List<Status> changed = possible.stream().map(status -> status.after(change.action)).toList();
      if (change.outcome() == Outcome.OK) {
        possible.clear();
      }
      if (change.outcome() != Outcome.REFUSED) {
        possible.addAll(changed);
      }
    }
    Status found = Status.of(server, settled);
    Expect.expect(
        possible.contains(found) || unordered.contains(server),
        "S%d ends up as a %s, although %s",
        server,
        found.name().toLowerCase(Locale.ROOT).replace('_', '-'),
        changesTo(server).stream()
            .map(Change::toString)
            .reduce((a, b) -> a + ", and " + b)
            .orElse("no change named it"));
  }
}
