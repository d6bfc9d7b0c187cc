package labkit.events;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Something that happened in a test. The text log, the page and the trace are made from events
 * alone. The number of a server is its {@link ServerId}.
 */
public sealed interface Event {

  // ---- Clients

  /**
   * A client, or {@link Caller#TESTER}, calls an operation: {@code Put("a", version 4)}. The key
   * may be empty.
   */
  record Called(int client, int operation, String key, String what) implements Event {
    @Override
    public int bytes() {
      return key.length() + what.length();
    }
  }

  /** The operation returns an answer, as shown to people. */
  record Returned(int operation, Answer answer, String what) implements Event {
    @Override
    public int bytes() {
      return what.length();
    }
  }

  /**
   * From now on a client reaches only these servers.
   *
   * @param areAll whether it reaches all; then they need not be named
   */
  record Reaches(int client, List<Integer> servers, boolean areAll) implements Event {
    public Reaches {
      servers = List.copyOf(servers);
    }
  }

  enum Answer {
    DONE,
    /** It was certainly not executed: wrong version, no such key, or not the leader. */
    REFUSED,
    /** Nobody knows whether it was executed. */
    MAYBE
  }

  // ---- Messages. An RPC is a request and, unless something goes wrong, a reply.

  /**
   * A request of a method such as {@code Raft.appendEntries} is sent, and may or may not arrive.
   */
  record Sent(long rpc, Caller from, int to, String method, MessageJson request) implements Event {
    @Override
    public boolean isOfCode() {
      return true;
    }

    @Override
    public int ring() {
      return from.ring();
    }

    @Override
    public int bytes() {
      return request.bytes().length;
    }

    @Override
    public Event kept() {
      return request.isShort() ? this : new Sent(rpc, from, to, method, request.kept());
    }
  }

  /** A request has arrived, and its handler begins. */
  record Delivered(long rpc, int server) implements OfServer {
    @Override
    public boolean isMove() {
      return false;
    }
  }

  /**
   * A copy of a request, with its own number, has arrived late or once more. Nobody waits for the
   * reply.
   */
  record CameAgain(Sent copy) implements Event {
    @Override
    public int ring() {
      return copy.to();
    }

    @Override
    public int bytes() {
      return copy.bytes();
    }

    @Override
    public Event kept() {
      return copy.request().isShort() ? this : new CameAgain((Sent) copy.kept());
    }
  }

  /** The handler has returned; the reply is on its way and may get lost. */
  record Answered(long rpc, int server, MessageJson reply) implements OfServer {
    @Override
    public int bytes() {
      return reply.bytes().length;
    }

    @Override
    public Event kept() {
      return reply.isShort() ? this : new Answered(rpc, server, reply.kept());
    }
  }

  /** The reply has arrived. */
  record Arrived(long rpc, Caller at) implements Event {
    @Override
    public int ring() {
      return at.ring();
    }
  }

  /** No reply will come. If the caller still waits, it learns this now. */
  record Lost(long rpc, Caller caller, Loss why) implements Event {
    @Override
    public boolean isMove() {
      return false;
    }

    @Override
    public int ring() {
      return caller.ring();
    }
  }

  /** What became of a message that did not arrive. */
  enum Loss {
    /** The receiver was cut off, crashed or not started when the request was sent. */
    UNREACHABLE,
    REQUEST_LOST,
    REPLY_LOST,
    /** The receiver's handler threw something. */
    HANDLER_FAILED,
    /** The sender or the receiver was cut off or crashed in the meantime. */
    CUT
  }

  // ---- Servers

  /**
   * The test adds a group of servers to the first one, which is group 0. If there was a group of
   * that number before, it has nothing to do with that one.
   */
  record GroupAdded(int group, int servers) implements Event {}

  /** The servers of a group have crashed for good. */
  record GroupRemoved(int group) implements Event {}

  /** A server starts or restarts with what is on its disk. */
  record Started(int server) implements OfServer {}

  /** What a starting server finds on its disk, if anything; sizes in bytes. */
  record Found(int server, int stateBytes, int snapshotBytes) implements OfServer {}

  /** A server, as leader of a term, has appended a command of the test to its log. */
  record Accepted(int server, int index, int term) implements OfServer {}

  /** A server crashes and loses everything that it has not saved. */
  record Crashed(int server) implements OfServer {}

  /** The program of a server has returned, and the server is down. */
  record Ended(int server) implements OfServer {}

  /**
   * A server has saved its state. Only listeners get the beginning of what was written.
   *
   * @param isNewSnapshot whether the bytes of the snapshot have changed
   * @param snapshotCall the last entry that the snapshot covers, if the service was giving one to
   *     its Raft at this moment; else {@link #NO_SNAPSHOT_CALL}
   */
  record Saved(
      int server,
      int stateBytes,
      int snapshotBytes,
      boolean isNewSnapshot,
      int snapshotCall,
      MessageJson written)
      implements OfServer {

    public static final int NO_SNAPSHOT_CALL = -1;

    /** A save outside a call of {@code RaftPeer.snapshot}, whose written bytes are unknown. */
    public Saved(int server, int stateBytes, int snapshotBytes, boolean isNewSnapshot) {
      this(server, stateBytes, snapshotBytes, isNewSnapshot, NO_SNAPSHOT_CALL, MessageJson.NONE);
    }

    /** Whether it has a new snapshot, perhaps with the same bytes as the last one. */
    public boolean hasNewSnapshot() {
      return isNewSnapshot || snapshotCall >= 0;
    }

    @Override
    public Event kept() {
      return new Saved(
          server, stateBytes, snapshotBytes, isNewSnapshot, snapshotCall, MessageJson.NONE);
    }

    @Override
    public boolean isOfCode() {
      return true;
    }
  }

  /** The service took a command from Raft. It is converted to text only when it is shown. */
  record Applied(int server, int index, Object command) implements OfServer {}

  /**
   * The test's own service gives a snapshot to Raft that covers the log up to {@code index}. No two
   * indices have snapshots of the same size. Services of solutions do this without an event.
   */
  record SnapshotMade(int server, int index, int bytes) implements OfServer {
    @Override
    public boolean isMove() {
      return false;
    }
  }

  /** The service took a snapshot from Raft that covers the log up to {@code index}. */
  record SnapshotApplied(int server, int index) implements OfServer {}

  /** What {@code RaftPeer.getState()} returned; recorded only when it changes. */
  record Observed(int server, int term, boolean isLeader) implements OfServer {
    @Override
    public boolean isMove() {
      return false;
    }
  }

  /** A remark that the student's code made. */
  record Annotated(int server, String text) implements OfServer {
    @Override
    public boolean isOfCode() {
      return true;
    }

    @Override
    public int bytes() {
      return text.length();
    }
  }

  /** A periodic task of a server's executor threw an exception and will not run again. */
  record TaskEnded(int server, String exception) implements OfServer {
    @Override
    public int bytes() {
      return exception.length();
    }
  }

  /** An exception has ended a thread of a server. */
  record Threw(int server, String exception) implements OfServer {
    @Override
    public int bytes() {
      return exception.length();
    }
  }

  /** A line of the student's log. */
  record Logged(int server, String topic, String text) implements OfServer {
    @Override
    public boolean isOfCode() {
      return true;
    }

    @Override
    public int bytes() {
      return text.length();
    }
  }

  // ---- The network

  /**
   * The running servers of a group are now divided into these sides; a single side means no
   * partition.
   */
  record Parted(List<List<Integer>> sides) implements Event {
    public Parted {
      sides = sides.stream().map(List::copyOf).toList();
    }

    /** The number of the group. */
    public int group() {
      return sides.stream().flatMap(List::stream).findFirst().map(ServerId::groupOf).orElse(0);
    }
  }

  /** The network starts or stops to treat messages in a special way. */
  record NetworkSet(Treatment treatment, boolean isOn) implements Event {}

  /** How a network can treat messages. */
  enum Treatment {
    UNRELIABLE("unreliable"),
    LONG_REORDERING("long reordering"),
    LONG_DELAYS("long delays"),
    DUPLICATING("duplicating");

    private final String label;

    Treatment(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }
  }

  // ---- The test

  /** The test does or checks something: {@code checking for a single leader}. */
  record Step(String what, StepResult result) implements Event {}

  /**
   * The test begins with a line of its script. The line lasts until the next one begins, or until
   * the test ends.
   *
   * @param line its number in the file, from 1
   */
  record ScriptLine(int line, String text) implements Event {}

  enum StepResult {
    /** The step has begun or is done, and has no result of its own. */
    NONE,
    OK,
    FAILED
  }

  /** A test has seen that servers break a rule of its lab. */
  record RuleBroken(String headline, List<Integer> servers) implements Event {
    public RuleBroken {
      servers = List.copyOf(servers);
    }
  }

  /**
   * Two servers have applied different commands at an index: State Machine Safety (Figure 3) is
   * broken. The test fails with it.
   */
  record Conflict(int index, int first, int second) implements Event {}

  /**
   * Something that is wrong in the student's code whether or not the test passes. The details,
   * often none, are the findings that the sentence sums up.
   */
  record Warned(Warning kind, ThreadSentence what, List<ThreadSentence> details) implements Event {
    public Warned {
      details = List.copyOf(details);
    }

    /** The servers whose threads are involved, without duplicates. */
    public List<Integer> servers() {
      return Stream.concat(Stream.of(what), details.stream())
          .flatMap(sentence -> sentence.servers().stream())
          .distinct()
          .toList();
    }
  }

  /** The kinds of problems that are reported even if the test passes. */
  enum Warning {
    /** Threads wait for each other's locks in a cycle. */
    DEADLOCK,
    /** A thread loops without ever waiting. */
    BUSY_LOOP,
    /** A thread holds a lock while it waits for the reply to an RPC. */
    LOCK_ACROSS_RPC,
    /** Two threads access a variable without a happens-before order; one detail for each race. */
    DATA_RACE,
    /** A thread waits while holding a lock that other threads want. */
    LOCK_IN_DEMAND,
    /** All threads of an executor wait for results while other tasks wait to run on it. */
    EXECUTOR_IN_DEMAND
  }

  record Failed(String why) implements Event {}

  /**
   * The history of the clients is not linearizable: the kind of fault in a few words, why, and the
   * operations that the explanation mentions.
   */
  record Judged(String form, List<String> explanation, List<Integer> operations) implements Event {
    public Judged {
      explanation = List.copyOf(explanation);
      operations = List.copyOf(operations);
    }
  }

  /** An event in the lane of a server. */
  sealed interface OfServer extends Event {
    int server();

    @Override
    default int ring() {
      return server();
    }
  }

  /** The server in whose lane the event is shown; empty if it belongs to no server. */
  default Optional<Integer> lane() {
    int ring = ring();
    return ring >= 0 ? Optional.of(ring) : Optional.empty();
  }

  /**
   * Whether the event is progress of the test. Events that also occur while servers are stuck, such
   * as requests for votes that nobody grants, are not.
   */
  default boolean isMove() {
    return !isOfCode();
  }

  // The EventLog calls these methods millions of times: a switch over the types would be slower.

  /** Whether the thread that adds the event is also the thread that caused it. */
  default boolean isOfCode() {
    return false;
  }

  /**
   * The ring of the {@link EventLog} that keeps the event: a server's number or a negative
   * constant.
   */
  default int ring() {
    return EventLog.TEST;
  }

  /** The event as the log keeps it, with long messages cut. */
  default Event kept() {
    return this;
  }

  /** The approximate size of the event's messages and texts in bytes. */
  default int bytes() {
    return 0;
  }
}
