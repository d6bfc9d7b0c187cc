package raft;

import java.util.List;
import java.util.function.IntPredicate;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The members of a cluster. As a command in the log, it replaces the previous configuration.
 *
 * @param voters the servers that count toward a majority
 * @param learners the servers that only receive the log
 */
public record Configuration(List<Integer> voters, List<Integer> learners) {

  public Configuration {
    voters = voters.stream().sorted().toList();
    learners = learners.stream().sorted().toList();
  }

  /** The configuration of Labs 3 and 4, in which all of the servers vote. */
  public static Configuration ofSize(int servers) {
    return new Configuration(IntStream.range(0, servers).boxed().toList(), List.of());
  }

  boolean isVoter(int server) {
    return voters.contains(server);
  }

  List<Integer> members() {
    return Stream.concat(voters.stream(), learners.stream()).toList();
  }

  /** The highest value that a majority of the voters has reached. Every quorum is counted here. */
  int majorityValue(IntUnaryOperator valueOf) {
    int[] sorted = voters.stream().mapToInt(valueOf::applyAsInt).sorted().toArray();
    return sorted[(sorted.length - 1) / 2];
  }

  boolean hasMajority(IntPredicate condition) {
    return majorityValue(server -> condition.test(server) ? 1 : 0) == 1;
  }

  Configuration withLearner(int server) {
    return members().contains(server) ? this : new Configuration(voters, plus(learners, server));
  }

  Configuration withVoter(int server) {
    return isVoter(server)
        ? this
        : new Configuration(plus(voters, server), minus(learners, server));
  }

  Configuration without(int server) {
    return new Configuration(minus(voters, server), minus(learners, server));
  }

  private static List<Integer> plus(List<Integer> servers, int added) {
    return Stream.concat(servers.stream(), Stream.of(added)).toList();
  }

  private static List<Integer> minus(List<Integer> servers, int removed) {
    return servers.stream().filter(server -> server != removed).toList();
  }
}
