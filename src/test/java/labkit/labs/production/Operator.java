package labkit.labs.production;

import static labkit.cluster.Expect.expect;
import static labkit.labs.production.ProductionCluster.RECOVERY;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Predicate;
import labkit.cluster.Cluster;
import labkit.cluster.RetryingClerk;
import labkit.cluster.raft.Guarantees;
import labkit.labs.production.StoreServer.Nothing;
import labkit.labs.production.StoreServer.Result;
import labkit.labs.production.StoreServer.Target;
import labrpc.ClientEnd;
import production.rpc.ProductionRsm;
import production.rpc.ProductionRsm.Membership;
import production.rpc.ProductionRsm.Outcome;

/** Does what a cluster's administrator would: moves leadership, and adds and removes servers. */
public final class Operator {

  /** The methods of {@link ProductionRsm} that take a server. */
  public enum Action {
    TRANSFER("transferLeadership"),
    ADD_LEARNER("addLearner"),
    PROMOTE("promote"),
    REMOVE("remove");

    private final String method;

    Action(String method) {
      this.method = method;
    }

    String describe(int server) {
      return method + "(" + server + ")";
    }
  }

  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private final Cluster cluster;
  private final List<ClientEnd> ends;

  Operator(Cluster cluster) {
    this.cluster = cluster;
    ends = cluster.makeClerkEnds().ends();
  }

  /** Makes one call on server {@code at}, in the background. A transfer's false becomes REFUSED. */
  public CompletableFuture<Outcome> start(int at, Action action, int server) {
    cluster.run().step("%s is called on S%d".formatted(action.describe(server), at));
    reportRequest(action, server);
    return cluster
        .run()
        .fork(
            "operator",
            () ->
                ends.get(at)
                    .call("Store." + action.method, new Target(server), Result.class)
                    .map(result -> reportOutcome(action, server, result.outcome()))
                    .orElse(Outcome.WRONG_LEADER));
  }

  private void reportRequest(Action action, int server) {
    if (action == Action.REMOVE) {
      Guarantees.of(cluster.servers()).ifPresent(it -> it.onRemovalRequested(server));
    }
  }

  private Outcome reportOutcome(Action action, int server, Outcome outcome) {
    if (outcome == Outcome.OK && action == Action.REMOVE) {
      Guarantees.of(cluster.servers()).ifPresent(it -> it.onRemoved(server));
    } else if (outcome == Outcome.OK && action == Action.PROMOTE) {
      Guarantees.of(cluster.servers()).ifPresent(it -> it.onPromoted(server));
    }
    return outcome;
  }

  /** Makes one call, and checks its result. {@code why} completes "because ...". */
  public void expectOutcome(int at, Action action, int server, Outcome expected, String why)
      throws InterruptedException {
    String call = "%s on S%d".formatted(action.describe(server), at);
    CompletableFuture<Outcome> result = start(at, action, server);
    cluster.await(RECOVERY, result::isDone, call + " did not return");
    Function<Outcome, Object> shown =
        outcome -> action == Action.TRANSFER ? outcome == Outcome.OK : outcome;
    expect(
        result.join() == expected,
        "%s returned %s; expected %s, because %s",
        call,
        shown.apply(result.join()),
        shown.apply(expected),
        why);
  }

  /** Retries a membership change on these servers until it is committed. */
  public void commit(Action action, int server, List<Integer> asked) throws InterruptedException {
    cluster.run().step(action.describe(server) + " is retried until it succeeds");
    RetryingClerk clerk = new RetryingClerk(asked.stream().map(ends::get).toList());
    reportRequest(action, server);
    Predicate<Result> isOk =
        result -> reportOutcome(action, server, result.outcome()) == Outcome.OK;
    Future<?> done =
        cluster
            .run()
            .fork(
                "operator",
                () -> clerk.call("Store." + action.method, new Target(server), Result.class, isOk));
    cluster.await(
        RECOVERY, done::isDone, action.describe(server) + " did not return OK on any server");
  }

  Membership membership(int at) {
    return ends.get(at).call("Store.membership", new Nothing(), Membership.class).orElseThrow();
  }

  /** Waits for a running server to report this membership, and returns what it last reported. */
  public Membership awaitMembership(int at, Membership wanted, Duration limit)
      throws InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    while (true) {
      Membership found = membership(at);
      if (found.equals(wanted) || System.nanoTime() - deadline >= 0) {
        return found;
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  /** Fails unless a server comes to report this membership. {@code problem} follows its name. */
  public void expectMembership(int at, Membership expected, String problem)
      throws InterruptedException {
    Membership found = awaitMembership(at, expected, RECOVERY);
    expect(
        found.equals(expected), "S%d %s\nexpected %s\nfound    %s", at, problem, expected, found);
  }

  /** Makes a server's state machine take 100 ms for each Put. */
  public void slowDown(int server) {
    cluster.run().step("S%d's state machine becomes slow".formatted(server));
    Nothing _ = ends.get(server).call("Store.slowDown", new Nothing(), Nothing.class).orElseThrow();
  }

  /** Calls kill() but leaves the server on the network, so that its pending calls can return. */
  public void kill(int server) {
    cluster.run().step("kill() is called on S" + server);
    Guarantees.of(cluster.servers()).ifPresent(it -> it.onKill(server));
    Nothing _ = ends.get(server).call("Store.kill", new Nothing(), Nothing.class).orElseThrow();
  }
}
