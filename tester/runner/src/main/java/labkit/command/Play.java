package labkit.command;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import labkit.runner.ScriptPlayer;
import labkit.runner.UsageException;
import labkit.runner.workers.Worker;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.solution.SolutionBuild;
import labkit.solution.SolutionRejectedException;

/**
 * {@code ./lab play raft1}: serves the page on which a script is written with clicks. After each
 * save, the page runs it on the new solution.
 */
final class Play {

  private static final Path FILES = Path.of("target");

  private final LabRun run;
  private final WatchedFiles files;
  private final CurrentSolution solution = new CurrentSolution();

  /**
   * @param run of the lab's class for scripts
   */
  Play(LabRun run) {
    this.run = run;
    files = new WatchedFiles(run.variables());
  }

  /** Runs until the user ends the process. */
  void run() throws IOException, InterruptedException {
    Path folder = Path.of("scripts", run.lab().testPackage());
    ScriptFolder scripts = new ScriptFolder(run.lab().name(), folder, run.program(), typedScript());
    Drafts drafts = new Drafts(FILES.resolve("drafts").resolve(run.lab().testPackage()));
    try (PlayServer server = new PlayServer(solution, scripts, drafts)) {
      System.out.println(
          "The playground is running at " + server.address() + " (press Ctrl-C to stop)");
      open(server.address());
      while (true) {
        files.remember();
        compile();
        files.awaitChange();
      }
    }
  }

  /** The text of the script that the user has typed; empty if there is none. */
  private String typedScript() {
    Optional<String> typed = run.variables().get("SCRIPT");
    try {
      return typed.isEmpty()
          ? ""
          : ScriptFile.find(Path.of(typed.get()), run.lab().testPackage()).getFirst().text();
    } catch (ScriptException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  private void compile() throws IOException {
    try {
      SolutionBuild build = run.build().inNewFolder();
      ScriptPlayer player = new ScriptPlayer(run.simulatedFlags(build), FILES);
      String problems = Watch.compile(build);
      if (problems.isEmpty()) {
        player.open();
        solution.change(player);
      } else {
        player.close();
        solution.change(problems.lines().toList());
      }
    } catch (SolutionRejectedException | Worker.NotStartedException e) {
      solution.change(List.of(String.valueOf(e.getMessage())));
    }
  }

  /** Opens the user's browser, if this computer has one. */
  private static void open(URI address) {
    String system = System.getProperty("os.name").toLowerCase(Locale.ROOT);
    boolean hasScreen =
        System.getenv("DISPLAY") != null || System.getenv("WAYLAND_DISPLAY") != null;
    boolean isWindows = system.startsWith("windows");
    boolean isMac = system.startsWith("mac");
    if (!isWindows && !isMac && !hasScreen) {
      return;
    }
    String page = address.toString();
    List<String> command =
        isWindows
            ? List.of("rundll32", "url.dll,FileProtocolHandler", page)
            : List.of(isMac ? "open" : "xdg-open", page);
    try {
      new ProcessBuilder(command)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException _) {
      // The user opens the address that was printed.
    }
  }
}
