package labkit.course.reports;

import static labkit.ProjectLayout.CURRENT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import labkit.course.GradeCommand;
import labkit.course.results.ClassResults;
import labkit.grader.grades.ReplaysFile;
import labkit.grader.grades.ReplaysFile.Replay;
import labkit.grader.grades.SampleClass;
import labkit.grader.grades.SubmissionResult;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The contents of the class report and the feedback pages for a sample class. */
class ClassReportTest {

  @TempDir private Path out;

  @BeforeEach
  void writeTheClass() throws IOException {
    SampleClass.write(out);
  }

  private ClassView view() throws IOException {
    ClassResults all = ClassResults.read(out);
    return new ClassView(
        all,
        new MissingParts(all, TestList.read(CURRENT)),
        List.of(),
        List.of(),
        List.of(),
        List.of());
  }

  /** Writes all pages, and returns one of them. */
  private String page(String file) throws IOException {
    ClassReport.write(ClassResults.read(out), TestList.read(CURRENT), List.of());
    return Files.readString(out.resolve(file));
  }

  /** The text of the class report, with a space in place of each tag. */
  private String text() throws IOException {
    return page("report.html").replaceAll("(?:<[^>]*>|\\s)+", " ");
  }

  @Test
  void groupsBugsIgnoringNumbersAndListsTheMostCommonFirst() throws IOException {
    assertThat(text())
        .containsSubsequence(
            "9 of 14 submissions 1. S3 votes for S4, whose log is behind its own",
            "%d runs of TestRejoin3B".formatted(9 * 40 + 36),
            "5 of 14 submissions 2. S1 acts on term 4 before it has saved it",
            "%d runs".formatted(5 * 20 + 10),
            "4 of 14 submissions 3. S1 has forgotten its snapshot up to 15",
            "%d runs".formatted(4 * 9));
    assertThat(page("report.html")).contains("<i style=\"width:64%\">");
    assertThat(view().bugs()).hasSize(3);
  }

  @Test
  void opensWithTheSubmissionsThatNeedAttention() throws IOException {
    assertThat(view().triage())
        .flatMap(Triage.Group::entries)
        .map(entry -> entry.link().name())
        .containsExactly("review", "broken", "waiting", "incomplete", "refused", "not-compiled");
    assertThat(page("report.html"))
        .contains("1200 of 2200 runs are missing.")
        .contains("raft/Raft.java:17: &lt;b&gt;java.io.File&lt;/b&gt; must not be used.")
        .contains(out.resolve("broken/result.json") + ": ")
        .containsSubsequence(
            "id=\"attention\"", "id=\"bugs\"", "id=\"tests\"", "id=\"submissions\"");
  }

  /** Both fail only in 3B and 3C. Bob has implemented those parts, so his failures are bugs. */
  @Test
  void reportsUnimplementedPartsSeparatelyFromBugs() throws IOException {
    Path skeleton = Path.of("src", "skeleton", "java", "raft", "Raft.java");
    for (String id : List.of("ada", "bob")) {
      Files.createDirectories(out.resolve(id).resolve("src/raft"));
      String text = Files.readString(skeleton);
      if (id.equals("bob")) {
        text =
            text.replace("return new RaftState(0, false)", "return state")
                .replace("return new StartResult(0, 0, false)", "return started")
                .replace(
                    "private void persist() {", "private void persist() { persister.save(a, b);");
      }
      Files.writeString(out.resolve(id).resolve("src/raft/Raft.java"), text);
    }

    assertThat(text())
        .contains("Not implemented yet 3B to 3C : ada Tests")
        .contains("8 of 14 submissions 1. S3 votes for S4, whose log is behind its own");
  }

  @Test
  void computesClassAndTestStatistics() throws IOException {
    // The seventh of the 13 graded submissions fails 47 runs of one test and 9 of another.
    double median = 40 - 5 * (1 - 0.9 * 0.53) - 5 * (1 - 0.9 * 0.91);
    assertThat(view().summary().median()).isCloseTo(median, within(1e-9));
    assertThat(view().tests().getFirst().passPercent())
        .isCloseTo(100 - (9 * 40 + 36) / 14.0, within(1e-9));
    assertThat(text())
        .containsPattern("19 \\D+ 13 \\D+ 4 \\D+ 6 \\D+ 36.5 of 40 ")
        .contains("TestRejoin3B 3B 9 of 14 0 71.7% ")
        .contains("A check in the test failed 9 542 ");
  }

  @Test
  void escapesAllTextFromSubmissions() throws IOException {
    assertThat(page("bob/feedback/index.html"))
        .contains("&lt;/script&gt;&lt;img src=x onerror=alert(1)&gt;");
    List<Path> pages = pages();
    assertThat(pages).hasSize(18);
    for (Path page : pages) {
      String text = Files.readString(page);
      assertThat(text)
          .doesNotContainIgnoringCase("<script")
          .doesNotContain("<img", "<b>java", "\u202E", "\u0000", "\u001B")
          .doesNotContainPattern("<[^>]*\\son[a-z]+=");
    }
  }

  @Test
  void feedbackRevealsNoOtherStudentAndNoSecretSeed() throws IOException {
    assertThat(page("ada/feedback/index.html"))
        .contains("S0 votes for S1, whose log is behind its own")
        .contains("expected 0, found 9")
        .containsPattern("TestRejoin3B.*60 of 100.*2.7 of 5")
        .contains("SEEDS=1-1000")
        .doesNotContain("bob", "build/grade", "ab12", "ke7");
  }

  private void storePublicReplay() throws IOException {
    String command = "make SIM=1 SEED=7 RUN=\"-run '^TestRejoin3B$'\" raft1";
    Replay replay = new Replay("TestRejoin3B", 17, ReplaysFile.SeedSource.PUBLIC, command);
    String files = SubmissionResult.read(out.resolve("hal")).submissionHash();
    new ReplaysFile(files, List.of(replay)).write(out.resolve("hal"));
  }

  /** The instructor's replay command for a submission's first failure. */
  private String instructorReplay(String id) throws IOException {

    SubmissionResult result = SubmissionResult.read(out.resolve(id));
    return view()
        .replayInSandbox(Occurrence.in(result, ReplaysFile.NONE).findFirst().orElseThrow());
  }

  @Test
  void theStudentGetsAPublicSeedAndTheInstructorTheSandbox() throws IOException {
    storePublicReplay();
    assertThat(page("hal/feedback/index.html"))
        .contains("make SIM=1 SEED=7 RUN=&quot;-run &#39;^TestRejoin3B$&#39;&quot; raft1");
    assertThat(instructorReplay("hal"))
        .isEqualTo("build/grade replay %s hal TestRejoin3B 17".formatted(out));
  }

  @Test
  void instructorReplayQuotesTheIdForTheShell() throws Exception {
    String line =
        instructorReplay(SampleClass.QUOTES_ID).replaceFirst("^build/grade", "printf '%s|'");
    assertThat(GradeCommand.shell(Map.of(), "sh", "-c", line))
        .isEqualTo("replay|%s|%s|TestRejoin3B|17|status 0".formatted(out, SampleClass.QUOTES_ID));
  }

  @Test
  void picksAnExampleWhoseIdIsEasyToType() throws IOException {
    assertThat(view().bugs())
        .extracting(ClassView.Bug::replay)
        .allMatch(line -> line.matches("[\\w/ .-]+ (ivy|bob|gus) Test\\w+ 17"));
  }

  @Test
  void writesAReportForAnEmptyClass() throws IOException {
    Path empty = out.resolve("perfect-0").resolve("src");
    Files.createDirectories(empty);
    ClassReport.write(ClassResults.read(empty), TestList.read(CURRENT), List.of());
    assertThat(Files.readString(empty.resolve("report.html")))
        .contains("id=\"bugs\"")
        .contains("There are no submissions.")
        .doesNotContain("<article", "median");
  }

  private List<Path> pages() throws IOException {
    try (var files = Files.walk(out)) {
      return files.filter(file -> file.toString().endsWith(".html")).toList();
    }
  }
}
