package labkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.workers.Jvm.Cache;

/** Runs a shell command in the kit's root directory, as a user would. */
public final class ShellCommand {

  /** The command's combined standard output and error, and its exit code. */
  public record Result(String text, int status) {}

  private ShellCommand() {}

  public static Result run(String command) throws IOException, InterruptedException {
    return run(Path.of(""), Cache.LAB.isUpToDate(), command);
  }

  /** Runs a command in a copy of the kit. */
  public static Result runIn(Path folder, String command) throws IOException, InterruptedException {
    return run(folder, /* hasJvmCaches= */ false, command);
  }

  /**
   * A command prefix that restores the default SIGINT handler; empty if this system cannot. A
   * shell's background jobs ignore Ctrl-C, as do their descendants, and the tests may run in such a
   * job.
   */
  public static List<String> restoreSigintPrefix() {
    try {
      return run("env --default-signal=INT true").status() == 0
          ? List.of("env", "--default-signal=INT")
          : List.of();
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  private static Result run(Path folder, boolean hasJvmCaches, String command)
      throws IOException, InterruptedException {
    ProcessBuilder builder =
        ChildProcess.of(List.of("sh", "-c", command)).directory(folder.toAbsolutePath().toFile());
    if (!hasJvmCaches) {
      builder.environment().put("AOT", ""); // recording them would slow down the next tests
    }
    Path outputFile = Files.createTempFile("typed", ".txt");
    try {
      Process process =
          builder.redirectErrorStream(true).redirectOutput(outputFile.toFile()).start();
      process.getOutputStream().close();
      int status = process.waitFor();
      return new Result(Files.readString(outputFile, UTF_8), status);
    } finally {
      Files.delete(outputFile);
    }
  }
}
