package labkit.cluster;

import static org.apiguardian.api.API.Status.MAINTAINED;
import static org.apiguardian.api.API.Status.STABLE;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import labkit.checker.CheckResult;
import labkit.checker.HistoryFile;
import labkit.checker.KvChecker;
import labkit.checker.KvInput;
import labkit.checker.KvOutput;
import labkit.checker.OverlappingCalls;
import labkit.checker.RunCondition;
import labkit.events.Assumption;
import labkit.events.TraceLevel;
import org.apiguardian.api.API;

/**
 * The history of a key/value service's client operations and their results. The history must be
 * linearizable: some order of the operations, consistent with real time, must explain every result.
 *
 * <p>This class checks Lab 4's versioned Get and Put. For any other service, use {@link
 * ModelHistory}.
 *
 * <p>Threading: thread-safe.
 */
@API(status = STABLE)
public final class ClientHistory {

  private static final String NOT_LINEARIZABLE = "history is not linearizable";

  private final Cluster cluster;
  private volatile Headline headline;
  private final KvHistoryRecorder recorder;

  /**
   * What a failed check reports first if the history is also not linearizable.
   *
   * @hidden
   */
  @API(status = MAINTAINED)
  public enum Headline {
    /** The violation in the history, because the check saw only a consequence of it. */
    HISTORY,
    /** The check itself, because it expects one specific result. */
    CHECK
  }

  /** Creates an empty history. Any check that fails later also reports its violation, if any. */
  public ClientHistory(Cluster cluster) {
    this(cluster, Headline.HISTORY);
  }

  /**
   * Creates an empty history that chooses what a failure reports first.
   *
   * @hidden
   */
  @API(status = MAINTAINED)
  public ClientHistory(Cluster cluster, Headline headline) {
    this.cluster = cluster;
    this.headline = headline;
    recorder = new KvHistoryRecorder(cluster.run());
    cluster.run().parts().verdict().addDiagnosis(this::explain);
  }

  /**
   * Switches to {@link Headline#CHECK}, because the test expects specific results from now on.
   *
   * @hidden
   */
  @API(status = MAINTAINED)
  public void asksForAnswers() {
    headline = Headline.CHECK;
  }

  /**
   * The recorder for clients that retry until they have a result. Others use {@link #call}.
   *
   * @hidden
   */
  @API(status = MAINTAINED)
  public KvHistoryRecorder recorder() {
    return recorder;
  }

  /**
   * Performs a client's operation, and records the call and its result. A client that gets no reply
   * stops here, because it cannot know whether the operation was or will be executed.
   *
   * @param client the client's number; a client runs one operation at a time
   * @param operation the request, as the checker sees it
   * @param call calls the service, and returns the reply, or empty if there is none
   * @param toOutput converts the reply to the result that the checker sees
   * @return the reply
   * @throws NoAnswerException if there is no reply; {@link Cluster#startClients} handles this
   */
  public <R> R call(
      int client, KvInput operation, Supplier<Optional<R>> call, Function<R, KvOutput> toOutput) {
    KvHistoryRecorder.Call recorded = recorder.call(client, operation);
    cluster.countOperation();
    Optional<R> reply = call.get();
    if (reply.isEmpty()) {
      recorded.abandon();
      throw new NoAnswerException(client, operation);
    }
    recorded.returned(toOutput.apply(reply.get()));
    return reply.get();
  }

  /** Builds the result of a Get, treating version 0 as a key that does not exist. */
  public static KvOutput found(String value, long version) {
    return version == 0 ? new KvOutput.NoKey() : new KvOutput.Found(value, version);
  }

  /** Fails the test if the history so far is not linearizable. */
  public void checkLinearizable() {
    OverlappingCalls.warning(recorder.operations()).ifPresent(cluster.run()::warn);
    switch (runChecker()) {
      case CheckResult.Legal _ -> cluster.run().passed("the history is linearizable");
      case CheckResult.Illegal _ ->
          throw CheckFailedError.unsafe(NOT_LINEARIZABLE); // explain() adds the reason
    }
  }

  private CheckResult runChecker() {
    Set<RunCondition> conditions = EnumSet.noneOf(RunCondition.class); // to suggest a likely cause
    for (ServerGroup servers : cluster.groups()) {
      if (servers.hasAnyCrashed()) {
        conditions.add(RunCondition.CRASHES);
        if (servers.snapshotSize() > 0) {
          conditions.add(RunCondition.SNAPSHOTS_RESTORED);
        }
      }
      if (servers.hasBeenPartitioned()) {
        conditions.add(RunCondition.LOST_MESSAGES);
      }
    }
    if (!cluster.network().isReliable()) {
      conditions.add(RunCondition.LOST_MESSAGES);
    }
    if (!cluster.run().events().diagnosis().assumes(Assumption.LOGGED_READS)) {
      conditions.add(RunCondition.UNLOGGED_READS);
    }
    if (cluster.groups().stream().anyMatch(group -> group.number() > 1)) {
      conditions.add(RunCondition.SEVERAL_GROUPS);
    }
    return new KvChecker(conditions).check(recorder.operations());
  }

  /** Adds any linearizability violation to the message of a failed check. */
  private String explain(String checkMessage) {
    if (!(runChecker() instanceof CheckResult.Illegal illegal)) {
      return checkMessage;
    }
    recorder.recordViolation(illegal);
    boolean leadsWithCheck = headline == Headline.CHECK && !checkMessage.equals(NOT_LINEARIZABLE);
    List<String> lines = new ArrayList<>();
    if (leadsWithCheck) {
      lines.add(checkMessage);
    }
    lines.add(NOT_LINEARIZABLE + ": " + illegal.form());
    lines.addAll(illegal.proof());
    illegal.commonCause().ifPresent(cluster.run().parts().verdict()::setCommonCause);
    if (!leadsWithCheck && !checkMessage.equals(NOT_LINEARIZABLE)) {
      lines.add("the check that failed: " + checkMessage);
    }
    lines.add(saveHistory());
    return String.join("\n", lines);
  }

  /** Saves the history if the trace level is FULL, and returns a line that says how to get it. */
  private String saveHistory() {
    TestRun run = cluster.run();
    if (run.settings().traces() != TraceLevel.FULL) {
      return "the full history: run the replay command to save it"; // many seeds would fill a disk
    }
    Path file = TestRun.outputFolder("history").resolve(run + "-" + run.seed() + ".jsonl");
    try {
      HistoryFile.write(file, recorder.operations());
      return "the full history: make check HISTORY=" + file;
    } catch (IOException e) {
      return "could not write the history to " + file + ": " + e.getMessage();
    }
  }

  /** Stops a client whose operation got no reply. */
  public static final class NoAnswerException extends RuntimeException {
    private NoAnswerException(int client, KvInput operation) {
      super("client %d got no reply to %s".formatted(client, KvHistoryRecorder.shown(operation)));
    }
  }
}
