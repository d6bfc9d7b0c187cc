package handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import handout.HandoutCopy.Output;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import labkit.KitVersion;
import labkit.ProjectLayout;
import labkit.command.TargetFolder;
import labkit.course.GradeCommand;
import labkit.course.results.ClassResults;
import labkit.events.Report;
import labkit.files.FileTree;
import labkit.grader.grades.PlainText;
import labkit.grader.grades.SubmissionResult;
import labkit.runner.ChildProcess;
import labkit.sandbox.Sandbox;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code make grade} and {@code make lab4a}, in a handout that has an instructor's plan. */
@Tag("long")
@Tag("concurrent")
class SelfGradingTest {

  /** Part 3A is not in the handout, so it stands for tests that students lack. */
  private static final String PLAN =
      """
      {"name": "ours", "rules": "%s", "seeds": 2, "isolation": "none", "audit": "none", "given": ["raft"],
       "allowed": {"ada": ["TestSpeed4B"]}, "parts": [
        {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 0, "seeds": 1}]},
        {"name": "4A", "tests": [{"name": "TestBasic4A", "points": 4}]},
        {"name": "4B", "withFailures": 0.9, "tests": [
          {"name": "TestContractGet4B", "points": 3}, {"name": "TestContractVersions4B", "points": 3}]},
        {"name": "4C", "tests": [{"name": "TestSnapshot4C", "points": 5, "seeds": 1}]}]}
      """
          .formatted(KitVersion.ofTests());

  private static final String CLERK = "src/main/java/kvraft/Clerk.java";

  private static final String SERVER = "src/main/java/kvraft/KvServer.java";

  @TempDir private static Path folder;

  private static Path plan;
  private static HandoutCopy original;

  @BeforeAll
  static void buildHandout() throws IOException {
    plan = Files.writeString(folder.resolve("plan.json"), PLAN);
    original = HandoutCopy.build("self-grading", "PARTS=4", "PLAN='" + plan + "'");
  }

  @Test
  void theHandoutsPlanHasNoWaiversAndOnlyItsOwnTests() {
    assertThat(original.folder().resolve("build/plan.json"))
        .content()
        .contains("TestBasic4A")
        .doesNotContain("ada", "3A");
  }

  @Test
  void aPlanThatCouldNotCompileTheStudentsWorkIsRefused() throws IOException {
    Path other = Files.writeString(folder.resolve("other.json"), PLAN.replace("[\"raft\"]", "[]"));

    Output refusal = HandoutCopy.tryToBuild("refused-plan", "PARTS=4", "PLAN='" + other + "'");

    assertThat(refusal.status()).isEqualTo(2);
    assertThat(refusal.err()).contains("\"given\": [\"raft\"]");
  }

  /** The kit compares the operations that the servers apply, so this makes that check throw. */
  @Test
  void anUndecidedRunCostsNoPointsButIsNotAPass() throws IOException {
    HandoutCopy handout = original.copy("undecided").withJvmCaches().withReference();
    edit(
        handout,
        "src/main/java/rsm/Op.java",
        "{}",
        "{ @Override public boolean equals(Object other) { throw new IllegalStateException(); } }");

    Output graded = handout.run("./lab J=1 grade -run 4B");

    assertThat(graded.rows()).anyMatch(row -> row.startsWith("4B UNDECIDED 6 of 6"));
    assertThat(graded.status()).isEqualTo(3);
  }

  @Test
  void stopsAtAFailingPartWithThePointsThatTheGraderGivesTheZip() throws Exception {
    HandoutCopy handout = original.copy("self grading with a bug").withJvmCaches().withReference();
    edit(handout, SERVER, "put.version() != version", "put.version() < version");

    Output partly = handout.run("make J=1 RUN='-run 4A' grade");

    assertThat(partly.status()).isZero();
    assertThat(partly.rows())
        .as("a part that did not run is never shown as passed")
        .containsSequence("4A PASS 4 of 4", "4B not graded - of 6", "4C not graded - of 5")
        .contains("total 4 of 15 so far", "Next: pack 4A for upload with make lab4a");
    assertThat(handout.run("./lab J=1 grade -run '4A|4C'").rows())
        .as("the zip should hold every part that has passed")
        .contains("Next: pack 4A and 4C for upload with ./lab lab4c");
    assertThat(handout.run("./lab grade -run 9Z").status()).isEqualTo(2);

    Output graded = handout.run("./lab J=1 grade");
    List<Path> journals = cached(handout, ".jsonl");

    assertThat(graded.status()).isEqualTo(1);
    assertThat(graded.rows())
        .containsSequence("code PASS", "4A PASS 4 of 4")
        .containsSubsequence(
            "TestContractVersions4B fails.",
            "code PASS",
            "Next: TestContractVersions4B fails. Its report is above the table.")
        .anyMatch(row -> row.matches("replay: ./lab SIM=1 SEED=. .*Versions4B.* kvraft1"));
    assertThat(graded.err() + graded.out()).containsOnlyOnce("replay:");
    Path timeline = timelineIn(graded);
    assertThat(timeline).isNotEmptyFile();
    assertThat(ProjectLayout.codeFileOf(timeline)).isNotEmptyFile();
    assertThat(new TargetFolder(new ProjectLayout(handout.folder())).work()).isEmpty();
    assertThat(String.join(" ", graded.out())).contains("estimate", "1 test that you do not have");
    for (Path file : cached(handout, ".class")) {
      Files.write(file, new byte[0]); // as after a power loss
    }
    assertThat(handout.run("./lab J=1 grade").out()).isEqualTo(graded.out());
    assertThat(cached(handout, ".jsonl"))
        .as("unchanged code starts no new journal")
        .isEqualTo(journals);

    String page = Files.readString(timeline);
    handout.run("cp -R src/main/java other && echo 'package kvraft;' >other/kvraft/Empty.java");
    assertThat(handout.run("./lab J=1 SOLUTION=other grade -run 4B").rows())
        .as("another folder has a history of its own")
        .contains("TestContractVersions4B fails.");
    assertThat(timeline).as("the page's replay command names it").content().isNotEqualTo(page);

    String suspects = "suspect lines in your code";
    assertThat(graded.text()).contains(suspects);
    String replay = StringUtils.substringBetween(graded.text(), "replay: ", "\n");
    assertThat(suspectsIn(handout.run(replay))).isNotEmpty().isEqualTo(suspectsIn(graded));
    edit(
        handout,
        "build/plan.json",
        "\"audit\"",
        "\"changes\": {\"suspectLines\": false}, \"audit\"");
    assertThat(handout.run("./lab J=1 grade").text()).contains("Fatal").doesNotContain(suspects);

    Files.writeString(timeline, "my notes");
    assertThat(timelineIn(handout.run("./lab J=1 grade"))).isNotEqualTo(timeline).isNotEmptyFile();
    assertThat(timeline).hasContent("my notes");

    assertThat(handout.run("./lab lab4b").status()).isZero();
    Path upload = FileTree.withParents(folder.resolve("class/bob_1_2_lab4b-1.zip"));
    Files.copy(handout.folder().resolve("target/handin/lab4b.zip"), upload);
    double points = gradeWithPublicSeeds(folder.resolve("class")).parts().get(2).points();
    assertThat(points).isStrictlyBetween(0.0, 6.0);
    assertThat(graded.rows())
        .contains("4B FAIL " + PlainText.formatScore(points, 6) + " 1 test fails");
  }

  @Test
  void aCompileErrorComesWithTheFilesThatAreIgnored() throws IOException {
    HandoutCopy handout = original.copy("self-grading-ignored").withJvmCaches().withReference();
    edit(handout, "src/main/java/kvraft/rpc/GetArgs.java", "(String key)", "(String key, int id)");
    edit(handout, CLERK, "new GetArgs(key)", "new GetArgs(key, 1)");

    assertThat(String.join(" ", handout.run("./lab J=1 grade -run 4B").rows()))
        .containsPattern("cannot be applied.* note: ignored your changes .*GetArgs.java");
  }

  @Test
  void saysThatATestWhichIsNotFoundMayBeWithheld() {
    HandoutCopy handout = original.copy("self-grading-withheld").withJvmCaches();

    assertThat(handout.run("./lab SIM=1 rsm1 -run TestSecret4A").text())
        .containsIgnoringWhitespaces("also grades 1 test that this handout does not include");
  }

  private static Path timelineIn(Output graded) {
    String link =
        graded.rows().stream()
            .filter(row -> row.startsWith("timeline: "))
            .findFirst()
            .orElseThrow();
    return Path.of(URI.create(StringUtils.substringBetween(link, " ", "#view=code")));
  }

  private static List<Path> cached(HandoutCopy handout, String suffix) throws IOException {
    return FileTree.files(handout.folder().resolve("target/grader")).stream()
        .filter(file -> file.toString().endsWith(suffix))
        .toList();
  }

  private static SubmissionResult gradeWithPublicSeeds(Path submissions) throws Exception {
    Path key = Files.writeString(folder.resolve("public.key"), "public\n");
    Path out = folder.resolve("marks");
    GradeCommand.runInProcess(
        GradeCommand.compilingInProcess(Sandbox::forOwnCode),
        "run",
        "--submissions=" + submissions,
        "--plan=" + plan,
        "--key=" + key,
        "--out=" + out,
        "--public-seeds=0",
        "--jobs=1");
    return ClassResults.read(out).results().getFirst();
  }

  @Test
  void showsNotesFromStoredRunsButNeverWithAnOldLineNumber() throws IOException {
    HandoutCopy handout = original.copy("self-grading-notes").withJvmCaches().withReference();
    Files.writeString(
        handout.folder().resolve("build/plan.json"),
        """
        {"name": "notes", "rules": "%s", "seeds": 2, "isolation": "none", "audit": "none", "parts": [
          {"name": "4B", "tests": [
            {"name": "TestTortureReads4B", "points": 3}, {"name": "TestScriptDuplicatePut4B", "points": 3}]}]}
        """
            .formatted(KitVersion.ofTests()));
    edit(handout, CLERK, "LockSupport.parkNanos(PAUSE_NANOS);", "");
    edit(
        handout,
        CLERK,
        "String value, long version) {",
        "String value, long version) { if (value.equals(\"a\")) { try { servers.getFirst().call(\"KvServer.none\", key, String.class); } catch (RuntimeException _) {} }");

    Output graded = handout.run("./lab J=1 grade");

    assertThat(graded.status()).isZero();
    assertThat(graded.rows())
        .contains("4B PASS 6 of 6 2 notes")
        .anyMatch(row -> row.matches("note in .*: a clerk retries without pausing.*"))
        .anyMatch(row -> row.matches("replay: ./lab VIS_ENABLE=always SIM=1 SEED=. .* torture4"))
        .anyMatch(row -> row.startsWith("Next: look into the notes"));
    assertThat(handout.run("./lab J=1 grade").out()).isEqualTo(graded.out());

    edit(handout, CLERK, "package kvraft;", "// A comment.\npackage kvraft;");
    assertThat(lineOfClerk(handout.run("./lab J=1 grade"))).isEqualTo(lineOfClerk(graded) + 1);
  }

  @Test
  void aSharedFieldAndARaceAreNotesThatCostNoPoints() throws IOException {
    HandoutCopy handout = original.copy("self-grading-races").withJvmCaches().withReference();
    Files.writeString(
        handout.folder().resolve("build/plan.json"),
        """
        {"name": "races", "rules": "%s", "seeds": 1, "isolation": "none", "audit": "none", "parts": [
          {"name": "4C", "tests": [{"name": "TestSnapshotRPC4C", "points": 3, "floor": 0}]}]}
        """
            .formatted(KitVersion.ofTests()));
    String put = "public PutReply put(PutArgs args) {";
    // A constant gets no note, even if its initializer follows a call into the kit.
    edit(
        handout,
        SERVER,
        "implements KvService, StateMachine {",
        "implements KvService, StateMachine { static { codec.Codec.register(GetArgs.class); }"
            + " static final int[] CONSTANT = {1}; int puts;"
            + " static final java.util.concurrent.atomic.AtomicLong IDS = new java.util.concurrent.atomic.AtomicLong();");
    edit(handout, SERVER, put, put + " IDS.addAndGet(CONSTANT[0]);");

    Output shared = handout.run("./lab J=1 grade");

    assertThat(shared.status()).isZero();
    assertThat(shared.rows())
        .contains("4C PASS 3 of 3 1 note")
        .anyMatch(row -> row.contains("the static field KvServer.IDS (KvServer.java:"));
    assertThat(cached(handout, ""))
        .as("the signatures spare it a compilation of the tests")
        .noneMatch(it -> it.toString().contains(".compiled-against"));

    edit(handout, SERVER, "IDS.addAndGet(CONSTANT[0]);", "puts++;");
    Output raced = handout.run("./lab J=1 grade");

    assertThat(raced.status()).isZero();
    assertThat(raced.rows())
        .contains("4C PASS 3 of 3 1 note")
        .anyMatch(row -> row.contains("data race: KvServer.puts"))
        .anyMatch(row -> row.matches("replay: ./lab RACE=1 SIM=1 SEED=. .* kvraft1"));
  }

  private static int lineOfClerk(Output output) {
    String text = String.join(" ", output.out());
    return Integer.parseInt(text.replaceFirst(".*Clerk\\.java:(\\d+).*", "$1"));
  }

  @Test
  void showsACompileErrorAtOnceAndRecommendsNoZipAfterAnEdit() throws IOException {
    HandoutCopy handout = original.copy("self-grading-broken").withJvmCaches().withReference();
    edit(handout, CLERK, "package kvraft;", "package kvraft");

    // The edit follows the third line, which a test must not precede.
    Output graded =
        handout.run(
            """
            ./lab J=1 grade -run 4A 2>&1 | {
              read -r compiling && read -r heading && read -r error && echo "$error"
              find target/grader -name '*.jsonl'
              echo oops >>src/main/java/rsm/Rsm.java
              cat
            }
            """);

    assertThat(graded.out().getFirst()).contains("kvraft/Clerk.java:1", "expected");
    assertThat(graded.rows())
        .noneMatch(row -> row.endsWith(".jsonl"))
        .containsSequence("code FAIL some of it is missing or does not compile", "4A PASS 4 of 4")
        .endsWith("Next: run the same command again.");
  }

  @Test
  void aWatchOutlivesAMissingFolderAndLeavesNoProcessBehind() throws Exception {
    Path home =
        original
            .copy("self-grading-watch")
            .withJvmCaches()
            .withSource("rsm/Rsm.java", "oops")
            .folder();
    Path out = folder.resolve("watch.out");
    ProcessBuilder builder = ChildProcess.of(List.of("sh", "lab", "AOT=", "WATCH=1", "grade"));
    Process watch =
        builder
            .directory(home.toFile())
            .redirectErrorStream(true)
            .redirectOutput(out.toFile())
            .start();
    List<ProcessHandle> started;
    try {
      awaitRounds(out, 1);
      Path away = Files.move(home.resolve("src/main/java"), home.resolve("away"));
      awaitRounds(out, 2);
      Files.move(away, home.resolve("src/main/java"));
      awaitRounds(out, 3);
    } finally {
      started = watch.descendants().toList();
      watch.destroy();
      watch.waitFor();
    }

    assertThat(out).content().containsSubsequence("Rsm.java:1", "no such folder", "Rsm.java:1");
    // An orphan may stay a zombie.
    await().until(() -> started.stream().allMatch(it -> it.info().command().isEmpty()));
  }

  private static void awaitRounds(Path out, int rounds) {
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> StringUtils.countMatches(Files.readString(out), "Waiting for") >= rounds);
  }

  @Test
  void aClerkThatNeedsAStaticMapFailsTheAudit() throws IOException {
    HandoutCopy handout = original.copy("self-grading-audit").withJvmCaches().withReference();
    edit(handout, "build/plan.json", "\"audit\": \"none\"", "\"audit\": \"processes\"");
    // The probes of part 4C start three servers, and those of 4B five.
    edit(handout, "build/plan.json", "TestSnapshot4C\"", "TestContractVersions4C\", \"floor\": 0");
    edit(
        handout,
        CLERK,
        "public final class Clerk implements KvClerk {",
        "public final class Clerk implements KvClerk { static final java.util.Set<String> PUT = new java.util.HashSet<>();");
    edit(
        handout,
        SERVER,
        "public PutReply put(PutArgs args) {",
        "public PutReply put(PutArgs args) { if (!Clerk.PUT.contains(args.key())) { throw new IllegalStateException(); }");
    edit(
        handout,
        CLERK,
        "String value, long version) {",
        "String value, long version) { PUT.add(key);");

    Output graded = handout.run("./lab J=1 grade -run 4C");

    assertThat(graded.status()).isEqualTo(1);
    assertThat(graded.rows()).contains("4C PASS 5 of 5", "audit FAIL").hasSizeLessThan(24);
    assertThat(String.join(" ", graded.out())).contains("kvraft.Clerk.PUT", "PROCESS=all");
  }

  private static void edit(HandoutCopy handout, String name, String text, String replacement)
      throws IOException {
    Path file = handout.folder().resolve(name);
    assertThat(file).content().contains(text);
    Files.writeString(file, Files.readString(file).replace(text, replacement));
  }

  /** As one line, because only a grade wraps its long lines. */
  private static String suspectsIn(Output output) {
    return output.rows().stream()
        .dropWhile(it -> !it.equals(Report.SUSPECTS_HEADING))
        .takeWhile(it -> !it.matches("(replay|note|timeline): .*"))
        .collect(Collectors.joining(" "));
  }
}
