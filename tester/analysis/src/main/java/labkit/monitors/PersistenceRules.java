package labkit.monitors;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.events.Counted;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ServerId;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.SavedState;
import labkit.monitors.facts.ServerFacts;

/** What a server must save before it speaks: its term, its vote and its log. */
final class PersistenceRules {

  private PersistenceRules() {}

  /**
   * The current term of a server only grows (Figure 2: "increases monotonically"), even over
   * restarts, since it is persistent. A server that hears of a later term adopts it before it
   * answers (§5.1), unless it disregards a request for its vote because it hears a leader (§6).
   *
   * <p>A refusal may repeat the term of an old request, for a sender that compares the two.
   *
   * <p>Does not catch a term that falls and rises again before any message shows it, unless the
   * server saves it as JSON that begins with it. Ignores replies without a term or with term 0.
   */
  static final class TermsGrow extends Monitor {

    /**
     * A later term that a reply does not show. It may have been written before the server took the
     * term over, if it was begun with the own term; the next one must show it.
     */
    private record Untaken(int term, int starts, long answeredAt) {}

    private final Map<Integer, Untaken> untaken = new HashMap<>();

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      // A candidate has begun a new term, and only a candidate can become leader.
      if (from.isRestarted() && rpc.term <= from.termBeforeStart) {
        forgotten(from, "it sends %s with term %d".formatted(rpc.kind.paperName, rpc.term));
      }
    }

    @Override
    public void event(Event event) {
      switch (event) {
        case Event.Saved save when save.server() >= 0 -> saved(facts.peer(save.server()));
        case Event.Observed(int server, int term, boolean _) when server >= 0 -> {
          ServerFacts known = facts.peer(server);
          if (known.isUp && known.isRestarted() && term < known.termBeforeStart) {
            forgotten(known, "getState() returns term " + term);
          }
        }
        default -> {}
      }
    }

    private void saved(ServerFacts server) {
      int now = server.saved.term();
      int before = server.savedBefore.term();
      boolean isTerm = before == server.termShown; // or it is something else with that name
      if (isTerm && now >= 0 && now < before) {
        wrong(server, ViolationKind.TERM_DECREASED, before, now)
            .because("it persisted the lower term, but terms must never decrease");
      }
    }

    @Override
    public void answered(RaftExchange rpc, ServerFacts by) {
      int term = rpc.replyTerm();
      boolean isRepeated = term == rpc.term && !rpc.isTaken() && !rpc.isGranted();
      if (term <= 0 || (isRepeated && term < rpc.termToldBefore)) {
        return;
      }
      if (by.isRestarted() && term < by.termBeforeStart) {
        forgotten(by, "it replies with term " + term);
      } else if (term < rpc.termToldBefore) {
        wrong(by, ViolationKind.TERM_DECREASED, rpc.termToldBefore, term)
            .because("it replies to S%d's %s with term %d", rpc.from, rpc.kind.paperName, term);
      } else {
        takesLaterTerm(rpc, by);
      }
    }

    private void takesLaterTerm(RaftExchange rpc, ServerFacts by) {
      int term = rpc.replyTerm();
      Untaken open = untaken.get(by.id);
      if (open != null && open.starts == by.starts && term < open.term) {
        if (rpc.deliveredAt > open.answeredAt) {
          wrong(by, ViolationKind.LATER_TERM_IGNORED, open.term)
              .because("it replies to S%d's %s with term %d", rpc.from, rpc.kind.paperName, term);
        }
      } else if (term < rpc.term && (rpc.isLeaders() || rpc.isGranted())) {
        untaken.put(by.id, new Untaken(rpc.term, by.starts, facts.event()));
      }
    }

    private void forgotten(ServerFacts server, String what) {
      wrong(server, ViolationKind.TERM_LOST_IN_RESTART)
          .because("before the restart it was in term %d; now %s", server.termBeforeStart, what)
          .harms(Harm.DATA_OVER_RESTART);
    }
  }

  /**
   * A server saves a new term, vote or entry before it sends a message that depends on it (Figure
   * 2: "Updated on stable storage before responding to RPCs").
   *
   * <p>Only counts saves, so any save in between is enough. {@link SavedTermAndVote} checks their
   * contents.
   */
  static final class SavedFirst extends Monitor {

    private static final long NANOS_UNTIL_SURE = 1_000_000_000;

    /**
     * A server that answered with a term and had saved nothing since it first heard of that term.
     */
    private record Suspect(ServerFacts server, int starts, int term, long nanos) {}

    private record Vote(int candidate, int term, int voter) {}

    /** Votes that were given, also before a restart: the same vote once more changes nothing. */
    private final Set<Vote> given = new HashSet<>();

    private final List<Suspect> suspects = new ArrayList<>();

    @Override
    public void delivered(RaftExchange rpc, ServerFacts to) {
      if (rpc.isAppend() && rpc.entries() > 0) {
        rpc.bringsNew |= to.isLongestKnown && rpc.end() > to.longest;
      }
    }

    /** It does harm only if the server crashes before its next save. */
    private Evidence unsaved(ServerFacts server, ViolationKind kind, Object... values) {
      int saves = server.saves;
      return wrong(server, kind, values)
          .harms(Harm.DATA_IN_CRASH)
          .lastsWhile(() -> server.saves == saves);
    }

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isVote()) {
        return;
      }
      int campaigns = from.campaigns.size() + (from.campaigns.contains(rpc.term) ? 0 : 1);
      if (from.saves - from.savesBeforeStart < campaigns) {
        unsaved(from, ViolationKind.CAMPAIGN_NOT_PERSISTED, rpc.term)
            .because(
                "since it came up, it has started %s and %s",
                Counted.of(campaigns, "election", "elections"),
                from.saves == from.savesBeforeStart
                    ? "never persisted its state"
                    : "persisted its state " + Counted.times(from.saves - from.savesBeforeStart));
      }
    }

    @Override
    public void answered(RaftExchange rpc, ServerFacts by) {
      // A vote may have been saved before a crash, and be given when asked again.
      if (rpc.isGranted()
          && rpc.from != by.id
          && given.add(new Vote(rpc.from, rpc.term, by.id))
          && rpc.firstForVote.savesBefore == by.saves) {
        unsaved(by, ViolationKind.VOTE_NOT_PERSISTED, rpc.term)
            .because(
                "it has persisted nothing since S%d's RequestVote arrived; persist before replying",
                rpc.from);
      }
      if (rpc.isAppend() && rpc.bringsNew && rpc.isTaken() && rpc.savesBefore == by.saves) {
        unsaved(by, ViolationKind.ENTRIES_NOT_PERSISTED)
            .because(
                "it has persisted nothing since S%d's entries through index %d arrived;"
                    + " persist before replying",
                rpc.from, rpc.end());
      }
      answersWithNewTerm(rpc, by);
      judge(by);
    }

    /**
     * Suspects the server, but does not report it yet: it may have saved the term for an election
     * of its own before it heard of the term. Its requests for votes would show that later.
     * Messages that are not the paper's may have told it the term before.
     */
    private void answersWithNewTerm(RaftExchange rpc, ServerFacts by) {
      int term = rpc.replyTerm();
      Integer saves = by.savesWhenHeard.get(term);
      if (!facts.areOtherTermsSent
          && term > by.termShown
          && saves != null
          && saves == by.saves
          && !by.campaigns.contains(term)
          && !by.mayHaveSavedMore
          && suspects.stream().noneMatch(known -> known.server == by && known.term == term)) {
        suspects.add(new Suspect(by, by.starts, term, facts.nanos()));
      }
    }

    private void judge(ServerFacts server) {
      for (Iterator<Suspect> all = suspects.iterator(); all.hasNext(); ) {
        Suspect suspect = all.next();
        if (suspect.server != server) {
          continue;
        }
        boolean isCleared =
            suspect.starts != server.starts || server.campaigns.contains(suspect.term);
        boolean isSure = facts.nanos() - suspect.nanos > NANOS_UNTIL_SURE;
        if (!isCleared && isSure) {
          unsaved(server, ViolationKind.TERM_NOT_PERSISTED, suspect.term)
              .because(
                  "when it replied at %.6f s, it had persisted nothing since learning of that term",
                  suspect.nanos / 1e9);
        }
        if (isCleared || isSure) {
          all.remove();
        }
      }
    }
  }

  /**
   * The term and the vote in a message are those that were saved last (Figure 2). Checked only if
   * the saved state is JSON that begins with them.
   *
   * <p>The meaning of the saved fields is confirmed by a candidate, which must have saved its own
   * term and its vote for itself. Judges nothing before that, and nothing in other formats.
   */
  static final class SavedTermAndVote extends Monitor {

    private boolean isTermKnown;
    private boolean isVoteKnown;

    @Override
    public void sent(RaftExchange rpc, ServerFacts from) {
      if (!rpc.isVote() || from.saved.term() < 0) {
        return;
      }
      isTermKnown |= from.saved.term() == rpc.term;
      isVoteKnown |=
          from.saved.term() == rpc.term
              && from.saved.vote() == from.id
              && ServerId.numberOf(from.id) > 0;
      if (isTermKnown && from.saved.term() < rpc.term) {
        wrong(from, ViolationKind.CAMPAIGN_NOT_PERSISTED, rpc.term)
            .because("the last term it persisted is %d", from.saved.term())
            .harms(Harm.DATA_IN_CRASH)
            .lastsWhile(() -> from.saved.term() < rpc.term);
      }
    }

    @Override
    public void event(Event event) {
      if (event instanceof Event.Saved save && save.server() >= 0) {
        saved(facts.peer(save.server()));
      }
    }

    /** A vote stays saved until the term is over, whatever else is saved meanwhile. */
    private void saved(ServerFacts server) {
      SavedState now = server.saved;
      SavedState before = server.savedBefore;
      if (isVoteKnown
          && before.term() == now.term()
          && before.vote() >= 0
          && now.vote() == SavedState.NOBODY) {
        wrong(server, ViolationKind.PERSISTED_VOTE_ERASED, now.term())
            .because(
                "it had persisted a vote for S%d, and votedFor must not change until the term does",
                before.vote())
            .harms(Harm.DATA_IN_CRASH)
            .lastsWhile(() -> server.saved.term() == now.term() && server.saved.vote() < 0);
      }
    }

    @Override
    public void answered(RaftExchange rpc, ServerFacts by) {
      if (by.saved.term() < 0 || !isTermKnown) {
        return;
      }
      int told = rpc.isGranted() ? Math.max(rpc.term, rpc.replyTerm()) : rpc.replyTerm();
      if (told > by.saved.term()) {
        wrong(by, ViolationKind.TERM_NOT_PERSISTED, told)
            .because("the last term it persisted is %d", by.saved.term())
            .harms(Harm.DATA_IN_CRASH)
            .lastsWhile(() -> by.saved.term() < told);
      } else if (isVoteKnown
          && rpc.isVoteInItsTerm()
          && by.saved.term() == rpc.term
          && by.saved.vote() != SavedState.UNKNOWN_VOTE
          && by.saved.vote() != rpc.from) {
        String saved = by.saved.vote() < 0 ? "no vote" : "a vote for S" + by.saved.vote();
        wrong(by, ViolationKind.VOTE_NOT_PERSISTED, rpc.term)
            .because("it votes for S%d, but its persisted state has %s", rpc.from, saved)
            .harms(Harm.DATA_IN_CRASH)
            .lastsWhile(() -> by.saved.term() == rpc.term && by.saved.vote() != rpc.from);
      }
    }
  }
}
