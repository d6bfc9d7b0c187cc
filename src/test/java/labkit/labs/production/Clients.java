package labkit.labs.production;

import static labkit.labs.production.ProductionCluster.RECOVERY;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import kvraft.rpc.Err;
import kvraft.rpc.GetArgs;
import kvraft.rpc.GetReply;
import kvraft.rpc.PutArgs;
import kvraft.rpc.PutReply;
import labkit.checker.KvInput;
import labkit.checker.KvOutput;
import labkit.cluster.ClientHistory;
import labkit.cluster.Cluster;
import labkit.cluster.RetryingClerk;
import labrpc.ClientEnd;

/**
 * The store's clients. Each asks only the servers that it is given, and retries until one answers.
 */
public final class Clients {

  private final Cluster cluster;
  private final ClientHistory history;
  private final AtomicInteger nextNumber = new AtomicInteger();

  /** For each key, the highest version that a completed Put has created. */
  private final Map<String, Long> written = new ConcurrentHashMap<>();

  private volatile Optional<String> staleReadHeadline = Optional.empty();

  Clients(Cluster cluster) {
    this.cluster = cluster;
    history = new ClientHistory(cluster);
  }

  /** Sets the first line of the report, should a later Get miss a completed Put. */
  public void explainStaleReads(String headline) {
    staleReadHeadline = Optional.of(headline);
  }

  /** Creates a key. */
  public void put(String key, List<Integer> asked) throws InterruptedException {
    put(key, 1, asked);
  }

  /** Creates a key and overwrites it, with this many Puts in all. */
  public void put(String key, int puts, List<Integer> asked) throws InterruptedException {
    Client client = new Client(asked);
    for (int i = 0; i < puts; i++) {
      int version = i;
      await(fork(() -> client.put(key, version)), "Put", asked);
    }
  }

  public void get(String key, List<Integer> asked) throws InterruptedException {
    await(startGet(key, asked), "Get", asked);
  }

  public Future<?> startPut(String key, List<Integer> asked) {
    return fork(() -> new Client(asked).put(key, 0));
  }

  public Future<?> startGet(String key, List<Integer> asked) {
    return fork(() -> new Client(asked).get(key));
  }

  /** Sends one unrecorded Get, for a test that cares only whether the call returns. */
  public Future<?> startSingleGet(String key, int server) {
    ClientEnd end = cluster.makeClerkEnds().ends().get(server);
    return fork(() -> end.call("Store.get", new GetArgs(key), GetReply.class));
  }

  /** Sends one recorded Put, which creates the key. If it is rejected, its outcome is unknown. */
  Future<?> tryPut(String key, int server) {
    int number = nextNumber.getAndIncrement();
    PutArgs args = new PutArgs(key, "from " + number, 0);
    ClientEnd end = cluster.makeClerkEnds(number).ends().get(server);
    return tryOnce(() ->
        history.call(
            number,
            new KvInput.Put(key, args.value(), 0),
            () ->
                end.call("Store.put", args, PutReply.class)
                    .filter(reply -> reply.err() != Err.ErrWrongLeader),
            reply -> toOutput(new RetryingClerk.Answer<>(reply, /* wasRetried= */ false))));
  }

  /** Sends one recorded Get. */
  Future<?> tryGet(String key, int server) {
    int number = nextNumber.getAndIncrement();
    ClientEnd end = cluster.makeClerkEnds(number).ends().get(server);
    return tryOnce(() ->
        history.call(
            number,
            new KvInput.Get(key),
            () ->
                end.call("Store.get", new GetArgs(key), GetReply.class)
                    .filter(reply -> reply.err() != Err.ErrWrongLeader),
            reply -> ClientHistory.found(reply.value(), reply.version())));
  }

  private Future<?> tryOnce(Runnable call) {
    return fork(() -> {
      try {
        call.run();
      } catch (ClientHistory.NoAnswerException _) {
        // The operation stays pending in the history.
      }
    });
  }

  /** Starts a client that reads and overwrites a key, at least once, until it is told to stop. */
  public Future<?> startLoop(String key, List<Integer> asked, BooleanSupplier shouldStop) {
    Client client = new Client(asked);
    return fork(() -> {
      do {
        client.put(key, client.get(key));
      } while (!shouldStop.getAsBoolean());
    });
  }

  void checkLinearizable() {
    history.checkLinearizable();
  }

  private Future<?> fork(Runnable task) {
    return cluster.run().fork("client", Executors.callable(task));
  }

  private void await(Future<?> result, String operation, List<Integer> asked)
      throws InterruptedException {
    cluster.await(
        RECOVERY, result::isDone, "servers %s did not complete a %s".formatted(asked, operation));
  }

  private final class Client {
    private final int number = nextNumber.getAndIncrement();
    private final RetryingClerk clerk;

    Client(List<Integer> asked) {
      clerk =
          new RetryingClerk(asked.stream().map(cluster.makeClerkEnds(number).ends()::get).toList());
    }

    /** Returns the key's version. */
    long get(String key) {
      long minVersion = written.getOrDefault(key, 0L);
      Predicate<GetReply> isAnswer = reply -> reply.err() != Err.ErrWrongLeader;
      return history
          .call(
              number,
              new KvInput.Get(key),
              () ->
                  clerk
                      .call("Store.get", new GetArgs(key), GetReply.class, isAnswer)
                      .map(RetryingClerk.Answer::reply),
              reply -> {
                if (reply.version() < minVersion) {
                  staleReadHeadline.ifPresent(cluster.run()::breaksRule);
                }
                return ClientHistory.found(reply.value(), reply.version());
              })
          .version();
    }

    void put(String key, long version) {
      PutArgs args = new PutArgs(key, "from " + number, version);
      Predicate<PutReply> isAnswer = reply -> reply.err() != Err.ErrWrongLeader;
      RetryingClerk.Answer<PutReply> answer =
          history.call(
              number,
              new KvInput.Put(key, args.value(), version),
              () -> clerk.call("Store.put", args, PutReply.class, isAnswer),
              Clients::toOutput);
      if (answer.reply().err() == Err.OK) {
        written.merge(key, version + 1, Math::max);
      }
    }
  }

  private static KvOutput toOutput(RetryingClerk.Answer<PutReply> answer) {
    Err err = answer.reply().err();
    if (err == Err.OK) {
      return new KvOutput.Stored();
    }
    if (answer.wasRetried()) {
      return new KvOutput.Maybe();
    }
    return err == Err.ErrNoKey ? new KvOutput.NoKey() : new KvOutput.WrongVersion();
  }
}
