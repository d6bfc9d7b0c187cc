package handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.runner.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Editors read the handout as a Maven project; here it has a given Raft. */
@Tag("long")
class EditorsTest {

  private static final Path SERVER = Path.of("target", "language-server");
  private static final Set<String> NOT_FOR_CODE = Set.of("lib/hooks.jar", "lib/kit-sources.jar");
  private static final Repository HANDOUT = Repository.make("editors", "PARTS=4");

  // As IntelliJ IDEA reads pom.xml.
  @Test
  void mavenRunsATest() throws IOException {
    Repository.Printed printed =
        HANDOUT.withReference().type("mvn -o -B test -Dtest='RsmTest#TestBasic4A'");
    assertThat(printed.out()).anyMatch(line -> line.contains("Tests run: 1, Failures: 0"));
    assertThat(printed.status()).isZero();
  }

  @Test
  void vsCodeImportsItWithAllLibraries() throws Exception {
    int status = ChildProcess.of(List.of("sh", "build/language-server")).start().waitFor();
    assumeThat(status).as("the language server cannot be had here").isZero();
    Path project = HANDOUT.folder().toRealPath();
    Map<String, Object> settings =
        new Gson()
            .fromJson(
                Files.readString(project.resolve(".vscode/settings.json")), new TypeToken<>() {});

    try (var server = new LanguageServerProcess(SERVER, project, settings)) {
      String classPath =
          String.valueOf(
              server.execute(
                  "java.project.getClasspaths",
                  project.toUri().toString(),
                  "{\"scope\":\"test\"}"));
      assertThat(HANDOUT.files())
          .filteredOn(file -> file.startsWith("lib") && !NOT_FOR_CODE.contains(file.toString()))
          .hasSizeGreaterThan(10)
          .allMatch(file -> classPath.contains(file.toString()));
    }
  }
}
