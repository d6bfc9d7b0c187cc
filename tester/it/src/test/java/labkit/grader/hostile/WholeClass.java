package labkit.grader.hostile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import labkit.grader.GradeCommand;
import mistakes.WrongSolution;

/** A class with correct, wrong, incomplete and hostile submissions. */
final class WholeClass {

  static final List<String> RIGHT = List.of("reference", "monitors", "executors");

  /** Titles of docs/mistakes.md. */
  static final List<String> WRONG =
      List.of(
          "candidate-tries-once",
          "vote-for-shorter-log",
          "half-is-a-majority",
          "vote-for-life",
          "committed-by-a-minority",
          "no-signal",
          "asks-itself");

  private WholeClass() {}

  /** Writes all of them. */
  static void write(Path folder) throws IOException {
    for (Hostile hostile : Hostile.all()) {
      hostile.writer().write(folder.resolve(hostile.name()));
    }
    WrongSolution.writeReference(folder.resolve("reference"));
    GradeCommand.copy(Path.of("src", "test", "fixtures", "monitors"), folder.resolve("monitors"));
    GradeCommand.copy(Path.of("src", "test", "fixtures", "executors"), folder.resolve("executors"));
    GradeCommand.copy(Path.of("src", "skeleton", "java"), folder.resolve("skeleton"));
    for (String mistake : WRONG) {
      WrongSolution.write(mistake, folder.resolve(mistake));
    }
    // Lab 3 is done, and of Lab 4 nothing.
    WrongSolution.writeReference(folder.resolve("half-done"));
    for (String lab : List.of("rsm", "kvraft")) {
      try (Stream<Path> files = Files.list(folder.resolve("half-done").resolve(lab))) {
        for (Path file : files.toList()) {
          Files.delete(file);
        }
      }
      GradeCommand.copy(
          Path.of("src", "skeleton", "java", lab), folder.resolve("half-done").resolve(lab));
    }
  }
}
