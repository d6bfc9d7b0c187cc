package labkit.cluster.clients;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kvraft.rpc.GetReply;
import labkit.cluster.TestRun;
import org.apiguardian.api.API;

/**
 * Hundreds of clerks that each make one Put. If clerks identify themselves by a number below
 * 10,000, two of them almost certainly draw the same one, and a server that filters duplicates then
 * takes one's Put for a retry of the other's.
 */
@API(status = MAINTAINED)
public final class ManyClerks {
  private static final int WAVES = 10;
  private static final int CLERKS_PER_WAVE = 30;

  private ManyClerks() {}

  /** Check the history afterward, which judges the results. */
  public static void write(Supplier<? extends RecordedStore> newClerk) throws InterruptedException {
    TestRun run = TestRun.current();
    run.step(
        "%d new clerks each write a key, and others read it".formatted(WAVES * CLERKS_PER_WAVE));
    // A writer makes no other call, so that its latest request has the same serial number as any.
    List<RecordedStore> readers =
        Stream.<RecordedStore>generate(newClerk).limit(CLERKS_PER_WAVE).toList();
    for (int _ : Rounds.upTo(WAVES)) {
      List<CompletableFuture<GetReply>> calls = new ArrayList<>();
      for (RecordedStore reader : readers) {
        RecordedStore writer = newClerk.get();
        calls.add(run.fork("client-" + writer.client(), () -> writeAndRead(writer, reader)));
      }
      awaitAll(calls);
    }
  }

  private static GetReply writeAndRead(RecordedStore writer, RecordedStore reader) {
    String key = "c" + writer.client();
    writer.put(key, "mine", 0);
    return reader.get(key);
  }

  private static void awaitAll(List<CompletableFuture<GetReply>> calls)
      throws InterruptedException {
    try {
      for (CompletableFuture<GetReply> call : calls) {
        call.get();
      }
    } catch (ExecutionException e) {
      throw new IllegalStateException("a forked task never completes with an exception", e);
    }
  }
}
