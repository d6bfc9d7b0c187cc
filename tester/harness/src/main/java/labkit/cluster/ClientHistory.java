package labkit.cluster;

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
import labkit.events.Harm;
import labkit.events.Traces;

/**
 * What the clients of a key/value service have asked and got. It must be linearizable: there is an
 * order of all operations that explains each answer.
 *
 * <p>Threading: any thread.
 */
public final class ClientHistory {

  private static final String NOT_LINEARIZABLE = "history is not linearizable";

  private final Cluster cluster;
  private volatile Headline headline;
  private final KvHistoryRecorder recorder;

  /** What the message of a failed check begins with, if the history is wrong, too. */
  public enum Headline {
    /** What is wrong in the history: the check has only seen the consequence. */
    HISTORY,
    /** The check itself, as it asks for one answer. */
    CHECK
  }

  /** An empty history. It also explains the failures of all other checks of this test. */
  public ClientHistory(Cluster cluster) {
    this(cluster, Headline.HISTORY);
  }

  /** The same, whose explanations begin in another way. */
  public ClientHistory(Cluster cluster, Headline headline) {
    this.cluster = cluster;
    this.headline = headline;
    recorder = new KvHistoryRecorder(cluster.run());
    cluster.run().explainFailures(this::explain);
  }

  /** From now on each check asks for one answer, see {@link Headline#CHECK}. */
  public void asksForAnswers() {
    headline = Headline.CHECK;
  }

  /** Records calls of clients that use a clerk, which always gets an answer in the end. */
  public KvHistoryRecorder recorder() {
    return recorder;
  }

  /**
   * Calls an operation for a client, and records the call and its answer. A client that gets no
   * answer ends here: nobody knows whether the operation was or will be executed.
   *
   * @param client its number; a client has one operation at a time
   * @param operation what the checker knows of the call
   * @param call calls the service; empty if there is no answer
   * @param answer what the checker knows of the reply
   * @throws NoAnswerException if there is no answer; {@link Cluster#startClients} expects it
   */
  public <R> R call(
      int client, KvInput operation, Supplier<Optional<R>> call, Function<R, KvOutput> answer) {
    KvHistoryRecorder.Call recorded = recorder.call(client, operation);
    cluster.countOperation();
    R reply = call.get().orElseThrow(() -> new NoAnswerException(client, operation));
    recorded.returned(answer.apply(reply));
    return reply;
  }

  /** The answer to a Get, if a version of 0 means that nothing was put yet. */
  public static KvOutput found(String value, long version) {
    return version == 0 ? new KvOutput.NoKey() : new KvOutput.Found(value, version);
  }

  /** Fails the test if no order of the operations until now explains their answers. */
  public void checkLinearizable() {
    OverlappingCalls.warning(recorder.operations()).ifPresent(cluster.run()::warn);
    switch (result()) {
      case CheckResult.Legal _ -> cluster.run().passed("the history is linearizable");
      case CheckResult.Illegal _ -> CheckFailedError.unsafe(NOT_LINEARIZABLE); // explain adds why
    }
  }

  private CheckResult result() {
    Set<RunCondition> conditions = EnumSet.noneOf(RunCondition.class);
    for (ServerGroup servers : cluster.groups()) {
      if (servers.haveCrashed()) {
        conditions.add(RunCondition.CRASHES);
        if (servers.snapshotSize() > 0) {
          conditions.add(RunCondition.SNAPSHOTS_READ);
        }
      }
      if (servers.haveBeenCut()) {
        conditions.add(RunCondition.LOST_MESSAGES);
      }
    }
    if (!cluster.network().isReliable()) {
      conditions.add(RunCondition.LOST_MESSAGES);
    }
    return new KvChecker(conditions).check(recorder.operations());
  }

  /** Adds what is wrong in the history to the message of a failed check. */
  private String explain(String failed) {
    if (!(result() instanceof CheckResult.Illegal illegal)) {
      return failed;
    }
    recorder.judged(illegal);
    cluster.run().events().shows(Harm.DATA); // whatever the check was that noticed it
    boolean isOfCheck = headline == Headline.CHECK && !failed.equals(NOT_LINEARIZABLE);
    List<String> lines = new ArrayList<>();
    if (isOfCheck) {
      lines.add(failed);
    }
    lines.add(NOT_LINEARIZABLE + ": " + illegal.form());
    lines.addAll(illegal.explanation());
    if (!isOfCheck && !failed.equals(NOT_LINEARIZABLE)) {
      lines.add("the check that failed: " + failed);
    }
    lines.add(write());
    return String.join("\n", lines);
  }

  /** Writes the history to a file, and returns the command that checks it. */
  private String write() {
    TestRun run = cluster.run();
    if (run.settings().traces() != Traces.KEPT) {
      return "the whole history: kept by the replay"; // of a thousand seeds they fill a disk
    }
    Path file = Path.of("target", "history", run + "-" + run.seed() + ".jsonl");
    try {
      HistoryFile.write(file, recorder.operations());
      return "the whole history: make check HISTORY=" + file;
    } catch (IOException e) {
      return "the history could not be written to " + file + ": " + e.getMessage();
    }
  }

  /** Ends a client whose operation got no answer. */
  public static final class NoAnswerException extends RuntimeException {
    private NoAnswerException(int client, KvInput operation) {
      super("client %d got no answer to %s".formatted(client, KvHistoryRecorder.shown(operation)));
    }
  }
}
