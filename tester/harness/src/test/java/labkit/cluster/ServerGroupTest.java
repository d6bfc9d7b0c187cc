package labkit.cluster;

import static labkit.cluster.Clusters.events;
import static labkit.cluster.Clusters.start;
import static labkit.cluster.EchoService.linksWithin;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Set;
import labkit.events.Event;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@LabTest
@Tag("golden")
class ServerGroupTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("server-group");

  private final EchoService echo = new EchoService();

  private ServerGroup open(int servers) {
    return start(servers, echo).servers();
  }

  @Test
  void startsConnected() throws Exception {
    ServerGroup servers = open(3);
    assertThat(echo.workingLinks(servers)).isEqualTo(linksWithin(List.of(0, 1, 2)));
    assertThat(servers.connected()).containsExactly(0, 1, 2);
  }

  // Otherwise, the peer's replies would be lost until the peer restarted too.
  @Test
  void healsAOneWayCutWhileItsServerIsDown() throws Exception {
    ServerGroup servers = open(2);
    servers.cutOneWay(0, 1, true);
    assertThat(echo.workingLinks(servers)).isEmpty();

    servers.crash(0);
    servers.cutOneWay(0, 1, false);
    servers.start(0);
    servers.connectAll();
    assertThat(echo.workingLinks(servers)).isEqualTo(linksWithin(List.of(0, 1)));
  }

  @Test
  void cutsBothDirectionsOfAServer() throws Exception {
    ServerGroup servers = open(3);
    servers.disconnect(1);
    assertThat(echo.workingLinks(servers)).isEqualTo(linksWithin(List.of(0, 2)));
    assertThat(servers.isConnected(1)).isFalse();
    assertThat(servers.isRunning(1)).isTrue();
  }

  @Test
  void connectsToTheConnectedServersOnly() throws Exception {
    ServerGroup servers = open(3);
    servers.all().forEach(servers::disconnect);
    assertThat(echo.workingLinks(servers)).isEmpty();
    servers.connect(0);
    servers.connect(2);
    assertThat(echo.workingLinks(servers)).isEqualTo(linksWithin(List.of(0, 2)));
    servers.connectAll();
    assertThat(echo.workingLinks(servers)).isEqualTo(linksWithin(List.of(0, 1, 2)));
  }

  @Test
  void partitionKeepsEachSideConnected() throws Exception {
    ServerGroup servers = open(5);
    servers.partition(List.of(0, 3), List.of(1, 2, 4));
    assertThat(echo.workingLinks(servers)).isEqualTo(linksWithin(List.of(0, 3), List.of(1, 2, 4)));

    // A new partition heals what it does not cut.
    servers.partition(List.of(0, 1), List.of(2, 3, 4));
    assertThat(echo.workingLinks(servers)).isEqualTo(linksWithin(List.of(0, 1), List.of(2, 3, 4)));
  }

  @Test
  void listsTheLeaderLastInTheMinority() throws Exception {
    ServerGroup servers = open(5);
    ServerGroup.Sides sides = servers.partitionLeader(1);
    assertThat(sides).isEqualTo(new ServerGroup.Sides(List.of(0, 2, 3), List.of(4, 1)));
    assertThat(echo.workingLinks(servers))
        .isEqualTo(linksWithin(sides.majority(), sides.minority()));
  }

  @Test
  void starConnectsOnlyTheCenter() throws Exception {
    ServerGroup servers = open(4);
    servers.star(1, List.of(0, 2));
    assertThat(echo.workingLinks(servers)).containsExactlyInAnyOrder("1>0", "0>1", "1>2", "2>1");
    assertThat(events())
        .contains(new Event.PartitionChanged(List.of(List.of(0, 1, 2), List.of(3))));
  }

  @Test
  void restartedServerReachesOnlyConnectedPeers() throws Exception {
    ServerGroup servers = open(3);
    servers.crash(0);
    assertThat(echo.workingLinks(servers)).isEqualTo(linksWithin(List.of(1, 2)));
    assertThat(servers.connected()).containsExactly(1, 2);
    servers.disconnect(2);
    servers.start(0);
    assertThat(echo.workingLinks(servers)).isEqualTo(linksWithin(List.of(0, 1)));
  }

  @Test
  void rejectsStartOrConnectInTheWrongState() {
    ServerGroup servers = open(2);
    assertThatThrownBy(() -> servers.start(1))
        .hasMessageStartingWith("server-0-1 ")
        .satisfies(GOLDEN.entry("start a running server"));
    servers.crash(1);
    assertThatThrownBy(() -> servers.connect(1))
        .hasMessageStartingWith("server-0-1 ")
        .satisfies(GOLDEN.entry("connect a crashed server"));
    servers.crash(1); // crashing twice is harmless
  }

  @Test
  void confinesAClerkToSomeServers() {
    ClerkConnections clerk = start(3, echo).makeClerkEnds();
    assertThat(clerk.ends()).allMatch(EchoService::answers);
    clerk.confineTo(Set.of(1));
    assertThat(clerk.ends().stream().map(EchoService::answers)).containsExactly(false, true, false);
    clerk.connectAll();
    assertThat(clerk.ends()).allMatch(EchoService::answers);
    clerk.close();
    assertThat(clerk.ends()).noneMatch(EchoService::answers);
  }

  @Test
  void reportsTheLargestRaftStateAndSnapshot() {
    ServerGroup servers = open(2);
    echo.instance(0).disk.save(new byte[10], new byte[3]);
    echo.instance(1).disk.save(new byte[7], new byte[5]);
    assertThat(servers.raftStateSize()).isEqualTo(10);
    assertThat(servers.snapshotSize()).isEqualTo(5);
  }

  @Test
  void partitionsAtRandomIntoTwoSides() throws Exception {
    ServerGroup servers = open(4);
    servers.partitionAtRandom();
    Set<String> reached = echo.workingLinks(servers);
    // For any sides, reachability is transitive.
    for (int a = 0; a < 4; a++) {
      for (int b = 0; b < 4; b++) {
        for (int c = 0; c < 4; c++) {
          if (a != c && reached.contains(a + ">" + b) && reached.contains(b + ">" + c)) {
            assertThat(reached).contains(a + ">" + c);
          }
        }
      }
    }
  }
}
