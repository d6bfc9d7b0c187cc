package handout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.MoreOf;
import labkit.runner.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import ownlab.KitCopy;

/** Editors import the checkout and a handout as Maven projects. This handout has a given Raft. */
@Tag("long")
@Tag("concurrent")
class EditorsTest {

  private static final Path LANGUAGE_SERVER = Path.of("target", "language-server");
  private static final Set<String> NOT_ON_CLASS_PATH =
      Set.of("lib/hooks.jar", "lib/kit-sources.jar", "lib/tests.zip");
  private static final HandoutCopy HANDOUT = HandoutCopy.shared("4").copy("editors");

  // IntelliJ IDEA takes its configuration from pom.xml, so Maven stands in for it.
  @Test
  void mavenRunsATest() throws IOException {
    String maven =
        "maven() { if command -v mvn; then mvn \"$@\"; else sh '%s' \"$@\"; fi; }; maven"
            .formatted(Path.of("mvnw").toAbsolutePath());
    HandoutCopy.Output output =
        HANDOUT.withReference().run(maven + " -B test -Dtest='RsmTest#TestBasic4A'");
    assertThat(output.out()).anyMatch(line -> line.contains("Tests run: 1, Failures: 0"));
    assertThat(output.status()).isZero();
  }

  @Test
  @MoreOf("mavenRunsATest")
  void vsCodeImportsAHandoutWithAllLibraries() throws Exception {
    assumeLanguageServer();
    Path project = HANDOUT.folder().toRealPath();

    try (var server = new LanguageServerProcess(LANGUAGE_SERVER, project, settingsIn(project))) {
      String classPath =
          String.valueOf(
              server.execute(
                  "java.project.getClasspaths",
                  project.toUri().toString(),
                  "{\"scope\":\"test\"}"));
      assertThat(HANDOUT.files())
          .filteredOn(file ->
              file.startsWith("lib")
                  && !file.startsWith("lib/given-tests")
                  && !NOT_ON_CLASS_PATH.contains(file.toString()))
          .hasSizeGreaterThan(10)
          .allMatch(file -> classPath.contains(file.toString()));
    }
  }

  @Test
  @MoreOf("EffectivePomTest.everyModuleCompilesWithPlainJavac")
  void vsCodeImportsTheCheckoutWithoutErrors(@TempDir Path folder) throws Exception {
    assumeLanguageServer();
    Path checkout = KitCopy.create(folder.toRealPath()).folder();
    Files.writeString(
        checkout.resolve("tester/it/src/test/java/Planted.java"), "class Planted { Missing it; }");
    // The editor must compile the solutions too, although the module that owns them does not.
    Files.writeString(
        checkout.resolve("src/main/java/raft/Unsolved.java"),
        "package raft; class Unsolved { Absent it; }");

    try (var server =
        new LanguageServerProcess(LANGUAGE_SERVER, checkout, settingsIn(Path.of("")))) {
      assertThat(server.errors())
          .satisfiesExactlyInAnyOrder(
              error -> assertThat(error).contains("Planted.java"),
              error -> assertThat(error).contains("Unsolved.java"));
      assertThat(String.valueOf(server.execute("java.project.getAll")))
          .contains("tester/api", "tester/labs", "tester/it");
    }
  }

  private static Map<String, Object> settingsIn(Path project) throws IOException {
    String json = Files.readString(project.resolve(".vscode/settings.json"));
    return new Gson().fromJson(json, new TypeToken<>() {});
  }

  private static void assumeLanguageServer() throws IOException, InterruptedException {
    int status = ChildProcess.of(List.of("sh", "tester/tools/language-server")).start().waitFor();
    assumeTrue(status == 0, "the language server could not be installed");
  }
}
