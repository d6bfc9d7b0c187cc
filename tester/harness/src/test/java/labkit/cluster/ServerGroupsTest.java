package labkit.cluster;

import static labkit.cluster.Clusters.call;
import static labkit.cluster.Clusters.events;
import static labkit.cluster.Clusters.requests;
import static labkit.cluster.Clusters.start;
import static labkit.cluster.EchoService.answers;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import labkit.cluster.ServerFactory.Replica;
import labkit.events.Event;
import labrpc.ClientEnd;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Several groups of servers in one cluster, and clients that name servers. */
@LabTest
@Tag("golden")
class ServerGroupsTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("server-groups");

  private static Cluster open() {
    return start(1, new EchoService());
  }

  private static EchoService addGroup(Cluster cluster, int group, int size) {
    EchoService echo = new EchoService();
    cluster.addGroup(group, size, echo).startAll();
    return echo;
  }

  @Test
  void aClientReachesServersThatStartLater() {
    Cluster cluster = open();
    ClientConnections client = cluster.makeConnections(4);
    ClientEnd later = client.named("server-2-1");
    assertThat(answers(client.named("server-0-0"))).isTrue();
    assertThat(answers(later)).isFalse();

    addGroup(cluster, 2, 2);
    assertThat(answers(later)).isTrue();
    assertThat(client.named("server-2-1")).isSameAs(later);
    assertThat(answers(client.named("server-2-2"))).isFalse();
  }

  @Test
  void disconnectAlsoCoversServersThatStartLater() {
    Cluster cluster = open();
    ClientConnections client = cluster.makeConnections(4);
    ClientEnd first = client.named("server-0-0");
    client.disconnect();
    addGroup(cluster, 1, 1);
    ClientEnd later = client.named("server-1-0");
    assertThat(answers(first)).isFalse();
    assertThat(answers(later)).isFalse();
    assertThat(answers(cluster.makeConnections().named("server-1-0"))).isTrue();

    client.connect();
    assertThat(answers(first)).isTrue();
    assertThat(answers(later)).isTrue();

    client.close();
    client.connect(); // no effect after close()
    assertThat(answers(first)).isFalse();
    assertThat(answers(client.named("server-1-0"))).isFalse();
    assertThat(answers(client.named("server-0-9"))).isFalse();
  }

  @Test
  void aGroupKnowsOnlyItsOwnServers() {
    Cluster cluster = open();
    EchoService echo = addGroup(cluster, 7, 3);
    cluster.servers().crash(0);
    assertThat(echo.instance(2).peers).hasSize(3).allMatch(EchoService::answers);

    cluster.group(7).partition(List.of(0), List.of(1, 2));
    assertThat(echo.instance(2).peers.stream().map(EchoService::answers))
        .containsExactly(false, true, true);
    cluster.group(7).connectAll();
    assertThat(echo.instance(2).peers).allMatch(EchoService::answers);
    assertThat(cluster.servers().hasBeenPartitioned()).isFalse();
    assertThat(cluster.group(7).hasBeenPartitioned()).isTrue();
    assertThat(cluster.group(7).hasAnyCrashed()).isFalse();
    assertThat(cluster.servers().size()).isEqualTo(1);
  }

  @Test
  void disksSurviveARestartButNotRemoval() {
    Cluster cluster = open();
    EchoService echo = addGroup(cluster, 1, 2);
    echo.instance(1).disk.save(new byte[10], new byte[0]);
    cluster.group(1).crashAll();
    cluster.group(1).startAll();
    assertThat(echo.instance(1).disk.raftStateSize()).isEqualTo(10);

    ServerGroup removed = cluster.group(1);
    cluster.removeGroup(1);
    assertThat(answers(cluster.makeConnections().named("server-1-1"))).isFalse();
    assertThatThrownBy(() -> cluster.group(1))
        .isInstanceOf(IllegalStateException.class)
        .satisfies(GOLDEN.entry("get a removed group"));
    assertThatThrownBy(() -> removed.start(1))
        .hasMessageStartingWith("server-1-1 ")
        .satisfies(GOLDEN.entry("start in a removed group"));

    assertThat(addGroup(cluster, 1, 2).instance(1).disk.raftStateSize()).isZero();
    assertThat(answers(cluster.makeConnections().named("server-1-1"))).isTrue();
  }

  @Test
  void rejectsInvalidGroups() {
    Cluster cluster = open();
    EchoService echo = new EchoService();
    assertThatThrownBy(() -> cluster.addGroup(0, 1, echo))
        .isInstanceOf(IllegalStateException.class)
        .satisfies(GOLDEN.entry("add a group twice"));
    assertThatThrownBy(() -> cluster.addGroup(-1, 1, echo))
        .hasMessageContaining("-1")
        .satisfies(GOLDEN.entry("negative group number"));
    assertThatThrownBy(() -> cluster.addGroup(1, 101, echo))
        .hasMessageContainingAll("100", "101")
        .satisfies(GOLDEN.entry("too many servers"));
    assertThatThrownBy(() -> cluster.removeGroup(0))
        .isInstanceOf(IllegalArgumentException.class)
        .satisfies(GOLDEN.entry("remove group 0"));
    assertThatThrownBy(() -> cluster.removeGroup(3))
        .isInstanceOf(IllegalStateException.class)
        .satisfies(GOLDEN.entry("remove an unknown group"));
  }

  @Test
  void theEndOfTheTestStopsAllGroups() {
    List<String> stopped = new ArrayList<>();
    Outcome.passes(() -> {
      Cluster cluster = open();
      cluster
          .addGroup(2, 2, (_, me, _) -> new Replica(List.of(), () -> stopped.add("server " + me)))
          .startAll();
    });
    assertThat(stopped).containsExactly("server 0", "server 1");
  }

  @Test
  void eventsIncludeTheGroupInServerIds() {
    Cluster cluster = open();
    EchoService echo = addGroup(cluster, 2, 3);
    call(cluster.group(2), 1, () -> echo.instance(1).disk.save(new byte[10], new byte[3]));
    assertThat(answers(echo.instance(0).peers.get(2))).isTrue();
    cluster.group(2).disconnect(0);
    cluster.group(2).crash(1);
    assertThat(answers(cluster.makeConnections(4).named("server-2-2"))).isTrue();

    assertThat(events())
        .containsSubsequence(
            new Event.Started(0),
            new Event.GroupAdded(2, 3),
            new Event.Started(200),
            new Event.Started(201),
            new Event.Started(202),
            new Event.Saved(201, 10, 3, true),
            new Event.PartitionChanged(List.of(List.of(200), List.of(201, 202))),
            new Event.Crashed(201));
    assertThat(requests()).containsExactly("S200>202", "C4>202");
  }
}
