package labkit.engine;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Exchanger;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import labkit.events.Notice;
import labkit.events.WorkDone;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.verdict.Exploration;
import labkit.verdict.ExploredRun;
import labkit.verdict.Task;
import labkit.verdict.TaskResult;
import labkit.verdict.TaskResult.Details;
import labkit.verdict.TaskResult.Kind;
import labkit.workers.Worker;
import org.apache.commons.lang3.function.Failable;
import org.jspecify.annotations.Nullable;

/**
 * Stands in for a worker's JVM, and speaks its protocol. It handles a request when the command
 * waits for the answer.
 */
final class ScriptedProcess extends Process {

  private static final Gson GSON = new Gson();
  private static final int SIGKILL_STATUS = 137;

  private final ManualClock clock;
  private final List<TestMethod> tests;
  private final BiFunction<Task, Integer, Reply> script;
  private final CompletableFuture<Integer> exitStatus = new CompletableFuture<>();
  private final ByteArrayOutputStream requests =
      new ByteArrayOutputStream() {
        @Override
        public void close() {
          exitStatus.complete(0);
        }
      };

  private String token = "";
  private int taskCount;
  private long cpuMs;
  private Duration runTime = Duration.ZERO;
  private @Nullable Supplier<Map<String, ?>> restOfReply;

  /** The script gets each task and its number, counting from 1. */
  ScriptedProcess(
      ManualClock clock, List<TestMethod> tests, BiFunction<Task, Integer, Reply> script) {
    this.tests = tests;
    this.clock = clock;
    this.script = script;
  }

  private final class Answers extends InputStream {
    private ByteArrayInputStream unread = new ByteArrayInputStream(new byte[0]);

    @Override
    public int read() {
      return refilled().read();
    }

    @Override
    public int read(byte[] into, int offset, int length) {
      return refilled().read(into, offset, length);
    }

    private ByteArrayInputStream refilled() {
      if (unread.available() == 0 && isAlive()) {
        String json = GSON.toJson(answer()); // which may set the token
        String line = token + json;
        unread = new ByteArrayInputStream((line + "\n").getBytes(UTF_8));
      }
      return unread;
    }
  }

  private Map<String, ?> answer() {
    if (restOfReply != null) {
      return restOfReply.get();
    }
    List<String> lines = takeRequests();
    boolean isStarting = token.isEmpty();
    if (isStarting) {
      token = lines.getFirst();
    }
    JsonObject request = JsonParser.parseString(lines.getLast()).getAsJsonObject();
    if (isStarting || request.has("switchTo")) {
      return Map.of("tests", tests);
    }
    JsonElement json = request.get("task");
    if (json == null) {
      return Map.of("initializerOrder", List.of("Scripted"));
    }
    Task task = GSON.fromJson(json, Task.class);
    taskCount++;
    runTime = Duration.ZERO;
    return perform(script.apply(task, taskCount), task);
  }

  private List<String> takeRequests() {
    synchronized (requests) {
      List<String> lines = requests.toString(UTF_8).lines().toList();
      requests.reset();
      return lines;
    }
  }

  /** The exploration has a thread, which gets no further than the command has read. */
  private Map<String, ?> explore(Reply.Explores reply, Task task) {
    Exchanger<Map<String, ?>> messages = new Exchanger<>();
    Consumer<Map<String, ?>> send = message -> Failable.run(() -> messages.exchange(message));
    Supplier<List<ExploredRun>> inbox =
        () ->
            takeRequests().stream()
                .map(line -> JsonParser.parseString(line).getAsJsonObject().get("exploredRun"))
                .map(json -> GSON.fromJson(json.getAsString(), ExploredRun.class))
                .toList();
    Exploration search =
        new Exploration(
            task,
            reply.scenarios(),
            reply.runner(),
            step -> send.accept(Map.of("step", step)),
            inbox);
    Thread.startVirtualThread(() -> {
      try {
        send.accept(finish(search.run()));
      } catch (RuntimeException e) {
        send.accept(
            finish(result(task, Kind.FAILED, Failure.of(Failure.Kind.PANIC, e.toString()), "")));
      }
    });
    restOfReply =
        () -> {
          Map<String, ?> message = Failable.call(() -> messages.exchange(Map.of()));
          restOfReply = message.containsKey("step") ? restOfReply : null;
          return message;
        };
    return restOfReply.get();
  }

  /** Returns the next message. */
  private Map<String, ?> perform(Reply reply, Task task) {
    restOfReply = null;
    return switch (reply) {
      case Reply.Passes(String hash) -> finish(result(task, Kind.PASSED, null, hash));
      case Reply.Fails(Failure failure) -> finish(result(task, Kind.FAILED, failure, "failed"));
      case Reply.IsUndecided(String why) -> finish(undecided(task, why));
      case Reply.Decides(Failure failure, Reply then) ->
          before(then, task, Map.of("verdict", result(task, Kind.FAILED, failure, "failed")));
      case Reply.Grows(long heapMb, Reply then) -> before(then, task, Map.of("heapMb", heapMb));
      case Reply.IsSlow(Reply then) ->
          before(then, task, Map.of("slowRun", new Worker.SlowRun(task.test(), List.of("slow"))));
      case Reply.IsSkipped(String why) ->
          finish(TaskResult.of(task.number(), Kind.SKIPPED, why, null, 0));
      case Reply.Prints(String line, Reply then) -> before(then, task, Map.of("printed", line));
      case Reply.Takes(Duration time, Reply then) -> {
        runTime = time;
        yield perform(then, task);
      }
      case Reply.Blocks _ -> {
        waitFor();
        yield Map.of("cpuMs", cpuMs);
      }
      case Reply.Explores explores -> explore(explores, task);
      case Reply.Exits(int status) -> {
        exitStatus.complete(status);
        yield Map.of("cpuMs", cpuMs);
      }
      case Reply.Computes computes -> {
        for (long i = 0; i < computes.time().toSeconds() && isAlive(); i++) {
          cpuMs += 1000;
          clock.tick();
        }
        yield perform(computes.then(), task);
      }
      case Reply.Hangs _ -> {
        while (isAlive()) {
          clock.tick();
        }
        yield Map.of("cpuMs", cpuMs);
      }
    };
  }

  private Map<String, ?> before(Reply rest, Task task, Map<String, ?> message) {
    restOfReply = () -> perform(rest, task);
    return message;
  }

  private Map<String, ?> finish(TaskResult result) {
    return isAlive() ? Map.of("result", result, "cpuMs", cpuMs) : Map.of("cpuMs", cpuMs);
  }

  private TaskResult result(Task task, Kind kind, @Nullable Failure failure, String hash) {
    return new TaskResult(
        task.number(),
        kind,
        null,
        failure,
        runTime.toNanos(),
        hash,
        List.of(),
        WorkDone.ONE_RPC,
        Details.NONE);
  }

  private static TaskResult undecided(Task task, String why) {
    List<Notice> notes = List.of(Notice.undecided(why));
    return new TaskResult(
        task.number(),
        Kind.UNDECIDED,
        null,
        null,
        0,
        "same",
        notes,
        WorkDone.ONE_RPC,
        Details.NONE);
  }

  @Override
  public OutputStream getOutputStream() {
    return requests;
  }

  @Override
  public InputStream getInputStream() {
    return new Answers();
  }

  @Override
  public InputStream getErrorStream() {
    return InputStream.nullInputStream();
  }

  @Override
  public boolean isAlive() {
    return !exitStatus.isDone();
  }

  @Override
  public int waitFor() {
    return exitStatus.join();
  }

  @Override
  public int exitValue() {
    if (isAlive()) {
      throw new IllegalThreadStateException("it is still running");
    }
    return waitFor();
  }

  @Override
  public void destroy() {
    exitStatus.complete(SIGKILL_STATUS);
  }

  /** A handle that has no descendants, and can only kill this process. */
  @Override
  public ProcessHandle toHandle() {
    return (ProcessHandle)
        Proxy.newProxyInstance(
            ScriptedProcess.class.getClassLoader(),
            new Class<?>[] {ProcessHandle.class},
            (_, method, _) ->
                switch (method.getName()) {
                  case "descendants" -> Stream.empty();
                  case "destroyForcibly" -> exitStatus.complete(SIGKILL_STATUS);
                  default -> throw new UnsupportedOperationException(method.getName());
                });
  }
}
