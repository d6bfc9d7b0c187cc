package labkit.timeline.service;

import com.google.gson.annotations.SerializedName;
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
    List<Execution> executions,
    @SerializedName("findings") List<WrongResult> wrongResults,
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
   * @param isWrong whether a violation blames its reply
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

  /**
   * A service replaces its state with a snapshot.
   *
   * @param index the last index that the snapshot covers
   * @param sender the server whose InstallSnapshot carried it, {@link #DISK} or {@link #UNKNOWN}
   */
  public record Restore(long atMicros, int server, int index, int sender) {
    /** The server restarted from its own snapshot. */
    public static final int DISK = -1;

    public static final int UNKNOWN = -2;
  }

  /** A service's doOp() returns, for the entry at this index. Only a simulation observes that. */
  public record Execution(long atMicros, int server, int index) {}

  /**
   * What the monitors found wrong with an operation's result.
   *
   * @param server the server that gave the wrong reply; -1 if the clerk drew the wrong conclusion
   * @param reply that reply in a word or two
   * @param sentences what is wrong, and then why
   * @param indexes the log indexes involved, most important first
   * @param restore the snapshot that is blamed, if any
   */
  public record WrongResult(
      int operation,
      int server,
      String reply,
      List<String> sentences,
      List<Integer> indexes,
      @Nullable Restore restore) {}
}
