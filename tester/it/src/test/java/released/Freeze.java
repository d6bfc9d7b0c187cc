package released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.Lab;
import labkit.runner.TypedCommand;
import mistakes.WrongSolution;
import ownlab.PageStep;

/**
 * Writes the frozen files of a release: {@code make freeze}. Its arguments are the commit and the
 * compiled Raft.
 */
final class Freeze {

  /** A command in a document, and all that it prints, which a test compares. */
  private static final Pattern TRANSCRIPT = Pattern.compile("(?ms)^\\$ (make .*?)$(.*?)^```$");

  private final Release release;

  /** What is needed only meanwhile. */
  private final Path scratch;

  private Freeze(Release release, Path scratch) {
    this.release = release;
    this.scratch = scratch;
  }

  public static void main(String[] arguments) throws IOException, InterruptedException {
    Path place = Release.archive(arguments[0]);
    if (Files.exists(place)) {
      System.err.println(place + " is there already; what is frozen is never changed");
      System.exit(2);
    }
    Path scratch = Path.of("target", "freeze"); // which make has emptied
    Release release = new Release(Files.createDirectory(scratch.resolve("release")));
    Files.write(release.file("contracts.txt"), Signatures.promised());
    Files.copy(Path.of(arguments[1]), release.file("raft.jar"));
    FileTree.copy(Lab.MAIN, release.file("java"));
    Files.write(release.file("commands.txt"), commands());
    FileTree.copy(Path.of("scripts"), release.file("scripts"));
    Freeze freeze = new Freeze(release, scratch);
    freeze.ownLab();
    freeze.plans();
    freeze.history();
    freeze.marks();
    release.pack(place);
    System.out.println(place + " is ready; look through " + release.folder() + " and commit it");
  }

  /** The simulated commands of the documents that pass. Labs of one's own are not released. */
  private static List<String> commands() throws IOException {
    Set<String> labs = Lab.all().stream().map(Lab::name).collect(Collectors.toSet());
    List<String> commands = new ArrayList<>();
    for (Path document : Release.in(Path.of("docs"))) {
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

  /** The files that docs/own-lab.md has an instructor create, and the lines it has them append. */
  private void ownLab() throws IOException {
    Path lab = release.file("own-lab");
    for (PageStep step : PageStep.in(Path.of("docs", "own-lab.md"))) {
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

  /** The default plan, the plan of each lab, and the plan of the Lab 5 extension. */
  private void plans() throws IOException, InterruptedException {
    Path plans = Files.createDirectory(release.file("plans"));
    for (String labs : List.of("3,4", "1", "2", "3", "4 --given", "5 --given", "5D")) {
      Path plan = plans.resolve("lab-" + labs.replaceAll("\\W+", "-") + ".json");
      TypedCommand.Printed printed =
          TypedCommand.run("build/grade plan %s --labs %s".formatted(plan, labs));
      if (printed.status() != 0) {
        throw new IllegalStateException("no plan was written: " + printed.text());
      }
    }
  }

  /** A history that is not linearizable: a server answers a Get from its own state. */
  private void history() throws IOException, InterruptedException {
    Path wrong = scratch.resolve("wrong");
    WrongSolution.write("local-get", wrong);
    String run = "SIM=1 SEED=1 RUN='-run ^TestOnePartition4B$' kvraft1";
    String printed = TypedCommand.run("make SOLUTION=" + wrong + " " + run).text();
    Path left =
        Pattern.compile("target/history/\\S+?\\.jsonl")
            .matcher(printed)
            .results()
            .map(found -> Path.of(found.group()))
            .findFirst()
            .orElseThrow(() -> new IllegalStateException("no history was left: " + printed));
    Path history = Files.createDirectories(release.file("history")).resolve(left.getFileName());
    Files.copy(left, history);
    String verdict = TypedCommand.run("make -s check HISTORY=" + history + " 2>/dev/null").text();
    Files.writeString(Path.of(history.toString().replace(".jsonl", ".txt")), verdict);
  }

  /** The grades of the reference, the skeleton, and a solution to which a script does not apply. */
  private void marks() throws IOException, InterruptedException {
    FileTree.copy(Lab.SKELETONS, scratch.resolve("class/skeleton"));
    WrongSolution.writeReference(scratch.resolve("class/reference"));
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
    TypedCommand.Printed printed =
        TypedCommand.run(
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
    WrongSolution.writeReference(root);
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
