package semester;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.course.reports.Exports;
import labkit.course.reports.Exports.Format;
import labkit.course.reports.Visibility;
import labkit.course.results.ClassResults;
import labkit.files.FileTree;
import labkit.grader.grades.SubmissionResult;
import labkit.runner.ShellCommand;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandboxes;
import mutants.SolutionSources;

/**
 * A class that the instructor has graded in the sandbox, with the audit, and exported. Its plan has
 * one test of each kind, since the {@link Student}'s own grade has run them all.
 *
 * @param folder holds the plan, the submissions, the results and the exports
 * @param output what the grader printed
 */
record GradedClass(Path folder, ShellCommand.Result output) {

  /** The student's upload. The plan waives the private test for her, since it always fails. */
  static final String RIGHT = "ada";

  /** Misses the relaxed deadline. */
  static final String LATE = "bob";

  /** Makes the Raft that the course supplies throw an exception. */
  static final String THROWING = "cy";

  /** Is correct in simulation, but its servers need each other's memory. */
  static final String SHARING = "dee";

  static final String NOT_COMPILING = "eve";

  private static final List<String> TESTS =
      List.of(
          "TestBasic4A",
          "TestLeaderPartition4A",
          "TestContractLostPlace4A",
          "TestScriptLostOffice4A",
          "TestSecret4A");

  private static final Step<GradedClass> GRADED = new Step<>(GradedClass::gradeAndExport);
  private static final Step<GradedClass> REGRADED = new Step<>(GradedClass::regrade);

  /** Skips the calling test on a machine that has no sandbox. */
  static GradedClass get() throws IOException {
    Sandboxes.openOrSkip(Isolation.BOX).close();
    return GRADED.get();
  }

  /** A copy that was graded again, with neither the audit nor suspect lines in its plan. */
  static GradedClass regraded() throws IOException {
    get();
    return REGRADED.get();
  }

  private static GradedClass regrade() throws Exception {
    GradedClass copy = GRADED.get().copy("regraded");
    JsonObject plan = copy.plan();
    plan.addProperty("audit", "none");
    plan.getAsJsonObject("changes").addProperty("suspectLines", false);
    return grade(copy.folder(), plan);
  }

  private static GradedClass gradeAndExport() throws Exception {
    Path folder = Instructor.newFolder("class");
    submit(folder.resolve("submissions"));
    JsonObject plan = Instructor.planWithOnly(TESTS);
    plan.getAsJsonObject("changes").remove("suspectLines"); // they could quote a secret
    GradedClass graded = grade(folder, plan);
    graded.export();
    return graded;
  }

  /** Writes every export that has something for students, and fills in a gradebook. */
  void export() throws IOException, InterruptedException {
    Instructor.run("build/grade export gradescope '%s'".formatted(out()));
    for (Format format : List.of(Format.PRAIRIELEARN, Format.AUTOLAB, Format.JUNIT)) {
      Exports.write(format, ClassResults.read(out()), Visibility.VISIBLE); // as that command would
    }
    Path roster = Files.writeString(folder.resolve("roster.csv"), "ID\nada\nbob\ncy\ndee\neve\n");
    Instructor.tryToRun("build/grade gradebook '%s' '%s'".formatted(out(), roster));
  }

  private static void submit(Path submissions) throws IOException {
    Files.copy(Student.upload(), FileTree.withParents(submissions.resolve(RIGHT + ".zip")));
    Student.writeLateRsm(submissions.resolve(LATE), 5);
    submitEdited(submissions.resolve(THROWING), "Codec.register(Op.class);", "");
    submitEdited(submissions.resolve(NOT_COMPILING), "package rsm;", "package rsm");
    // Failing at startup keeps the audit's attempts short.
    submitEdited(
        submissions.resolve(SHARING),
        "this.stateMachine = stateMachine;",
        "this.stateMachine = stateMachine; if (me == 0) { Shared.first = this; } java.util.Objects.requireNonNull(Shared.first);");
    Files.writeString(
        submissions.resolve(SHARING).resolve("rsm/Shared.java"),
        "package rsm; class Shared { static Rsm first; }");
  }

  private static void submitEdited(Path submission, String text, String replacement)
      throws IOException {
    SolutionSources.writePackages(submission, "rsm");
    Instructor.edit(submission.resolve("rsm/Rsm.java"), text, replacement);
  }

  /** Grades the submissions in a folder, or resumes. A second job would only start more JVMs. */
  static GradedClass grade(Path folder, JsonObject plan) throws Exception {
    Files.writeString(folder.resolve("plan.json"), plan.toString());
    ShellCommand.Result output =
        Instructor.tryToRun(
            "build/grade run --submissions '%1$s/submissions' --plan '%1$s/plan.json' --out '%1$s/out'"
                    .formatted(folder)
                + " --key '%s' --jobs 1 --public-seeds 3 --replay-budget 60"
                    .formatted(Instructor.KEY));
    assertThat(output.status()).as(output.text()).isLessThanOrEqualTo(1);
    return new GradedClass(folder, output);
  }

  /** A copy that a test may change. */
  GradedClass copy(String name) throws IOException {
    Path copy = Instructor.newFolder(name);
    FileTree.copy(folder, copy);
    return new GradedClass(copy, output);
  }

  Path out() {
    return folder.resolve("out");
  }

  private JsonObject plan() throws IOException {
    return Instructor.parse(Files.readString(folder.resolve("plan.json")));
  }

  SubmissionResult result(String id) throws IOException {
    return SubmissionResult.read(out().resolve(id));
  }

  Path feedback(String id) {
    return out().resolve(id).resolve("feedback/index.html");
  }

  /** The command that replays a test's first run. */
  String replayCommand(String id, String test) throws IOException, InterruptedException {
    return Instructor.run("build/grade replay '%s' %s %s 1 --command".formatted(out(), id, test))
        .strip();
  }
}
