package labkit.command;

import static org.apache.commons.lang3.SystemUtils.IS_OS_MAC;
import static org.apache.commons.lang3.SystemUtils.IS_OS_WINDOWS;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.command.ScriptFolder.InitialScript;
import labkit.runner.ScriptPlayer;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.solution.SolutionBuild;
import labkit.solution.SolutionRejectedException;
import labkit.workers.Worker;

/**
 * {@code ./lab play raft1}: serves the playground, a web page on which students build a script (a
 * scenario of faults and client requests) by clicking. Whenever a source file changes, it
 * recompiles and the page reruns the script.
 */
final class Playground {

  private final LabRun labRun;
  private final ProjectLayout project;
  private final String labPackage;
  private final CurrentSolution solution = new CurrentSolution();

  /** {@code labRun} must select the lab's ScriptTest class, as {@code Lab.forScripts()} does. */
  Playground(LabRun labRun) {
    this.labRun = labRun;
    project = labRun.lab().project();
    labPackage = labRun.lab().testPackage();
  }

  /** Runs until the user ends the process. */
  void run() throws IOException, InterruptedException {
    Path folder = project.scripts().resolve(labPackage);
    ScriptFolder scripts =
        new ScriptFolder(labRun.lab().name(), folder, labRun.shell().program(), initialScript());
    Drafts drafts = new Drafts(project.target().resolve("drafts").resolve(labPackage));
    try (LocalServer server = new LocalServer(new PlaygroundServer(solution, scripts, drafts))) {
      System.out.println(
          "The playground is running at " + server.address() + " (press Ctrl-C to stop)");
      openBrowser(server.address());
      while (true) {
        Thread poller = WatchedFiles.startPoller(labRun.inputs());
        compile();
        poller.join();
        solution.publishVersion(CurrentSolution.COMPILING); // withdraws the page's verdict
      }
    }
  }

  /** The script that the SCRIPT variable names, if it is set. */
  private Optional<InitialScript> initialScript() {
    Path argument = labRun.variables().get("SCRIPT").map(Path::of).orElse(null);
    if (argument == null) {
      return Optional.empty();
    }
    try {
      ScriptFile script = ScriptFile.find(project, argument, labPackage).getFirst();
      return Optional.of(new InitialScript(script.text(), fileOf(argument, script)));
    } catch (ScriptException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  /** Where {@link ScriptFile#find} has found a script; empty for a generated one. */
  private Optional<Path> fileOf(Path argument, ScriptFile script) {
    Path beside = argument.resolveSibling(script.name());
    Path inLab = project.scripts().resolve(labPackage).resolve(script.name());
    boolean isLookedUp = argument.getParent() == null && !Files.isRegularFile(argument);
    Path inScripts = project.scripts().resolve(script.name());
    return Stream.of(
            isLookedUp ? inLab : beside, argument.resolve(script.name()), beside, inScripts)
        .filter(Files::isRegularFile)
        .findFirst();
  }

  /** Publishes a new version of the solution to the page: its script runner, or its errors. */
  private void compile() {
    try {
      SolutionBuild build = labRun.newBuild().inNewFolder();
      ScriptPlayer player = new ScriptPlayer(labRun.simulatedFlags(build), project.target());
      String buildErrors = Watch.compileAndCollectErrors(build, System.err::print);
      if (buildErrors.isEmpty()) {
        player.open();
        solution.replacePlayer(player);
      } else {
        player.close();
        solution.publishVersion(buildErrors.lines().toList());
      }
    } catch (SolutionRejectedException
        | Worker.NotStartedException
        | IOException
        | UncheckedIOException e) {
      solution.publishVersion(List.of(WatchLoop.describe(e)));
    }
  }

  private void openBrowser(URI address) {
    if (!IS_OS_WINDOWS && !IS_OS_MAC && !labRun.shell().hasDisplay()) {
      return;
    }
    String page = address.toString();
    List<String> command =
        IS_OS_WINDOWS
            ? List.of("rundll32", "url.dll,FileProtocolHandler", page)
            : List.of(IS_OS_MAC ? "open" : "xdg-open", page);
    JvmCaches.tryStartProcess(command); // if this fails, the user can still open the printed URL
  }
}
