package labkit.monitors;

import java.util.Optional;
import java.util.stream.IntStream;
import labkit.events.RecordedEvent;
import labkit.events.ViolationKind;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.RaftExchange;
import labkit.monitors.facts.ServerFacts;
import org.jspecify.annotations.Nullable;

/**
 * Traces a server's log entry back to the step that mishandled it: the request that delivered it,
 * the request, snapshot or restart that changed it, or the request that committed it.
 *
 * <p>One bug can violate many invariants. Monitors consult the trace once they have found a
 * violation, so that they all name the same cause. A trace is not in itself evidence of a bug.
 */
record EntryTrace(ServerFacts server, int index) {

  /**
   * A step that may have removed the entry.
   *
   * @param lastKeptIndex where the step would have cut off the log
   * @param circumstance completes the phrase "lost the entry"
   * @param step null if the kind's headline says only that the entry is gone by now
   */
  record Removal(
      ViolationKind kind,
      int lastKeptIndex,
      int lastKeptTerm,
      String circumstance,
      @Nullable RecordedEvent step) {}

  // ---- How the entry arrived

  /** Blames the AppendEntries that delivered the entry, if it left no mark on the server's disk. */
  Optional<Evidence> blameDelivery() {
    return server
        .log
        .unstoredDeliveryOf(index)
        // After a restart, the entry may have been in the log and merely not persisted.
        .filter(rpc -> rpc.startsInsideSnapshot() || server.hasStayedUpSinceDelivery(rpc))
        .map(this::blameDelivery);
  }

  Evidence blameDelivery(RaftExchange rpc) {
    return notStored(
        rpc,
        rpc.startsInsideSnapshot() ? "that starts inside its snapshot" : "that extends its log");
  }

  /** Blames a recent AppendEntries that delivered the entry and had to replace others. */
  private Optional<Evidence> blameConflictingDelivery() {
    return server.recentAppends().stream()
        .filter(rpc -> rpc.isAccepted() && index <= rpc.lastCoveredIndex())
        .filter(rpc -> !server.log.hadEntryBefore(index, rpc.deliveryEventNumber()))
        .filter(rpc ->
            IntStream.rangeClosed(rpc.prevLogIndex + 1, index)
                .anyMatch(server.log::holdsReplacementAt))
        .findFirst()
        .map(rpc -> notStored(rpc, "that conflicts with its log"));
  }

  private Evidence notStored(RaftExchange rpc, String which) {
    return Evidence.of(ViolationKind.ACKNOWLEDGED_WITHOUT_STORING, server, which, index)
        .blaming(rpc.delivery())
        .involving(server.id);
  }

  // ---- What changed it

  /** Explains why the server no longer has the entry, which it acknowledged. */
  Evidence blameLoss() {
    Optional<Removal> removal =
        removalByRejection()
            .or(this::removalBySnapshot)
            .or(this::removalByTruncation)
            .or(this::removalByRestart)
            .or(this::removalByShortAppend)
            .or(this::removalByOwnSnapshot);
    Optional<Evidence> cause =
        blameDelivery().or(() -> removal.map(this::blame)).or(this::blameConflictingDelivery);
    return cause.isPresent()
        ? cause.get().inferred().involving(server.id)
        : Evidence.of(ViolationKind.ENTRY_LOST, server, index).involving(server.id);
  }

  private Evidence blame(Removal removal) {
    Evidence evidence =
        Evidence.of(removal.kind, server, index, removal.lastKeptIndex, removal.circumstance);
    return removal.step == null ? evidence : evidence.blaming(removal.step);
  }

  /** A mismatch at prevLogIndex does not show that any earlier entry is wrong (§5.3). */
  Optional<Removal> removalByRejection() {
    return server
        .truncatingRejection()
        .filter(rpc -> index < rpc.prevLogIndex && couldCutOff(0, rpc.deliveryEventNumber()))
        .map(rpc ->
            new Removal(
                ViolationKind.ENTRY_LOST_TO_REJECTION,
                0,
                0,
                "when it rejected an AppendEntries",
                rpc.delivery()));
  }

  /**
   * An InstallSnapshot that changed nothing on disk is less likely than the server's own snapshot.
   */
  Optional<Removal> removalBySnapshot() {
    RaftExchange rpc = server.lastInstallSnapshot();
    if (rpc == null
        || (rpc.seemsUnstored() && !rpc.isAccepted())
        || rpc.lastIndex <= 0
        || !couldCutOff(rpc.lastIndex, rpc.deliveryEventNumber())) {
      return Optional.empty();
    }
    Removal install = snapshotRemoval("installed", rpc.lastIndex, rpc.lastTerm, rpc.delivery());
    return Optional.of(rpc.seemsUnstored() ? removalByOwnSnapshot().orElse(install) : install);
  }

  private Optional<Removal> removalByOwnSnapshot() {
    return server
        .latestSnapshot()
        .filter(it -> !it.isInstalled() && couldCutOff(it.index(), it.eventNumber()))
        .map(it -> snapshotRemoval("took", it.index(), server.log.termAt(it.index()), it.save()));
  }

  private static Removal snapshotRemoval(String verb, int end, int term, RecordedEvent step) {
    String circumstance = "when it %s a snapshot that ends earlier".formatted(verb);
    return new Removal(ViolationKind.ENTRY_LOST_TO_SNAPSHOT, end, term, circumstance, step);
  }

  /** Whether truncating the log at this event would have removed the entry. */
  private boolean couldCutOff(int lastKeptIndex, long eventNumber) {
    return lastKeptIndex < index && server.log.hadEntryBefore(index, eventNumber);
  }

  Optional<Removal> removalByRestart() {
    return server.mayHaveLostInRestart(index)
        ? Optional.of(new Removal(ViolationKind.ENTRY_LOST_IN_RESTART, 0, 0, "in a restart", null))
        : Optional.empty();
  }

  /** Like {@link #removalByShortAppend}, but the server's disk shows that it had this effect. */
  Optional<Removal> removalByTruncation() {
    return server
        .truncatingShortAppend()
        .flatMap(rpc -> truncationAt(rpc.lastCoveredIndex(), rpc.deliveryEventNumber()));
  }

  /** A short append is an AppendEntries that ends before the receiver's log does. */
  Optional<Removal> removalByShortAppend() {
    return truncationAt(server.shortAppendLastIndex(), server.shortAppendEventNumber());
  }

  private Optional<Removal> truncationAt(int end, long eventNumber) {
    return couldCutOff(end, eventNumber)
        ? Optional.of(
            new Removal(
                ViolationKind.ENTRY_LOST_TO_TRUNCATION,
                end,
                server.log.termAt(end),
                "when it accepted an AppendEntries that ends earlier",
                null))
        : Optional.empty();
  }

  /**
   * Blames the server's snapshot for a request that has the wrong term for the entry, if the entry
   * is the snapshot's last. All that remains of that entry is lastIncludedTerm (§7).
   */
  Optional<Evidence> blameSnapshotTerm(int sentTerm, int actualTerm) {
    if (sentTerm < 0 || actualTerm <= 0 || sentTerm == actualTerm) {
      return Optional.empty();
    }
    return describeSnapshot().map(it -> wrongSnapshotTerm(sentTerm, actualTerm).because("%s", it));
  }

  Evidence wrongSnapshotTerm(int sentTerm, int actualTerm) {
    return Evidence.of(ViolationKind.WRONG_LAST_INCLUDED_TERM, server, sentTerm, index, actualTerm)
        .involving(server.id);
  }

  /** Says where the snapshot that ends with the entry came from; empty if there is none. */
  Optional<String> describeSnapshot() {
    return server
        .recentSnapshotEndingAt(index)
        .map(snapshot ->
            "check the term that %s records%s"
                .formatted(
                    snapshot.isInstalled() ? "the InstallSnapshot handler" : "snapshot()",
                    snapshot.eventNumber() < server.startEventNumber()
                        ? ", and that a restart restores it"
                        : ""));
  }

  // ---- What committed it

  /**
   * Blames the AppendEntries whose leaderCommit made a follower apply the entry, if no request has
   * confirmed that the leader has the same entry (Figure 2). Call it as the entry is applied.
   */
  Optional<Evidence> blameCommit() {
    if (index <= server.legalCommitIndex()) {
      return Optional.empty();
    }
    Optional<Evidence> latest = Optional.empty();
    for (RaftExchange rpc : server.recentAppends()) {
      if (rpc.leaderCommit >= index && rpc.term > server.leadership().term) {
        latest = whyUnconfirmed(rpc).map(flaw -> blameCommit(rpc, flaw));
        if (latest.isEmpty()) {
          break; // this request justifies the commit
        }
      }
    }
    return latest;
  }

  private Evidence blameCommit(RaftExchange rpc, String flaw) {
    return Evidence.of(ViolationKind.COMMITTED_UNCONFIRMED_ENTRY, server, index, flaw)
        .inferred()
        .involving(server.id)
        .because(
            "S%d sent prevLogIndex %d and leaderCommit %d in term %d, but a follower may commit"
                + " only entries that it knows to match the leader's",
            rpc.from, rpc.prevLogIndex, rpc.leaderCommit, rpc.term);
  }

  private Optional<String> whyUnconfirmed(RaftExchange rpc) {
    if (rpc.isRejected()) {
      return Optional.of("it rejects");
    }
    // The applier can run before the handler's reply is recorded.
    if (rpc.reasonToReject() != null) {
      return Optional.of("it must reject");
    }
    return rpc.endsBefore(index) ? Optional.of("ends before that entry") : Optional.empty();
  }
}
