package labkit.monitors.facts;

import java.util.List;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.Violation.Certainty;
import org.jspecify.annotations.Nullable;

/**
 * Checks one property of a run. Monitors see an event before the {@link ClusterFacts} are updated
 * with it, unless a method's comment says otherwise.
 */
public abstract class Monitor {

  /** A server in one of its terms. */
  public record ServerTerm(int server, int term) {}

  /** The way from one server to another. */
  public record Link(int from, int to) {}

  /** What is known so far. {@code MonitorRunner} gives all its monitors the same facts. */
  public ClusterFacts facts = new ClusterFacts();

  public void sent(RaftExchange rpc, ServerFacts from) {}

  /**
   * A message between servers that cannot be read is sent, and later delivered. It may be any: a
   * monitor that waits for a message must not miss it.
   */
  public void unread(ServerFacts from, ServerFacts to) {}

  /** The request has arrived. */
  public void delivered(RaftExchange rpc, ServerFacts to) {}

  /** The request has been answered; the exchange has the reply. */
  public void answered(RaftExchange rpc, ServerFacts by) {}

  /** The reply has arrived. The facts are already updated. */
  public void arrived(RaftExchange rpc, ServerFacts at) {}

  /** A server's service applies a command. */
  public void applied(ServerFacts server, int index, LogCommand command) {}

  /**
   * Any event, including those above. The facts are already updated, except after SnapshotApplied
   * and Accepted. If it belongs to the request of a client, {@link ClusterFacts#request} has that.
   */
  public void event(Event event) {}

  /**
   * Whether it takes the log of this group for all that clients have done. Then it reports nothing
   * if there are several groups.
   */
  public boolean needsOnlyGroup() {
    return false;
  }

  /** No correct run does this. */
  protected final void wrong(Evidence evidence) {
    facts.report(Certainty.SURE, this, evidence);
  }

  /** A correct run hardly ever does this. */
  protected final void suspicious(Evidence evidence) {
    facts.report(Certainty.SUSPECTED, this, evidence);
  }

  /**
   * What a monitor has found.
   *
   * @param details how it is known
   * @param sinceNanos when it began; -1 if that is now
   * @param harm what it can lead to; null if that is usual, see {@link Certainty#usualHarm}
   * @param condition whether it lasts; null if that is usual, see {@link FoundViolations}
   */
  public record Evidence(
      String headline,
      String details,
      List<Integer> servers,
      long sinceNanos,
      @Nullable Harm harm,
      @Nullable BooleanSupplier condition) {

    /** Evidence that has only a headline so far. */
    public static Evidence of(String format, @Nullable Object... values) {
      String headline = String.format(Locale.ROOT, format, values);
      return new Evidence(headline, "", List.of(), -1, null, null);
    }

    /** The same with the servers that it is about. */
    public Evidence at(Integer... ids) {
      return new Evidence(headline, details, List.of(ids), sinceNanos, harm, condition);
    }

    public Evidence because(String format, @Nullable Object... values) {
      String because = String.format(Locale.ROOT, format, values);
      return new Evidence(headline, because, servers, sinceNanos, harm, condition);
    }

    /** The same, which began earlier. */
    public Evidence since(long nanos) {
      return new Evidence(headline, details, servers, nanos, harm, condition);
    }

    /**
     * The same with what it can lead to. It is not shown for other failures: what is only slow does
     * not explain a wrong answer.
     */
    public Evidence harms(Harm what) {
      return new Evidence(headline, details, servers, sinceNanos, what, condition);
    }

    /**
     * The same, which is over as soon as the condition is false. What still lasts when a test fails
     * explains it better. The condition is asked now and then, until it is false.
     */
    public Evidence lastsWhile(BooleanSupplier isTrue) {
      return new Evidence(headline, details, servers, sinceNanos, harm, isTrue);
    }
  }

  /** Evidence about one server. The headline begins with its name: {@code S2 votes twice}. */
  protected static Evidence about(ServerFacts server, String format, @Nullable Object... values) {
    return headline(server, server + " " + format, values);
  }

  /** Evidence about one server, with the whole headline. */
  protected static Evidence headline(
      ServerFacts server, String format, @Nullable Object... values) {
    return Evidence.of(format, values).at(server.id);
  }
}
