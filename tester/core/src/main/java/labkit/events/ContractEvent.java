package labkit.events;

import org.jspecify.annotations.Nullable;

/**
 * A call from one layer of a solution to another: the service, Rsm or Raft. Only a simulation
 * observes these. A {@code call} is the ID of the test's operation, which is the number of a {@link
 * NumberedRequest}. If the service made the call, it counts the server's calls since its start.
 */
public sealed interface ContractEvent extends Event.ServerEvent {

  /** An index or call that does not exist, or that the kit could not determine. */
  int NONE = -1;

  /** A step of one submit() call. */
  sealed interface OfSubmit extends ContractEvent {
    int call();
  }

  record SubmitCalled(int server, int call, @Nullable Object request) implements OfSubmit {}

  /** Raft's start() returns to Rsm. The index is {@link #NONE} unless the server is the leader. */
  record StartReturned(int server, int call, int index, int term) implements OfSubmit {}

  /** The service's doOp() returns, for a request from the log entry at this index. */
  record Executed(int server, int index, @Nullable Object request, @Nullable Object result)
      implements ContractEvent {}

  /** A submit() call returns Done with this value. */
  record SubmitDone(int server, int call, @Nullable Object value) implements OfSubmit {}

  /** A submit() call returns WrongLeader. */
  record SubmitRefused(int server, int call, boolean isInterrupted) implements OfSubmit {}

  /**
   * Rsm calls Raft's snapshot().
   *
   * @param executedIndex the last entry that the service had executed when it made this snapshot
   */
  record SnapshotCalled(int server, int index, int snapshotBytes, int executedIndex)
      implements ContractEvent {}

  /** The service's restore() is called. */
  record Restored(int server, int snapshotBytes) implements ContractEvent {}
}
