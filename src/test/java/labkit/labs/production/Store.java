package labkit.labs.production;

import static labkit.cluster.Expect.expect;

import codec.Codec;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import kvraft.rpc.Err;
import kvraft.rpc.GetArgs;
import kvraft.rpc.GetReply;
import kvraft.rpc.PutArgs;
import kvraft.rpc.PutReply;
import rsm.StateMachine;

/** The state machine that Lab 6's tests replicate: versioned keys, as in Lab 4. */
final class Store implements StateMachine {

  private record Contents(Map<String, GetReply> values) {}

  private static final GetReply NO_KEY = new GetReply("", 0, Err.ErrNoKey);
  private static final Duration SLOW_PUT = Duration.ofMillis(100);

  /** Deliberately unlocked, because the solution must serialize its calls. */
  private final Map<String, GetReply> values = new TreeMap<>();

  private volatile boolean isSlow;
  private volatile boolean isInSlowPut;

  /** Makes every later Put take a while, so that this replica lags behind its log. */
  void slowDown() {
    isSlow = true;
  }

  @Override
  public Object doOp(Object req) {
    expect(!isInSlowPut, "doOp was called while another call to doOp was still running");
    return switch (req) {
      case GetArgs get -> values.getOrDefault(get.key(), NO_KEY);
      case PutArgs put -> new PutReply(put(put));
      default -> throw new AssertionError("doOp was given " + req + ", which no client submitted");
    };
  }

  private Err put(PutArgs put) {
    if (isSlow) {
      isInSlowPut = true;
      try {
        Thread.sleep(SLOW_PUT);
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      isInSlowPut = false;
    }
    long version = values.getOrDefault(put.key(), NO_KEY).version();
    if (version != put.version()) {
      return version == 0 ? Err.ErrNoKey : Err.ErrVersion;
    }
    values.put(put.key(), new GetReply(put.value(), version + 1, Err.OK));
    return Err.OK;
  }

  @Override
  public byte[] snapshot() {
    return Codec.encode(new Contents(values));
  }

  @Override
  public void restore(byte[] snapshot) {
    values.clear();
    values.putAll(Codec.decode(snapshot, Contents.class).values);
  }
}
