package labkit.processes;

import java.util.List;
import java.util.Set;

/** What a node does for the test; the object 0 there. */
public interface Node {

  /**
   * Tells a node what to run.
   *
   * @param name the name of its threads
   * @param factory the interface that makes the code under test
   * @param lambda the factory itself, serialized; if it is empty, the method of the test class that
   *     returns such a factory is called in the node
   * @param initialized classes to initialize, which may register types
   * @param topics the topics of the code's own log to send
   * @param reportsApplied whether the test does not see what the code applies
   */
  record Program(
      String name,
      String testClass,
      String factory,
      byte[] lambda,
      List<String> initialized,
      Set<String> topics,
      boolean reportsApplied) {}

  /** Returns the number of the factory that makes the code under test. */
  int load(Program program);

  /** Where the threads of the code under test are, in words. */
  String places();

  /** The heap that the objects of the process need, in bytes. */
  long usedMemory() throws InterruptedException;

  /** Returns the number of a {@link labrpc.RemoteService} with the RPC handlers of an object. */
  int service(int object);
}
