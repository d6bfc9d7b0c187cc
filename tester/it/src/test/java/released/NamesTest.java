package released;

import static labkit.ProjectLayout.CURRENT;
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
 * Pins the names that the kit reserves. Reserving another would break any solution that already
 * uses it, so these lists never grow. New code goes under labkit, or has Test in its name.
 */
class NamesTest {

  private static final Set<String> RESERVED_PACKAGES =
      Set.of("codec", "kvraft", "kvsrv", "mr", "raft", "rsm", "shardkv", "trace");

  /**
   * The kit's classes in the packages where students write code. A Lab 3 or 4 solution may have its
   * own kvsrv, mr or shardkv package; see {@link SolutionsTest}.
   */
  private static final Set<String> RESERVED_CLASSES =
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
  void reservesNoNewPackage() throws IOException {
    Set<String> reserved = new TreeSet<>(foldersWithSources(CURRENT.mainSources()));
    for (Path root : TesterSources.roots()) {
      reserved.addAll(foldersWithSources(root));
    }
    reserved.removeAll(Lab.allPackages(CURRENT)); // an instructor may add labs
    assertThat(reserved).containsExactlyInAnyOrder("codec", "labkit", "labrpc", "runner", "trace");
  }

  private static List<String> foldersWithSources(Path root) throws IOException {
    return filesUnder(root, file -> file.toString().endsWith(".java")).stream()
        .map(file -> file.getName(0).toString())
        .toList();
  }

  @Test
  void reservesNoNewClassName() throws IOException {
    assertThat(kitClassesInStudentPackages())
        .containsAll(RESERVED_CLASSES)
        .allSatisfy(name -> assertThat(isAllowedName(name)).as(name).isTrue());
    assertThat(isAllowedName("rsm.Ledger")).isFalse();
  }

  private static boolean isAllowedName(String name) {
    return RESERVED_CLASSES.contains(name)
        || name.substring(name.lastIndexOf('.')).contains("Test");
  }

  /** The contracts and lab test classes that share a package with students' code. */
  private static List<String> kitClassesInStudentPackages() throws IOException {
    List<Path> contracts = filesUnder(CURRENT.mainSources(), KitFiles::isContract);
    List<Path> tests = filesUnder(CURRENT.testSources(), KitFiles::isLabTest);
    return Stream.concat(contracts.stream(), tests.stream())
        .map(file -> file.toString().replace(".java", "").replace('/', '.'))
        .filter(name -> RESERVED_PACKAGES.contains(name.replaceFirst("\\..*", "")))
        .filter(name -> !name.endsWith("package-info"))
        .toList();
  }

  private static List<Path> filesUnder(Path root, Predicate<Path> isWanted) throws IOException {
    return FileTree.files(root).stream().map(root::relativize).filter(isWanted).toList();
  }
}
