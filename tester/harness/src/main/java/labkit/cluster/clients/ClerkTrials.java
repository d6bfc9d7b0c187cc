package labkit.cluster.clients;

import static labkit.cluster.Expect.expect;
import static labkit.cluster.clients.PlannedLosses.Loss.REPLY;
import static labkit.cluster.clients.PlannedLosses.Loss.REQUEST;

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
import labkit.events.Counted;

/**
 * Checks what a clerk returns when messages are lost. A second client finds out whether each Put
 * was really executed, so the checks work whatever messages the clerk and the servers exchange.
 */
public final class ClerkTrials {

  private static final String MINE = "mine";

  /** What the key of a Put is like. */
  private enum Key {
    HAS_THE_VERSION,
    HAS_ANOTHER_VERSION,
    IS_MISSING,
    /** The Put names version 0. */
    IS_TO_BE_CREATED
  }

  /** What another client does before the clerk asks again. */
  private enum Other {
    NOTHING,
    PUT,
    /** It puts the same value. */
    SAME_PUT
  }

  private record Case(Key key, Other other, List<Loss> losses) {

    static Case of(Key key, Loss... losses) {
      return new Case(key, Other.NOTHING, List.of(losses));
    }
  }

  private static final List<Case> PUTS =
      List.of(
          Case.of(Key.HAS_THE_VERSION),
          Case.of(Key.HAS_ANOTHER_VERSION),
          Case.of(Key.IS_MISSING),
          Case.of(Key.HAS_THE_VERSION, REQUEST),
          Case.of(Key.HAS_THE_VERSION, REPLY),
          Case.of(Key.IS_TO_BE_CREATED, REPLY),
          Case.of(Key.HAS_THE_VERSION, REPLY, REQUEST, REPLY),
          Case.of(Key.HAS_THE_VERSION, REQUEST, REQUEST, REQUEST, REQUEST, REQUEST),
          Case.of(Key.HAS_ANOTHER_VERSION, REPLY),
          Case.of(Key.IS_MISSING, REQUEST),
          new Case(Key.HAS_THE_VERSION, Other.PUT, List.of(REQUEST)),
          new Case(Key.HAS_THE_VERSION, Other.PUT, List.of(REPLY)),
          new Case(Key.HAS_THE_VERSION, Other.SAME_PUT, List.of(REQUEST)),
          new Case(Key.IS_TO_BE_CREATED, Other.SAME_PUT, List.of(REQUEST)),
          // The doubts of earlier Puts are none about this one.
          Case.of(Key.HAS_ANOTHER_VERSION),
          Case.of(Key.IS_MISSING));

  private static final List<List<Loss>> LOSSES_OF_GETS =
      List.of(
          List.of(),
          List.of(REQUEST),
          List.of(REPLY),
          List.of(REQUEST, REPLY, REQUEST, REQUEST, REQUEST));

  private final RecordedStore clerk;
  private final PlannedLosses losses;
  private final RecordedStore other;
  private final IntSupplier term;
  private int keys;

  /**
   * Sets up the checks for a clerk.
   *
   * @param losses the relay for the clerk's requests
   * @param other another client's clerk, whose messages are never lost
   * @param term changes whenever the leader does, which makes the current trial inconclusive
   */
  public ClerkTrials(
      RecordedStore clerk, PlannedLosses losses, RecordedStore other, IntSupplier term) {
    this.clerk = clerk;
    this.losses = losses;
    this.other = other;
    this.term = term;
  }

  /**
   * Checks that each Put returns its true outcome, or ErrMaybe if the clerk cannot know it.
   *
   * @param afterEach runs after each Put
   */
  public void checkPuts(Runnable afterEach) {
    for (Case each : PUTS) {
      while (!isPutRight(each)) {
        // Another server has become the leader.
      }
      afterEach.run();
    }
  }

  /** Returns false if it proves nothing. */
  private boolean isPutRight(Case each) {
    int before = term.getAsInt();
    KvInput.Put put = prepare(each.key);
    AtomicBoolean isExecuted = new AtomicBoolean();
    losses.begin(each.losses, () -> interfere(each.other, put, isExecuted));
    Err err = clerk.put(put.key(), put.value(), put.version());
    boolean isAnswered = losses.replies() > 0;
    losses.end();
    boolean hasRetried = err == Err.ErrMaybe ? losses.hasRetried() : losses.requests() > 1;
    int requests = losses.requests();
    if (each.other == Other.NOTHING) {
      isExecuted.set(isExecuted(put));
    }
    Set<Err> right = right(each, isExecuted.get(), hasRetried);
    if (term.getAsInt() != before) {
      return false;
    }
    String shown = RecordedStore.shown(put);
    expect(isAnswered, "%s returned %s before the clerk had received a reply", shown, err);
    expect(
        right.contains(err),
        "%s %s; %s; the clerk returned %s, expected %s",
        shown,
        isExecuted.get() ? "was executed" : "was not executed",
        shown(each.losses, requests),
        err,
        right.stream().map(Err::name).collect(Collectors.joining(" or ")));
    return true;
  }

  /**
   * Makes the key of a Put, and lets the clerk find the leader. Nothing can be said about Puts if a
   * Get does not find what is there.
   */
  private KvInput.Put prepare(Key what) {
    String key = "k" + keys++;
    boolean exists = what == Key.HAS_THE_VERSION || what == Key.HAS_ANOTHER_VERSION;
    long version = exists ? other.putAtLeastOnce(key, "old", 0) : 0;
    boolean fits = what == Key.HAS_THE_VERSION || what == Key.IS_TO_BE_CREATED;
    checkGet(
        key,
        exists ? new GetReply("old", version, Err.OK) : new GetReply("", 0, Err.ErrNoKey),
        List.of());
    return new KvInput.Put(key, MINE, fits ? version : version + 1);
  }

  private void interfere(Other what, KvInput.Put put, AtomicBoolean isExecuted) {
    if (what != Other.NOTHING) {
      isExecuted.set(isExecuted(put));
      long version = isExecuted.get() ? put.version() + 1 : put.version();
      other.put(put.key(), what == Other.SAME_PUT ? MINE : "other", version);
    }
  }

  private boolean isExecuted(KvInput.Put put) {
    GetReply found = other.get(put.key());
    return found.version() == put.version() + 1 && found.value().equals(MINE);
  }

  /** The clerk may always return the truth, and ErrMaybe if a retry can have been rejected. */
  private Set<Err> right(Case each, boolean isExecuted, boolean hasRetried) {
    if (isExecuted) {
      return hasRetried && losses.isReplyMissed()
          ? EnumSet.of(Err.OK, Err.ErrMaybe)
          : EnumSet.of(Err.OK);
    }
    Err truth = each.key == Key.IS_MISSING ? Err.ErrNoKey : Err.ErrVersion;
    return hasRetried ? EnumSet.of(truth, Err.ErrMaybe) : EnumSet.of(truth);
  }

  private static String shown(List<Loss> losses, int requests) {
    if (losses.isEmpty()) {
      return "no messages were lost, and the clerk sent "
          + Counted.of(requests, "request", "requests");
    }
    return "the network lost "
        + IntStream.rangeClosed(1, losses.size())
            .mapToObj(i -> (losses.get(i - 1) == REPLY ? "the reply to request " : "request ") + i)
            .collect(Collectors.joining(", "));
  }

  /** Checks that Gets return the stored value, and only after a server has replied. */
  public void checkGets() {
    String key = "k" + keys++;
    GetReply missing = new GetReply("", 0, Err.ErrNoKey);
    LOSSES_OF_GETS.forEach(lost -> checkGet(key, missing, lost));
    GetReply there = new GetReply("found", other.putAtLeastOnce(key, "found", 0), Err.OK);
    LOSSES_OF_GETS.forEach(lost -> checkGet(key, there, lost));
  }

  private void checkGet(String key, GetReply expected, List<Loss> lost) {
    losses.begin(lost, () -> {});
    GetReply reply = clerk.get(key);
    losses.end();
    expect(
        losses.replies() > 0,
        "Get(\"%s\"): the clerk returned %s before any server had replied",
        key,
        RecordedStore.shown(reply));
    expect(
        reply.err() == expected.err() && (reply.err() != Err.OK || reply.equals(expected)),
        "Get(\"%s\"): %s; the clerk returned %s, expected %s",
        key,
        shown(lost, losses.requests()),
        RecordedStore.shown(reply),
        RecordedStore.shown(expected));
  }
}
