package labkit.verdict;

import java.util.Optional;
import java.util.Set;
import labkit.TestName;
import labkit.events.WorkDone;
import labkit.execution.Failure;
import org.apache.commons.lang3.StringUtils;

/**
 * Fails runs in which no check failed, but which prove nothing about the solution. Workers apply
 * these rules, so make and the grader reach the same verdict.
 */
final class VacuousRuns {

  /** In the course's labs, servers that have peers always need to talk to them. */
  private static final Set<String> COURSE_PACKAGES =
      Set.of("mr", "kvsrv", "raft", "rsm", "kvraft", "shardkv");

  /**
   * The labs in which each counted operation is a clerk's request, and so takes an RPC. Elsewhere,
   * servers can batch many operations into one.
   */
  private static final Set<String> CLERK_LABS =
      Set.of(
          "kvsrv.KvSrvTest",
          "kvsrv.LockTest",
          "kvsrv.TortureStoreTest",
          "kvraft.KvRaftTest",
          "shardkv.ShardKvTest");

  private VacuousRuns() {}

  /**
   * Fails a pass that cannot have done its work over the network. A test that gives the solution no
   * reason to send anything, such as a unit test, needs no RPCs.
   */
  static Optional<Failure> checkPass(String testClass, WorkDone work) {
    boolean isCourseLab = COURSE_PACKAGES.contains(StringUtils.substringBefore(testClass, '.'));
    boolean needsNetwork =
        (work.hasClients() || work.hasPeers()) && (isCourseLab || work.operations() > 0);
    long minRpcs = Math.max(1, CLERK_LABS.contains(testClass) ? work.operations() : 0);
    if (!needsNetwork || work.rpcs() >= minRpcs) {
      return Optional.empty();
    }
    return Optional.of(
        Failure.of(
            Failure.Kind.NOTHING_HAPPENED,
            ("too few RPCs: the solution sent %d RPCs for %d operations, so it cannot have done"
                    + " the work over the network")
                .formatted(work.rpcs(), work.operations())));
  }

  /** Only a scenario test may be skipped for free, so make says when a skip would cost points. */
  static String describeSkip(TestName test, String reason) {
    return test.isScenario()
        ? reason
        : reason
            + " (this run earns no points, because the test's name does not start with"
            + " TestContract, TestScript or TestTorture)";
  }
}
