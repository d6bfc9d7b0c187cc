package labkit.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.GoldenFile;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** How the command reads FOLDER=. */
class FolderVariableTest {

  private static Optional<Path> folder(String folder) throws IOException {
    Lab lab =
        Lab.all(ProjectLayout.CURRENT).stream()
            .filter(it -> it.name().equals("mr"))
            .findFirst()
            .orElseThrow();
    Variables variables = Variables.of(Map.of("FOLDER", folder), Map.of());
    return new LabRun(lab, variables, List.of(), UserShell.of(Map.of())).folder();
  }

  private static Map<String, String> resolvedIn(Path from, String word) {
    return new PathResolver(from).resolve(CommandLineArgs.parse(List.of(word))).variables();
  }

  @Test
  void acceptsAFolder() throws IOException {
    assertThat(folder("docs")).contains(Path.of("docs"));
  }

  @Tag("golden")
  @Test
  void rejectsAFileAndAMissingFolder() {
    GoldenFile.assertMatches(
        "folder-errors", String.join("\n", error("Makefile"), error("no/such")));
  }

  private static String error(String folder) {
    return assertThatThrownBy(() -> folder(folder))
        .isInstanceOf(UsageException.class)
        .message()
        .actual();
  }

  @Test
  void aColonIsPartOfTheName() {
    assertThat(resolvedIn(Path.of("/course"), "FOLDER=notes 10:30"))
        .containsEntry("FOLDER", "/course/notes 10:30");
  }

  @Test
  void expandsLeadingTilde() {
    String home = System.getenv().getOrDefault("HOME", System.getProperty("user.home"));
    assertThat(resolvedIn(Path.of("/course"), "FOLDER=~/books"))
        .containsEntry("FOLDER", Path.of(home, "books").toString());
    assertThat(Variables.of(Map.of("DATA", "~", "LIBS", "~a.jar:~/b.jar"), Map.of()).values())
        .containsEntry("DATA", home)
        .containsEntry("LIBS", "~a.jar:" + home + "/b.jar");
  }
}
