package labkit.handout;

import static labkit.handout.StaffMember.git;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Publishes tiny handouts, in which every file's text is the name of a version. */
class StudentRepositoryTest {

  private static final String RAFT = "src/main/java/raft/Raft.java";
  private static final String RSM = "src/main/java/rsm/Rsm.java";
  private static final String CONTRACT = "src/main/java/raft/RaftPeer.java";

  @TempDir private Path root;
  private Path course;
  private Path student;

  @BeforeEach
  void cloneAnEmptyRepository() throws IOException {
    course = root.resolve("our course");
    student = root.resolve("student");
    git(root, "init", "--bare", "origin");
    git(root, "clone", "origin", "our course");
  }

  private static void write(Path folder, String text, String... files) throws IOException {
    for (String file : files) {
      Files.writeString(FileTree.withParents(folder.resolve(file)), text);
    }
  }

  private static void commit(Path clone, String text, String... files) throws IOException {
    write(clone, text, files);
    git(clone, "add", "-A");
    git(clone, "commit", "-m", "Work");
  }

  private static CourseRecord read(StudentRepository repository) throws IOException {
    StaffMember staff = new StaffMember(repository.folder(), repository.folder());
    return repository.readRecord(ProjectLayout.CURRENT, staff.plans(), StaffMember.request());
  }

  private void open(Path clone) throws IOException {
    try (StudentRepository repository = new StudentRepository(clone)) {
      read(repository);
    }
  }

  private List<String> stage(List<String> packages, String version, String... files)
      throws IOException {
    Path handout = Files.createTempDirectory(root, "staging").resolve("handout");
    write(handout, version, files);
    List<String> notes = new ArrayList<>();
    Course labs =
        new Course(
            List.of(new Course.Assignment(List.of("4"), List.of("4"), null)),
            Set.of(),
            Set.of(),
            Map.of(),
            null);
    try (StudentRepository repository = new StudentRepository(course)) {
      StudentRepository.Change change =
          repository.arrange(handout, read(repository), packages, notes::add);
      new CourseRecord(null, labs, change.packages(), change.kitFiles())
          .writeTo(handout, ProjectLayout.CURRENT);
      repository.stage(handout, change);
    }
    return notes;
  }

  /** The student gets every update, and git fails if it conflicts. */
  private List<String> publish(List<String> packages, String version, String... files)
      throws IOException {
    List<String> notes = stage(packages, version, files);
    git(course, "commit", "-m", version);
    git(course, "push");
    if (Files.exists(student)) {
      git(student, "pull", "--no-rebase", "--no-edit");
    } else {
      git(root, "clone", "origin", "student");
    }
    return notes;
  }

  @Test
  void addsTheNextLabsSkeletonAndSetsAsideNewVersionsOfTheStudentsFiles() throws IOException {
    String log = "src/main/java/raft/Log.java";
    publish(List.of("raft"), "old", RAFT, CONTRACT, "pom.xml");
    commit(student, "mine", RAFT, log, "pom.xml");

    List<String> notes =
        publish(List.of("raft", "rsm"), "new", RAFT, log, CONTRACT, RSM, "pom.xml");

    assertThat(notes).hasSize(3);
    for (String file : List.of(RAFT, log, "pom.xml")) {
      assertThat(student.resolve(file)).hasContent("mine");
    }
    for (String file : List.of(CONTRACT, RSM, "lib/starter-code/raft/Raft.java.txt")) {
      assertThat(student.resolve(file)).hasContent("new");
    }
  }

  @Test
  void setsAsideTheSkeletonOfAPackageThatWasPrecompiled() throws IOException {
    publish(List.of("raft", "rsm"), "old", RSM, "lib/raft.jar");
    commit(student, "mine", RAFT);

    publish(List.of("raft", "rsm"), "old", RSM, RAFT);

    assertThat(student.resolve(RAFT)).hasContent("mine");
    assertThat(FileTree.files(student.resolve("lib")))
        .containsExactly(student.resolve("lib/starter-code/raft/Raft.java.txt"));
  }

  @Test
  void deletesOnlyTheKitsOwnFiles() throws IOException {
    publish(List.of("raft"), "old", RAFT, "lib/gson-1.jar", "docs/old.md");
    commit(course, "ours", "docs/syllabus.md");
    commit(student, "mine", RAFT, "docs/design.md");

    publish(List.of("raft"), "new", "lib/gson-2.jar", "docs/lab3.md");

    assertThat(git(student, "ls-files").lines())
        .containsExactlyInAnyOrder(
            CourseRecord.PATH,
            RAFT,
            "lib/gson-2.jar",
            "docs/lab3.md",
            "docs/design.md",
            "docs/syllabus.md");
  }

  @Test
  void theSameHandoutChangesNothing() throws IOException {
    publish(List.of("raft"), "old", RAFT, "pom.xml", "lab");
    publish(List.of("raft"), "new", RAFT, "pom.xml", "lab");

    assertThat(stage(List.of("raft"), "new", RAFT, "pom.xml", "lab")).isEmpty();
    assertThat(git(course, "status", "--porcelain")).isEmpty();
  }

  @Test
  void stagesFilesThatTheInstructorIgnoresAndReplacesAHostsReadme() throws IOException {
    commit(course, "*.jar", "README.md", ".gitignore");

    publish(List.of(), "new", "README.md", "lib/kit.jar");

    assertThat(student.resolve("README.md")).hasContent("new");
    assertThat(student.resolve("lib/kit.jar")).exists();
  }

  @ParameterizedTest
  @ValueSource(strings = {RAFT, "plan.json.key"})
  void refusesUncommittedChanges(String file) throws IOException {
    publish(List.of("raft"), "old", RAFT);
    write(course, "secret", file);

    assertThatThrownBy(() -> open(course)).hasMessageContainingAll("uncommitted changes", file);
  }

  @ParameterizedTest
  @ValueSource(strings = {"docs/lab4.md", "docs", "docs/lab4.md/draft"})
  void neverReplacesAnInstructorsFileWhetherCommittedOrIgnored(String file) throws IOException {
    publish(List.of(), "old", "lab");
    commit(course, "ours", file);
    assertThatThrownBy(() -> stage(List.of(), "new", "lab", "docs/lab4.md"))
        .hasMessageContaining("which is not the kit's");

    git(course, "rm", "--cached", file);
    commit(course, "docs", ".gitignore");
    assertThatThrownBy(() -> stage(List.of(), "new", "lab", "docs/lab4.md"))
        .hasMessageContaining("which is not the kit's");

    assertThat(course.resolve(file)).hasContent("ours");
    assertThat(git(course, "status", "--porcelain")).isEmpty();
  }

  @Test
  void refusesARepositoryThatOnceHadOtherFiles() throws IOException {
    commit(course, "solution", RAFT);
    git(course, "checkout", "--orphan", "students");
    git(course, "rm", "-rf", ".");

    assertThatThrownBy(() -> open(course))
        .hasMessageContainingAll(RAFT, "start with an empty repository");
  }

  @Test
  void refusesAFolderThatIsNotTheTopOfAClone() throws IOException {
    Path inner = Files.createDirectory(course.resolve("inner"));
    assertThatThrownBy(() -> open(inner)).hasMessageContaining("top folder");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{}", "{\"format\": 2}", "<<<<<<< HEAD"})
  void refusesADamagedManifest(String text) throws IOException {
    commit(course, text, CourseRecord.PATH);
    assertThatThrownBy(() -> open(course)).hasMessageContaining("is damaged");
  }

  @Test
  void refusesASecondCommandAtTheSameTime() throws IOException {
    try (StudentRepository _ = new StudentRepository(course)) {
      assertThatThrownBy(() -> open(course)).hasMessageContaining("another make handout");
    }
  }
}
