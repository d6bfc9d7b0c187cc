package labkit.cluster;

import static labkit.events.Event.Answer.DONE;
import static labkit.events.Event.Answer.MAYBE;
import static labkit.events.Event.Answer.REFUSED;
import static org.apiguardian.api.API.Status.INTERNAL;
import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.List;
import labkit.checker.CheckResult;
import labkit.checker.History;
import labkit.checker.KvInput;
import labkit.checker.KvOutput;
import labkit.checker.Operation;
import labkit.cluster.environment.LivelockDetector;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.EventLog;
import labkit.events.Harm;
import labkit.events.KvOperation;
import labkit.events.Response;
import labkit.events.Response.Code;
import labkit.events.Subject;
import labkit.events.SubjectTracker;
import org.apiguardian.api.API;

/**
 * Records the client operations of a key/value test for both the linearizability checker and the
 * timeline, using the same operation numbers and times for each. Thread-safe.
 */
@API(status = MAINTAINED)
public final class KvHistoryRecorder {

  private final EventLog events;
  private final SubjectTracker subjects;
  private final LivelockDetector livelocks;
  private final History<KvInput, KvOutput> history;

  public KvHistoryRecorder(TestRun run) {
    events = run.events();
    subjects = events.diagnosis().subjects();
    livelocks = run.parts().livelocks();
    history = new History<>(events::nowNanos, /* startNanos= */ 0);
  }

  public Call call(int client, KvInput input) {
    History<KvInput, KvOutput>.Call call = history.call(client, input);
    if (events.isOn()) {
      events.add(new Event.Called(client, call.id(), requestOf(input)));
    }
    subjects.onCalled(Caller.client(client), methodOf(input), call.id());
    livelocks.onCalled(client, requestOf(input));
    return new Call(client, call);
  }

  private static String methodOf(KvInput input) {
    return input instanceof KvInput.Get ? "get" : "put";
  }

  public List<Operation<KvInput, KvOutput>> operations() {
    return history.operations();
  }

  @API(status = INTERNAL)
  public void recordViolation(CheckResult.Illegal illegal) {
    List<Operation<KvInput, KvOutput>> involved =
        illegal.operations().stream().map(operations()::get).toList();
    if (!involved.isEmpty()) {
      Operation<KvInput, KvOutput> last = involved.getLast();
      long nanos = Math.round(last.callSeconds() * 1e9);
      Subject.Call call =
          new Subject.Call(Caller.client(last.client()), methodOf(last.input()), last.id(), nanos);
      List<String> keys = involved.stream().map(it -> it.input().key()).distinct().toList();
      subjects.blame(new Subject(List.of(), List.of(), keys).with(call));
    }
    events.diagnosis().ranker().setFailureHarm(Harm.DATA); // blame only causes of wrong data
    events.add(
        new Event.NotLinearizable(
            illegal.form(), illegal.explanation(), illegal.argument(), illegal.operations()));
  }

  public final class Call {

    private final History<KvInput, KvOutput>.Call call;

    private final int client;

    private Call(int client, History<KvInput, KvOutput>.Call call) {
      this.client = client;
      this.call = call;
    }

    /** The operation stays pending for the checker, but reports show that nobody waits for it. */
    void abandon() {
      subjects.onReturned(call.id());
      livelocks.onReturned(client);
      events.add(new Event.Abandoned(call.id()));
    }

    public void returned(KvOutput output) {
      call.returned(output);
      subjects.onReturned(call.id());
      livelocks.onReturned(client);
      if (events.isOn()) {
        events.add(returnEvent(call.id(), output));
      }
    }
  }

  @API(status = INTERNAL)
  public static Event.Returned returnEvent(int operation, KvOutput output) {
    return switch (output) {
      case KvOutput.Found(String value, long version) ->
          new Event.Returned(operation, DONE, new Response.Found(value, version));
      case KvOutput.Stored _ -> new Event.Returned(operation, DONE, Code.OK);
      case KvOutput.NoKey _ -> new Event.Returned(operation, REFUSED, Code.ERR_NO_KEY);
      case KvOutput.WrongVersion _ -> new Event.Returned(operation, REFUSED, Code.ERR_VERSION);
      case KvOutput.Maybe _ -> new Event.Returned(operation, MAYBE, Code.ERR_MAYBE);
    };
  }

  /** Describes an operation as reports and timelines show it. */
  public static String shown(KvInput input) {
    return requestOf(input).toString();
  }

  @API(status = INTERNAL)
  public static KvOperation requestOf(KvInput input) {
    return switch (input) {
      case KvInput.Get(String key) -> KvOperation.get(key);
      case KvInput.Put(String key, String value, long version) ->
          KvOperation.put(key, value, version);
    };
  }
}
