package mr;

import java.util.List;

/** Assigns a job's tasks to workers. {@link JobCoordinator} specifies its behavior. */
public final class Coordinator implements JobCoordinator {

  /** An example RPC request. */
  public record ExampleArgs(int x) {}

  /** An example RPC reply. */
  public record ExampleReply(int y) {}

  // Your data here.

  /** See {@link JobCoordinator.Factory#make}. */
  public Coordinator(List<String> files, int reduceTasks) {
    // Your code here.
  }

  /** An example RPC handler. Workers call it as {@code "Coordinator.example"}. */
  public ExampleReply example(ExampleArgs args) {
    return new ExampleReply(args.x() + 1);
  }

  @Override
  public boolean isDone() {
    return false; // Your code here.
  }
}
