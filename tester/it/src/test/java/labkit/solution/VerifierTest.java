package labkit.solution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What is hostile is refused, where it stands; what students write is not. */
class VerifierTest {

  @TempDir private Path folder;

  // ---- What is refused

  /** Each sample with what is refused in it. They are compiled at once, which is much faster. */
  private static final Map<Sample, List<Rejection>> REFUSED = new LinkedHashMap<>();

  @BeforeAll
  static void verifySamples(@TempDir Path folder) throws IOException {
    List<Sample> samples = Sample.refused();
    for (boolean isOwnName : List.of(true, false)) { // classes of the kit's names would hide it
      List<Sample> some =
          samples.stream().filter(each -> (each.rule() == Rule.OWN_NAME) == isOwnName).toList();
      List<Rejection> found =
          verifyAll(
              Files.createDirectory(folder.resolve("own-" + isOwnName)),
              some.stream().map(sample -> Sample.file(sample.code())).toList());
      for (int i = 0; i < some.size(); i++) {
        REFUSED.put(some.get(i), Compiled.in(i, found));
      }
    }
  }

  static Stream<Sample> samples() {
    return REFUSED.keySet().stream();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void refuses(Sample sample) {
    assertThat(REFUSED.get(sample))
        .anySatisfy(rejection -> {
          assertThat(rejection.what()).isEqualTo(sample.what());
          assertThat(rejection.rule()).isEqualTo(sample.rule());
          assertThat(sample.isAt(rejection.line())).isTrue();
        });
  }

  @Test
  void eachRuleHasASample() {
    assertThat(samples().map(Sample::rule).distinct())
        .containsAll(EnumSet.range(Rule.STACK_TRACES, Rule.SCRIPTS))
        .contains(Rule.OWN_NAME, Rule.NATIVE, Rule.FINALIZER, Rule.KIT, Rule.OTHER);
  }

  @Test
  void reportsThePlaceTheRuleAndTheMember() throws IOException {
    assertThat(verify("System.exit(1);"))
        .containsExactly(
            new Rejection(
                "raft/Raft.java", Sample.FIRST_LINE, Rule.PROCESS, "java.lang.System.exit"));
  }

  @Test
  void namesEachPlaceOnce() throws IOException {
    String code = "System.exit(1); System.exit(2);\nSystem.exit(3);\nSystem.out.println();";
    assertThat(verify(code))
        .extracting(Rejection::line)
        .containsExactly(Sample.FIRST_LINE, Sample.FIRST_LINE + 1);
  }

  // ---- What is not

  @ParameterizedTest
  @ValueSource(
      strings = {"main/java", "skeleton/java", "test/fixtures/monitors", "test/fixtures/executors"})
  void takesTheSolutionsOfTheKit(String solution) throws Exception {
    Path classes = Compiled.ofSolution(folder, Path.of("src", solution));
    assertThat(classes.resolve("raft/Raft.class")).exists();
    assertThat(Verifier.verify(AllowList.ofKit(), classes)).isEmpty();
    assertThat(SharedStatics.shared(classes)).isEmpty();
  }

  @Test
  void takesWhatStudentsWrite() throws IOException {
    assertThat(verifyAll(folder, Sample.allowed())).isEmpty();
  }

  // ---- steps

  private List<Rejection> verify(String statements) throws IOException {
    return Verifier.verify(AllowList.ofKit(), Compiled.of(folder, Sample.file(statements)));
  }

  private static List<Rejection> verifyAll(Path folder, List<String> files) throws IOException {
    return Verifier.verify(AllowList.ofKit(), Compiled.ofAll(folder, files));
  }
}
