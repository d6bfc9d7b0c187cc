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

/** Echo servers that expose the endpoints and disk that the kit gave them. */
final class EchoService implements ServerFactory {

  record Ping(String text) {}

  record Pong(String text) {}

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

  /** The links that currently work, such as {@code 0>1}, excluding a server's link to itself. */
  Set<String> workingLinks(ServerGroup servers) throws Exception {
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

  /** All links between servers on the same side. */
  @SafeVarargs
  static Set<String> linksWithin(List<Integer>... groups) {
    Set<String> links = new TreeSet<>();
    for (List<Integer> group : groups) {
      for (int from : group) {
        for (int to : group) {
          if (to != from) {
            links.add(from + ">" + to);
          }
        }
      }
    }
    return links;
  }
}
