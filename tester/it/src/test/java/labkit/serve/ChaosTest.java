package labkit.serve;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import labkit.MoreOf;
import labkit.Sampled;
import labkit.checker.CheckResult;
import labkit.runner.ShellCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients use the reference while its processes are killed, paused and restarted at random. */
@Tag("long")
@Tag("exclusive")
class ChaosTest {

  private static final int PUTS_BETWEEN_FAULTS = 100;
  private static final int MAX_OUTAGE_MS = 3000;
  private static final int MAX_CALM_MS = 6000;

  private enum Fault {
    KILL,
    PAUSE
  }

  private final Random random = new Random(1);
  private final Layout layout;

  ChaosTest(@TempDir Path data) {
    layout = FreePorts.layout(3, data);
  }

  @ParameterizedTest
  @ValueSource(strings = {"the leader", "all"})
  @Sampled("the leader")
  void staysLinearizableAndBounded(String victims) throws Exception {
    try (ReplicaProcesses replicas = new ReplicaProcesses(layout);
        RecordingClients clients = new RecordingClients(layout)) {
      recover(replicas, clients);
      for (Fault fault : Fault.values()) {
        inject(fault, victims.equals("all") ? replicas.all() : List.of(leader(replicas)), replicas);
        recover(replicas, clients);
      }
      assertThat(clients.check()).isInstanceOf(CheckResult.Legal.class);
      assertThat(replicas.output()).doesNotContain("Replica");
      assertStateFilesAreBounded(replicas);
      replicas.assertPeakMemoryIsBounded();
    }
  }

  private void assertStateFilesAreBounded(ReplicaProcesses replicas) {
    for (int replica : replicas.all()) {
      long fileBytes = layout.folder(replica).resolve("state").toFile().length();
      assertThat(fileBytes).isLessThan(3L * Replica.MAX_RAFT_STATE);
    }
  }

  /** A restart would hide a leak, so replica 0 is only ever paused after the first third. */
  @Test
  @MoreOf("staysLinearizableAndBounded")
  void staysLinearizableAndBoundedUnderRandomFaults() throws Exception {
    Instant lastKill = Instant.now().plus(Duration.ofSeconds(50));
    Instant end = lastKill.plus(Duration.ofSeconds(100));
    List<Long> residentKib = new ArrayList<>();
    try (ReplicaProcesses replicas = new ReplicaProcesses(layout);
        RecordingClients clients = new RecordingClients(layout)) {
      recover(replicas, clients);
      while (Instant.now().isBefore(end)) {
        boolean sparesReplica0 = Instant.now().isAfter(lastKill);
        Fault fault = random.nextBoolean() ? Fault.KILL : Fault.PAUSE;
        List<Integer> victims = new ArrayList<>(replicas.all());
        Collections.shuffle(victims, random);
        victims.subList(1 + random.nextInt(victims.size()), victims.size()).clear();
        victims.removeIf(replica -> replica == 0 && sparesReplica0 && fault == Fault.KILL);
        inject(fault, victims, replicas);
        recover(replicas, clients);
        Thread.sleep(random.nextInt(MAX_CALM_MS));
        assertStateFilesAreBounded(replicas);
        if (sparesReplica0) {
          String kib = ShellCommand.run("ps -o rss= -p " + replicas.pid(0)).text();
          residentKib.add(Long.parseLong(kib.strip()));
        }
      }
      System.out.println("Resident KiB of replica 0: " + residentKib);
      assertThat(clients.check()).isInstanceOf(CheckResult.Legal.class);
      assertThat(replicas.output()).doesNotContain("Replica");
    }
    long warmedUp = Collections.max(residentKib.subList(0, residentKib.size() / 2));
    assertThat(residentKib.getLast()).isLessThan(warmedUp * 5 / 4);
  }

  private int leader(ReplicaProcesses replicas) {
    return await()
        .until(
            () ->
                replicas.all().stream()
                    .flatMap(replica -> StatusClient.ask(layout, replica).stream())
                    .map(StatusClient.Answer::status)
                    .filter(Status::isLeader)
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow()
        .replica();
  }

  private void inject(Fault fault, List<Integer> victims, ReplicaProcesses replicas)
      throws IOException, InterruptedException {
    switch (fault) {
      case KILL -> replicas.kill(victims);
      case PAUSE -> replicas.signal("STOP", victims);
    }
    Thread.sleep(random.nextInt(MAX_OUTAGE_MS));
    if (fault == Fault.PAUSE) {
      replicas.signal("CONT", victims);
    }
  }

  private static void recover(ReplicaProcesses replicas, RecordingClients clients)
      throws IOException {
    replicas.startMissing();
    int goal = clients.stored() + PUTS_BETWEEN_FAULTS;
    await().atMost(Duration.ofMinutes(1)).until(() -> clients.stored() >= goal);
  }
}
