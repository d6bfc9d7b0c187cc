package labkit.monitors;

import static org.assertj.core.api.Assertions.assertThat;

import correct.CorrectVariants;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import labkit.events.Headlines;
import labkit.events.ViolationKind;
import mistakes.Catalogue;
import mistakes.EditedReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs each mutant in breaches.txt, and checks which violation is reported first. */
@Tag("long")
@Tag("soak")
class BreachTest {

  private static final int PARALLELISM = 2;

  private static final ExecutorService EXECUTOR =
      Executors.newFixedThreadPool(PARALLELISM, Thread.ofPlatform().daemon().factory());

  private static Map<Breach, Future<List<String>>> sweeps = Map.of();

  @BeforeAll
  static void startSweeps() {
    sweeps =
        Breach.all().stream()
            .collect(
                Collectors.toMap(breach -> breach, breach -> EXECUTOR.submit(() -> run(breach))));
  }

  @AfterAll
  static void stopSweeps() {
    EXECUTOR.shutdownNow();
  }

  private static List<String> run(Breach breach) {
    Path classes = EditedReference.compile("breach-" + breach.name(), breach.changes());
    String mode = breach.target().startsWith("torture") ? "strict" : "explain";
    return EditedReference.sweep(
        classes, breach.target(), breach.tests(), "", 1, breach.lastSeed(), "-monitors", mode);
  }

  @ParameterizedTest
  @MethodSource("labkit.monitors.Breach#all")
  void reportsTheExpectedViolationFirst(Breach breach)
      throws InterruptedException, ExecutionException {
    Future<List<String>> sweep = Objects.requireNonNull(sweeps.get(breach));

    assertThat(sweep.get()).as(breach.expected()).anyMatch(breach::isReportedBy);
  }

  /** No server crashes in this test, so only a monitor can notice the missing save. */
  @Test
  void strictModeFailsOnAViolationAlone() {
    List<String> passed = runBasicAgree();
    assertThat(passed).contains("PASS");

    List<String> failed = runBasicAgree("-monitors", "strict");
    assertThat(String.join("\n", failed))
        .containsPattern(
            """
            seed 1: first wrong: %1$s
             +.*strict.*: %1$s
             +replay: make SIM=1 SEED=1 RUN="-monitors strict -run '.TestBasicAgree3B.'" raft1\
            """
                .formatted(Headlines.regex(ViolationKind.ENTRIES_NOT_PERSISTED)));
  }

  /** Uses the torture tests that crash servers and redeliver old messages. */
  @ParameterizedTest
  @CsvSource({
    "votes-by-rpc, torture, TestTorture(Persistence|OldRequests|Mix)3C",
    "answers-with-the-term-before, torture, TestTorture(Persistence|OldRequests|Mix)3C",
    "steps-down-without-majority, torture, TestTorture(Persistence|OldRequests|Mix)3C",
    "sends-ten-times, torture, TestTorture(Persistence|OldRequests|Mix)3C",
    "reads-behind-an-operation, torture4, TestTorture(Reads|Puts)4B",
    "knows-that-a-version-is-over, torture4, TestTorture(Reads|Puts)4B",
  })
  void reportsNothingForACorrectVariant(String variant, String target, String tests) {
    Path classes = EditedReference.compile(variant, CorrectVariants.changesOf(variant));
    assertThat(EditedReference.sweep(classes, target, tests, "", 1, 8, "-monitors", "strict"))
        .contains("PASS")
        .noneMatch(line -> line.contains("FAILED"));
  }

  private static List<String> runBasicAgree(String... flags) {
    Path classes =
        EditedReference.compile(
            "breach-strict", Catalogue.mistake("entries-not-persisted").changes());
    return EditedReference.sweep(classes, "raft1", "TestBasicAgree3B", "", 1, 1, flags);
  }
}
