package released;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The types that solutions use keep every released signature, and require nothing new. */
class ContractsTest {

  static Stream<Release> releases() {
    return Release.containing("contracts.txt");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void keepsEveryReleasedSignature(Release release) {
    List<String> frozen = release.lines("contracts.txt");
    assertThat(frozen).hasSizeGreaterThan(100);
    assertThat(missing(frozen, currentSignatures(frozen))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void addsNoRequirements(Release release) {
    List<String> frozen = release.lines("contracts.txt");
    assertThat(frozen).anyMatch(Signatures::isRequirement);
    assertThat(newRequirements(frozen, currentSignatures(frozen))).isEmpty();
  }

  @Test
  void comparisonDetectsChanges() {
    List<String> lines = releases().findFirst().orElseThrow().lines("contracts.txt");
    for (String line :
        List.of(
            "public abstract int raft.RaftPeer.persistBytes()",
            "public static final kvraft.rpc.Err kvraft.rpc.Err.ErrMaybe",
            "public static final record rsm.SubmitResult$Done")) {
      Set<String> fewer = new TreeSet<>(lines);
      assertThat(fewer.remove(line)).as(line).isTrue();
      assertThat(missing(lines, fewer)).containsExactly(line);
      assertThat(newRequirements(fewer, new TreeSet<>(lines))).containsExactly(line);
    }
  }

  private static Set<String> currentSignatures(Collection<String> frozen) {
    return Signatures.of(Signatures.typesIn(frozen));
  }

  private static List<String> missing(Collection<String> frozen, Set<String> current) {
    return frozen.stream().filter(line -> !current.contains(line)).toList();
  }

  private static List<String> newRequirements(Collection<String> frozen, Set<String> current) {
    return current.stream()
        .filter(Signatures::isRequirement)
        .filter(line -> !frozen.contains(line))
        .toList();
  }
}
