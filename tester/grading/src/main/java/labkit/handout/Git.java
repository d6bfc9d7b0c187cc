package labkit.handout;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import labkit.UsageException;
import labkit.events.OneLine;
import org.apache.commons.lang3.function.Failable;

/** Runs git in a folder, with some extra environment variables. */
record Git(Path folder, Map<String, String> environment) {

  /** A hook exports these, and they would point git at another repository. */
  private static final List<String> INHERITED_LOCATIONS =
      List.of(
          "GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR", "GIT_OBJECT_DIRECTORY");

  Git(Path folder) {
    this(folder, Map.of());
  }

  List<String> lines(String... arguments) throws IOException {
    return text(arguments).lines().filter(line -> !line.isEmpty()).toList();
  }

  String text(String... arguments) throws IOException {
    return new String(run(List.of(arguments)), UTF_8).stripTrailing();
  }

  /** Returns the output, or throws a {@link UsageException} with git's message if it fails. */
  byte[] run(List<String> arguments) throws IOException {
    Process process = start(arguments);
    process.getOutputStream().close();
    FutureTask<String> errors = new FutureTask<>(process.errorReader(UTF_8)::readAllAsString);
    Thread.ofVirtual().name("git-errors").start(errors);
    byte[] output = process.getInputStream().readAllBytes();
    if (Failable.get(process::waitFor) != 0) {
      String reason = Failable.get(errors::get).lines().findFirst().orElse("no reason given");
      throw new UsageException("REPO: git failed: " + OneLine.of(reason));
    }
    return output;
  }

  private Process start(List<String> arguments) {
    // Settings that would change what is staged, or how the output reads.
    List<String> command = new ArrayList<>(List.of("git"));
    for (String setting : List.of("core.safecrlf", "core.quotePath", "log.showSignature")) {
      command.addAll(List.of("-c", setting + "=false"));
    }
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    INHERITED_LOCATIONS.forEach(builder.environment()::remove);
    builder.environment().putAll(environment);
    try {
      return builder.start();
    } catch (IOException e) {
      throw new UsageException("REPO: cannot run git: " + e.getMessage());
    }
  }
}
