package ownlab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import javax.tools.ToolProvider;
import labkit.runner.TypedCommand;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A teacher who does what docs/own-lab.md says has a lab that works as the page shows. */
class OwnLabTest {

  private static final Path PAGE = Path.of("docs", "own-lab.md");
  private static final Path SOLUTION = Path.of("src/main/java/backup/RegisterServer.java");
  private static final Path SKELETON = Path.of("src/skeleton/java/backup/RegisterServer.java");

  @TempDir private Path folder;

  // Takes a second, so that every `make test` notices a change of the kit's classes.
  @Test
  void theCodeCompiles() throws IOException, InterruptedException {
    List<Path> created = new ArrayList<>();
    for (PageStep step : PageStep.in(PAGE)) {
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

  @Tag("long")
  @Test
  void theCommandsPrintWhatThePageShows() throws IOException, InterruptedException {
    KitCopy.in(folder);
    for (PageStep step : PageStep.in(PAGE)) {
      follow(step);
    }
  }

  @Test
  void aLineThatIsNotPrintedIsNoticed() {
    List<String> shown = List.of("--- PASS: TestA (0.1s)", "...", "ok   2 seeds");
    assertThat(PrintedLines.match(shown, List.of("--- PASS: TestA (3s)", "x", "ok 7 seeds")))
        .isTrue();
    assertThat(PrintedLines.match(shown, List.of("--- FAIL: TestA (3s)", "x", "ok 7 seeds")))
        .isFalse();
    assertThat(PrintedLines.match(shown, List.of("--- PASS: TestA (3s)", "ok 7 seeds", "x")))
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
      case PageStep.Type type -> type(type);
    }
  }

  private void type(PageStep.Type step) throws IOException, InterruptedException {
    Path errors = folder.resolve("errors");
    String text =
        TypedCommand.run("cd '%s' && %s 2>'%s'".formatted(folder, step.command(), errors)).text();
    assertThat(PrintedLines.match(step.printed(), text.lines().toList()))
        .as(
            "line %d of %s shows something else than %s prints:\n%s%s",
            step.line(), PAGE, step.command(), text, Files.readString(errors))
        .isTrue();
  }
}
