package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.AdaptableRequirement;
import labkit.Adaptations;
import labkit.MoreOf;
import labkit.Requirement;
import labkit.Sampled;
import labkit.events.Notice;
import labkit.files.FileTree;
import labkit.verdict.TaskResult;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The tests enforce each numeric limit of the assignments, and nothing tighter. */
class LimitsTest {

  private static final Path SOLUTIONS = Path.of("tester/it/src/test/resources/limits.txt");
  private static final double INSIDE = 0.9;
  static final double OUTSIDE = 1.6;

  private static final String WAIT =
      "new java.util.concurrent.CompletableFuture<>()"
          + ".completeOnTimeout(0, $1, java.util.concurrent.TimeUnit.MILLISECONDS).join();";

  /** A solution's title in limits.txt, and the milliseconds, bytes or RPCs that it may use. */
  record Limit(String title, long amount) {

    static Limit of(Requirement limit) {
      return new Limit(
          limit.name().toLowerCase(Locale.ROOT).replace('_', '-'),
          limit.isDeadline() ? limit.limit().toMillis() : limit.amount());
    }

    /** A limit whose number is not in {@link Requirement}. Fails if the page no longer says so. */
    static Limit quoted(String title, long amount, String page, String words) throws IOException {
      assertThat(Files.readString(Path.of("docs", page))).containsIgnoringWhitespaces(words);
      return new Limit(title, amount);
    }
  }

  static Stream<Limit> limits() throws IOException {
    return Stream.concat(
        Stream.of(Requirement.values()).map(Limit::of).filter(it -> it.amount > 0),
        Stream.of(
            Limit.quoted("raft-kill", 2000, "lab3.md", "returns promptly (within 2 s)"),
            Limit.quoted("rsm-kill", 2000, "lab4.md", "**`kill`** returns within 2 s"),
            Limit.quoted("constructor", 10_000, "students/threads.md", "a constructor within 10 s"),
            Limit.quoted("rsm-log-limit", 2000, "students/limits.md", "exceeds twice the limit"),
            Limit.quoted(
                "kv-log-limit", 8000, "students/limits.md", "exceeds eight times the limit")));
  }

  @Test
  void everyLimitHasASolutionWhosePatchesApply() throws IOException {
    for (Limit limit : limits().toList()) {
      assertThat(using(limit, INSIDE).sources())
          .as("%s", limit)
          .isNotEqualTo(using(limit, OUTSIDE).sources());
    }
  }

  @ParameterizedTest
  @MethodSource("limits")
  @Sampled("=deposed-submit,")
  void aSolutionJustInsidePassesWithoutANote(Limit limit) throws IOException {
    TaskResult result = run(using(limit, INSIDE));

    assertThat(complaints(result)).as("%s", limit).isEmpty();
    assertThat(result.kind()).as("%s", limit).isEqualTo(TaskResult.Kind.PASSED);
  }

  @ParameterizedTest
  @MethodSource("limits")
  @Sampled("=deposed-submit,")
  void aSolutionClearlyOutsideFailsOrGetsItsNote(Limit limit) throws IOException {
    PatchedSolution solution = using(limit, OUTSIDE);
    Detector detector = solution.detector();
    TaskResult result = run(solution);

    assertThat(complaints(result)).as("%s", limit).anyMatch(it -> detector.labelOf(it).isPresent());
    assertThat(result.isFailure()).as("%s", limit).isEqualTo(detector.failsWithoutRaceDetection());
  }

  static List<String> complaints(TaskResult result) {
    return result.isFailure()
        ? List.of(result.requireFailure().reason())
        : result.warnings().stream().map(Notice::text).toList();
  }

  /** A solution that uses this share of a limit. */
  static PatchedSolution using(Limit limit, double share) throws IOException {
    return fillIn(
        PatchedSolution.named(limit.title, CatalogFile.read(SOLUTIONS, List.of())),
        Math.round(share * limit.amount));
  }

  static PatchedSolution fillIn(PatchedSolution template, long value) {
    String amount = Long.toString(value);
    List<Patch> patches =
        template.patches().stream()
            .map(it ->
                new Patch(
                    it.file(),
                    it.before(),
                    it.after().replace("AMOUNT", amount).replaceAll("WAIT\\((.*)\\);", WAIT),
                    it.location()))
            .toList();
    return PatchedSolution.ofReference(template.title() + "-" + amount, patches)
        .with(template.detector());
  }

  private static TaskResult run(PatchedSolution solution) {
    return run(solution.compile(), solution.detector());
  }

  private static TaskResult run(Path classes, Detector detector) {
    try (SimulationWorker worker =
        new SimulationWorker(Optional.of(classes), detector.lab().testClassOf(detector.test()))) {
      return worker.run(detector.test(), detector.seed());
    }
  }

  static Stream<AdaptableRequirement> relaxable() {
    return AdaptableRequirement.ALL.stream().filter(it -> it.maxLimit().isPresent());
  }

  @ParameterizedTest
  @MethodSource("relaxable")
  @MoreOf("AdaptedLabTest.theClassIsHeldToTheRelaxedDeadline")
  void aPlanCanRelaxADeadlineAsFarAsPromised(AdaptableRequirement adaptable, @TempDir Path classes)
      throws IOException {
    Requirement limit = adaptable.requirement();
    Duration max = adaptable.maxLimit().orElseThrow();
    PatchedSolution solution =
        using(Limit.of(limit), INSIDE * max.toMillis() / limit.limit().toMillis());

    TaskResult result = runAdapted(solution, Map.of(limit.name(), max.toSeconds() + " s"), classes);

    assertThat(result.kind())
        .as("%s: %s", limit, complaints(result))
        .isEqualTo(TaskResult.Kind.PASSED);
  }

  @ParameterizedTest
  @CsvSource({
    "SILENCE_AFTER_KILL, last-heartbeats-after-kill, after kill",
    "RESULT_KEPT, overtaken-submit-gives-up, lost its result"
  })
  @Sampled(oneIn = 2)
  void aPlanCanTurnAFailureIntoANote(
      String requirement, String mutant, String note, @TempDir Path classes) throws IOException {
    TaskResult result =
        runAdapted(
            PatchedSolution.named(mutant, Catalog.mutants()), Map.of(requirement, "note"), classes);

    assertThat(complaints(result)).anyMatch(it -> it.contains(note));
    assertThat(result.kind()).isEqualTo(TaskResult.Kind.PASSED);
  }

  private static TaskResult runAdapted(
      PatchedSolution solution, Map<String, String> requirements, Path classes) throws IOException {
    FileTree.copy(solution.compile(), classes);
    Files.writeString(
        classes.resolve(Adaptations.RESOURCE),
        new Adaptations(requirements, null, null).toResource());
    return run(classes, solution.detector());
  }
}
