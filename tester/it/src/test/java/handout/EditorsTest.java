package handout;

import static org.apache.commons.lang3.StringUtils.substringBetween;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import labkit.MoreOf;
import labkit.runner.ChildProcess;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import ownlab.KitCopy;

/** Editors import the checkout and a handout as Maven projects. This handout has a given Raft. */
@Tag("long")
@Tag("concurrent")
class EditorsTest {

  private static final Path LANGUAGE_SERVER = Path.of("target", "language-server");
  private static final HandoutCopy HANDOUT =
      HandoutCopy.shared("4").copy("editors").withJvmCaches();

  private static final String JACOCO = "org.jacoco:jacoco-maven-plugin:0.8.16";
  private static final String PASSING = "rsm.RsmTest#TestBasic4A";
  private static final String FAILING = "kvraft.KvRaftTest#TestBasic4B";
  private static final String SCRIPT = "rsm.ScriptTest#TestScriptLostOffice4A";
  private static final String EXPLORATION = "rsm.ScriptTest#TestExploreCalls4A";

  /** What make prints for the failing test, from its start to its verdict. */
  private static List<String> report = List.of();

  /** The server throws partway through a run, so the report has a time and suspect lines. */
  @BeforeAll
  static void runMake() throws IOException {
    String server = Files.readString(Path.of("src/main/java/kvraft/KvServer.java"));
    HANDOUT
        .withReference()
        .withSource(
            "kvraft/KvServer.java",
            server.replace("version + 1)", "version + 1 + 0 / (5 - version))"));
    report =
        HANDOUT.run("make SIM=1 SEED=1 RUN=\"-run '^TestBasic4B$'\" kvraft1").out().stream()
            .takeWhile(line -> !line.equals("FAIL"))
            .toList();
    assertThat(report)
        .anyMatch(line -> line.contains("KvServer.java:"))
        .anyMatch(line -> line.contains(".html"));
  }

  private static HandoutCopy.Output maven(String arguments) {
    // Some mirrors refuse the request for Central's list of prefixes, which Maven then warns about.
    String options = "-B -ntp -Daether.remoteRepositoryFilter.prefixes=false ";
    return HANDOUT.run("sh build/maven " + options + arguments);
  }

  @Test
  void mavenSimulatesEveryKindOfTestWithoutWarnings() {
    HandoutCopy.Output output =
        maven("test -Dtest=" + String.join(",", PASSING, SCRIPT, EXPLORATION));

    assertThat(output.text())
        .contains(
            "=== RUN   TestBasic4A",
            "--- PASS: TestScriptLostOffice4A",
            "Tests run: 3, Failures: 0, Errors: 0, Skipped: 0")
        .containsPattern("TestExploreCalls4A +\\d+")
        .doesNotContain("WARNING");
    assertThat(output.status()).isZero();
  }

  @Test
  void mavenSkipsAnExplorationUnlessItIsSelectedByName() {
    HandoutCopy.Output output = maven("test -Dtest=rsm.ScriptTest");

    assertThat(output.text())
        .contains("--- PASS: TestScriptLostOffice4A", "--- SKIP: TestExploreCalls4A", "Skipped: 4")
        .doesNotContainPattern("TestExplore\\w+ +\\d+");
    assertThat(output.status()).isZero();
  }

  @Test
  void mavenRefusesAnOptionThatItCannotHonor() {
    HandoutCopy.Output output = maven("test -DSEEDS=1-50 -Dtest=" + PASSING);

    assertThat(output.text()).contains("SEEDS=1-50").doesNotContain("--- PASS");
    assertThat(output.status()).isNotZero();
  }

  @Test
  void realTimeIsOneSettingAwayAndJacocoRecordsIt() {
    HandoutCopy.Output output =
        maven("-Preal-time %s:prepare-agent test %1$s:report -Dtest=%s".formatted(JACOCO, PASSING));

    assertThat(output.text())
        .contains("... Passed", "Tests run: 1, Failures: 0")
        .doesNotContain("=== RUN", "WARNING");
    assertThat(HANDOUT.folder().resolve("target/site/jacoco/jacoco.csv"))
        .content()
        .containsPattern(",rsm,Rsm,\\d+,[1-9]");
  }

  /** Has Maven write the class path to target/jars, for a user whose settings name a mirror. */
  private static void assertMavenFindsTheApiDespite(Path mirror) throws IOException {
    Path settings =
        Files.writeString(
            mirror.resolve("settings.xml"),
            """
            <settings><mirrors><mirror>
              <id>campus</id><mirrorOf>handout</mirrorOf><url>%s</url>
            </mirror></mirrors></settings>
            """
                .formatted(mirror.toUri()));

    HandoutCopy.Output output =
        maven(
            "-gs '%s' test-compile dependency:build-classpath -Dmdep.outputFile=target/jars"
                .formatted(settings));

    assertThat(output.text()).contains("BUILD SUCCESS");
    assertThat(HANDOUT.folder().resolve("target/jars"))
        .content()
        .contains("repository/raftlab/api/");
  }

  /**
   * IntelliJ IDEA takes the class path from Maven, and the JVM's options from Surefire's argLine.
   */
  @Test
  void intelliJStopsAtABreakpointAndPrintsMakesReport(@TempDir Path mirror) throws Exception {
    assertMavenFindsTheApiDespite(mirror);
    Path target = HANDOUT.folder().resolve("target").toAbsolutePath();
    List<String> classPath =
        new ArrayList<>(List.of(target + "/test-classes", target + "/classes"));
    classPath.addAll(List.of(Files.readString(target.resolve("jars")).split(File.pathSeparator)));
    String pom = Files.readString(HANDOUT.folder().resolve("build/pom.xml"));
    String options =
        substringBetween(pom, "<argLine>", "<")
            .replace("${simulator.args}", substringBetween(pom, "<simulator.args>", "<"))
            .replace("@{argLine}", "-ea");

    assertDebugs(new EditorLaunch(HANDOUT, List.of(options.split(" ")), classPath), Duration.ZERO);
  }

  private static void assertDebugs(EditorLaunch launch, Duration hold) throws Exception {
    EditorLaunch.Session session = launch.debug(hold, PASSING, FAILING);

    assertThat(session.stoppedIn()).as("%s", session.lines()).isEqualTo("submit");
    assertThat(session.lines())
        .contains("TestBasic4A() SUCCESSFUL")
        .containsSequence(report)
        .endsWith(report.getLast(), "TestBasic4B() FAILED");
  }

  @Test
  void aSolutionCannotCompileAgainstTheKitsLibraries() throws IOException {
    HandoutCopy handout =
        HandoutCopy.shared("4")
            .copy("editors-libraries")
            .withSource(
                "rsm/Uses.java",
                "package rsm; class Uses { com.google.gson.Gson a; org.apache.commons.lang3.Range<?> b; }");

    assertThat(maven("-f '%s' compile".formatted(handout.folder().toAbsolutePath())).text())
        .contains("com.google.gson does not exist", "org.apache.commons.lang3 does not exist");
  }

  /** The language server compiles with Eclipse's compiler, whose classes would run differently. */
  @Test
  @MoreOf("intelliJStopsAtABreakpointAndPrintsMakesReport")
  void vsCodeHoldsABreakpointForAMinuteAndPrintsMakesReport() throws Exception {
    assumeLanguageServer();
    HandoutCopy handout = HANDOUT.copy("vs-code");
    handout.run("rm -rf target");
    Path project = handout.folder().toRealPath();
    Map<String, Object> settings = settingsIn(project);
    Gson gson = new Gson();
    ClassPaths found;
    try (var server = new LanguageServerProcess(LANGUAGE_SERVER, project, settings)) {
      assertThat(server.errors()).isEmpty();
      Object reply =
          server.execute(
              "java.project.getClasspaths", project.toUri().toString(), "{\"scope\":\"test\"}");
      found = gson.fromJson(gson.toJson(reply), ClassPaths.class);
    }
    List<String> options =
        Stream.of(gson.fromJson(gson.toJson(settings.get("java.test.config")), TestConfig[].class))
            .filter(config -> config.name.equals(settings.get("java.test.defaultConfig")))
            .flatMap(config -> config.vmArgs.stream())
            .toList();

    assertDebugs(new EditorLaunch(handout, options, found.classpaths), Duration.ofSeconds(65));
  }

  private record ClassPaths(List<String> classpaths) {}

  private record TestConfig(String name, List<String> vmArgs) {}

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
