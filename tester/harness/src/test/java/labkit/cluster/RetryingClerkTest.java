package labkit.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import labkit.cluster.RetryingClerk.Answer;
import labkit.cluster.ServerFactory.Replica;
import org.junit.jupiter.api.Test;

@LabTest
class RetryingClerkTest {

  public record Id(int server) {
    public Id identify(Id ignored) {
      return this;
    }
  }

  private static Cluster start() {
    return Clusters.start(3, (_, me, _) -> Replica.of(new Id(me)));
  }

  private static Optional<Answer<Id>> find(RetryingClerk clerk, int server) {
    return clerk.call("Id.identify", new Id(0), Id.class, new Id(server)::equals);
  }

  @Test
  void skipsSilentAndRefusingServersAndRemembersWhoAnswered() {
    Cluster cluster = start();
    cluster.servers().crash(0);
    RetryingClerk clerk = new RetryingClerk(cluster.makeClerkEnds().ends());
    assertThat(find(clerk, 2)).contains(new Answer<>(new Id(2), true));
    assertThat(find(clerk, 2)).contains(new Answer<>(new Id(2), false));
  }

  @Test
  void givesUpWhenInterrupted() {
    RetryingClerk clerk = new RetryingClerk(start().makeClerkEnds().ends());
    Thread.currentThread().interrupt();
    assertThat(find(clerk, 3)).isEmpty();
    assertThat(Thread.interrupted()).isTrue();
  }
}
