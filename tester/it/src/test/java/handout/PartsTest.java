package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import labkit.MoreOf;
import labkit.Sampled;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** For any choice of labs, {@code make test} fails on the skeleton and passes on the reference. */
@Tag("long")
@Tag("concurrent")
class PartsTest {

  /** Runs one test of each lab. */
  private static final String RUN_FIRST_TESTS =
      "./lab J=1 SOME_SEEDS=1 test -run '^Test(Wc|ReliablePut|OneClientReliable|InitialElection3A"
          + "|Basic4[AB]|InitQuery5A|ReplicatedStore5D)$'";

  /** SkeletonTest and {@code make more-seeds} run the rest of these labs' tests. */
  @ParameterizedTest
  @ValueSource(strings = {"1", "2", "3", "4", "5"})
  @Sampled(oneIn = 5)
  void skeletonFailsAndReferencePasses(String part) throws IOException {
    HandoutCopy handout = HandoutCopy.shared(part).copy("parts-" + part).withJvmCaches();
    int labs = assertSkeletonFails(handout);
    assertThat(assertReferencePasses(handout, RUN_FIRST_TESTS, labs))
        .filteredOn(line -> line.startsWith("ok  \t"))
        .as("a lab that fails does not keep the later ones from running")
        .hasSize(labs);
  }

  @Test
  @MoreOf("skeletonFailsAndReferencePasses")
  void lab4PassesEveryTestOnTheGivenRaft() throws IOException {
    HandoutCopy handout = HandoutCopy.shared("4").copy("parts-4-in-full").withJvmCaches();
    int labs = assertSkeletonFails(handout);
    assertThat(assertReferencePasses(handout, "make J=1 SOME_SEEDS=1 test", labs).getLast())
        .matches("Next: (everything passes|no test fails), so .*");
  }

  /** Most other tests of the handout use the default choice, Labs 3 and 4. */
  @ParameterizedTest
  @CsvSource({"2 5, 3", "2 4 5, 5", "1 2 3 4 5, 7"})
  @MoreOf("skeletonFailsAndReferencePasses")
  void labsCanBeCombined(String parts, int labs) throws IOException {
    HandoutCopy handout = HandoutCopy.shared(parts).copy("parts");
    assertThat(handout.run("./lab J=1 grade").out())
        .anyMatch(line -> line.matches("Next: Test\\w+ fails.*"));
    assertReferencePasses(handout, RUN_FIRST_TESTS, labs);
  }

  /** Returns the number of labs that ran. */
  private static int assertSkeletonFails(HandoutCopy handout) {
    HandoutCopy.Output output = handout.run(RUN_FIRST_TESTS);
    assertThat(resultLines(output)).isNotEmpty().allMatch(line -> line.startsWith("FAIL"));
    assertThat(output.out()).noneMatch(line -> line.contains("Exception"));
    assertThat(output.status()).isNotZero();
    return resultLines(output).size();
  }

  /** Returns what the command prints. */
  private static List<String> assertReferencePasses(HandoutCopy handout, String command, int labs)
      throws IOException {
    HandoutCopy.Output output = handout.withReference().run(command);
    assertThat(resultLines(output))
        .hasSizeGreaterThanOrEqualTo(labs) // plus any torture tests
        .allMatch(line -> line.startsWith("ok"));
    assertThat(output.status()).isZero();
    return output.out();
  }

  /** The summary line of each lab. */
  private static List<String> resultLines(HandoutCopy.Output output) {
    return output.out().stream().filter(line -> line.matches("(ok  |FAIL)\t\\w+\t.*")).toList();
  }
}
