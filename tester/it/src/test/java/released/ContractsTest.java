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

/** Types that solutions use keep all they had, and ask for nothing new. */
class ContractsTest {

  static Stream<Release> releases() {
    return Release.with("contracts.txt");
  }

  @ParameterizedTest
  @MethodSource("releases")
  void keepTheirSignatures(Release release) {
    List<String> frozen = release.lines("contracts.txt");
    assertThat(frozen).hasSizeGreaterThan(100);
    assertThat(missing(frozen, today(frozen))).isEmpty();
  }

  @ParameterizedTest
  @MethodSource("releases")
  void askForNothingNew(Release release) {
    List<String> frozen = release.lines("contracts.txt");
    assertThat(frozen).anyMatch(Signatures::isDemand);
    assertThat(newDemands(frozen, today(frozen))).isEmpty();
  }

  @Test
  void aChangeIsNoticed() {
    List<String> lines = releases().findFirst().orElseThrow().lines("contracts.txt");
    for (String line :
        List.of(
            "public abstract int raft.RaftPeer.persistBytes()",
            "public static final kvraft.rpc.Err kvraft.rpc.Err.ErrMaybe",
            "public static final record rsm.SubmitResult$Done")) {
      Set<String> fewer = new TreeSet<>(lines);
      assertThat(fewer.remove(line)).as(line).isTrue();
      assertThat(missing(lines, fewer)).containsExactly(line);
      assertThat(newDemands(fewer, new TreeSet<>(lines))).containsExactly(line);
    }
  }

  private static Set<String> today(Collection<String> frozen) {
    return Signatures.of(Signatures.typesIn(frozen));
  }

  private static List<String> missing(Collection<String> frozen, Set<String> today) {
    return frozen.stream().filter(line -> !today.contains(line)).toList();
  }

  private static List<String> newDemands(Collection<String> frozen, Set<String> today) {
    return today.stream()
        .filter(Signatures::isDemand)
        .filter(line -> !frozen.contains(line))
        .toList();
  }
}
