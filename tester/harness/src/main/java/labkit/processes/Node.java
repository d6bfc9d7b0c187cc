package labkit.processes;

import java.util.List;
import java.util.Set;

/**
 * A node is a separate process that runs a server or clerks. The test calls it through this
 * interface, which the node exports with object ID 0.
 */
public interface Node {

  /**
   * Tells a node what to run.
   *
   * @param name the name for its threads
   * @param factory the name of the factory interface for the code under test
   * @param lambda the serialized lambda that implements it, or empty to get the factory from a
   *     method of the test class
   * @param initialized classes to initialize first, because they may register types with the codec
   * @param topics the solution's log topics to forward
   * @param reportsApplied whether to send the test each command that Raft applies
   */
  record Program(
      String name,
      String testClass,
      String factory,
      byte[] lambda,
      List<String> initialized,
      Set<String> topics,
      boolean reportsApplied) {}

  /** Exports the factory for the code under test, and returns its object ID. */
  int load(Program program);

  /** Describes the source location of each thread of the code under test. */
  String describeThreads();

  /** The size of the live heap, in bytes. */
  long usedMemory() throws InterruptedException;

  /**
   * Exports an object's RPC handlers as a {@link labrpc.hooks.RemoteService}, and returns its ID.
   */
  int exportService(int objectId);
}
