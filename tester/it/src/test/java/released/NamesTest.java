package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.Lab;
import labkit.TesterSources;
import labkit.solution.KitFiles;
import org.junit.jupiter.api.Test;

/**
 * The names that the kit takes away from solutions. A new one would break a solution that has it,
 * so these lists never grow: what is new goes below labkit, or has Test in its name.
 */
class NamesTest {

  private static final Set<String> PACKAGES =
      Set.of("codec", "kvraft", "kvsrv", "mr", "raft", "rsm", "shardkv", "trace");

  /**
   * Names in the packages that students write in. A solution for Lab 3 or 4 may have a package
   * kvsrv, mr or shardkv itself: see SolutionsTest.
   */
  private static final Set<String> CLASSES =
      Set.of(
          """
          codec.Codec trace.Probe trace.Trace
          kvraft.GenericTest kvraft.KvClerk kvraft.KvCluster kvraft.KvRaftTest kvraft.KvService
          kvraft.RecordedClerk kvraft.rpc.Err kvraft.rpc.GetArgs kvraft.rpc.GetReply
          kvraft.rpc.PutArgs kvraft.rpc.PutReply
          kvsrv.ClerkFactory kvsrv.DistributedLock kvsrv.KvHandlers kvsrv.VersionedStore
          mr.Application mr.JobCoordinator mr.JobWorker mr.KeyValue mr.SharedFolder
          raft.ApplyChannel raft.ApplyMsg raft.ChurnClients raft.Persister raft.RaftPeer
          raft.RaftState raft.RaftTest raft.SnapshotRounds raft.StartResult raft.TortureTest
          rsm.Counter rsm.CounterCluster rsm.RsmPeer rsm.RsmTest rsm.StateMachine rsm.SubmitResult
          shardkv.ControllerTestRounds shardkv.ShardClerks shardkv.ShardConfig
          shardkv.ShardController shardkv.ShardService shardkv.rpc.DeleteArgs shardkv.rpc.FreezeArgs
          shardkv.rpc.FreezeReply shardkv.rpc.InstallArgs shardkv.rpc.MoveReply shardkv.rpc.Outcome
          shardkv.rpc.ShardData
          """
              .split("\\s+"));

  @Test
  void noPackageIsTakenThatWasFree() throws IOException {
    Set<String> taken = new TreeSet<>(foldersWithSources(Lab.MAIN));
    for (Path root : TesterSources.roots()) {
      taken.addAll(foldersWithSources(root));
    }
    taken.removeAll(Lab.allPackages()); // a teacher may add labs
    assertThat(taken).containsExactlyInAnyOrder("codec", "labkit", "labrpc", "runner", "trace");
  }

  private static List<String> foldersWithSources(Path root) throws IOException {
    return filesBelow(root, file -> file.toString().endsWith(".java")).stream()
        .map(file -> file.getName(0).toString())
        .toList();
  }

  @Test
  void noClassIsTakenThatWasFree() throws IOException {
    assertThat(classesBesideStudents())
        .containsAll(CLASSES)
        .allSatisfy(name -> assertThat(isFreeOrKnown(name)).as(name).isTrue());
    assertThat(isFreeOrKnown("rsm.Ledger")).isFalse();
  }

  private static boolean isFreeOrKnown(String name) {
    return CLASSES.contains(name) || name.substring(name.lastIndexOf('.')).contains("Test");
  }

  /** The kit's classes and those of the tests, where students have theirs. */
  private static List<String> classesBesideStudents() throws IOException {
    List<Path> contracts = filesBelow(Lab.MAIN, KitFiles::isContract);
    List<Path> tests = filesBelow(Lab.TESTS, KitFiles::isLabTest);
    return Stream.concat(contracts.stream(), tests.stream())
        .map(file -> file.toString().replace(".java", "").replace('/', '.'))
        .filter(name -> PACKAGES.contains(name.replaceFirst("\\..*", "")))
        .filter(name -> !name.endsWith("package-info"))
        .toList();
  }

  private static List<Path> filesBelow(Path root, Predicate<Path> isWanted) throws IOException {
    return FileTree.files(root).stream().map(root::relativize).filter(isWanted).toList();
  }
}
