package labkit.cluster;

import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.List;
import labkit.checker.CheckResult;
import labkit.checker.History;
import labkit.checker.KvInput;
import labkit.checker.KvOutput;
import labkit.checker.Operation;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.KvOperation;
import labkit.events.Response;
import org.apiguardian.api.API;

/**
 * Records the client operations of a key/value test for both the linearizability checker and the
 * timeline, using the same operation numbers and times for each. Thread-safe.
 */
@API(status = MAINTAINED)
public final class KvHistoryRecorder {

  private final EventLog events;
  private final History<KvInput, KvOutput> history;

  public KvHistoryRecorder(TestRun run) {
    events = run.events();
    history = new History<>(events::nowNanos, /* startNanos= */ 0);
  }

  public Call call(int client, KvInput input) {
    History<KvInput, KvOutput>.Call call = history.call(client, input);
    if (events.isOn()) {
      events.add(new Event.Called(client, call.id(), requestOf(input)));
    }
    return new Call(call);
  }

  public List<Operation<KvInput, KvOutput>> operations() {
    return history.operations();
  }

  @API(status = INTERNAL)
  public void recordViolation(CheckResult.Illegal illegal) {
    events.add(
        new Event.NotLinearizable(illegal.form(), illegal.explanation(), illegal.operations()));
  }

  public final class Call {

    private final History<KvInput, KvOutput>.Call call;

    private Call(History<KvInput, KvOutput>.Call call) {
      this.call = call;
    }

    public void returned(KvOutput output) {
      call.returned(output);
      if (events.isOn()) {
        Response response =
            output instanceof KvOutput.Found(String value, long version)
                ? new Response.Found(value, version)
                : new Response.Code(output.describe());
        events.add(new Event.Returned(call.id(), outcomeOf(output), output.describe(), response));
      }
    }
  }

  /** What a result says about whether its operation was executed. */
  @API(status = INTERNAL)
  public static Event.Answer outcomeOf(KvOutput output) {
    return switch (output) {
      case KvOutput.Found _, KvOutput.Stored _ -> Event.Answer.DONE;
      case KvOutput.NoKey _, KvOutput.WrongVersion _ -> Event.Answer.REFUSED;
      case KvOutput.Maybe _ -> Event.Answer.MAYBE;
    };
  }

  /** Describes an operation as reports and timelines show it. */
  public static String shown(KvInput input) {
    return requestOf(input).toString();
  }

  private static KvOperation requestOf(KvInput input) {
    return switch (input) {
      case KvInput.Get(String key) -> KvOperation.get(key);
      case KvInput.Put(String key, String value, long version) ->
          KvOperation.put(key, value, version);
    };
  }
}
