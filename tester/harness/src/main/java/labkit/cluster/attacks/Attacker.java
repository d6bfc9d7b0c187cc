package labkit.cluster.attacks;

import static org.apiguardian.api.API.Status.MAINTAINED;

import java.time.Duration;
import java.util.Optional;
import labkit.cluster.Cluster;
import org.apiguardian.api.API;
import raft.RaftState;

/** The earlier name of {@code raft.Attacker}, which custom labs may use. */
@API(status = MAINTAINED)
@Deprecated
public final class Attacker {

  private Attacker() {}

  public static void watch(AttackTarget target) {
    labkit.cluster.raft.Attacker.watch(new Adapter(target));
  }

  @Deprecated
  private record Adapter(AttackTarget target) implements labkit.cluster.raft.AttackTarget {

    @Override
    public Cluster cluster() {
      return target.cluster();
    }

    @Override
    public Optional<RaftState> state(int server) {
      return target.state(server);
    }

    @Override
    public void execute(int server, int commandCount, int replicaCount, Duration timeout)
        throws InterruptedException {
      target.execute(server, commandCount, replicaCount, timeout);
    }

    @Override
    public void agree() {
      throw new UnsupportedOperationException(
          "only scripts call this, and not on an attack target");
    }

    @Override
    public void endInAgreement() throws InterruptedException {
      target.endInAgreement();
    }
  }
}
