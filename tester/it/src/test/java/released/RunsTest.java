package released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.Rules;
import labkit.Sampled;
import mutants.RunHashes;
import mutants.RunHashes.Run;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An existing plan keeps its meaning: under a release's rules, the tests put that release's
 * solution through the very runs that the release did.
 */
class RunsTest {

  private static final List<String> FROZEN =
      List.of("rules 1.2.0, JDK 25", "a.Test A seed 1: PASSED 1", "a.Test B seed 1: PASSED 2");

  static Stream<Arguments> testClasses() throws IOException {
    List<FrozenRuns> all = FrozenRuns.all();
    return all.stream()
        .map(frozen ->
            all.stream()
                .filter(other -> other.rules().compareTo(frozen.rules()) > 0)
                .reduce(frozen, FrozenRuns::withoutRunsOf))
        .flatMap(frozen ->
            frozen.runs().stream()
                .map(Run::testClass)
                .distinct()
                .map(testClass -> Arguments.of(frozen, testClass)));
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("testClasses")
  @Sampled("(b096bfe|457ce05) rsm\\.RsmTest")
  void runsAreUnchangedUnderTheReleasesRules(FrozenRuns frozen, String testClass) throws Exception {
    List<Run> expected = frozen.runsOf(testClass);
    Set<String> tests = expected.stream().map(Run::test).collect(Collectors.toSet());
    Path classes = Release.named(frozen.commit()).compiledFor(testClass);

    List<Run> actual =
        RunHashes.run(Optional.of(classes), testClass, frozen.rules(), tests::contains, 1);

    // A schedule also depends on the JDK's own code, but a verdict must not.
    boolean comparesHashes = frozen.jdk() == Runtime.version().feature();
    assertThat(describe(frozen, actual, comparesHashes))
        .as(
            "add the change to the next rules as in CONTRIBUTING.md, or add the new lines and the reason to %s",
            FrozenRuns.CHANGES)
        .containsExactlyInAnyOrderElementsOf(describe(frozen, expected, comparesHashes));
  }

  private static List<String> describe(FrozenRuns frozen, List<Run> runs, boolean withHashes) {
    return runs.stream()
        .map(run -> frozen + " " + (withHashes ? run : run.name() + ": " + run.kind()))
        .toList();
  }

  @Test
  void everyReleasedVersionOfTheRulesHasHashes() throws IOException {
    Rules lastReleased =
        Rules.named(GradedFiles.read(GradedFiles.RELEASED).version()).orElse(Rules.LATEST);

    assertThat(FrozenRuns.all())
        .extracting(FrozenRuns::rules)
        .containsAll(
            Stream.of(Rules.values()).filter(it -> it.compareTo(lastReleased) <= 0).toList());
  }

  @Test
  void aStatedChangeReplacesOnlyItsOwnRun() {
    String changes = "# Why.\nold a.Test B seed 1: PASSED 3\nother a.Test A seed 1: PASSED 4\n";

    assertThat(FrozenRuns.parse("old", FROZEN).withChanges(changes).runs())
        .extracting(Run::hash)
        .containsExactly("1", "3");
  }

  @Test
  void aRunIsLeftToALaterReleaseOnlyIfItsHashIsTheSame() {
    FrozenRuns later =
        FrozenRuns.parse("new", FROZEN).withChanges("# Why.\nnew a.Test B seed 1: PASSED 3");

    assertThat(FrozenRuns.parse("old", FROZEN).withoutRunsOf(later).runs())
        .extracting(Run::test)
        .containsExactly("B");
  }

  @Test
  void aChangeNeedsAReasonAndAFrozenRun() {
    FrozenRuns frozen = FrozenRuns.parse("old", FROZEN);

    assertThatIllegalArgumentException()
        .isThrownBy(() -> frozen.withChanges("# Why.\n\nold a.Test B seed 1: PASSED 3"))
        .withMessageStartingWith("no reason");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> frozen.withChanges("# Why.\nold a.Test C seed 1: PASSED 3"))
        .withMessageStartingWith("no such run");
  }
}
