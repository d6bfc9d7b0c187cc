package labkit.cluster.environment;

import labkit.events.Caller;
import labkit.events.ThreadSentence.ServerThread;
import labkit.simulator.WaitGraph;

/** A thread of a test or of one of its servers. */
public record OwnedThread(Thread thread, Owner owner) implements WaitGraph.Node {

  /** Whose a thread is: the test's, or that of one of its servers. Its text is its name. */
  public interface Owner {

    /** The number by which events know it. */
    int server();
  }

  boolean isTests() {
    return owner.server() == Caller.TESTER;
  }

  /** Its name, with its owner if the name does not tell it. */
  public String fullName() {
    String name = thread.getName();
    return name.contains(owner.toString()) ? name : name + " of " + owner;
  }

  @Override
  public ServerThread inSentence() {
    return new ServerThread(owner.server(), thread.getName(), fullName());
  }

  @Override
  public String at() {
    return AllThreads.placeOf(thread);
  }

  @Override
  public String toString() {
    return fullName() + at();
  }
}
