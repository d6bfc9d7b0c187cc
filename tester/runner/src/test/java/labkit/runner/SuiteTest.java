package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import labkit.runner.execution.TestMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which tests run if a course has given some packages to the students. */
class SuiteTest {

  private static final List<TestMethod> TESTS =
      List.of(
          new TestMethod("kvraft", "TestTortureReads", null),
          new TestMethod("raft", "TestTortureVotes", null),
          new TestMethod("raft", "TestTortureStarts3B", null));

  @Test
  void leavesOutTheTestsOfGivenPackagesAndSaysSo() {
    Suite suite = Suite.of(Flags.parse("kvraft.TortureKvTest"), TESTS, Set.of("raft"));

    assertThat(suite.asked()).extracting(TestMethod::name).containsExactly("TestTortureReads");
    assertThat(suite.notes())
        .containsExactly(
            "note: 2 tests of raft alone are left out, because you were given it;"
                + " RUN=\"-run Test\" runs them, too");
  }

  @Test
  void runsThemForAStudentWhoHasWrittenThePackageAndForAnybodyWhoNamesThem() {
    assertThat(Suite.of(Flags.parse("kvraft.TortureKvTest"), TESTS, Set.of()).asked()).hasSize(3);
    assertThat(
            Suite.of(Flags.parse("kvraft.TortureKvTest", "-run=Test"), TESTS, Set.of("raft"))
                .asked())
        .hasSize(3);
    Suite torture3 = Suite.of(Flags.parse("raft.TortureTest"), TESTS.subList(1, 3), Set.of("raft"));
    assertThat(torture3.asked()).hasSize(2);
    assertThat(torture3.notes()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "-run=^TestReliablePut$, '; kvsrv1 has such a test'",
    "-run=reads, '; capitals count, as in TestTortureReads'",
    "-run=TestTortureRead5, '; did you mean TestTortureReads?'",
    "-run=Nothing, ''",
    "-skip=Test, ''",
  })
  void aRunWithoutTestsSaysWhatIsProbablyMeant(String flag, String hint) {
    Flags flags = Flags.parse("kvraft.TortureKvTest", flag);
    assertThat(Suite.of(flags, TESTS, Set.of()).nothingToRun(flags))
        .isEqualTo("testing: warning: no tests to run" + hint);
  }
}
