package released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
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
    Freeze freeze = new Freeze(release, scratch);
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

  /** The marks of the reference solution and the skeleton. */
  private void marks() throws IOException, InterruptedException {
    FileTree.copy(Lab.SKELETONS, scratch.resolve("class/skeleton"));
    WrongSolution.writeReference(scratch.resolve("class/reference"));
    Path plan = scratch.resolve("plan.json");
    Files.writeString(
        plan,
        """
        {"name": "frozen", "isolation": "none", "audit": "none", "seeds": 2, "parts": [
          {"name": "3A", "tests": [{"name": "TestInitialElection3A", "points": 1}]},
          {"name": "4A", "tests": [{"name": "TestBasic4A", "points": 1}]}]}
        """);
    TypedCommand.Printed printed =
        TypedCommand.run(
            "build/grade run --isolation none --submissions %s --plan %s --out %s"
                .formatted(scratch.resolve("class"), plan, release.file("marks")));
    if (printed.status() > 1) {
      throw new IllegalStateException("nothing was graded: " + printed.text());
    }
    for (String id : List.of("reference", "skeleton")) { // these two are made again when needed
      FileTree.delete(release.file("marks").resolve(id).resolve("src"));
      FileTree.delete(release.file("marks").resolve(id).resolve("classes"));
    }
  }
}
