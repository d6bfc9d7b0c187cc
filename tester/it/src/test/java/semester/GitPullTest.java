package semester;

import static java.nio.file.StandardOpenOption.APPEND;
import static org.assertj.core.api.Assertions.assertThat;

import handout.HandoutCopy;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import labkit.MoreOf;
import labkit.files.FileTree;
import mutants.SolutionSources;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import semester.TwoAssignmentsTest.Course;

/** A student gets Lab 3, Lab 4 and a fixed test from a bare git repository. */
@PartOfSemester
@Execution(ExecutionMode.CONCURRENT)
class GitPullTest {

  private static final String WITHHELD = "TestContractLostPlace4A";
  private static final String LAB_4_CHANGES = "{\"withheld\": [\"%s\"], \"suspectLines\": false}";
  private static final String GIT_SETTINGS =
      "export GIT_CONFIG_GLOBAL=/dev/null GIT_AUTHOR_NAME=Ada GIT_AUTHOR_EMAIL=ada@example.org"
          + " GIT_COMMITTER_NAME=Ada GIT_COMMITTER_EMAIL=ada@example.org; ";

  private static final String DEPENDENCY =
      """
      <dependency>
        <groupId>org.assertj</groupId>
        <artifactId>assertj-core</artifactId>
        <version>3.27.7</version>
        <scope>test</scope>
      </dependency>
      """;

  private final Course course;
  private final Path origin;
  private final Path student;

  /** The text of each file that the student has written. */
  private final Map<Path, String> work = new HashMap<>();

  GitPullTest(TestInfo test) throws Exception {
    course = new Course(Instructor.copyKit(test.getTestMethod().orElseThrow().getName()));
    origin = course.folder("../labs.git");
    student = course.folder("../ada");
  }

  @Test
  void noPullConflictsAndNoCommitHasASecret() throws Exception {
    run("git init --bare ../labs.git && git clone ../labs.git ../labs");
    course.writePlan("lab3", "", "{}", "TestInitialElection3A", "TestReElection3A");
    course.writePlan("lab4", "", LAB_4_CHANGES.formatted(WITHHELD), WITHHELD, "TestBasic4A");
    Files.writeString(course.folder("grading/lab4/plan.json.key"), Canaries.KEY);

    long lab3Kb = publish("Lab 3", "PLAN=lab3");
    run("git clone ../labs.git ../ada");
    assertThat(student.resolve("docs/lab4.md")).doesNotExist();
    String lab3Assignment = Files.readString(student.resolve("docs/lab3.md"));
    doLab3();

    Instructor.edit(
        course.folder("src/skeleton/java/raft/Raft.java"), "Your code here", "Your own code here");
    long lab4Kb = publish("Lab 4", "PLAN=lab4");
    pull();
    assertThat(student.resolve("src/main/java/rsm/Rsm.java"))
        .hasSameBinaryContentAs(course.folder("src/skeleton/java/rsm/Rsm.java"));
    assertThat(student.resolve("docs/lab3.md")).as("its own points").hasContent(lab3Assignment);
    SolutionSources.writePackages(student.resolve("src/main/java"), "rsm");
    commit();

    Instructor.edit(course.folder("src/test/java/rsm/RsmTest.java"), "RSM basic", "RSM, fixed");
    FileTree.delete(course.folder("grading/lab4")); // as in a colleague's checkout
    long fixKb = publish("a fixed test", "");
    assertThat(run("git -C ../labs show --format= --name-only").lines())
        .containsExactly("build/handout.json", "lib/tests.zip", "src/test/java/rsm/RsmTest.java");
    pull();

    assertThat(run("cd ../ada && make SIM=1 RUN='-run TestBasic4A' rsm1")).contains("RSM, fixed");
    assertThat(run("cd ../ada && make J=1 grade")).contains("1 of 1", "grades 1 test that you");
    assertThat(run("cd ../ada && make J=1 RUN='-run 3' grade lab3"))
        .contains("2 of 2", "run make RUN=\"-run 3\" grade")
        .doesNotContain("that you do not have");
    assertThat(student.resolve("README.md"))
        .content()
        .containsSubsequence("**Lab 4", "earlier labs", "**Lab 3", "-run TestBasic4A");
    assertThat(run("git -C ../ada status --porcelain")).isEmpty();
    assertThat(lab4Kb - lab3Kb).isLessThan(1000);
    assertThat(fixKb - lab4Kb).isLessThan(30);
    assertThat(Canaries.read().with("void " + WITHHELD).filesIn(unpackHistory())).isEmpty();
    assertThat(run("git -C ../labs.git log --format= --name-only"))
        .as("the course never gave away its Raft")
        .doesNotContainPattern("raft(-\\w+)?\\.jar");
  }

  @Test
  @MoreOf("noPullConflictsAndNoCommitHasASecret")
  void aPrecompiledPackageStaysWhenItsLabArrives() throws Exception {
    run("git init --bare ../labs.git && git clone ../labs.git ../labs");
    publish("Lab 4", "PARTS=4 RAFT=src/skeleton/java");
    publish("Lab 3", "PARTS=3");

    assertThat(run("git -C ../labs show --format= --name-only"))
        .contains("lib/starter-code/raft/Raft.java.txt")
        .doesNotContain(".jar", "src/main/java/raft/Raft.java");
    assertThat(course.folder("../labs/README.md")).content().contains("lib/starter-code/raft");
  }

  /** Returns the repository's size once it is packed, as on a hosting service. */
  private long publish(String title, String variables) throws Exception {
    run("make handout REPO=../labs " + variables);
    run("cd ../labs && git commit -m '%s' && git push && git -C ../labs.git gc".formatted(title));
    long bytes = 0;
    for (Path file : FileTree.files(origin.resolve("objects"))) {
      bytes += Files.size(file);
    }
    System.out.printf("after %s, the repository has %,d KB%n", title, bytes / 1024);
    return bytes / 1024;
  }

  private void doLab3() throws Exception {
    new HandoutCopy(student).withReference();
    Files.writeString(
        student.resolve("src/test/java/raft/MyLogTest.java"),
        "package raft; class MyLogTest { @org.junit.jupiter.api.Test void starts() {} }");
    Files.writeString(student.resolve("scripts/raft/mine.play"), "servers 3\n");
    Files.writeString(student.resolve(".gitignore"), "/notes/\n", APPEND);
    Path pom = student.resolve("pom.xml");
    if (!Files.readString(pom).contains("</dependencies>")) {
      Instructor.edit(pom, "</project>", "<dependencies></dependencies></project>");
    }
    Instructor.edit(pom, "</dependencies>", DEPENDENCY + "</dependencies>");
    commit();
  }

  private void commit() throws Exception {
    List<String> changed =
        run("cd ../ada && git add -A && git diff --cached --name-only && git commit -qm Work")
            .lines()
            .toList();
    for (String file : changed) {
      work.put(student.resolve(file), Files.readString(student.resolve(file)));
    }
  }

  private void pull() throws Exception {
    run("git -C ../ada pull --no-rebase --no-edit");
    assertThat(work).containsKey(student.resolve("pom.xml"));
    work.forEach((file, text) -> assertThat(file).hasContent(text));
  }

  /** Writes every object of the repository to a file of its own. */
  private Path unpackHistory() throws Exception {
    run(
        """
        mkdir ../objects && cd ../labs.git &&
        for id in $(git cat-file --batch-all-objects --batch-check='%(objectname)'); do
          git cat-file -p $id >../objects/$id || exit
        done
        """);
    assertThat(FileTree.files(course.folder("../objects"))).hasSizeGreaterThan(200);
    return course.folder("../objects");
  }

  private String run(String command) throws IOException, InterruptedException {
    return course.run(GIT_SETTINGS + command);
  }
}
