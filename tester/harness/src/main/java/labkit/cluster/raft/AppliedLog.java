package labkit.cluster.raft;

import static labkit.cluster.guarantees.CommandText.describe;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import labkit.cluster.CheckFailedError;
import labkit.cluster.ThreadOwner;
import labkit.events.Event;
import labkit.events.Subject;
import org.jspecify.annotations.Nullable;

/**
 * Checks State Machine Safety (Figure 3): all servers apply the same command at each index, so each
 * server has applied a prefix of one shared sequence. The sequence survives crashes, even if every
 * server loses its state.
 *
 * <p>Only commands that the test submitted may be applied. A server could apply an object of its
 * own class, whose equals() may do anything, so no method is called on a command until its class is
 * known to be one of the test's.
 *
 * <p>Threading: any thread. What a crashed server still applies is ignored.
 */
final class AppliedLog {

  /** A command, and who applied it first. An owner is one lifetime of a server, until it stops. */
  private record Applied(Object command, int firstServer, ThreadOwner firstOwner) {

    /** Describes the first apply, for a message about a conflicting one by this server. */
    String describeFirstApply(ThreadOwner owner, int server) {
      boolean hasRestarted =
          firstOwner.isGone() || (server == firstServer && !owner.equals(firstOwner));
      return (hasRestarted ? "server %d had applied %s before a restart" : "server %d applied %s")
          .formatted(firstServer, describe(command));
    }
  }

  // All guarded by this.
  private final List<Applied> sequence = new ArrayList<>();
  private final Set<Object> submitted = new HashSet<>();
  private final Set<Class<?>> submittedClasses = new HashSet<>();
  private final int[] lastApplied;

  private final AtomicInteger submittedCount = new AtomicInteger();

  AppliedLog(int servers) {
    lastApplied = new int[servers];
  }

  /** Records that the test gave a server this command, so that it may be applied. */
  synchronized void recordSubmitted(Object command) {
    submittedCount.incrementAndGet();
    submitted.add(command);
    submittedClasses.add(command.getClass());
  }

  /** How many commands the test has submitted. A higher index from start() fails the test. */
  int submittedCount() {
    return submittedCount.get();
  }

  /** A restarted server's service begins empty. */
  synchronized void onRestart(int server) {
    lastApplied[server] = 0;
  }

  synchronized void checkAndRecordCommand(
      ThreadOwner owner, int server, int index, @Nullable Object command) {
    if (owner.isGone()) {
      return;
    }
    int expected = lastApplied[server] + 1;
    if (index != expected) {
      blame(owner, List.of(server), expected);
      throw CheckFailedError.unsafe(
          "server %d apply out of order, expected index %d, got %d", server, expected, index);
    }
    checkAgainstSequence(owner, server, index, command);
    lastApplied[server] = index;
  }

  /** {@code commands} are the contents of a snapshot that a server's service has installed. */
  synchronized void checkAndRecordSnapshot(
      ThreadOwner owner, int server, List<? extends @Nullable Object> commands) {
    if (owner.isGone()) {
      return;
    }
    if (commands.size() < lastApplied[server]) {
      throw CheckFailedError.unsafe(
          "server %d apply out of order: a snapshot rolled it back from index %d to %d",
          server, lastApplied[server], commands.size());
    }
    for (int index = 1; index <= commands.size(); index++) {
      checkAgainstSequence(owner, server, index, commands.get(index - 1));
    }
    lastApplied[server] = commands.size();
  }

  private void checkAgainstSequence(
      ThreadOwner owner, int server, int index, @Nullable Object command) {
    if (index == sequence.size() + 1) {
      if (command == null || !wasSubmitted(command)) {
        blame(owner, List.of(server), index);
        throw CheckFailedError.unsafe(
            "server %d applied %s at index %d, but the test never submitted that command",
            server, describe(command), index);
      }
      sequence.add(new Applied(command, server, owner));
    }
    Applied first = sequence.get(index - 1);
    if (!first.command.equals(command)) { // calls the equals() of one of the test's classes
      blame(owner, List.of(server, first.firstServer), index);
      owner.testRun().events().add(new Event.Conflict(index, first.firstServer, server));
      throw CheckFailedError.unsafe(
          "server %d applied %s at index %d, but %s",
          server, describe(command), index, first.describeFirstApply(owner, server));
    }
  }

  private static void blame(ThreadOwner owner, List<Integer> servers, int index) {
    owner.testRun().events().diagnosis().subjects().blame(new Subject(servers, List.of(index)));
  }

  private boolean wasSubmitted(Object command) {
    return submittedClasses.contains(command.getClass()) && submitted.contains(command);
  }

  /** The last index that a server has applied since it started; 0 if none. */
  synchronized int lastApplied(int server) {
    return lastApplied[server];
  }

  synchronized int countServersThatApplied(int index) {
    return (int) Arrays.stream(lastApplied).filter(last -> last >= index).count();
  }

  synchronized Object command(int index) {
    return sequence.get(index - 1).command;
  }

  synchronized List<Object> commandsUpTo(int lastIndex) {
    return sequence.subList(0, lastIndex).stream().map(Applied::command).toList();
  }
}
