package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** For any choice of labs, {@code make test} fails on the skeleton and passes on the reference. */
@Tag("long")
@Tag("soak")
class PartsTest {

  /** Runs one test of each lab. */
  private static final String RUN_FIRST_TESTS =
      "./lab SOME_SEEDS=1 test -run '^Test(Wc|ReliablePut|OneClientReliable|InitialElection3A"
          + "|Basic4[AB]|InitQuery5A|ReplicatedStore5D)$'";

  /** SkeletonTest and {@code make more-seeds} run the rest of these labs' tests. */
  @ParameterizedTest
  @ValueSource(strings = {"1", "2", "3", "5"})
  void skeletonFailsAndReferencePasses(String part) throws IOException {
    solve(HandoutCopy.shared(part).copy("parts-" + part), RUN_FIRST_TESTS);
  }

  @Test
  void lab4PassesEveryTestOnTheGivenRaft() throws IOException {
    HandoutCopy.Output solved =
        solve(HandoutCopy.shared("4").copy("parts-4"), "make SOME_SEEDS=1 test");

    assertThat(solved.out().getLast()).matches("Next: (everything passes|no test fails), so .*");
  }

  @ParameterizedTest
  @ValueSource(strings = {"3 4", "2 5", "2 4 5", "1 2 3 4 5"})
  void labsCanBeCombined(String parts) throws IOException {
    HandoutCopy handout = HandoutCopy.shared(parts).copy("parts");

    assertThat(handout.run("./lab J=1 grade").out())
        .anyMatch(line -> line.matches("Next: Test\\w+ fails.*"));
    solve(handout, RUN_FIRST_TESTS);
  }

  /** Checks that the skeleton fails, and returns what the command prints for the reference. */
  private static HandoutCopy.Output solve(HandoutCopy handout, String command) throws IOException {
    HandoutCopy.Output skeletons = handout.run(command);
    assertThat(resultLines(skeletons)).isNotEmpty().allMatch(line -> line.startsWith("FAIL"));
    assertThat(skeletons.out()).noneMatch(line -> line.contains("Exception"));
    assertThat(skeletons.status()).isNotZero();

    HandoutCopy.Output solved = handout.withReference().run(command);
    assertThat(resultLines(solved))
        .hasSizeGreaterThanOrEqualTo(resultLines(skeletons).size()) // plus any torture tests
        .allMatch(line -> line.startsWith("ok"));
    assertThat(solved.status()).isZero();
    return solved;
  }

  /** The summary line of each lab. */
  private static List<String> resultLines(HandoutCopy.Output output) {
    return output.out().stream().filter(line -> line.matches("(ok  |FAIL)\t\\w+\t.*")).toList();
  }
}
