package labkit.timeline.service;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JSON data behind an operation's story and the replicas' inferred values. An {@code operation}
 * is an index into the page's operations, and -1 stands for unknown or never.
 *
 * @param knownThrough the last log index up to which the service's state is known
 * @param attempts only those that a log entry or a wrong reply belongs to; the others are just RPCs
 * @param guilty the operation whose story the page opens with
 * @param proof the checker's argument that the history is not linearizable
 */
public record ServiceData(
    List<Entry> entries,
    int knownThrough,
    List<Attempt> attempts,
    List<Restore> restores,
    List<Finding> findings,
    int guilty,
    List<String> proof) {

  /**
   * A request in a log entry.
   *
   * @param term 0 if it is unknown
   * @param version the version that a Put names; otherwise null
   * @param result what executing it returns; null if that is unknown
   * @param readVersion the version that a successful Get returns; otherwise null
   * @param newVersion the key's version afterward, or Lab 4A's count; null if it changes nothing
   * @param value what a successful Put stores; otherwise null
   * @param settledMicros when an entry was first applied at this index
   * @param isCommitted whether that was this entry
   */
  public record Entry(
      int group,
      int index,
      int term,
      String label,
      String key,
      @Nullable String version,
      @Nullable String result,
      @Nullable Long readVersion,
      @Nullable Long newVersion,
      @Nullable String value,
      long seenMicros,
      long settledMicros,
      boolean isCommitted,
      int operation) {}

  /**
   * A request that reached a server.
   *
   * @param message an index into the page's messages; -1 if it is not among them
   * @param entries indexes into {@link ServiceData#entries}: its entry if {@code isMatched}, and
   *     otherwise the few that it may be; empty if there are too many to list
   * @param isWrong whether a finding blames its reply
   */
  public record Attempt(
      int operation,
      int message,
      int server,
      long deliveredMicros,
      boolean isCopy,
      List<Integer> entries,
      boolean isMatched,
      boolean isWrong) {}
}
