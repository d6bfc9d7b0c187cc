package labkit.processes.remote;

import static org.assertj.core.api.Assertions.assertThat;

import codec.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.cluster.Cluster;
import labkit.cluster.Cluster.Net;
import labkit.cluster.Outcome;
import labkit.cluster.ProcessMode;
import labkit.cluster.ProcessMode.Which;
import labkit.cluster.RunSettings;
import labkit.cluster.ServerFactory;
import labkit.cluster.ServerFactory.Replica;
import labkit.events.TraceLevel;
import labkit.processes.NodePool;
import labrpc.ClientEnd;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import raft.Persister;

/** A custom lab's servers with PROCESS=1. */
class ServerProgramsTest {

  record Start(int number) {}

  record Started(int number, long process, String text) {}

  /** Persists a number, and reports it along with its process ID. */
  record Server(Persister disk, String text) {

    public Started ask(Start start) {
      int number = disk.raftStateSize() == 0 ? 0 : last().number();
      return new Started(number, ProcessHandle.current().pid(), text);
    }

    public Started save(Start start) {
      disk.save(Json.encode(start), new byte[0]);
      return ask(start);
    }

    private Start last() {
      return Json.decode(disk.readRaftState(), Start.class);
    }
  }

  private final List<Started> answers = new ArrayList<>();

  /** Saves a number, crashes the server, and asks it again. Returns what the test has printed. */
  private String crash(ServerFactory servers) {
    RunSettings settings =
        new RunSettings(1, Set.of(), TraceLevel.FULL, ProcessMode.of(Which.SERVERS));
    Outcome outcome =
        Outcome.of(
            settings,
            () -> {
              Cluster cluster = new Cluster(1, Net.RELIABLE, servers);
              cluster.servers().startAll();
              ClientEnd end = cluster.makeClerkEnds().ends().getFirst();
              answers.add(end.call("Server.save", new Start(7), Started.class).orElseThrow());
              cluster.servers().crash(0);
              cluster.servers().start(0);
              answers.add(end.call("Server.ask", new Start(0), Started.class).orElseThrow());
            });
    NodePool.resize(0);
    assertThat(outcome.failure()).isEmpty();
    return outcome.output();
  }

  @Test
  @Tag("long")
  void eachStartUsesANewProcess() {
    String text = "a text of the test";

    String printed = crash((_, _, disk) -> Replica.of(new Server(disk, text)));

    assertThat(answers).extracting(Started::number).containsExactly(7, 7);
    assertThat(answers).extracting(Started::text).containsOnly(text);
    assertThat(answers)
        .extracting(Started::process)
        .doesNotHaveDuplicates()
        .doesNotContain(ProcessHandle.current().pid());
    assertThat(printed).doesNotContain("note:");
  }

  @Test
  void factoryThatCapturesTestObjectsStaysInProcess() {
    AtomicInteger starts = new AtomicInteger();

    String printed =
        crash((_, _, disk) -> Replica.of(new Server(disk, "start " + starts.incrementAndGet())));

    assertThat(answers).extracting(Started::text).containsExactly("start 1", "start 2");
    assertThat(answers).extracting(Started::process).containsOnly(ProcessHandle.current().pid());
    assertThat(printed).containsOnlyOnce("note: server-0-0 ").contains("ServerFactory");
  }

  @Test
  void factoryThatCapturesAnArrayStaysInProcess() {
    int[] starts = {0};

    crash((_, _, disk) -> Replica.of(new Server(disk, "start " + ++starts[0])));

    assertThat(starts).containsExactly(2);
  }
}
