package released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.Sampled;
import labkit.rules.Rules;
import labkit.verdict.TaskResult.Kind;
import mutants.RunHashes;
import mutants.RunHashes.Run;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * An existing plan keeps its meaning: under a release's rules, the tests put that release's
 * solution, and a few wrong ones, through the very runs that the release did.
 */
class RunsTest {

  private static final List<String> FROZEN =
      List.of("rules 1.2.0, JDK 25", "a.Test A seed 1: PASSED 1", "a.Test B seed 1: PASSED 2");

  /** Marks the cases that CI always runs. */
  private static final String ALWAYS = "Lab 4 of the last release";

  static Stream<Named<FrozenRuns>> referenceRuns() throws IOException {
    List<FrozenRuns> all = FrozenRuns.all();
    String lastRelease = Release.last().toString();
    return all.stream()
        .map(frozen ->
            all.stream()
                .filter(other -> other.rules().compareTo(frozen.rules()) > 0)
                .reduce(frozen, FrozenRuns::withoutRunsOf))
        .flatMap(frozen -> frozen.split().stream())
        .map(part -> Named.of(title(part, part.name().equals(lastRelease)), part));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("referenceRuns")
  @Sampled(value = ALWAYS, oneIn = 50)
  void runsAreUnchangedUnderTheReleasesRules(FrozenRuns frozen) throws IOException {
    assertUnchanged(frozen, Release.named(frozen.name()));
  }

  static List<Arguments> mutantRuns() throws IOException {
    String lastRelease = Release.last().toString();
    List<Arguments> cases = new ArrayList<>();
    for (FrozenMutant mutant : FrozenMutant.all()) {
      List<FrozenRuns> byRules = mutant.runs();
      for (FrozenRuns frozen : byRules) {
        boolean isLast = mutant.commit().equals(lastRelease) && frozen.equals(byRules.getLast());
        cases.add(Arguments.of(Named.of(title(frozen, isLast), frozen), mutant.files()));
      }
    }
    return cases;
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mutantRuns")
  @Sampled(value = ALWAYS, oneIn = 40)
  void wrongSolutionsKeepTheirVerdicts(FrozenRuns frozen, Release mutant) throws IOException {
    assertUnchanged(frozen, mutant);
  }

  private static String title(FrozenRuns frozen, boolean isOfLastRelease) {
    String part = FrozenRuns.partOf(frozen.runs().getFirst());
    boolean isAlwaysRun = isOfLastRelease && part.matches("(rsm|kvraft)\\..*");
    return frozen + " " + part + (isAlwaysRun ? ", " + ALWAYS : "");
  }

  private static void assertUnchanged(FrozenRuns frozen, Release solution) throws IOException {
    String testClass = frozen.runs().getFirst().testClass();
    Set<String> tests = frozen.runs().stream().map(Run::test).collect(Collectors.toSet());
    Path classes = solution.compiledFor(testClass);

    List<Run> actual =
        RunHashes.run(Optional.of(classes), testClass, frozen.rules(), tests::contains, 1);

    assertThat(describe(frozen, actual))
        .as(
            "add the change to the next rules as in CONTRIBUTING.md, or add the new lines and the reason to %s",
            FrozenRuns.CHANGES)
        .containsExactlyInAnyOrderElementsOf(describe(frozen, frozen.runs()));
  }

  private static List<String> describe(FrozenRuns frozen, List<Run> runs) {
    return runs.stream().map(run -> frozen + " " + run).toList();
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

  /** Otherwise the samples would take an older release for the last one. */
  @Test
  void theIndexListsEveryReleaseInOrder() throws IOException {
    FrozenRuns newest = Collections.max(FrozenRuns.all(), Comparator.comparing(FrozenRuns::rules));

    assertThat(Release.commits())
        .containsExactlyInAnyOrderElementsOf(Release.all().map(Release::toString).toList())
        .endsWith(newest.name());
  }

  @Test
  void eachFrozenMutantFailsUnderItsReleasesOwnRules() throws IOException {
    assertThat(FrozenMutant.all())
        .isNotEmpty()
        .allSatisfy(mutant ->
            assertThat(mutant.runs().getLast().runs()).extracting(Run::kind).contains(Kind.FAILED));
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
