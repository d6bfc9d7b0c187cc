package labkit.cluster.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apiguardian.api.API.Status.MAINTAINED;

import codec.Codec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import kvraft.rpc.Err;
import kvraft.rpc.GetReply;
import labkit.checker.KvInput;
import labkit.cluster.CheckFailedError;
import labkit.cluster.environment.ClientPace;
import org.apiguardian.api.API;

/**
 * The client loop of the course's tests. The client writes a value that identifies the writer and
 * the version, using the last version that it saw, and then reads the key to check the outcome.
 */
@API(status = MAINTAINED)
public final class PutLoop implements ClientLoop<RecordedStore> {

  /** The value that a client puts, as JSON: the client's number and the version it overwrites. */
  private record Entry(int id, long v) {

    String toJson() {
      return new String(Codec.encode(this), UTF_8);
    }
  }

  private final Supplier<ClientPace> pace;
  private final List<String> keys;
  private final Random random;

  /** Creates one loop that this many clients share; the count sets how fast each may go. */
  public PutLoop(int clients, List<String> keys, Random random) {
    this(() -> new ClientPace(clients), keys, random);
  }

  /** Each client that runs the loop gets its own rate limiter from {@code pace}. */
  public PutLoop(Supplier<ClientPace> pace, List<String> keys, Random random) {
    this.pace = pace;
    this.keys = keys;
    this.random = random;
  }

  @Override
  public PutCounts run(RecordedStore clerk, AtomicBoolean stop) throws InterruptedException {
    ClientPace ownPace = pace.get();
    Map<String, Long> versions = new HashMap<>();
    PutCounts counts = PutCounts.NONE;
    while (!stop.get()) {
      String key = keys.get(random.nextInt(keys.size()));
      Outcome outcome = putAndCheck(clerk, ownPace, key, versions.getOrDefault(key, 0L));
      versions.put(key, outcome.version);
      counts = counts.plus(outcome.err);
    }
    return counts;
  }

  /** A Put's result, OK or ErrMaybe, and the key's latest version as seen by the client. */
  private record Outcome(Err err, long version) {}

  /** Retries until a Put has been executed, or may have been. */
  private static Outcome putAndCheck(RecordedStore clerk, ClientPace pace, String key, long version)
      throws InterruptedException {
    while (true) {
      pace.awaitTurn();
      String value = new Entry(clerk.client(), version).toJson();
      Err err = clerk.put(key, value, version);
      String put = RecordedStore.shown(new KvInput.Put(key, value, version));
      if (err == Err.ErrNoKey) {
        throw clerk.failOnWrongError(err, put);
      }
      GetReply reply = clerk.get(key);
      if (reply.err() != Err.OK && err != Err.ErrMaybe) { // after ErrMaybe, the key may not exist
        String get = RecordedStore.shown(new KvInput.Get(key));
        throw clerk.failOnWrongError(reply.err(), "%s after %s: %s".formatted(get, put, err));
      }
      if (err == Err.OK && reply.version() == version + 1) {
        checkValue(clerk, key, reply, value);
      }
      version = reply.err() == Err.OK ? reply.version() : 0;
      if (err != Err.ErrVersion) {
        return new Outcome(err, version);
      }
    }
  }

  private static void checkValue(RecordedStore clerk, String key, GetReply reply, String value) {
    if (!reply.value().equals(value)) {
      throw CheckFailedError.fatal(
          "Wrong value: Get(\"%s\") by client %d returned %s, expected \"%s\"",
          key, clerk.client(), RecordedStore.shown(reply), value);
    }
  }
}
