package released;

import static labkit.ProjectLayout.CURRENT;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import labkit.KitVersion;
import labkit.course.copies.Fingerprints;
import labkit.files.FileTree;
import labkit.runner.ShellCommand;
import labkit.solution.KitFiles;
import labkit.solution.ReleasedContracts;
import mutants.SolutionSources;
import ownlab.PageStep;

/**
 * {@code make freeze}: writes the files of a new {@link Release}, and makes it the baseline of this
 * package's tests. The argument is the commit.
 */
final class Freeze {

  private final Release release;

  /** A folder for temporary files. */
  private final Path scratch;

  private Freeze(Release release, Path scratch) {
    this.release = release;
    this.scratch = scratch;
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    String commit = arguments[0];
    Path archive = Release.ARCHIVES.resolve(commit + Release.ZIP);
    if (Files.exists(archive)) {
      System.err.println(archive + " already exists, and a release is frozen only once");
      System.exit(2);
    }
    Path scratch = Path.of("target", "freeze"); // make has already emptied it
    Release data = new Release(Files.createDirectory(scratch.resolve("data")));
    FileTree.copy(Path.of("scripts"), data.file("scripts"));
    Freeze freeze = new Freeze(data, scratch);
    freeze.freezePlans("3,4", "1", "2", "3", "4 --given", "5 --given", "5D", "6");
    freeze.freezeHistory();
    freeze.freezeGrades();

    Release programs = new Release(Files.createDirectory(scratch.resolve("programs")));
    freeze.freezeRaft(programs.file("raft.jar"));
    FileTree.copy(CURRENT.mainSources(), programs.file("java"));
    FileTree.copy(CURRENT.separateSolutions().resolve("production"), programs.file("lab6"));

    freezeCustomLab(programs.file("own-lab"));

    data.pack(archive);
    FileTree.delete(Release.PROGRAMS);
    programs.pack(FileTree.withParents(Release.PROGRAMS.resolve(commit + Release.ZIP)));
    listFingerprints(commit, programs);
    Files.write(ApiJar.RELEASED, ApiJar.current().toBytes());
    Files.write(MakeNames.RELEASED, MakeNames.forUsers());
    GradedFiles.of(Path.of(""), KitVersion.number()).write(GradedFiles.RELEASED);
    System.out.println(archive + " is ready; look through " + scratch + " and commit it");
  }

  /** The compiled Raft that students of Lab 4 get. */
  private void freezeRaft(Path jar) throws IOException, InterruptedException {
    Path out = scratch.resolve("handout");
    ShellCommand.Result printed = ShellCommand.run("make handout PARTS=4 OUT=" + out);
    if (printed.status() != 0) {
      throw new IllegalStateException("no handout was built: " + printed.text());
    }
    Files.copy(out.resolve("raft-labs/lib/raft.jar"), jar);
  }

  /** Lets later kits recognize this release's contracts, starter code and solutions. */
  private static void listFingerprints(String commit, Release programs) throws IOException {
    Files.write(
        Path.of("tester/engine/src/main/resources", ReleasedContracts.LIST),
        new TreeSet<>(fingerprints(CURRENT.mainSources(), KitFiles::isContract)));
    Path copies = Path.of("tester/grading/src/main/resources/labkit/course/copies");
    extend(copies.resolve("released-skeletons.txt"), fingerprints(CURRENT.skeletons(), _ -> true));
    Path solutions = copies.resolve(Fingerprints.RELEASED_SOLUTIONS);
    extend(solutions, Fingerprints.entries(commit, programs.file("java"), CURRENT));
    extend(solutions, Fingerprints.entries(commit, programs.file("lab6"), CURRENT));
  }

  private static List<String> fingerprints(Path root, Predicate<Path> isWanted) throws IOException {
    List<String> entries = new ArrayList<>();
    for (Path file : FileTree.files(root)) {
      if (isWanted.test(root.relativize(file))) {
        entries.add(ReleasedContracts.entry(root.relativize(file), Files.readString(file)));
      }
    }
    return entries;
  }

  private static void extend(Path list, List<String> entries) throws IOException {
    Set<String> all = new TreeSet<>(Files.readAllLines(list));
    all.addAll(entries);
    Files.write(list, all);
  }

  /**
   * The files that docs/authors/own-lab.md has an instructor create, and the lines it has them
   * append.
   */
  private static void freezeCustomLab(Path lab) throws IOException {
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
  private void freezePlans(String... choices) throws IOException, InterruptedException {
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
        {"name": "frozen", "rules": "%s", "isolation": "none", "audit": "none", "seeds": 2, "parts": [
          {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 1}]},
          {"name": "3C", "withFailures": 0.9, "tests": [
            {"name": "TestPersist13C", "points": 2},
            {"name": "TestScriptLateVote3C", "points": 1, "seeds": 12, "floor": 1}]},
          {"name": "4A", "tests": [{"name": "TestBasic4A", "points": 1}]}]}
        """
            .formatted(KitVersion.ofTests()));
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
