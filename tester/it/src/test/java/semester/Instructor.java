package semester;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
import mutants.SolutionSources;
import ownlab.KitCopy;
import released.Release;

/**
 * Keeps a private copy of the kit, with secrets and labs of their own. They adapt Lab 4 and build
 * its handout.
 */
final class Instructor {

  static final Path SEMESTER = Path.of("target", "semester").toAbsolutePath();
  static final Path KIT = SEMESTER.resolve("kit");
  static final Path PLAN = KIT.resolve("grading/plan.json");
  static final Path KEY = KIT.resolve("grading/plan.json.key");

  /** The private copy as it was after the handout. No command runs there, so it is safe to copy. */
  private static final Path SPARE_KIT = SEMESTER.resolve("spare-kit");

  static final String NAME = "cs451-lab4";
  static final String INTRO = "# CS 451, Lab 4\n\nPart A is due on March 3. Work alone.\n";

  /** What the course awards for TestLeaderPartition4A, which no default plan does. */
  static final double OWN_POINTS = 7.25;

  private static final String PLAN_EDITS =
      """
      {"name": "course", "allowed": {"ada": ["TestSecret4A"]},
       "changes": {"requirements": {"DEPOSED_SUBMIT": "3 s"}, "suspectLines": false,
                   "withheld": ["TestScriptLostOffice4A", "TestContractMaybe4B"]}}
      """;

  private static final String SECRET_PART =
      "{\"name\": \"secret\", \"tests\": [{\"name\": \"TestSecret4A\", \"points\": 1}]}";

  private static final Step<ShellCommand.Result> FIRST_TRY = new Step<>(Instructor::setUpKit);
  private static final Step<KitCopy> PRIVATE_KIT = new Step<>(Instructor::followTheAdvice);
  private static final Step<JsonObject> ADAPTED_PLAN = new Step<>(Instructor::writePlan);
  private static final Step<Path> HANDOUT = new Step<>(Instructor::buildHandout);

  private Instructor() {}

  private static ShellCommand.Result setUpKit() throws Exception {
    FileTree.delete(SEMESTER);
    KitCopy kit = KitCopy.create(Files.createDirectories(KIT));
    plantCanaries();
    addEchoLab();
    Release.last().addCustomLabTo(KIT);
    append(
        "src/main/java/backup/rpc/SecretNote.java", "package backup.rpc; record SecretNote() {}");

    return kit.run("make handout PARTS=echo");
  }

  private static KitCopy followTheAdvice() throws Exception {
    FIRST_TRY.get();
    append("build/kit-files", "!kvraft/rpc/SecretArgs.java");
    append("build/kit-files", "!backup/rpc/SecretNote.java");
    append("build/lab-tests", "echo/TestHelper.java");
    KitCopy kit = new KitCopy(KIT);
    succeed(kit.run("make target/kit.jar"));
    kit.keepJvmCaches();
    return kit;
  }

  private static void plantCanaries() throws IOException {
    for (Path name : SolutionSources.studentFiles()) {
      Path file = KIT.resolve("src/main/java").resolve(name);
      // At the start of every statement, because a report may shorten the line that it quotes.
      Files.writeString(
          file,
          Files.readString(file).replaceAll("(?m)^ +(?=[\\w}])", "$0/*" + Canaries.MARKER + "*/"));
    }
    append(
        "src/test/java/rsm/KitSecretTest.java",
        """
        package rsm;

        @labkit.cluster.LabTest
        class KitSecretTest {
          @org.junit.jupiter.api.Test
          void TestSecret4A() {
            String unused = "%s";
            throw new AssertionError("seed " + labkit.cluster.TestRun.current().seed());
          }

          @labkit.cluster.raft.PlaysScript("sec" + "ret")
          void playsAScript() {}
        }
        """
            .formatted(Canaries.MARKER));
    append("scripts/rsm/secret.play", "# " + Canaries.MARKER + "\nservers 3");
    append("build/labs", "secret4 4 rsm.KitSecretTest raft,rsm " + Canaries.MARKER);
    Files.writeString(FileTree.withParents(KEY), Canaries.KEY);
  }

  /** A custom lab, among private files that all have Secret in their names. */
  private static void addEchoLab() throws IOException {
    // This lab lists its contract and tests explicitly.
    append("build/labs", "echo echo echo.EchoTest echo an echo server");
    append("build/labs", "exam echo echo.SecretTest echo the Secret exam");
    append("build/kit-files", "echo/EchoService.java");
    append("build/lab-tests", "echo/EchoTest.java");
    append("src/main/java/echo/EchoService.java", "package echo; public interface EchoService {}");
    append("src/main/java/echo/Echo.java", "package echo; public class Echo {}");
    append("src/skeleton/java/echo/Echo.java", "package echo; public class Echo {} // starter");
    append(
        "src/test/java/echo/EchoTest.java", "package echo; class EchoTest { TestHelper helper; }");
    append("src/test/java/echo/TestHelper.java", "package echo; class TestHelper {}");
    append("src/test/java/echo/SecretTest.java", "package echo; class SecretTest {}");
    append("src/handout/docs/echo.md", "# Echo\n\nRead about [calls](students/rpc.md#calls).");
    append(
        "src/main/java/echo/rpc/SecretCalls.java",
        "package echo.rpc; class SecretCalls { echo.Echo echo; }");
    append(
        "src/main/java/kvraft/rpc/SecretArgs.java", "package kvraft.rpc; record SecretArgs() {}");
    for (String file :
        List.of(
            "src/skeleton/java/echo/Secret.java.orig",
            "src/test/java/echo/Secret.java~",
            "src/handout/.git/Secret",
            "docs/Secret-lab3.md",
            "docs/Secret/lab3.md",
            "docs/pictures/Secret.png",
            "scripts/Secret.play")) {
      append(file, "private");
    }
  }

  private static JsonObject writePlan() throws Exception {
    succeed(PRIVATE_KIT.get().run("build/grade plan --labs 4 --given --seeds 1"));
    JsonObject plan = parse(Files.readString(PLAN));
    parse(PLAN_EDITS).asMap().forEach(plan::add);
    testsOf(plan.getAsJsonArray("parts").get(0)).stream()
        .filter(test -> nameOf(test).equals("TestLeaderPartition4A"))
        .forEach(test -> test.getAsJsonObject().addProperty("points", OWN_POINTS));
    // The private test always fails, so it gets a part of its own.
    plan.getAsJsonArray("parts")
        .forEach(part -> testsOf(part).removeIf(test -> nameOf(test).equals("TestSecret4A")));
    plan.getAsJsonArray("parts").add(parse(SECRET_PART));
    Files.writeString(PLAN, plan.toString());
    return plan;
  }

  private static Path buildHandout() throws Exception {
    ADAPTED_PLAN.get();
    append("../our course.md", INTRO);
    String variables =
        "PLAN=grading/plan.json OUT=../handout INTRO='../our course.md' NAME=" + NAME;
    assertThat(succeed(PRIVATE_KIT.get().run("make handout PARTS=4 " + variables)))
        .contains(NAME + ".zip");
    KitCopy.copyOf(KIT, Files.createDirectory(SPARE_KIT));
    return SEMESTER.resolve("handout").resolve(NAME);
  }

  /** Copies the private kit, without its plans, into a new folder outside it. */
  static KitCopy copyKit(String name) throws IOException, InterruptedException {
    HANDOUT.get();
    return KitCopy.copyOf(SPARE_KIT, Files.createDirectory(newFolder(name).resolve("kit")));
  }

  /** Their first {@code make handout}, before they have declared one of their messages private. */
  static ShellCommand.Result firstTry() {
    return FIRST_TRY.get();
  }

  /** The handout's folder, which has its zip beside it. */
  static Path handout() {
    return HANDOUT.get();
  }

  /** A copy of the course's plan, which has only these tests. */
  static JsonObject planWithOnly(List<String> tests) {
    JsonObject plan = ADAPTED_PLAN.get().deepCopy();
    List<JsonElement> parts = plan.getAsJsonArray("parts").asList();
    parts.forEach(part -> testsOf(part).removeIf(test -> !tests.contains(nameOf(test))));
    parts.removeIf(part -> testsOf(part).isEmpty());
    plan.getAsJsonObject("changes")
        .getAsJsonArray("withheld")
        .asList()
        .removeIf(test -> !tests.contains(test.getAsString()));
    return plan;
  }

  private static List<JsonElement> testsOf(JsonElement part) {
    return part.getAsJsonObject().getAsJsonArray("tests").asList();
  }

  private static String nameOf(JsonElement test) {
    return test.getAsJsonObject().get("name").getAsString();
  }

  /** Runs a command in the private copy, where it must succeed, and returns its output. */
  static String run(String command) throws IOException, InterruptedException {
    return succeed(tryToRun(command));
  }

  static ShellCommand.Result tryToRun(String command) throws IOException, InterruptedException {
    HANDOUT.get(); // which must have the private copy to itself
    return PRIVATE_KIT.get().run(command);
  }

  /** Creates a folder outside the private copy. */
  static Path newFolder(String name) throws IOException {
    PRIVATE_KIT.get(); // which first deletes the last semester
    return Files.createDirectory(SEMESTER.resolve(name));
  }

  static JsonObject parse(String json) {
    return JsonParser.parseString(json).getAsJsonObject();
  }

  /** Replaces text in a file, and fails if the text is not there. */
  static void edit(Path file, String text, String replacement) throws IOException {
    String before = Files.readString(file);
    assertThat(before.contains(text)).as("%s contains %s", file, text).isTrue();
    Files.writeString(file, before.replace(text, replacement));
  }

  private static void append(String file, String line) throws IOException {
    Files.writeString(FileTree.withParents(KIT.resolve(file)), line + "\n", CREATE, APPEND);
  }

  static String succeed(ShellCommand.Result result) {
    assertThat(result.status()).as(result.text()).isZero();
    return result.text();
  }
}
