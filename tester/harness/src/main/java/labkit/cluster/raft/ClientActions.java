package labkit.cluster.raft;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Supplier;
import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import labkit.cluster.TestRun;
import labkit.cluster.clients.RecordedStore;
import labkit.script.Action;
import labkit.script.Action.ExpectAnswer;
import labkit.script.Action.ExpectEitherAnswer;
import labkit.script.Action.ExpectWaiting;
import labkit.script.Action.Get;
import labkit.script.Action.Put;
import org.apache.commons.lang3.StringUtils;
import org.apiguardian.api.API;
import org.jspecify.annotations.Nullable;

/**
 * Executes a scenario script's client actions. Each client has its own thread and runs its
 * operations in order while the script continues.
 */
@API(status = MAINTAINED)
public final class ClientActions<S extends RecordedStore> {

  private static final Optional<String> NO_ERROR = Optional.empty();

  /** A padded value would fill the screen. */
  private static final int MAX_DESCRIPTION = 80;

  private final TestRun run;
  private final Supplier<S> clerkFactory;
  private final List<Client<S>> clients = new ArrayList<>();

  /** {@code clerkFactory} creates the next client's clerk, starting with client 0's. */
  public ClientActions(TestRun run, Supplier<S> clerkFactory) {
    this.run = run;
    this.clerkFactory = clerkFactory;
  }

  /** A queued operation. {@code call} performs it and returns the value or the error's name. */
  private record Request(String what, Supplier<String> call) {}

  private static final class Client<S> {

    private final S clerk;
    private final BlockingQueue<Request> requests = new LinkedBlockingQueue<>();

    private volatile @Nullable Request current;

    // Guarded by this.
    private int unfinishedRequests;
    private @Nullable Request lastRequest;
    private String lastAnswer = "";

    Client(S clerk) {
      this.clerk = clerk;
    }

    synchronized void enqueue(Request request) {
      unfinishedRequests++;
      lastRequest = request;
      requests.add(request);
    }

    /** Runs until the test ends. It has a return type only so that it can be forked. */
    S runRequests() throws InterruptedException {
      while (true) {
        Request request = requests.take();
        current = request;
        String result = request.call.get();
        current = null;
        synchronized (this) {
          unfinishedRequests--;
          lastAnswer = result;
        }
      }
    }

    synchronized boolean isWaiting() {
      return unfinishedRequests > 0;
    }

    /** Such as {@code C0 got OK for 'put k v 0'}. */
    synchronized String describe(int number) {
      if (lastRequest == null) {
        return "C%d has not made any call".formatted(number);
      }
      return unfinishedRequests > 0
          ? "C%d is still waiting for '%s'".formatted(number, lastRequest.what)
          : "C%d got %s for '%s'".formatted(number, lastAnswer, lastRequest.what);
    }

    synchronized boolean hasAnswer(String expected) {
      return unfinishedRequests == 0 && lastRequest != null && lastAnswer.equals(expected);
    }
  }

  /** Returns a client, first starting it and all lower-numbered ones if necessary. */
  private Client<S> client(int number) {
    while (clients.size() <= number) {
      Client<S> client = new Client<>(clerkFactory.get());
      clients.add(client);
      var _ = run.fork("client-" + (clients.size() - 1), client::runRequests);
    }
    return clients.get(number);
  }

  public S clerk(int client) {
    return client(client).clerk;
  }

  /** The clerks of the clients that have been started, in order. */
  public List<S> clerks() {
    return clients.stream().map(client -> client.clerk).toList();
  }

  int unfinishedRequests(int number) {
    Client<S> client = client(number);
    synchronized (client) {
      return client.unfinishedRequests;
    }
  }

  /** Names the operation that the client is waiting for; empty if it has finished them all. */
  Optional<String> expectFinished(int number) {
    return Optional.ofNullable(client(number).current)
        .map(request -> "C%d is still waiting for '%s'".formatted(number, request.what))
        .or(() -> expect(!client(number).isWaiting(), number));
  }

  /** Queues a client's operation, described by {@code what}, after all of its earlier ones. */
  public void ask(int client, String what, Supplier<String> call) {
    client(client)
        .enqueue(new Request(StringUtils.abbreviateMiddle(what, "...", MAX_DESCRIPTION), call));
  }

  /** Executes one script line, and returns what went wrong; empty on success. */
  public Optional<String> perform(Action.OfClients action) {
    return switch (action) {
      case Put(int client, String key, String value, long version) -> {
        String what = "put %s %s %d".formatted(key, value, version);
        ask(client, what, () -> clerk(client).put(key, value, version).name());
        yield NO_ERROR;
      }
      case Get(int client, String key) -> {
        ask(client, "get " + key, () -> answer(clerk(client).get(key)));
        yield NO_ERROR;
      }
      case ExpectAnswer(int client, String answer) ->
          expect(client(client).hasAnswer(answer), client);
      case ExpectEitherAnswer(int client, String answer, String other) ->
          expect(client(client).hasAnswer(answer) || client(client).hasAnswer(other), client);
      case ExpectWaiting(int client) -> expect(client(client).isWaiting(), client);
    };
  }

  private Optional<String> expect(boolean holds, int client) {
    return holds ? NO_ERROR : Optional.of(client(client).describe(client));
  }

  private static String answer(GetReply reply) {
    return reply.err() == Err.OK ? reply.value() : reply.err().name();
  }
}
