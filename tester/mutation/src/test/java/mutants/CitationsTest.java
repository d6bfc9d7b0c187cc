package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CitationsTest {

  private static final Path RAFT = Path.of("raft/Raft.java");

  private final PatchedSolution mutant =
      PartialSolutions.withoutLaterParts(Catalog.mutant("no-signal"));

  private long lineOf(String method) {
    return SourceMethod.allIn(mutant.source(RAFT)).stream()
        .filter(it -> it.name().equals("Raft." + method))
        .findFirst()
        .orElseThrow()
        .lastLine();
  }

  private String cite(String method) {
    return "in Raft.%s (Raft.java:%d)".formatted(method, lineOf(method));
  }

  @Test
  void blamesTheMethodThatLacksAStatementButNotThoseOfLaterParts() {
    assertThat(Citations.of(mutant, List.of()).faulty())
        .containsExactly(new Citations.Method(RAFT, "Raft.commitUpTo"));
  }

  @Test
  void countsOnlyTheFirstThreeMethods() {
    String third = cite("kill") + ", called from commitUpTo (line " + lineOf("commitUpTo") + ")";
    List<String> early = List.of(cite("start"), cite("start"), third);
    List<String> late = List.of(cite("start"), cite("getState"), third);

    assertThat(Citations.of(mutant, early).citesFaultyMethod()).isTrue();
    assertThat(Citations.of(mutant, late).citesFaultyMethod()).isFalse();
  }

  @Test
  void countsTheSuspectLinesAndThoseInTheFaultyMethod() {
    List<String> report =
        Stream.of("commitUpTo", "start")
            .map(it -> "      Raft.%s (Raft.java:%d) | }".formatted(it, lineOf(it)))
            .toList();

    assertThat(
            Citations.summarize(
                List.of(
                    Citations.of(mutant, report),
                    Citations.of(mutant, List.of(cite("commitUpTo"))))))
        .endsWith("suspect lines per report: 1.00; in the faulty method: 1 of 2 (50%)");
  }

  @Test
  void plantsAMechanicalMutantWithoutASwitch() throws IOException {
    MutatedLab lab = MutatedLab.of("2", "kvsrv");
    MechanicalMutant change =
        lab.mutants().stream()
            .filter(it -> it.name().equals("kvsrv.KvServer.put: version + 1 => version"))
            .findFirst()
            .orElseThrow();
    Path file = Path.of("kvsrv/KvServer.java");

    PatchedSolution alone = lab.plantAlone(change, Detector.NONE);

    assertThat(alone.source(file))
        .isEqualTo(lab.reference().source(file).replace("version + 1", "(version)"));
    assertThat(Citations.of(alone, List.of()).faulty())
        .containsExactly(new Citations.Method(file, "KvServer.put"));
  }
}
