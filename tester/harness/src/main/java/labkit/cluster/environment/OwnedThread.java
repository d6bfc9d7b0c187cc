package labkit.cluster.environment;

import labkit.events.Caller;
import labkit.events.ThreadNames;
import labkit.events.ThreadSentence.ServerThread;
import labkit.simulator.WaitGraph;

/** A thread of a test or of one of its servers. */
public record OwnedThread(Thread thread, Owner owner) implements WaitGraph.Node {

  /** A test or one of its servers. {@code toString()} returns its name. */
  public interface Owner {

    /** The server's ID, or {@link Caller#TESTER} if the owner is the test. */
    int server();
  }

  boolean belongsToTest() {
    return owner.server() == Caller.TESTER;
  }

  /** The thread's name, followed by its owner's unless the name already includes that. */
  public String fullName() {
    String name = ThreadNames.of(thread);
    return name.contains(owner.toString()) ? name : name + " of " + owner;
  }

  @Override
  public ServerThread asServerThread() {
    return new ServerThread(owner.server(), ThreadNames.of(thread), fullName());
  }

  @Override
  public StackTraceElement[] stackTrace() {
    return thread.getStackTrace();
  }

  @Override
  public String toString() {
    return fullName() + locationSuffix();
  }
}
