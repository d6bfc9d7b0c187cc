package labkit.cluster;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import labrpc.ClientEnd;
import labrpc.Service;
import raft.Persister;

/** Servers that answer RPCs, and keep what they got from the kit, for tests of the kit. */
final class EchoService implements ServerFactory {

  record Ping(String text) {}

  record Pong(String text) {}

  /** A server from its start to its crash. */
  static final class Instance {
    final int me;
    final List<ClientEnd> peers;
    final Persister disk;

    Instance(int me, List<ClientEnd> peers, Persister disk) {
      this.me = me;
      this.peers = peers;
      this.disk = disk;
    }

    public Pong echo(Ping ping) {
      return new Pong(ping.text);
    }
  }

  /** In the order in which they started. */
  final List<Instance> instances = new CopyOnWriteArrayList<>();

  @Override
  public Replica start(List<ClientEnd> peers, int me, Persister disk) {
    Instance instance = new Instance(me, peers, disk);
    instances.add(instance);
    return new Replica(List.of(Service.of("Echo", instance)), () -> {});
  }

  /** The latest instance of a server. */
  Instance instance(int server) {
    return instances.stream()
        .filter(instance -> instance.me == server)
        .reduce((_, last) -> last)
        .orElseThrow();
  }

  static boolean answers(ClientEnd end) {
    return end.call("Echo.echo", new Ping("hello"), Pong.class)
        .equals(Optional.of(new Pong("hello")));
  }

  /** Who reaches whom, such as {@code 0>1}; who reaches itself is left out. */
  Set<String> reach(ServerGroup servers) throws Exception {
    List<Future<String>> answers = new ArrayList<>();
    for (int from : servers.running()) {
      for (int to : servers.all()) {
        if (to != from) {
          ClientEnd end = instance(from).peers.get(to);
          answers.add(Clusters.fork(() -> answers(end) ? from + ">" + to : "no answer"));
        }
      }
    }
    Set<String> reached = new TreeSet<>();
    for (Future<String> answer : answers) {
      reached.add(answer.get());
    }
    reached.remove("no answer");
    return reached;
  }

  /** All ways within each of the groups given as lists of servers. */
  @SafeVarargs
  static Set<String> waysWithin(List<Integer>... groups) {
    Set<String> ways = new TreeSet<>();
    for (List<Integer> group : groups) {
      for (int from : group) {
        for (int to : group) {
          if (to != from) {
            ways.add(from + ">" + to);
          }
        }
      }
    }
    return ways;
  }
}
