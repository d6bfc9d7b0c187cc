package mutants;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A lab's reference solution, without assertions, and with all of its mechanical mutants planted.
 *
 * @param sources the text of the mutated files, by their path below the source root
 */
record MutatedLab(
    String number,
    PatchedSolution reference,
    List<MechanicalMutant> mutants,
    Map<Path, String> sources) {

  /** Starts the names of Lab 6's mutants, whose classes have namesakes in Labs 3 and 4. */
  private static final String LAB6_PREFIX = "lab6.";

  /** The code for Lab 6's own features. The rest of its solution does the job of Labs 3 and 4. */
  private static final Pattern LAB6_METHODS =
      Pattern.compile(
          """
          raft.Configuration.*
          | raft.Leadership.(?!commit$|replicateTo|requestAfter).*
          | raft.Core.(tick|onRequest|onReply|mayCampaign|.*PreVote|countVote|timeoutNow)
          | raft.Core.(becomeFollower|followLeader)
          | raft.Log.(append|truncateFrom|compact)
          | raft.Raft.(change|transferLeadership|decide|runLoop)
          | rsm.Rsm.(read|update)
          """,
          Pattern.COMMENTS);

  MutatedLab {
    mutants = List.copyOf(mutants);
    sources = Map.copyOf(sources);
  }

  static List<MutatedLab> all() throws IOException {
    return List.of(
        of("2", "kvsrv"), of("3", "raft"), of("4", "rsm", "kvraft"), of("5", "shardkv"), lab6());
  }

  static MutatedLab of(String number, String... packages) throws IOException {
    return of(number, PatchedSolution.of(BaseSolution.REFERENCE), packages);
  }

  private static MutatedLab lab6() throws IOException {
    MutatedLab whole = of("6", PatchedSolution.of(BaseSolution.PRODUCTION), "raft", "rsm");
    List<MechanicalMutant> added =
        whole.mutants.stream()
            .filter(it -> LAB6_METHODS.matcher(it.method()).matches())
            .map(it -> new MechanicalMutant(it.id(), LAB6_PREFIX + it.method(), it.change()))
            .toList();
    return new MutatedLab(whole.number, whole.reference, added, whole.sources);
  }

  private static MutatedLab of(String number, PatchedSolution reference, String... packages)
      throws IOException {
    List<MechanicalMutant> mutants = new ArrayList<>();
    Map<Path, String> sources = new HashMap<>();
    for (Path file : reference.base().files().stream().sorted().toList()) {
      if (List.of(packages).contains(file.getName(0).toString())) {
        sources.put(file, Mutator.plant(reference.source(file), mutants));
      }
    }
    return new MutatedLab(number, reference, mutants, sources);
  }

  /** Like {@link PatchedSolution#compileIn}. */
  Path compileIn(Path copy) {
    Map<Path, String> all = reference.sources();
    all.putAll(sources);
    return SolutionSources.compile(all, copy);
  }
}
