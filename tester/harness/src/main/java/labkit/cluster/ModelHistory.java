package labkit.cluster;

import static org.apiguardian.api.API.Status.STABLE;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import labkit.checker.GuardedHistory;
import labkit.checker.History;
import labkit.checker.Model;
import labkit.checker.ModelVerdict;
import labkit.checker.Operation;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.Harm;
import labkit.events.OneLine;
import labkit.simulator.UntimedWork;
import org.apiguardian.api.API;

/**
 * Records the operations of a cluster's clients, draws them on the timeline, and checks that they
 * are linearizable with respect to a {@link Model}. Thread-safe.
 *
 * <pre>{@code
 * ModelHistory<Add, Integer> history = new ModelHistory<>(cluster, new CounterModel());
 * cluster.startClients(3, client -> {
 *   ClientEnd server = cluster.makeClerkEnds(client).ends().getFirst();
 *   Add add = new Add(1);
 *   history.call(client, add, () -> server.call("Counter.add", add, Total.class), Total::value);
 * }).get();
 * history.checkLinearizable();
 * }</pre>
 *
 * <p>Record every operation that can change the service's state. For Lab 4's versioned Get and Put,
 * use {@link ClientHistory} instead, which always reaches a verdict. Do not use both classes in one
 * test, because the timeline would confuse their operations.
 *
 * @param <I> the model's input: an operation and its arguments
 * @param <O> the model's output: an operation's result
 */
@API(status = STABLE)
public final class ModelHistory<I, O> {

  private final Cluster cluster;
  private final EventLog events;
  private final Model<?, I, O> model;
  private final GuardedHistory<I, O> history;

  /** Maps an operation's id in the history to its id on the timeline, which histories share. */
  private final Map<Integer, Integer> timelineIds = new ConcurrentHashMap<>();

  /** Set once this history's own check has failed or given up, so that it is not repeated. */
  private volatile boolean isSearchOver;

  /**
   * Creates an empty history. If another check fails later, or the test times out, the failure also
   * reports any violation in this history.
   *
   * @param cluster the cluster whose service is called; the service must be in its initial state
   * @param model the service's specification
   */
  public ModelHistory(Cluster cluster, Model<?, I, O> model) {
    this.cluster = cluster;
    this.model = Objects.requireNonNull(model, "model");
    events = cluster.run().events();
    history = new GuardedHistory<>(model, events::nowNanos);
    cluster.run().parts().verdict().addDiagnosis(this::explain);
  }

  /**
   * Performs one operation on the calling thread, and records its call and its result.
   *
   * <p>If there is no reply, or {@code call} throws, the operation stays <em>pending</em>: it may
   * take effect once, at any later time, or not at all. Unlike with {@link ClientHistory}, a client
   * that gets no reply may go on to its next operation. Retries of the same operation belong inside
   * {@code call}.
   *
   * @param <R> the type of the service's reply
   * @param client the client's number, which selects its row on the timeline
   * @param input the operation, as the model sees it
   * @param call calls the service, and returns the reply, or empty if there is none
   * @param toOutput converts the reply to the model's output, which must not be null
   * @return what {@code call} returned
   */
  public <R> Optional<R> call(
      int client, I input, Supplier<Optional<R>> call, Function<R, O> toOutput) {
    // The text is built even if events are off, because the author's toString takes virtual time.
    String label = OneLine.of(Objects.requireNonNull(input, "input").toString());
    int timelineId = cluster.operations().call(client, label).operation();
    History<I, O>.Call recorded = UntimedWork.call(() -> history.call(client, input));
    timelineIds.put(recorded.id(), timelineId);
    cluster.countOperation();
    Optional<R> reply = CheckFailedError.answered(call.get(), "the call for %s", label);
    events.diagnosis().subjects().onReturned(timelineId);
    if (reply.isEmpty()) {
      events.add(new Event.Returned(timelineId, Event.Answer.MAYBE, "no reply"));
      return reply;
    }
    O output = CheckFailedError.answered(toOutput.apply(reply.get()), "%s", label);
    UntimedWork.run(() -> history.returned(recorded, output));
    Event.Answer answer = model.isAmbiguous(output) ? Event.Answer.MAYBE : Event.Answer.DONE;
    events.add(new Event.Returned(timelineId, answer, OneLine.of(output.toString())));
    return reply;
  }

  /**
   * Fails the test if the history so far is not linearizable, or if no call has a known result. If
   * the search exceeds its budget (see {@link Model}), the test goes on, but is undecided unless
   * another check fails. Calls still in progress count as pending. The check takes no virtual time.
   *
   * <p>An unanswered call is never a violation, so also check that clients get replies when they
   * should.
   *
   * @throws IllegalStateException if the model breaks its contract, or a recorded value has been
   *     modified
   */
  public void checkLinearizable() {
    if (UntimedWork.call(history::provesNothing)) {
      throw CheckFailedError.fatal("%s", GuardedHistory.PROVES_NOTHING);
    }
    switch (check()) {
      case ModelVerdict.Legal _ -> cluster.run().passed("the history is linearizable");
      case ModelVerdict.Illegal illegal -> {
        isSearchOver = true;
        recordViolation(illegal);
        throw CheckFailedError.unsafe("%s", illegal.message());
      }
      case ModelVerdict.Undecided(String message) -> {
        isSearchOver = true;
        events.details().markUndecided(message.replace("\n", "; "));
      }
    }
  }

  private ModelVerdict check() {
    ModelVerdict verdict = UntimedWork.call(() -> history.check(UntimedWork::countStep));
    if (verdict instanceof ModelVerdict.Undecided) {
      UntimedWork.markOverBudget();
    }
    return verdict;
  }

  /** Puts any violation before the message of a failed check, which saw only a consequence. */
  private String explain(String checkMessage) {
    if (!isSearchOver && check() instanceof ModelVerdict.Illegal illegal) {
      recordViolation(illegal);
      return illegal.message() + "\nthe check that failed: " + checkMessage;
    }
    return checkMessage;
  }

  private void recordViolation(ModelVerdict.Illegal illegal) {
    // An operation that is just being called may have no timeline id yet.
    List<Integer> ids =
        illegal.operations().stream().map(timelineIds::get).filter(Objects::nonNull).toList();
    // Reports take the first line as a title.
    Operation<I, O> culprit = history.operations().get(illegal.operations().getLast());
    List<String> lines = new ArrayList<>(illegal.explanation());
    lines.addFirst(OneLine.of(culprit.input() + " -> " + culprit.output().orElseThrow()));
    events.add(
        new Event.NotLinearizable(ModelVerdict.Illegal.KIND, lines, illegal.argument(), ids));
    events.diagnosis().ranker().setFailureHarm(Harm.DATA); // blame only causes of wrong data
  }
}
