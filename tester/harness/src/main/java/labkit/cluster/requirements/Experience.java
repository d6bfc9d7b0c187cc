package labkit.cluster.requirements;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What one server has been through, across restarts, from which its circumstances follow. */
final class Experience {
  /** A test changes a partition one link at a time, so anything shorter is no outage. */
  private static final long MIN_OUTAGE_NANOS = Duration.ofMillis(50).toNanos();

  private static final long SHORT_NANOS = Duration.ofSeconds(2).toNanos();
  private static final long LONG_NANOS = Duration.ofSeconds(10).toNanos();

  /** Lab 3 lets a leader cap an AppendEntries at this many entries. */
  private static final int MAX_CLOSE_ENTRIES = 64;

  private static final long PRESENT = -1;

  final Load load = new Load();

  private @Nullable Circumstance news;
  private int knownTerm;
  private boolean hasHeardSinceRestart = true;
  private int elections;
  private int applied;
  private long awaySinceNanos = PRESENT;
  private boolean isInOutage;
  private long outageNanos;
  private boolean wasFarBehind;
  private boolean hasGotSnapshot;

  void onRestart() {
    news = Circumstance.RESTART;
    hasHeardSinceRestart = false;
  }

  void onElected() {
    elections++;
  }

  void onSnapshot() {
    hasGotSnapshot = true;
  }

  void onSent(int term) {
    knownTerm = Math.max(knownTerm, term);
  }

  /** Returns whether the message's term is news to the server. */
  boolean onReceived(int term, Circumstance kind) {
    boolean isNews = term > knownTerm;
    if (isNews && hasHeardSinceRestart) {
      news = kind;
    }
    knownTerm = Math.max(knownTerm, term);
    hasHeardSinceRestart = true;
    return isNews;
  }

  /** When it crashed or lost its majority, if it is still away. */
  long awaySinceNanos() {
    return awaySinceNanos;
  }

  /** Whether it has just been away for long enough to call that an outage. */
  boolean isOutageDue(long nanos) {
    return !isInOutage && awaySinceNanos != PRESENT && nanos - awaySinceNanos >= MIN_OUTAGE_NANOS;
  }

  void beginOutage() {
    isInOutage = true;
    wasFarBehind = false;
    hasGotSnapshot = false;
  }

  void onApplied(int index) {
    applied = index;
  }

  void update(boolean isAway, int highestApplied, long nanos) {
    if (isInOutage) {
      outageNanos = nanos - awaySinceNanos;
      wasFarBehind |= highestApplied - applied > MAX_CLOSE_ENTRIES;
    }
    if (!isAway) {
      awaySinceNanos = PRESENT;
      isInOutage = false;
    } else if (awaySinceNanos == PRESENT) {
      awaySinceNanos = nanos;
    }
  }

  /** Its news, its latest outage and its tenure. */
  Set<Circumstance> history() {
    Set<Circumstance> found = EnumSet.noneOf(Circumstance.class);
    if (news != null) {
      found.add(news);
    }
    if (outageNanos >= LONG_NANOS) {
      found.add(Circumstance.LONG_OUTAGE);
    } else if (outageNanos > 0 && outageNanos < SHORT_NANOS) {
      found.add(Circumstance.SHORT_OUTAGE);
    }
    if (elections > 1) {
      found.add(Circumstance.REELECTED);
    }
    return found;
  }

  /** Empty if it is close behind. */
  Set<Circumstance> lag() {
    Set<Circumstance> found = EnumSet.noneOf(Circumstance.class);
    if (wasFarBehind) {
      found.add(Circumstance.FAR_BEHIND);
    }
    if (hasGotSnapshot) {
      found.add(Circumstance.SNAPSHOT);
    }
    return found;
  }
}
