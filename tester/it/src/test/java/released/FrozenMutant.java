package released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import labkit.FileTree;
import labkit.rules.Rules;
import mutants.RunHashes;
import mutants.RunHashes.Run;
import mutants.SolutionSources;

/**
 * A wrong solution, and the verdicts that a release gave it under each version of the rules. The
 * reference passes everything, so only these show that an old plan keeps a lower grade too.
 *
 * @param files its sources in {@code java}, and a file of runs for each version
 */
record FrozenMutant(String commit, Release files) {

  /** A mutant from the catalog, and a test that catches it with the first seed. */
  private record Choice(String mutant, String testClass, String test) {}

  /** The first five pass or are skipped under some earlier rules. */
  private static final List<Choice> CHOICES =
      List.of(
          new Choice("index-read-after-unlock", "raft.TortureTest", "TestTortureStarts3B"),
          new Choice("truncates-to-commit-index", "raft.TortureTest", "TestTortureCommits"),
          new Choice("own-snapshot-refuses-for-ever", "raft.RaftTest", "TestScriptBelowSnapshot3D"),
          new Choice("committed-by-a-minority", "raft.RaftTest", "TestScriptShorterLog3B"),
          new Choice(
              "snapshot-between-two-of-a-batch", "rsm.RsmTest", "TestContractSnapshotIndex4C"),
          new Choice("resend-is-ok", "kvsrv.KvSrvTest", "TestContractMaybe2"),
          new Choice("watcher-too-slow", "rsm.RsmTest", "TestLeaderPartition4A"),
          new Choice("local-get", "kvraft.KvRaftTest", "TestOnePartition4B"),
          new Choice("snapshot-forgotten", "kvraft.KvRaftTest", "TestSnapshotRecover4C"),
          new Choice("frozen-takes-puts", "shardkv.TortureShardTest", "TestTortureMoves5"));

  static List<FrozenMutant> all() {
    return Release.allOfMutants()
        .flatMap(release ->
            Release.sortedEntries(release.folder()).stream()
                .map(folder -> new FrozenMutant(release.toString(), new Release(folder))))
        .toList();
  }

  /** Its runs under each version of the rules that the release knew, oldest first. */
  List<FrozenRuns> runs() throws IOException {
    List<FrozenRuns> runs = new ArrayList<>();
    for (Rules rules : Rules.values()) {
      Path file = files.file(rules + FrozenRuns.EXTENSION);
      if (Files.exists(file)) {
        runs.add(FrozenRuns.read(String.join("/", commit, files.toString(), rules + ""), file));
      }
    }
    return runs;
  }

  /** Runs today's mutants, and writes a subfolder for each. */
  static void writeAll(Path folder) throws IOException {
    for (Choice choice : CHOICES) {
      Release files = new Release(folder.resolve(choice.mutant));
      SolutionSources.writeMutant(choice.mutant, files.file("java"));
      Path classes = files.compiledFor(choice.testClass);
      for (Rules rules : Rules.values()) {
        List<Run> runs =
            RunHashes.run(Optional.of(classes), choice.testClass, rules, choice.test::equals, 1);
        new FrozenRuns(choice.mutant, rules, Runtime.version().feature(), runs)
            .write(files.file(rules + FrozenRuns.EXTENSION));
      }
      FileTree.delete(Objects.requireNonNull(classes.getParent()));
    }
  }
}
