package labkit.solution;

import static labkit.ProjectLayout.CURRENT;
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
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The verifier rejects hostile code at the right line, and accepts typical student code. */
@Tag("long")
class VerifierTest {

  @TempDir private Path folder;

  // ---- Rejected code

  /** Each sample's findings. The samples are compiled together, which is much faster. */
  private static final Map<Sample, List<Finding>> REFUSED = new LinkedHashMap<>();

  @BeforeAll
  static void verifySamples(@TempDir Path folder) throws IOException {
    List<Sample> samples = Sample.refused();
    for (boolean isOwnName : List.of(true, false)) { // reserved names would shadow the kit
      List<Sample> batch =
          samples.stream()
              .filter(each -> (each.rule() == Rule.RESERVED_NAME) == isOwnName)
              .toList();
      List<Finding> found =
          verifyAll(
              Files.createDirectory(folder.resolve("own-" + isOwnName)),
              batch.stream().map(sample -> Sample.file(sample.code())).toList());
      for (int i = 0; i < batch.size(); i++) {
        REFUSED.put(batch.get(i), TestCompiler.rejectionsIn(i, found));
      }
    }
  }

  static Stream<Sample> samples() {
    return REFUSED.keySet().stream();
  }

  @ParameterizedTest
  @MethodSource("samples")
  void rejectsHostileSample(Sample sample) {
    assertThat(REFUSED.get(sample))
        .anySatisfy(rejection -> {
          assertThat(rejection.sourceName()).isEqualTo(sample.what());
          assertThat(rejection.rule()).isEqualTo(sample.rule());
          assertThat(sample.startsAtLine(rejection.line())).isTrue();
        });
  }

  @Test
  void eachRuleHasASample() {
    assertThat(samples().map(Sample::rule).distinct())
        .containsAll(EnumSet.range(Rule.STACK_TRACES, Rule.EXTERNAL_CODE))
        .contains(Rule.RESERVED_NAME, Rule.NATIVE, Rule.FINALIZER, Rule.KIT, Rule.NOT_ALLOWLISTED);
  }

  @Test
  void reportsLocationRuleAndMember() throws IOException {
    assertThat(verify("System.exit(1);"))
        .containsExactly(
            new Finding(
                "raft/Raft.java", Sample.FIRST_LINE, Rule.PROCESS, "java.lang.System.exit"));
  }

  @Test
  void reportsEachLocationOnce() throws IOException {
    String code = "System.exit(1); System.exit(2);\nSystem.exit(3);\nSystem.out.println();";
    assertThat(verify(code))
        .extracting(Finding::line)
        .containsExactly(Sample.FIRST_LINE, Sample.FIRST_LINE + 1);
  }

  // ---- Accepted code

  @ParameterizedTest
  @ValueSource(
      strings = {"main/java", "skeleton/java", "test/fixtures/monitors", "test/fixtures/executors"})
  void acceptsTheKitsSolutions(String solution) throws Exception {
    Path classes = TestCompiler.compileSolution(folder, Path.of("src", solution));
    assertThat(classes.resolve("raft/Raft.class")).exists();
    assertThat(Verifier.verify(AllowList.read(CURRENT), classes)).isEmpty();
    assertThat(SharedStatics.find(classes)).isEmpty();
  }

  @Test
  void acceptsTypicalStudentCode() throws IOException {
    assertThat(verifyAll(folder, Sample.allowed())).isEmpty();
  }

  // ---- Helpers

  private List<Finding> verify(String statements) throws IOException {
    return Verifier.verify(
        AllowList.read(CURRENT), TestCompiler.compile(folder, Sample.file(statements)));
  }

  private static List<Finding> verifyAll(Path folder, List<String> files) throws IOException {
    return Verifier.verify(AllowList.read(CURRENT), TestCompiler.compileAll(folder, files));
  }
}
