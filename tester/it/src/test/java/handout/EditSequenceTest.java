package handout;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import handout.HandoutCopy.Output;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.KitVersion;
import labkit.MoreOf;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import mutants.Catalog;
import mutants.Week;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** After any sequence of edits, {@code make grade} finds what it would with an empty cache. */
@Tag("long")
@Tag("concurrent")
class EditSequenceTest {

  /** TestTortureSubmits4A runs in a worker that also initializes the classes of kvraft. */
  private static final String PLAN =
      """
      {"name": "edits", "rules": "%s", "seeds": 1, "isolation": "none", "audit": "none", "parts": [
        {"name": "3A", "tests": [{"name": "TestContractKill3A", "points": 1}]},
        {"name": "4A", "withFailures": 0.9, "tests": [
          {"name": "TestBasic4A", "points": 2}, {"name": "TestTortureSubmits4A", "points": 1}]},
        {"name": "4B", "withFailures": 0.9, "tests": [
          {"name": "TestContractGet4B", "points": 2},
          {"name": "TestContractVersions4B", "points": 2, "seeds": 2}]}]}
      """
          .formatted(KitVersion.ofTests());

  /** Each fails one of the plan's tests. */
  private static final List<String> MUTANTS =
      List.of(
          "leader-after-kill",
          "whole-op-executed",
          "given-up-means-done",
          "clerk-returns-wrong-leader",
          "any-later-version",
          "missing-key-is-ok");

  private static final String CLERK = "kvraft/Clerk.java";
  private static final String HELPER = "util/Steps.java";
  private static final String GRADE = "./lab J=1 grade";

  /** A change to the sources, which are held by relative path. */
  private record Edit(String name, Consumer<NavigableMap<String, String>> change) {}

  private static final Edit COMMENT =
      new Edit("a comment", files -> files.replaceAll((_, text) -> "// Moved down.\n" + text));

  private static final Edit CONSTANT =
      new Edit("a constant", files -> replace(files, CLERK, "20_000_000", "30_000_000"));

  private static final Edit RENAMED_FIELD =
      new Edit("a field of a message", files -> renameOpId(files));

  /** Moves a calculation into a package of its own. */
  private static final Edit ADD_HELPER =
      new Edit(
          "a helper package",
          files -> {
            files.put(
                HELPER,
                "package util; public class Steps { public static int one(long i) { return 1; } }");
            replace(files, CLERK, "(leader + 1)", "(leader + util.Steps.one(leader))");
          });

  /** Changes which method an untouched file calls. */
  private static final Edit OVERLOAD =
      new Edit(
          "an overload",
          files -> replace(files, HELPER, "} }", "} public static int one(int i) { return 2; } }"));

  private static final Edit DELETED_FILE =
      new Edit("a deleted file", files -> files.remove(HELPER));

  @TempDir private static Path folder;

  private static HandoutCopy original;

  @BeforeAll
  static void buildHandout() throws IOException {
    original = HandoutCopy.shared().copy("edits").withReference();
    Files.writeString(original.folder().resolve("build/plan.json"), PLAN);
  }

  @Test
  void rerunsOnlyWhatAnEditCanAffect() throws IOException {
    HandoutCopy handout = original.copy("edits-loop").withJvmCaches();
    NavigableMap<String, String> files = read(handout);
    assertThat(handout.run(GRADE).status()).isZero();

    List<Run> before = runs(handout);

    NavigableMap<String, String> buggy = new TreeMap<>(files);
    replace(buggy, CLERK, "Err err = response.reply().err();", "Err err = Err.valueOf(key + 1);");
    write(buggy, handout);
    String line = clerkLineIn(handout.run(GRADE));
    COMMENT.change.accept(buggy);
    write(buggy, handout);
    Output again = handout.run(GRADE);
    assertThat(again.out())
        .anyMatch(row -> row.matches("TestContract\\w+4B still fails\\."))
        .anyMatch(row -> row.matches("4B +FAIL +- of 4 +stopped early"))
        .anyMatch(row -> row.matches("total +- of 8"));
    assertThat(Integer.parseInt(clerkLineIn(again))).isEqualTo(Integer.parseInt(line) + 1);

    COMMENT.change.accept(files);
    CONSTANT.change.accept(files);
    write(files, handout);
    Output fixed = handout.run(GRADE);
    assertThat(fixed.err()).contains("now passes");
    assertThat(fixed.status()).isZero();
    List<Run> added = new ArrayList<>(runs(handout));
    before.forEach(added::remove);
    assertThat(added)
        .as("every file has a new comment, but only the clerk has new code")
        .extracting(Run::test)
        .containsOnly("TestContractGet4B", "TestContractVersions4B");
  }

  /** Each of these plants and fixes a bug, and saves once during a run. */
  static List<Long> seeds() {
    return Week.current().shareOf(List.of(11L, 24L), 2);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @MoreOf("rerunsOnlyWhatAnEditCanAffect")
  void theReportAlwaysEqualsACleanRun(long seed) throws IOException {
    Random random = new Random(seed);
    HandoutCopy handout = original.copy("edits-" + seed).withJvmCaches();
    HandoutCopy clean = original.copy("edits-clean-" + seed).withJvmCaches();
    List<Edit> edits = new ArrayList<>(List.of(ADD_HELPER, OVERLOAD, DELETED_FILE));
    edits.add(random.nextInt(edits.size()), RENAMED_FIELD);
    List<String> mutants = new ArrayList<>(MUTANTS);
    Collections.shuffle(mutants, random);
    String base = "";
    List<Edit> applied = new ArrayList<>();
    NavigableMap<String, String> previous = read(handout);
    handout.run(GRADE);

    while (!edits.isEmpty()) {
      // Either plants the next mutant, fixes the current one, or makes the next edit.
      if (random.nextInt(3) == 0) {
        base = base.isEmpty() && !mutants.isEmpty() ? mutants.removeLast() : "";
      } else {
        applied.add(edits.removeFirst());
      }
      NavigableMap<String, String> files = base.isEmpty() ? read(original) : mutant(base);
      applied.forEach(edit -> edit.change.accept(files));
      if (random.nextInt(3) == 0) {
        write(files, handout);
        saveWhileGrading(previous, handout);
      }
      write(files, handout);
      write(files, clean);
      FileTree.delete(clean.folder().resolve("target/grader/own"));
      Files.deleteIfExists(clean.folder().resolve("target/grader/last-failures.json"));

      String step =
          "seed %d: %s %s".formatted(seed, base, applied.stream().map(Edit::name).toList());
      assertSameResults(step, gradeToTheEnd(handout), gradeToTheEnd(clean));
      // Two runs with the same fingerprint must have had the same events. The clean grade may also
      // have tried later parts before it found the failure.
      List<Run> warm = runs(handout);
      assertThat(runs(clean))
          .as(step)
          .filteredOn(run -> warm.stream().anyMatch(run::hasSameInputsAs))
          .isNotEmpty()
          .isSubsetOf(warm);
      previous = files;
    }
  }

  /** If several tests fail, the history decides which one is shown, and nothing else. */
  private static void assertSameResults(String step, List<String> warm, List<String> clean) {
    if (testsIn(warm).stream().findFirst().equals(testsIn(clean).stream().findFirst())) {
      assertThat(warm).as(step).isEqualTo(clean);
    } else {
      assertThat(tableIn(warm)).as(step).isNotEmpty().isEqualTo(tableIn(clean));
      assertThat(testsIn(warm)).as(step).hasSameElementsAs(testsIn(clean));
    }
  }

  private static List<String> tableIn(List<String> report) {
    return report.stream().filter(row -> row.matches("(code|\\d[A-Z]|total) .*")).toList();
  }

  private static List<String> testsIn(List<String> report) {
    Matcher names = Pattern.compile("\\bTest\\w+").matcher(String.join("\n", report));
    return names.results().map(MatchResult::group).toList();
  }

  /** Replaces the sources once the command has read them. */
  private static void saveWhileGrading(NavigableMap<String, String> files, HandoutCopy handout)
      throws IOException {
    Path next = Files.createTempDirectory(folder, "save");
    write(files, next);
    handout.run(
        "%s 2>&1 | { read -r compiling; cp -R '%s/.' src/main/java; cat; }".formatted(GRADE, next));
  }

  private static List<String> gradeToTheEnd(HandoutCopy handout) {
    List<String> report = handout.run(GRADE).out();
    // A later part's failure may have been found first, but it is not printed again.
    if (report.stream().anyMatch(row -> row.endsWith("fails.") || row.endsWith("stopped early"))) {
      report = handout.run(GRADE).out();
    }
    // The link to a timeline is absolute, and each handout has its own folder.
    String location = handout.folder().toUri().toString();
    return report.stream().map(row -> row.replace(location, "")).toList();
  }

  private static String clerkLineIn(Output graded) {
    Matcher line = Pattern.compile("Clerk\\.java:(\\d+)").matcher(String.join("\n", graded.out()));
    assertThat(line.find()).as("%s", graded).isTrue();
    return line.group(1);
  }

  /** A stored run, without what it cost. */
  private record Run(String test, JsonObject json) {

    boolean hasSameInputsAs(Run other) {
      return json.get("of").equals(other.json.get("of"))
          && json.get("key").equals(other.json.get("key"));
    }
  }

  private static List<Run> runs(HandoutCopy handout) throws IOException {
    List<Run> runs = new ArrayList<>();
    for (Path file : FileTree.files(handout.folder().resolve("target/grader/own"))) {
      if (file.toString().endsWith(".jsonl")) {
        for (String line : Files.readAllLines(file)) {
          JsonObject run = JsonParser.parseString(line).getAsJsonObject().getAsJsonObject("run");
          run.remove("cpuMs");
          runs.add(new Run(run.getAsJsonObject("key").get("test").getAsString(), run));
        }
      }
    }
    return runs;
  }

  // ---- Sources

  private static void renameOpId(NavigableMap<String, String> files) {
    replace(files, "rsm/Op.java", "long id", "long serial");
    files.computeIfPresent("rsm/Rsm.java", (_, text) -> text.replace("op.id()", "op.serial()"));
  }

  private static void replace(
      NavigableMap<String, String> files, String name, String before, String after) {
    assertThat(files.get(name)).contains(before);
    files.computeIfPresent(name, (_, text) -> text.replace(before, after));
  }

  /** The handout's files, as the mutant has them. */
  private static NavigableMap<String, String> mutant(String title) throws IOException {
    Path root = Files.createTempDirectory(folder, "mutant");
    Catalog.mutant(title).write(root);
    NavigableMap<String, String> files = read(original);
    read(root).forEach(files::replace);
    return files;
  }

  private static Path sources(HandoutCopy handout) {
    return handout.folder().resolve(ProjectLayout.DEFAULT_SOLUTION);
  }

  private static NavigableMap<String, String> read(HandoutCopy handout) throws IOException {
    return read(sources(handout));
  }

  private static NavigableMap<String, String> read(Path root) throws IOException {
    NavigableMap<String, String> files = new TreeMap<>();
    for (Path file : FileTree.files(root)) {
      files.put(root.relativize(file).toString(), Files.readString(file));
    }
    return files;
  }

  private static void write(NavigableMap<String, String> files, HandoutCopy handout)
      throws IOException {
    write(files, sources(handout));
  }

  private static void write(NavigableMap<String, String> files, Path root) throws IOException {
    FileTree.delete(root);
    for (String name : files.keySet()) {
      Files.writeString(FileTree.withParents(root.resolve(name)), files.get(name));
    }
  }
}
