package ownlab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the steps in docs/authors/own-lab.md, and checks that the lab works as that page shows.
 */
class OwnLabTest {

  private static final Path PAGE = Path.of("docs", "authors", "own-lab.md");
  private static final Path SOLUTION = Path.of("src/main/java/backup/RegisterServer.java");
  private static final Path SKELETON = Path.of("src/skeleton/java/backup/RegisterServer.java");

  @TempDir private Path folder;

  // Quick enough for every `make test`, so that an incompatible API change is noticed early.
  @Test
  @Tag("long")
  void theCodeCompiles() throws IOException, InterruptedException {
    List<Path> created = new ArrayList<>();
    for (PageStep step : PageStep.readAll(PAGE)) {
      if (step instanceof PageStep.Create create) {
        follow(step);
        created.add(create.file());
      }
    }
    assertThat(created).hasSize(4).contains(SOLUTION, SKELETON);
    assertThat(compile(created, SKELETON)).isZero();
    assertThat(compile(created, SOLUTION)).isZero();
  }

  private int compile(List<Path> files, Path without) {
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-d", folder.resolve("classes").toString()));
    arguments.addAll(List.of("-cp", System.getProperty("java.class.path")));
    files.stream()
        .filter(file -> !file.equals(without))
        .forEach(file -> arguments.add(folder.resolve(file).toString()));
    return ToolProvider.getSystemJavaCompiler()
        .run(null, null, null, arguments.toArray(String[]::new));
  }

  @Test
  @Tag("long")
  @Tag("concurrent")
  void theCommandsPrintWhatThePageShows() throws IOException, InterruptedException {
    KitCopy.create(folder);
    for (PageStep step : PageStep.readAll(PAGE)) {
      follow(step);
    }
  }

  @Test
  void outputComparisonDetectsDifferences() {
    List<String> shown = List.of("--- PASS: TestA (0.1s)", "...", "ok   2 seeds");
    assertThat(PrintedLines.matches(shown, List.of("--- PASS: TestA (3s)", "x", "ok 7 seeds")))
        .isTrue();
    assertThat(PrintedLines.matches(shown, List.of("--- FAIL: TestA (3s)", "x", "ok 7 seeds")))
        .isFalse();
    assertThat(PrintedLines.matches(shown, List.of("--- PASS: TestA (3s)", "ok 7 seeds", "x")))
        .isFalse();
  }

  private void follow(PageStep step) throws IOException, InterruptedException {
    switch (step) {
      case PageStep.Create(Path file, String text) -> {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text, StandardOpenOption.CREATE_NEW);
      }
      case PageStep.Append(Path file, String lines) ->
          Files.writeString(folder.resolve(file), lines, StandardOpenOption.APPEND);
      case PageStep.Edit(Path file, String old, String replacement) -> {
        String text = Files.readString(folder.resolve(file));
        assertThat(text).contains(old);
        Files.writeString(folder.resolve(file), text.replace(old, replacement));
      }
      case PageStep.Run command -> runCommand(command);
    }
  }

  private void runCommand(PageStep.Run step) throws IOException, InterruptedException {
    Path errors = folder.resolve("errors");
    // A second worker would take longer to start than these sweeps take.
    String command = "J=1 %s 2>'%s'".formatted(step.command(), errors);
    KitCopy kit = new KitCopy(folder);
    String text = kit.run(command).text();
    kit.keepJvmCaches(); // the first command adds the lab's contract to the kit
    assertThat(PrintedLines.matches(step.expectedOutput(), text.lines().toList()))
        .as(
            "line %d of %s does not match the output of %s:\n%s%s",
            step.line(), PAGE, step.command(), text, Files.readString(errors))
        .isTrue();
  }
}
