package labkit.handout;

import static labkit.handout.StaffMember.git;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import labkit.KitVersion;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.grader.Assignments;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The professor has published Lab 4, and an assistant with a checkout of their own joins in. */
@Tag("long")
class PublisherTest {
  private static final String SECRET = "TestContractMaybe4B";
  private static final List<String> RAFT = List.of("raft");
  private static final String SOLUTION = "src/main/java/rsm/Rsm.java";

  private final Path root;
  private final StaffMember professor;
  private final StaffMember assistant;

  PublisherTest(@TempDir Path root) throws IOException {
    this.root = root;
    professor = StaffMember.founder(root, "professor");
    professor.writePlan("4", "first", RAFT, List.of(SECRET));
    professor.publish("RAFT=ours", "INTRO=Due in March.");
    assistant = StaffMember.join(root, "assistant");
  }

  private static List<String> staged(StaffMember who) throws IOException {
    return git(who.labs(), "diff", "--cached", "--name-only").lines().toList();
  }

  // ---- The record

  @ParameterizedTest
  @ValueSource(strings = {"SIM=1", "PARTS=4", "PLAN=lab4"})
  void aCheckoutWithoutPlansOrOptionsChangesOnlyWhatItHasFixed(String option) throws IOException {
    assistant.addToPage("a fix");
    assistant.stage(option);

    assertThat(staged(assistant)).containsExactly(CourseRecord.PATH, StaffMember.PAGE);
    assertThat(assistant.labs().resolve(CourseRecord.PATH)).content().doesNotContain(SECRET, "bob");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PARTS=3", "PARTS=5"})
  void anotherLabKeepsTheSecretsAndTheRaftOfThisOne(String option) throws IOException {
    assistant.stage(option);

    assertThat(staged(assistant))
        .noneMatch(file -> file.matches(".*(raft.*jar|README.md|plans/4|%s.*)".formatted(SECRET)));
  }

  @Test
  void aPlanReplacesThePublishedOneOnlyIfItIsAnEditOfIt() throws IOException {
    assistant.writePlan("4", "default", RAFT, List.of());
    assertThatThrownBy(assistant::stage)
        .hasMessageContaining("copy grading/lab4/plan.json from Ada");

    Path first = Files.copy(professor.planFile("4"), root.resolve("first.json"));
    Files.copy(first, assistant.planFile("4"), StandardCopyOption.REPLACE_EXISTING);
    assistant.stage();
    assistant.writePlan("4", "second", RAFT, List.of(SECRET));
    assistant.publish();
    assertThat(assistant.labs().resolve("plans/4")).hasContent("second");

    professor.pull();
    assertThatThrownBy(professor::stage).hasMessageContaining("may be older");
    Files.copy(first, assistant.planFile("4"), StandardCopyOption.REPLACE_EXISTING);
    assertThatThrownBy(assistant::stage).hasMessageContaining("may be older");
    assistant.stage("OVERRIDE=plan");
    assertThat(assistant.labs().resolve("plans/4")).hasContent("first");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKitThatLacksAPublishedFixIsRefusedUntilItHasIt(boolean isCommitted) throws IOException {
    professor.addToPage("a fix");
    if (isCommitted) {
      professor.shareKit();
    }
    professor.publish();
    assistant.pull();
    // The professor's notes of what that checkout has had come along, but count for nothing.
    FileTree.copy(professor.kit().resolve("grading"), assistant.kit().resolve("grading"));
    assertThatThrownBy(assistant::stage).hasMessageContaining("this checkout lacks");

    professor.shareKit();
    git(assistant.kit(), "pull");
    assistant.addToPage("another fix");
    assistant.stage();
    assertThat(assistant.labs().resolve(StaffMember.PAGE)).content().contains("a fix", "another");
  }

  @Test
  void aKitThatHasGoneBackIsRefused() throws IOException {
    professor.addToPage("a fix");
    professor.publish();
    git(professor.kit(), "stash");
    assertThatThrownBy(professor::stage).hasMessageContaining("this checkout lacks");

    git(professor.kit(), "stash", "pop");
    professor.shareKit();
    professor.publish();
    git(professor.kit(), "checkout", "HEAD~");
    assertThatThrownBy(professor::stage).hasMessageContaining("lacks the kit's commit");
    professor.stage("OVERRIDE=kit");
    assertThat(professor.labs().resolve(StaffMember.PAGE)).content().doesNotContain("a fix");
  }

  @Test
  void aKitMayBeRebased() throws IOException {
    professor.addToPage("a fix");
    git(professor.kit(), "commit", "-am", "Fix");
    professor.publish();
    TinyBuilder.write(assistant.kit().resolve("src/handout/other.md"), "other");
    assistant.shareKit();
    git(professor.kit(), "pull", "--rebase", "origin", "main");

    professor.stage();
    assertThat(staged(professor)).containsExactly(CourseRecord.PATH, "other.md");
  }

  @Test
  void anIntroductionThatHasBeenReplacedIsRefused() throws IOException {
    assistant.publish("INTRO=Due in April.");
    professor.pull();

    assertThatThrownBy(() -> professor.stage("INTRO=Due in March.")).hasMessageContaining("newer");
    professor.stage("INTRO=Due in March.", "OVERRIDE=intro");
    assertThat(professor.labs().resolve("README.md")).content().endsWith("March.");
  }

  @Test
  void aZipKeepsTheSecretsThatTheCheckoutHasSeenInTheRepository() throws Exception {
    assistant.stage();
    HandoutRequest request = StaffMember.request("PARTS=5");
    HandoutFolder zip = new HandoutFolder(root.resolve("out"), "lab5");

    new Publisher(
            ProjectLayout.CURRENT,
            assistant.plans(),
            request,
            new TinyBuilder(assistant.kit(), request),
            _ -> {})
        .writeZip(zip);

    assertThat(FileTree.files(zip.folder()))
        .map(file -> file.getFileName().toString())
        .contains("kvsrv.jar", "TestContractLostPlace4A.java")
        .doesNotContain("rsm.jar", SECRET + ".java");
  }

  @Test
  void aFirstHandoutThatWasDiscardedAssignsNothing() throws IOException {
    git(root, "init", "other-course");
    StaffMember other = new StaffMember(assistant.kit(), root.resolve("other-course"));
    other.stage("PARTS=3");
    git(other.labs(), "reset", "--hard");

    other.stage("PARTS=4");
    assertThat(staged(other)).contains("lib/raft.jar");
  }

  @Test
  void anOlderKitIsRefused() throws IOException {
    String record = Files.readString(assistant.labs().resolve(CourseRecord.PATH));
    assistant.commit(
        CourseRecord.PATH,
        record.replace("\"version\": \"" + KitVersion.number(), "\"version\": \"10.0.0"));
    assertThatThrownBy(assistant::stage).hasMessageContaining("lacks version 10.0.0");

    assistant.commit(CourseRecord.PATH, "{\"format\": 3}");
    assertThatThrownBy(assistant::stage).hasMessageContaining("a newer kit wrote");
  }

  @Test
  void aCloneThatIsBehindIsRefused() throws IOException {
    professor.publish("PARTS=5");

    assertThatThrownBy(assistant::stage).hasMessageContaining("pull origin main");
  }

  @Test
  void theGraderAndLaterHandoutsGetTheCoursesRaft() throws IOException {
    assertThat(Assignments.raftBeside(professor.planFile("4")))
        .hasSameBinaryContentAs(professor.labs().resolve("lib/raft.jar"));

    git(root, "init", "next-year");
    StaffMember nextYear = new StaffMember(professor.kit(), root.resolve("next-year"));
    nextYear.stage("PARTS=5");
    assertThat(nextYear.labs().resolve("lib/raft.jar"))
        .hasSameBinaryContentAs(professor.labs().resolve("lib/raft.jar"));
  }

  @Test
  void aJarThatSomeoneHasReplacedIsNotTakenForTheSuppliedOne() throws IOException {
    assistant.commit("lib/raft.jar", "something else");

    assertThatThrownBy(assistant::stage).hasMessageContaining("is not the jar");
  }

  // ---- The gate

  @ParameterizedTest
  @ValueSource(strings = {"nothing", "backup", "tracked backup", "new URL", "branch", "tag"})
  void aSolutionThatAnyPushCouldSendIsRefused(String hiddenBy) throws IOException {
    Path labs = professor.labs();
    professor.commit("Attempt.txt", Files.readString(Path.of(SOLUTION)));
    git(labs, "revert", "--no-edit", "HEAD");
    git(root, "init", "--bare", "backup.git");
    git(labs, "remote", "add", "backup", root.resolve("backup.git").toString());
    switch (hiddenBy) {
      case "backup" -> git(labs, "push", "backup", "HEAD");
      case "tracked backup" -> git(labs, "push", "--set-upstream", "backup", "HEAD");
      case "new URL" -> {
        git(labs, "push", "origin", "HEAD:main");
        git(labs, "remote", "remove", "backup");
        git(labs, "remote", "set-url", "origin", root.resolve("backup.git").toString());
      }
      case "branch", "tag" -> {
        git(labs, hiddenBy, "attempt");
        git(labs, "reset", "--hard", "HEAD~2");
      }
      default -> git(labs, "remote", "remove", "backup");
    }

    assertThatThrownBy(professor::stage).hasMessageContainingAll("Attempt.txt", SOLUTION);
  }

  @Test
  void aRemoteThatCannotBeReachedHasNothing() throws IOException {
    git(professor.labs(), "remote", "set-url", "origin", root.resolve("missing.git").toString());
    assertThat(professor.stage()).singleElement().asString().contains("cannot reach origin");

    professor.commit("Attempt.txt", Files.readString(Path.of(SOLUTION)));
    assertThatThrownBy(professor::stage).hasMessageContaining("Attempt.txt");
  }

  @Test
  void aFileOfTheHandoutIsRefusedWhateverWroteIt() throws IOException {
    String solution = Files.readString(Path.of(SOLUTION));

    assertThatThrownBy(() -> professor.stage("INTRO=" + solution))
        .hasMessageContainingAll("README.md", SOLUTION);
    assertThat(git(professor.labs(), "status", "--porcelain")).isEmpty();
  }

  @Test
  void aTestIsWithheldInTimeOnlyUntilItHasBeenPushed() throws IOException {
    String late = "TestContractLostPlace4A";
    professor.writePlan("4", "second", RAFT, List.of(SECRET, late));
    assertThat(professor.stage()).singleElement().asString().contains(late, "can still read it");

    git(professor.labs(), "reset", "--hard");
    git(root, "init", "--bare", "empty.git");
    git(professor.labs(), "remote", "set-url", "origin", root.resolve("empty.git").toString());
    assertThatThrownBy(professor::stage).hasMessageContaining("the withheld " + late);
  }

  // ---- Interruptions

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theSameCommandFinishesAnInterruptedUpdate(boolean isKilled) throws IOException {
    assistant.stage("PARTS=5");
    assertThat(professor.interruptAt("src/**", isKilled, "PARTS=5")).isTrue();
    assertThat(git(professor.labs(), "status", "--porcelain").isEmpty()).isEqualTo(!isKilled);
    if (isKilled) { // as if git had been in the middle of a file
      TinyBuilder.write(professor.labs().resolve("src/main/java/shardkv/Server.java"), "// To");
    }

    professor.stage("PARTS=5");
    professor.stage("PARTS=5");
    assertThat(git(professor.labs(), "write-tree")).isEqualTo(git(assistant.labs(), "write-tree"));
    assertThatThrownBy(() -> professor.stage("PARTS=3")).hasMessageContaining("uncommitted");
  }

  @Test
  void theSameCommandFinishesAnUpdateOfWhichAPartWasCommitted() throws IOException {
    professor.interruptAt("src/**", /* isKilled= */ true, "PARTS=5");
    professor.commit("notes.md", "ours");

    professor.stage("PARTS=5");
    assertThat(staged(professor)).contains("src/main/java/shardkv/Server.java");
  }

  @Test
  void workThatWasSavedAfterAnInterruptionIsKept() throws IOException {
    professor.interruptAt("src/**", /* isKilled= */ true, "PARTS=5");
    TinyBuilder.write(professor.labs().resolve("plans/5"), "my own notes");

    assertThatThrownBy(() -> professor.stage("PARTS=5")).hasMessageContaining("plans/5");
    assertThat(git(professor.labs(), "status", "--porcelain")).isEqualTo("?? plans/5");
  }
}
