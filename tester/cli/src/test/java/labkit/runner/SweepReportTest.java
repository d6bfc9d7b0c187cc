package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import labkit.GoldenFile;
import labkit.events.Report;
import labkit.execution.Failure;
import labkit.execution.TestMethod;
import labkit.runner.RunList.Run;
import labkit.verdict.TaskResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A sweep passes only if everything ran and something passed. */
class SweepReportTest {

  private static final TaskResult PASSED = TaskResult.of(1, TaskResult.Kind.PASSED, null, null, 5);

  private final Flags flags = Flags.parse("some.Tests", "-seeds=1-2");
  private final ByteArrayOutputStream out = new ByteArrayOutputStream();
  private SweepReport report =
      new SweepReport(flags, new Console(out, "some", Console.Format.TEXT));

  @Test
  void failsIfSeedsOrTestsAreMissing() {
    begin("TestX", "TestY");
    run("TestX", 1, PASSED);

    assertThat(end()).contains("TestX  2 seeds  1 passed  1 not run").contains(": 1\nFAIL\n");
  }

  @Test
  void namesEveryTestedPackageInTheLastLine() {
    begin(
        List.of(
            new TestMethod("kvraft", "TestX", null),
            new TestMethod("rsm", "TestY", null),
            new TestMethod("rsm", "TestZ", null)));

    assertThat(end()).contains("\nFAIL\tkvraft,rsm\t");
  }

  @Test
  void failsIfAllIsSkipped() {
    begin(List.of(new TestMethod("some", "TestX", "not yet")));

    assertThat(end()).startsWith("TestX  skipped: not yet\nFAIL\n");
  }

  @Test
  void neitherPassesNorFailsIfNoRunApplies() {
    begin("TestX");
    run("TestX", 1, TaskResult.of(1, TaskResult.Kind.SKIPPED, "S0 stepped down", null, 5));
    run("TestX", 2, TaskResult.of(1, TaskResult.Kind.SKIPPED, "S0 stepped down", null, 5));

    assertThat(end())
        .contains("0 passed  2 skipped")
        .contains("2 seeds, starting with seed 1: S0 stepped down\nSKIP\n")
        .doesNotContain("PASS", "FAIL");
    assertThat(report.hasFailed()).isFalse();
  }

  @Test
  void failsIfItsOwnThreadDies() throws InterruptedException {
    begin("TestX");
    run("TestX", 1, PASSED);
    run("TestX", 2, PASSED);
    List<TestMethod> unknown = List.of(new TestMethod("some", "TestZ", null));
    new OrderedRuns(report).runAll(new Suite("some.Tests", unknown, unknown, List.of()));

    assertThat(end()).contains("panic: java.lang.NullPointerException").contains("\nFAIL\n");
  }

  @Test
  void failsIfItIsStoppedAfterItsLastRun() {
    begin("TestX");
    run("TestX", 1, PASSED);
    run("TestX", 2, PASSED);
    // Throwing keeps the stop from halting this JVM.
    RunShutdown.Stopper stopper =
        (_, _) -> {
          throw new CancellationException();
        };
    RunShutdown shutdown = new RunShutdown(report, stopper, () -> {});
    assertThatThrownBy(shutdown::shuttingDown).isInstanceOf(CancellationException.class);

    assertThat(shutdown.finishNormally()).isEqualTo(1);
    assertThat(out.toString(StandardCharsets.UTF_8))
        .contains("panic: the process exited", "\nFAIL\n")
        .doesNotContain("PASS");
  }

  @Tag("golden")
  @Test
  void abbreviatesFailuresAfterThreeTests() {
    String[] tests = {"TestA", "TestB", "TestC", "TestD", "TestE"};
    begin(tests);
    for (String test : tests) {
      run(test, 1, failed("no leader"));
      run(test, 2, failed("wrong value"));
    }

    String printed = end();
    assertThat(printed.lines().filter(line -> line.contains("seed 2: Fatal: wrong value")))
        .hasSize(3);
    GoldenFile.assertMatches("sweep-report", withoutTimes(printed));
  }

  @Test
  void emitsJsonStartAndEndForTestsAndFailingSeeds() {
    report = new SweepReport(flags, new Console(out, "some", Console.Format.JSON));
    begin("TestX", "TestY");
    report.runStarted(new Run("TestX", 1));
    run("TestX", 2, failed("no leader"));
    report.runStarted(new Run("TestY", 1));
    report.runEnded(new Run("TestX", 1), PASSED);

    List<JsonObject> events =
        end()
            .lines()
            .map(line -> JsonParser.parseString(line).getAsJsonObject())
            .filter(event -> !event.get("Action").getAsString().equals("output"))
            .toList();
    assertThat(events)
        .extracting(SweepReportTest::actionAndTest)
        .containsExactly(
            "start",
            "run TestX",
            "run TestX/seed=2",
            "fail TestX/seed=2",
            "run TestY",
            "fail TestX",
            "fail TestY",
            "fail");
    assertThat(events)
        .allSatisfy(event ->
            assertThat(event.has("Elapsed"))
                .isEqualTo(event.get("Action").getAsString().equals("fail")));
  }

  @Tag("golden")
  @Test
  void anIncompleteSweepMatchesGoldenFile() {
    begin("TestX", "TestY", "TestZ");
    run("TestX", 1, TaskResult.of(1, TaskResult.Kind.SKIPPED, "S0 stepped down", null, 5));
    run("TestX", 2, PASSED);
    run("TestY", 1, PASSED);

    GoldenFile.assertMatches("sweep-incomplete", withoutTimes(end()));
  }

  private static String withoutTimes(String printed) {
    return printed.replaceAll("\\d+\\.\\d+ ?s", "# s");
  }

  private static String actionAndTest(JsonObject event) {
    String action = event.get("Action").getAsString();
    return event.has("Test") ? action + " " + event.get("Test").getAsString() : action;
  }

  @Test
  void anExplorationsFailureComesBeforeItsNotes() {
    var exploration = new ExplorationReport(flags, new Console(out, "some", Console.Format.TEXT));
    List<TestMethod> tests = List.of(new TestMethod("some", "TestX", null));
    var notes = new TaskResult.Details(Report.of(Report.Role.NOTE, 0, "note: slow"), null);

    exploration.commandStarted(new Suite("some.Tests", tests, tests, List.of()));
    exploration.runStarted(new Run("TestX", 1));
    exploration.runEnded(new Run("TestX", 1), failed("wrong").withDetails(notes));
    exploration.commandEnded();

    assertThat(out.toString(StandardCharsets.UTF_8)).containsSubsequence("wrong", "note: slow");
  }

  private void begin(String... tests) {
    begin(Stream.of(tests).map(name -> new TestMethod("some", name, null)).toList());
  }

  private void begin(List<TestMethod> tests) {
    report.commandStarted(new Suite("some.Tests", tests, tests, List.of()));
  }

  private void run(String test, long seed, TaskResult result) {
    report.runStarted(new Run(test, seed));
    report.runEnded(new Run(test, seed), result);
  }

  private String end() {
    report.commandEnded();
    return out.toString(StandardCharsets.UTF_8);
  }

  private static TaskResult failed(String why) {
    return TaskResult.of(1, TaskResult.Kind.FAILED, null, Failure.of(Failure.Kind.FATAL, why), 5);
  }
}
