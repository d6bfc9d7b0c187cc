package released;

import static labkit.ProjectLayout.CURRENT;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.KitVersion;
import labkit.Lab;
import labkit.rules.Rules;
import labkit.runner.ShellCommand;
import labkit.solution.KitFiles;
import labkit.solution.ReleasedContracts;
import mutants.RunHashes;
import mutants.RunHashes.Run;
import mutants.SolutionSources;
import ownlab.PageStep;

/**
 * {@code make freeze}: writes the files of a new {@link Release}, as listed in
 * src/test/fixtures/RELEASES.md. The arguments are the commit and the compiled Raft.
 */
final class Freeze {

  /** Matches a make command in a document, and the output shown for it. */
  private static final Pattern TRANSCRIPT = Pattern.compile("(?ms)^\\$ (make .*?)$(.*?)^```$");

  private final Release release;

  /** A folder for temporary files. */
  private final Path scratch;

  private Freeze(Release release, Path scratch) {
    this.release = release;
    this.scratch = scratch;
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path archive = Release.archive(arguments[0]);
    if (Files.exists(archive)) {
      System.err.println(archive + " is there already; what is frozen is never changed");
      System.exit(2);
    }
    Path scratch = Path.of("target", "freeze"); // make has already emptied it
    Release release = new Release(Files.createDirectory(scratch.resolve("release")));
    Files.copy(Path.of(arguments[1]), release.file("raft.jar"));
    FileTree.copy(CURRENT.mainSources(), release.file("java"));
    Files.write(release.file("commands.txt"), commands());
    FileTree.copy(Path.of("scripts"), release.file("scripts"));
    Freeze freeze = new Freeze(release, scratch);
    freeze.freezeCustomLab();
    freezePlans(release, "3,4", "1", "2", "3", "4 --given", "5 --given", "5D");
    freeze.freezeHistory();
    freeze.freezeGrades();
    Release lab6 = new Release(Files.createDirectory(scratch.resolve("lab6")));
    FileTree.copy(CURRENT.separateSolutions().resolve("production"), lab6.file("java"));
    freezePlans(lab6, "6");
    FrozenRuns runs =
        new FrozenRuns(arguments[0], Rules.LATEST, Runtime.version().feature(), runs());
    Release mutants = new Release(Files.createDirectory(scratch.resolve("mutants")));
    FrozenMutant.writeAll(mutants.folder());
    release.pack(archive);
    runs.write(FrozenRuns.FOLDER.resolve(arguments[0] + FrozenRuns.EXTENSION));
    mutants.pack(Release.mutantArchive(arguments[0]));
    lab6.pack(Release.lab6Archive(arguments[0]));
    freezeLabTests(Release.testArchive(arguments[0]));
    listContracts();
    listSkeletons();
    Files.write(ApiJar.RELEASED, ApiJar.current().toBytes());
    Files.write(MakeNames.RELEASED, MakeNames.promised());
    GradedFiles.of(Path.of(""), KitVersion.number()).write(GradedFiles.RELEASED);
    System.out.println(archive + " is ready; look through " + release.folder() + " and commit it");
  }

  private static List<Run> runs() throws IOException, InterruptedException {
    List<Run> runs = new ArrayList<>();
    for (Lab lab : RunHashes.labs()) {
      runs.addAll(RunHashes.run(lab, Pattern.compile(""), /* lastSeed= */ 1));
    }
    return runs;
  }

  /** Rewrites the list that {@link ReleasedContracts} reads, from the archives of all releases. */
  static void listContracts() throws IOException {
    Set<String> entries = new TreeSet<>();
    for (Release frozen : Release.all().toList()) {
      Path sources = frozen.file("java");
      for (Path file : FileTree.files(sources)) {
        Path relative = sources.relativize(file);
        if (KitFiles.isContract(relative)) {
          entries.add(ReleasedContracts.entry(relative, Files.readString(file)));
        }
      }
    }
    Files.write(Path.of("tester/compiler/src/main/resources", ReleasedContracts.LIST), entries);
  }

  /** Adds this release's starter code to the list that the grader's check for copies ignores. */
  private static void listSkeletons() throws IOException {
    Path list =
        Path.of("tester/course/src/main/resources/labkit/course/copies/released-skeletons.txt");
    Set<String> entries = new TreeSet<>(Files.readAllLines(list));
    for (Path file : FileTree.files(CURRENT.skeletons())) {
      entries.add(
          ReleasedContracts.entry(CURRENT.skeletons().relativize(file), Files.readString(file)));
    }
    Files.write(list, entries);
  }

  private static void freezeLabTests(Path zip) throws IOException {
    try (FileSystem files = FileSystems.newFileSystem(zip, Map.of("create", "true"))) {
      for (Path test : KitFiles.labTestSources(CURRENT)) {
        Path copy = files.getPath("/" + CURRENT.testSources().relativize(test));
        Files.copy(test, FileTree.withParents(copy));
      }
    }
  }

  /** The documents' simulated commands that pass, excluding those for custom labs. */
  private static List<String> commands() throws IOException {
    Set<String> labs = Lab.all(CURRENT).stream().map(Lab::name).collect(Collectors.toSet());
    List<String> commands = new ArrayList<>();
    for (Path document : FileTree.files(Path.of("docs"))) {
      if (document.toString().endsWith(".md")) {
        TRANSCRIPT
            .matcher(Files.readString(document))
            .results()
            .filter(found -> found.group(2).contains("\nPASS\n"))
            .map(found -> found.group(1))
            .filter(command -> Stream.of(command.split(" ")).anyMatch(labs::contains))
            .filter(command -> command.contains("SIM=1") || command.contains("SEEDS="))
            .forEach(commands::add);
      }
    }
    return commands.stream().distinct().toList();
  }

  /**
   * The files that docs/authors/own-lab.md has an instructor create, and the lines it has them
   * append.
   */
  private void freezeCustomLab() throws IOException {
    Path lab = release.file("own-lab");
    for (PageStep step : PageStep.readAll(Path.of("docs", "authors", "own-lab.md"))) {
      if (step instanceof PageStep.Create(Path file, String text)) {
        Files.writeString(FileTree.withParents(lab.resolve(file)), text);
      } else if (step instanceof PageStep.Append(Path file, String lines)) {
        Files.writeString(
            FileTree.withParents(lab.resolve(file)),
            lines,
            StandardOpenOption.CREATE,
            StandardOpenOption.APPEND);
      }
    }
  }

  /** Writes the default plan for each value of {@code --labs}. */
  private static void freezePlans(Release release, String... choices)
      throws IOException, InterruptedException {
    Path plans = Files.createDirectory(release.file("plans"));
    for (String labs : choices) {
      Path plan = plans.resolve("lab-" + labs.replaceAll("\\W+", "-") + ".json");
      ShellCommand.Result printed =
          ShellCommand.run("build/grade plan %s --labs %s".formatted(plan, labs));
      if (printed.status() != 0) {
        throw new IllegalStateException("no plan was written: " + printed.text());
      }
    }
  }

  /** Freezes a non-linearizable history, from a mutant that serves Gets from local state. */
  private void freezeHistory() throws IOException, InterruptedException {
    Path mutant = scratch.resolve("wrong");
    SolutionSources.writeMutant("local-get", mutant);
    String run = "SIM=1 SEED=1 RUN='-run ^TestOnePartition4B$' kvraft1";
    Path written = Path.of("target", "history", "TestOnePartition4B-1.jsonl");
    Files.deleteIfExists(written);
    String printed = ShellCommand.run("make SOLUTION=" + mutant + " " + run).text();
    if (Files.notExists(written)) {
      throw new IllegalStateException("no history was left: " + printed);
    }
    Path history = Files.createDirectories(release.file("history")).resolve(written.getFileName());
    Files.copy(written, history);
    String verdict = ShellCommand.run("make -s check HISTORY=" + history + " 2>/dev/null").text();
    Files.writeString(Path.of(history.toString().replace(".jsonl", ".txt")), verdict);
  }

  /** The grades of the reference, the skeleton, and a solution to which a script does not apply. */
  private void freezeGrades() throws IOException, InterruptedException {
    FileTree.copy(CURRENT.skeletons(), scratch.resolve("class/skeleton"));
    SolutionSources.writeReference(scratch.resolve("class/reference"));
    writeWithOtherRpcNames(scratch.resolve("class/other-names"));
    Path plan = scratch.resolve("plan.json");
    Files.writeString(
        plan,
        """
        {"name": "frozen", "isolation": "none", "audit": "none", "seeds": 2, "parts": [
          {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 1}]},
          {"name": "3C", "withFailures": 0.9, "tests": [
            {"name": "TestPersist13C", "points": 2},
            {"name": "TestScriptLateVote3C", "points": 1, "seeds": 12, "floor": 1}]},
          {"name": "4A", "tests": [{"name": "TestBasic4A", "points": 1}]}]}
        """);
    ShellCommand.Result printed =
        ShellCommand.run(
            "build/grade run --isolation none --submissions %s --plan %s --out %s"
                .formatted(scratch.resolve("class"), plan, release.file("marks")));
    if (printed.status() > 1) {
      throw new IllegalStateException("nothing was graded: " + printed.text());
    }
    for (String id : List.of("reference", "skeleton", "other-names")) {
      // The grader recreates both folders when it needs them.
      FileTree.delete(release.file("marks").resolve(id).resolve("src"));
      FileTree.delete(release.file("marks").resolve(id).resolve("classes"));
    }
  }

  private static void writeWithOtherRpcNames(Path root) throws IOException {
    SolutionSources.writeReference(root);
    for (Path file : FileTree.files(root)) {
      String source = Files.readString(file);
      Files.delete(file);
      Files.writeString(
          file.resolveSibling(renamed(file.getFileName().toString())), renamed(source));
    }
  }

  private static String renamed(String text) {
    return text.replace("RequestVote", "Canvass")
        .replace("requestVote", "canvass")
        .replace("AppendEntries", "Ship")
        .replace("appendEntries", "ship")
        .replace("candidateId", "asker")
        .replace("voteGranted", "agrees")
        .replace("lastLog", "tail")
        .replace("prevLog", "anchor")
        .replace("leaderCommit", "settled");
  }
}
