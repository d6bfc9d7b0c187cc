package labkit.cluster.internal;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ServerGroup;
import labkit.cluster.TestRun;
import labkit.cluster.environment.ProcessControl;
import labrpc.ClientEnd;
import org.jspecify.annotations.Nullable;
import raft.Persister;

/**
 * One lifetime of a server, from start to stop, in a real-time test. It runs either on threads of
 * this process, which can only be asked to stop, or in its own process, which is killed.
 */
public final class RealTimeInstance extends ServerInstance {

  private volatile boolean isCrashed;

  /** Null if this instance runs in this process. */
  private volatile @Nullable ProcessControl process;

  /** Set if {@link #detach} called the solution's kill() method, and it hung or threw. */
  private Optional<CheckFailedError> killFailure = Optional.empty();

  public RealTimeInstance(
      String name, int server, TestRun run, Persister disk, List<ClientEnd> peers) {
    super(name, server, run, disk, peers);
  }

  @Override
  public void setProcessControl(ProcessControl control) {
    process = control;
    if (isGone()) { // the test ended while the server was starting
      control.killProcess();
    }
  }

  @Override
  public @Nullable ProcessControl ownProcess() {
    return process;
  }

  @Override
  public <T> Optional<T> ask(Supplier<T> call) {
    // askTheDead() also works on a live server: it returns empty only if the process has exited.
    Optional<T> result = ServerGroup.askTheDead(() -> Ownership.callAs(this, call));
    return isCrashed ? Optional.empty() : result;
  }

  @Override
  public Persister detach(StopMode mode) {
    ProcessControl control = process;
    // Unless it is a crash, call the solution's kill() now, while its process still exists.
    if (control != null) {
      killFailure = mode == StopMode.CRASH ? Optional.empty() : callKill();
      control.killProcess();
    }
    isCrashed = mode == StopMode.CRASH;
    return super.detach(mode);
  }

  @Override
  public Optional<CheckFailedError> stop(StopMode mode) {
    return stopThreads(() -> killFailure.or(this::callKill));
  }
}
