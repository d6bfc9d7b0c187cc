package handout;

import static org.assertj.core.api.Assertions.assertThat;

import handout.HandoutCopy.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.engine.WorkerJvm;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Launches the editors' "Simulated test" configurations as the editors do. */
@Tag("long")
@Tag("concurrent")
class RunConfigurationsTest {

  private static final HandoutCopy HANDOUT =
      HandoutCopy.shared("4").copy("run-configurations").withJvmCaches();
  private static final Path BIN = Path.of(System.getProperty("java.home"), "bin");
  private static final String VS_CODE = ".vscode/launch.json";
  private static final String INTELLIJ = ".run/simulated-test.run.xml";
  private static final String ARGUMENTS = "-sim -seed 1 -run '^TestBasic4A$' rsm.RsmTest";

  private static String mainClassPath = "";

  /** Builds what an editor builds from pom.xml. */
  @BeforeAll
  static void compile() throws IOException {
    HANDOUT.withReference();
    mainClassPath =
        find("pom.xml", "<systemPath>\\$\\{project.basedir}/(.*)</").stream()
            .collect(Collectors.joining(":", "target/classes:", ""));
    for (String scope : List.of("main", "test")) {
      String output = scope.equals("main") ? "classes" : "test-classes";
      String sources =
          scope.equals("main")
              ? "src/main"
              : "src/test " + find("pom.xml", "<source>(.*)</").getFirst();
      Output compiled =
          HANDOUT.run(
              "'%s/javac' -J-XX:TieredStopAtLevel=1 -proc:none -parameters -cp %s -d target/%s $(find %s -name '*.java')"
                  .formatted(BIN, mainClassPath, output, sources));
      assertThat(compiled.status()).as(compiled.err()).isZero();
    }
  }

  @Test
  void bothEditorsRunATestInTheSameWay() throws IOException {
    String options = valueIn(VS_CODE, "vmArgs\":");
    String mainClass = valueIn(VS_CODE, "mainClass\":");

    Output output = launch(options, mainClass);

    assertThat(output.out()).as(output.err()).contains("=== RUN   TestBasic4A", "PASS");
    assertThat(output.status()).isZero();
    assertThat(options).contains(WorkerJvm.simulationOptionsWithoutCaches());
    assertThat(valueIn(INTELLIJ, "VM_PARAMETERS\" value=")).isEqualTo(options);
    assertThat(valueIn(INTELLIJ, "MAIN_CLASS_NAME\" value=")).isEqualTo(mainClass);
  }

  private static String valueIn(String file, String key) throws IOException {
    return find(file, key + " ?\"([^\"]*)\"").getFirst();
  }

  @Test
  void saysWhyAnEarlierReleasesConfigurationCannotRun() {
    Output output = launch("@build/jvm.args @build/sim.args", "labkit.runner.Main");

    assertThat(output.err()).contains("cannot find test class 'rsm.RsmTest'");
    assertThat(output.status()).isEqualTo(2);
  }

  /** Both editors add the tests to the class path only if the main class is one of them. */
  private static Output launch(String options, String mainClass) {
    Path source = Path.of("src/test/java", mainClass.replace('.', '/') + ".java");
    String tests = Files.exists(HANDOUT.folder().resolve(source)) ? "target/test-classes:" : "";
    return HANDOUT.run(
        "'%s/java' %s -cp %s %s %s"
            .formatted(BIN, options, tests + mainClassPath, mainClass, ARGUMENTS));
  }

  private static List<String> find(String file, String regex) throws IOException {
    String text = Files.readString(HANDOUT.folder().resolve(file));
    return Pattern.compile(regex).matcher(text).results().map(it -> it.group(1)).toList();
  }
}
