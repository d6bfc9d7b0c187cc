package semester;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import labkit.grader.grades.SubmissionResult;
import labkit.runner.ShellCommand;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandboxes;
import mutants.SolutionSources;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import ownlab.KitCopy;

/** An instructor grades two assignments in a row, and never names a key or a results folder. */
@PartOfSemester
@Execution(ExecutionMode.CONCURRENT)
class TwoAssignmentsTest {
  private static final String ELECTION = "TestInitialElection3A";
  private static final String WITHHELD = "TestContractLostPlace4A";

  @Test
  void bothKeepTheirGradesAndSecrets() throws Exception {
    Sandboxes.openOrSkip(Isolation.BOX).close();
    Course course = new Course(Instructor.copyKit("two-assignments"));
    course.gradeLab3WithAnOverlappingLateUpload();
    String lab3Grades = Files.readString(course.results("lab3").resolve("grades.csv"));
    assertThat(lab3Grades).contains("ada,GRADED,2.0", "bob,GRADED,0.0", "cy,GRADED,2.0");

    course.writePlan(
        "lab4", "--given", "{\"withheld\": [\"%s\"]}".formatted(WITHHELD), WITHHELD, "TestBasic4A");
    course.run("make handout PARTS=4");
    SolutionSources.writePackages(course.folder("../lab4/ada"), "rsm");
    assertThat(course.refuse("make grade SUBMISSIONS=../lab4")).contains("lab3, lab4");
    course.run("make grade PLAN=lab4 SUBMISSIONS=../lab4 J=1");
    assertThat(course.results("lab3").resolve("grades.csv")).hasContent(lab3Grades);

    // Bob learns his seed, resubmits and appeals.
    course.run("build/grade reveal lab3");
    String revealed = course.revealedSeed("bob");
    course.submitSkeleton("../again/bob", "// Still to do.");
    course.run("make grade PLAN=lab3 SUBMISSIONS=../again J=1");
    String appeal = course.run("build/grade replay lab3 bob %s 1".formatted(ELECTION));
    String secret = StringUtils.substringBetween(appeal, "failed with SEED=", "; open ");
    assertThat(secret).isNotNull().isNotEqualTo(revealed);
    assertThat(course.refuse("make SOLUTION=grading/lab3/marks/bob/src raft1"))
        .contains("is a student's code");
    course.run("build/grade decide lab3 bob 1 For the write-up.");

    assertThat(course.results("lab3").resolve("grades.csv"))
        .content()
        .contains("ada,GRADED,2.0", "bob,GRADED,1.0", "cy,GRADED,2.0");
    assertThat(SubmissionResult.read(course.results("lab4").resolve("ada")).points()).hasValue(2);
    assertThat(course.results("lab4").resolve("ada/src/rsm/Rsm.java")).exists();
    Canaries canaries =
        Canaries.read().with(secret, course.key("lab3"), course.key("lab4"), "void " + WITHHELD);
    for (Path published :
        List.of(course.folder("target/handout"), course.results("lab3"), course.results("lab4"))) {
      assertThat(canaries.filesIn(published)).isEmpty();
    }
    assertThat(course.run("git init -q && git ls-files -o --exclude-standard grading")).isEmpty();
  }

  /** A second copy of the instructor's kit, which has no plan yet. */
  record Course(KitCopy kit) {
    void gradeLab3WithAnOverlappingLateUpload() throws Exception {
      writePlan("lab3", "", "{}", ELECTION, "TestReElection3A");
      SolutionSources.writePackages(folder("../lab3/ada"), "raft");
      submitSkeleton("../lab3/bob", "// To do.");
      submitSkeleton("../lab3/cy", "// No time yet.");
      run("find ../lab3 -exec touch -t 202611021000 {} +");
      SolutionSources.writePackages(folder("../late/cy"), "raft");
      run(
          """
          make grade SUBMISSIONS=../lab3 J=1 & class=$!
          while [ ! -e grading/lab3/marks/report.html ] && kill -0 $class; do sleep 0.1; done
          make grade SUBMISSIONS=../late J=1; late=$?
          wait $class; [ $late = 0 ]
          """);
    }

    /** Cuts the default plan down to two tests. */
    void writePlan(String name, String options, String changes, String test, String other)
        throws Exception {
      run("build/grade plan %s %s".formatted(name, options));
      Path file = folder("grading").resolve(name).resolve("plan.json");
      JsonObject plan = Instructor.parse(Files.readString(file));
      Instructor.parse(
              """
              {"audit": "none", "changes": %s,
               "parts": [{"name": "A", "tests": [{"name": "%s", "points": 1, "seeds": 1},
                                                 {"name": "%s", "points": 1, "seeds": 1}]}]}
              """
                  .formatted(changes, test, other))
          .asMap()
          .forEach(plan::add);
      Files.writeString(file, plan.toString());
    }

    void submitSkeleton(String path, String comment) throws IOException {
      Path raft = folder(path).resolve("raft/Raft.java");
      String skeleton = Files.readString(folder("src/skeleton/java/raft/Raft.java"));
      Files.writeString(FileTree.withParents(raft), skeleton + comment + "\n");
    }

    String revealedSeed(String id) throws IOException {
      String replays = Files.readString(results("lab3").resolve(id).resolve("replays.json"));
      String seed = StringUtils.substringBetween(replays, " SEED=", " ");
      assertThat(seed).hasSizeGreaterThan(10);
      return seed;
    }

    String key(String name) throws IOException {
      return Files.readAllLines(results(name).resolveSibling("plan.json.key")).getFirst();
    }

    Path results(String name) {
      return folder("grading").resolve(name).resolve("marks");
    }

    Path folder(String path) {
      return kit.folder().resolve(path).normalize();
    }

    String run(String command) throws IOException, InterruptedException {
      return Instructor.succeed(kit.run(command));
    }

    /** Returns the output of a command that must fail. */
    String refuse(String command) throws IOException, InterruptedException {
      ShellCommand.Result result = kit.run(command);
      assertThat(result.status()).as(result.text()).isNotZero();
      return result.text();
    }
  }
}
