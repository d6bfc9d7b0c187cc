package labkit.cluster.clients;

import static labkit.cluster.clients.PlannedLosses.Loss.REPLY;
import static labkit.cluster.clients.PlannedLosses.Loss.REQUEST;
import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import labkit.checker.KvInput;
import labkit.cluster.clients.PlannedLosses.Loss;
import labkit.events.Plurals;
import org.apiguardian.api.API;

/**
 * Checks what a clerk (a client stub) returns when messages are lost. A second client finds out
 * whether each Put was really executed, so the checks work whatever messages the clerk and the
 * servers exchange.
 */
@API(status = MAINTAINED)
public final class ClerkTrials {

  private static final String CLERK_VALUE = "mine";
  private static final GetReply NO_KEY = new GetReply("", 0, Err.ErrNoKey);

  private enum KeyState {
    MATCHING_VERSION,
    WRONG_VERSION,
    /** The key is missing, and the Put passes version 1, which fails with ErrNoKey. */
    MISSING,
    /** The key is missing, and the Put passes version 0, which creates it. */
    NEW
  }

  /** What another client does before the clerk retries. */
  private enum Interference {
    NOTHING,
    PUT_OTHER_VALUE,
    PUT_SAME_VALUE
  }

  /** One trial. {@code losses} says what is lost in each successive attempt of the Put. */
  private record Case(KeyState key, Interference interference, List<Loss> losses) {

    static Case of(KeyState key, Loss... losses) {
      return new Case(key, Interference.NOTHING, List.of(losses));
    }
  }

  private static final List<Case> PUT_CASES =
      List.of(
          Case.of(KeyState.MATCHING_VERSION),
          Case.of(KeyState.WRONG_VERSION),
          Case.of(KeyState.MISSING),
          Case.of(KeyState.MATCHING_VERSION, REQUEST),
          Case.of(KeyState.MATCHING_VERSION, REPLY),
          Case.of(KeyState.NEW, REPLY),
          Case.of(KeyState.MATCHING_VERSION, REPLY, REQUEST, REPLY),
          Case.of(KeyState.MATCHING_VERSION, REQUEST, REQUEST, REQUEST, REQUEST, REQUEST),
          Case.of(KeyState.WRONG_VERSION, REPLY),
          Case.of(KeyState.MISSING, REQUEST),
          new Case(KeyState.MATCHING_VERSION, Interference.PUT_OTHER_VALUE, List.of(REQUEST)),
          new Case(KeyState.MATCHING_VERSION, Interference.PUT_OTHER_VALUE, List.of(REPLY)),
          new Case(KeyState.MATCHING_VERSION, Interference.PUT_SAME_VALUE, List.of(REQUEST)),
          new Case(KeyState.NEW, Interference.PUT_SAME_VALUE, List.of(REQUEST)),
          // Retries of earlier Puts must not turn these results into ErrMaybe.
          Case.of(KeyState.WRONG_VERSION),
          Case.of(KeyState.MISSING));

  private static final List<List<Loss>> GET_LOSSES =
      List.of(
          List.of(),
          List.of(REQUEST),
          List.of(REPLY),
          List.of(REQUEST, REPLY, REQUEST, REQUEST, REQUEST));

  private final RecordedStore clerk;
  private final PlannedLosses relay;
  private final RecordedStore otherClerk;
  private final IntSupplier term;
  private int nextKeyNumber;

  /**
   * Sets up the checks for a clerk.
   *
   * @param relay forwards the clerk's requests, and loses the messages that a trial specifies
   * @param otherClerk another client's clerk, whose messages are never lost
   * @param term changes whenever the leader does, which makes the current trial inconclusive
   */
  public ClerkTrials(
      RecordedStore clerk, PlannedLosses relay, RecordedStore otherClerk, IntSupplier term) {
    this.clerk = clerk;
    this.relay = relay;
    this.otherClerk = otherClerk;
    this.term = term;
  }

  /** Checks that each Put returns its true outcome, or ErrMaybe if the clerk cannot know it. */
  public void checkPuts(Runnable afterEachPut) {
    for (Case trial : PUT_CASES) {
      while (!tryPut(trial)) {
        // The leader changed, so repeat the trial.
      }
      afterEachPut.run();
    }
  }

  /** Checks one Put. Returns false if a leader change made the trial inconclusive. */
  private boolean tryPut(Case trial) {
    int termBefore = term.getAsInt();
    KvInput.Put put = prepare(trial.key);
    AtomicBoolean isExecuted = new AtomicBoolean();
    relay.begin(trial.losses, () -> interfere(trial.interference, put, isExecuted));
    Err err = clerk.put(put.key(), put.value(), put.version());
    boolean gotReply = relay.repliesReceived() > 0;
    relay.end();
    // hasRetried() waits for a retry that another thread may still send. Only ErrMaybe needs a
    // retry to justify it, so other results skip that wait.
    boolean hasRetried = err == Err.ErrMaybe ? relay.hasRetried() : relay.requests() > 1;
    int requests = relay.requests();
    if (trial.interference == Interference.NOTHING) {
      isExecuted.set(isExecuted(put));
    }
    Set<Err> allowedResults = allowedResults(trial, isExecuted.get(), hasRetried);
    if (term.getAsInt() != termBefore) {
      return false;
    }
    String shown = RecordedStore.shown(put);
    clerk.expectOfLastCall(
        gotReply, "%s returned %s before the clerk had received a reply", shown, err);
    clerk.expectOfLastCall(
        allowedResults.contains(err),
        "%s %s; %s; the clerk returned %s, expected %s",
        shown,
        isExecuted.get() ? "was executed" : "was not executed",
        describeLosses(trial.losses, requests),
        err,
        allowedResults.stream().map(Err::name).collect(Collectors.joining(" or ")));
    return true;
  }

  /**
   * Sets up a new key, and returns the Put to try on it. A Get lets the clerk find the leader, and
   * confirms that Gets work, which the check depends on.
   */
  private KvInput.Put prepare(KeyState state) {
    String key = "k" + nextKeyNumber++;
    boolean exists = state == KeyState.MATCHING_VERSION || state == KeyState.WRONG_VERSION;
    long version = exists ? otherClerk.putAtLeastOnce(key, "old", 0) : 0;
    boolean versionMatches = state == KeyState.MATCHING_VERSION || state == KeyState.NEW;
    checkGet(key, exists ? new GetReply("old", version, Err.OK) : NO_KEY, List.of());
    return new KvInput.Put(key, CLERK_VALUE, versionMatches ? version : version + 1);
  }

  private void interfere(Interference what, KvInput.Put put, AtomicBoolean isExecuted) {
    if (what != Interference.NOTHING) {
      isExecuted.set(isExecuted(put));
      long version = isExecuted.get() ? put.version() + 1 : put.version();
      otherClerk.put(
          put.key(), what == Interference.PUT_SAME_VALUE ? CLERK_VALUE : "other", version);
    }
  }

  private boolean isExecuted(KvInput.Put put) {
    GetReply found = otherClerk.get(put.key());
    return found.version() == put.version() + 1 && found.value().equals(CLERK_VALUE);
  }

  /** The true outcome is always allowed, and so is ErrMaybe if a retry may have hidden it. */
  private Set<Err> allowedResults(Case trial, boolean isExecuted, boolean hasRetried) {
    if (isExecuted) {
      return hasRetried && relay.mayHaveMissedReply()
          ? EnumSet.of(Err.OK, Err.ErrMaybe)
          : EnumSet.of(Err.OK);
    }
    Err actualError = trial.key == KeyState.MISSING ? Err.ErrNoKey : Err.ErrVersion;
    return hasRetried ? EnumSet.of(actualError, Err.ErrMaybe) : EnumSet.of(actualError);
  }

  private static String describeLosses(List<Loss> losses, int requests) {
    if (losses.isEmpty()) {
      return "no messages were lost, and the clerk sent "
          + Plurals.of(requests, "request", "requests");
    }
    return "the network lost "
        + IntStream.rangeClosed(1, losses.size())
            .mapToObj(i -> (losses.get(i - 1) == REPLY ? "the reply to request " : "request ") + i)
            .collect(Collectors.joining(", "));
  }

  /** Checks that Gets return the stored value, and only after a server has replied. */
  public void checkGets() {
    String key = "k" + nextKeyNumber++;
    GET_LOSSES.forEach(lost -> checkGet(key, NO_KEY, lost));
    GetReply present = new GetReply("found", otherClerk.putAtLeastOnce(key, "found", 0), Err.OK);
    GET_LOSSES.forEach(lost -> checkGet(key, present, lost));
  }

  private void checkGet(String key, GetReply expected, List<Loss> lost) {
    relay.begin(lost, () -> {});
    GetReply reply = clerk.get(key);
    relay.end();
    clerk.expectOfLastCall(
        relay.repliesReceived() > 0,
        "Get(\"%s\"): the clerk returned %s before any server had replied",
        key,
        RecordedStore.shown(reply));
    clerk.expectOfLastCall(
        reply.err() == expected.err() && (reply.err() != Err.OK || reply.equals(expected)),
        "Get(\"%s\"): %s; the clerk returned %s, expected %s",
        key,
        describeLosses(lost, relay.requests()),
        RecordedStore.shown(reply),
        RecordedStore.shown(expected));
  }
}
