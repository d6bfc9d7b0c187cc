package labkit.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import kvraft.Clerk;
import kvraft.KvServer;
import labkit.checker.CheckResult;
import labrpc.ClientEnd;
import labrpc.hooks.Transport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All replicas of the reference lose power at once under load, and with it all unsynced bytes. */
@Tag("long")
class PowerFailureTest {

  private static final int PUTS_PER_ROUND = 100;

  @Test
  void losesNoAcknowledgedPut(@TempDir Path data) throws Exception {
    assertThat(run(data, 4, VolatileStorage::new)).isInstanceOf(CheckResult.Legal.class);
  }

  @Test
  void losesPutsWithoutTheSync(@TempDir Path data) throws Exception {
    Supplier<VolatileStorage> withoutSync =
        () ->
            new VolatileStorage() {
              @Override
              boolean honorsSyncs() {
                return false;
              }
            };
    assertThat(run(data, 2, withoutSync)).isInstanceOf(CheckResult.Illegal.class);
  }

  /** A clerk retries until its process ends, which here would be after all other tests. */
  private static Replica.Solution reference(AtomicBoolean isOff) {
    return new Replica.Solution(
        KvServer::new,
        ends ->
            new Clerk(
                ends.stream()
                    .map(end -> ClientEnd.over(new Switched(end.transport(), isOff)))
                    .toList()),
        "");
  }

  private record Switched(Transport server, AtomicBoolean isOff) implements Transport {
    @Override
    public byte @Nullable [] exchange(
        String method, String argsType, String replyType, byte[] request)
        throws InterruptedException {
      return server.exchange(method, argsType, replyType, request);
    }

    @Override
    public boolean isClosed() {
      return isOff.get() || server.isClosed();
    }
  }

  private static CheckResult run(Path data, int rounds, Supplier<VolatileStorage> newStorage)
      throws Exception {
    Layout layout = FreePorts.layout(3, data);
    try (RecordingClients clients = new RecordingClients(layout)) {
      for (int round = 0; round < rounds; round++) {
        List<VolatileStorage> disks = Stream.generate(newStorage).limit(layout.servers()).toList();
        List<Replica> replicas = new ArrayList<>();
        AtomicBoolean isOff = new AtomicBoolean();
        try {
          for (int me = 0; me < layout.servers(); me++) {
            replicas.add(Replica.start(layout, me, reference(isOff), disks.get(me), _ -> {}));
          }
          int goal = clients.stored() + PUTS_PER_ROUND;
          await().atMost(Duration.ofMinutes(1)).until(() -> clients.stored() >= goal);
          for (VolatileStorage disk : disks) {
            disk.cutPower();
          }
        } finally {
          for (Replica replica : replicas) {
            replica.close();
          }
          isOff.set(true);
        }
        if (!disks.getFirst().honorsSyncs()) {
          // Otherwise the replicas would notice the loss, and refuse to start.
          Files.delete(layout.clusterFile());
        }
      }
      return clients.check();
    }
  }
}
