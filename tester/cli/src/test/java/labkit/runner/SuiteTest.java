package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import labkit.GoldenFile;
import labkit.execution.TestMethod;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Test selection, and the hints when nothing matches. */
class SuiteTest {

  private static final String NO_TESTS = "testing: warning: no tests to run";

  private static final List<TestMethod> TESTS =
      List.of(
          new TestMethod("kvraft", "TestTortureReads", null),
          new TestMethod("raft", "TestTortureVotes", null),
          new TestMethod("raft", "TestTortureStarts3B", null));

  @Test
  void skipsTestsOfPrecompiledPackagesWithNote() {
    Suite suite = Suite.of(Flags.parse("kvraft.TortureKvTest"), TESTS, Set.of("raft"));

    assertThat(suite.selected()).extracting(TestMethod::name).containsExactly("TestTortureReads");
    assertThat(suite.notes())
        .singleElement()
        .asString()
        .startsWith("note: ")
        .contains(" 2 ", "raft");
  }

  @Test
  void runsTestsOfOwnOrExplicitlySelectedPackages() {
    assertThat(Suite.of(Flags.parse("kvraft.TortureKvTest"), TESTS, Set.of()).selected())
        .hasSize(3);
    assertThat(
            Suite.of(Flags.parse("kvraft.TortureKvTest", "-run=Test"), TESTS, Set.of("raft"))
                .selected())
        .hasSize(3);
    Suite torture3 = Suite.of(Flags.parse("raft.TortureTest"), TESTS.subList(1, 3), Set.of("raft"));
    assertThat(torture3.selected()).hasSize(2);
    assertThat(torture3.notes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "-run=^TestReliablePut$, kvsrv1",
    "-run=reads, TestTortureReads",
    "-run=TestTortureRead5, TestTortureReads",
  })
  void suggestsATestOrLabIfNothingMatches(String flag, String suggestion) {
    assertThat(noTestsMessage(flag)).startsWith(NO_TESTS).contains(suggestion);
  }

  @ParameterizedTest
  @CsvSource({"-run=Nothing", "-skip=Test"})
  void suggestsNothingIfNoTestIsClose(String flag) {
    assertThat(noTestsMessage(flag)).isEqualTo(NO_TESTS);
  }

  @Tag("golden")
  @Test
  void messagesMatchGoldenFile() {
    Suite given = Suite.of(Flags.parse("kvraft.TortureKvTest"), TESTS, Set.of("raft"));
    GoldenFile.assertMatches(
        "suite-messages",
        String.join(
            "\n",
            given.notes().getFirst(),
            noTestsMessage("-run=^TestReliablePut$"),
            noTestsMessage("-run=TestTortureMoves5"),
            noTestsMessage("-run=reads"),
            noTestsMessage("-run=TestTortureRead5")));
  }

  private static String noTestsMessage(String flag) {
    Flags flags = Flags.parse("kvraft.TortureKvTest", flag);
    return Suite.of(flags, TESTS, Set.of()).noTestsMessage(flags);
  }
}
