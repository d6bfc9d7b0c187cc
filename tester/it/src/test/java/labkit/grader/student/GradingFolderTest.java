package labkit.grader.student;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.grader.grades.PublishedTests;
import labkit.packaging.Archive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GradingFolderTest {

  @TempDir private Path root;
  private ProjectLayout handout;

  @BeforeEach
  void writeHandout() throws IOException {
    handout = new ProjectLayout(root);
    for (String name : List.of("labs", "sim.args", "jvm.args")) {
      FileTree.copy(ProjectLayout.CURRENT.buildFile(name), handout.buildFile(name));
    }
    Archive.write(
        FileTree.withParents(PublishedTests.archive(handout)),
        Map.of("tests/A.class", new byte[3]));
  }

  private GradingFolder open() throws IOException {
    return GradingFolder.open(handout, handout.graderTarget());
  }

  private static void assertUsable(GradingFolder folder) {
    assertThat(folder.kit().folder().resolve("tests/A.class")).hasSize(3);
    assertThat(folder.results().resolve(folder.name())).isEmptyDirectory();
  }

  @Test
  void worksIfAnyOfItsPathsHasTheWrongType() throws IOException {
    try (GradingFolder folder = open()) {
      folder.awaitTurn(_ -> {});
    }
    List<Path> paths;
    try (Stream<Path> all = Files.walk(handout.graderTarget())) {
      paths = all.toList();
    }
    for (Path path : paths) {
      boolean wasFolder = Files.isDirectory(path);
      FileTree.delete(path);
      if (wasFolder) {
        Files.createFile(path);
      } else {
        Files.createDirectories(path); // in place of the lock, this makes locking fail
      }
      try (GradingFolder folder = open()) {
        folder.awaitTurn(_ -> {});
        assertUsable(folder);
      }
    }
  }

  @Test
  void worksElsewhereInTargetIfItsHomeCannotBeWritten() throws IOException {
    Path impossible = handout.target().resolve("x".repeat(1_000));
    try (GradingFolder folder = GradingFolder.open(handout, impossible)) {
      assertUsable(folder);
      assertThat(folder.results()).startsWith(handout.target());
    }
  }

  @Test
  void deletesTheCodeOfFinishedCommandsOnly() throws IOException {
    try (GradingFolder running = open()) {
      open().close();
      try (GradingFolder next = open()) {
        assertThat(next.results().toFile().list()).containsOnly(running.name(), next.name());
      }
    }
  }

  @Test
  void keepsALimitedNumberOfResults() throws IOException {
    for (int i = 0; i < GradingFolder.MAX_RESULT_FOLDERS + 10; i++) {
      Files.createDirectories(handout.graderTarget().resolve("own/" + i));
    }
    try (GradingFolder folder = open()) {
      assertThat(folder.results().toFile().list()).hasSize(GradingFolder.MAX_RESULT_FOLDERS + 1);
    }
  }
}
