package labkit.cluster;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import labkit.cluster.environment.ProcessControl;
import labrpc.ClientEnd;
import org.jspecify.annotations.Nullable;
import raft.Persister;

/**
 * A server instance in real time. Its code runs on threads of this process, which can only be asked
 * to stop; or its factory has put it into a process of its own, which is killed.
 */
final class RealTimeInstance extends ServerInstance {

  private volatile boolean isCrashed;

  /** Null if this instance runs in this process. */
  private volatile @Nullable ProcessControl process;

  /** The complaint about kill(), if {@link #leaveDisk} has called it. */
  private Optional<CheckFailedError> complaint = Optional.empty();

  RealTimeInstance(String name, int server, TestRun run, Persister disk, List<ClientEnd> peers) {
    super(name, server, run, disk, peers);
  }

  @Override
  public void setControl(ProcessControl control) {
    process = control;
    if (isGone()) { // while it was starting: the test is over
      control.end();
    }
  }

  @Override
  @Nullable ProcessControl process() {
    return process;
  }

  @Override
  <T> Optional<T> ask(Supplier<T> question) {
    Optional<T> answer = ServerGroup.askTheDead(() -> own(question));
    return isCrashed ? Optional.empty() : answer;
  }

  @Override
  Persister leaveDisk(Ending ending) {
    ProcessControl control = process;
    if (control != null) {
      complaint = ending == Ending.CRASH ? Optional.empty() : callKill();
      control.end();
    }
    isCrashed = ending == Ending.CRASH;
    return super.leaveDisk(ending);
  }

  @Override
  Optional<CheckFailedError> stop(Ending ending) {
    return stopThreads(() -> complaint.or(this::callKill));
  }
}
