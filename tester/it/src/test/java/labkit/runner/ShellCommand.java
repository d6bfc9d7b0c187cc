package labkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Runs a shell command in the kit's root directory, as a user would. */
public final class ShellCommand {

  /** The command's combined standard output and error, and its exit code. */
  public record Result(String text, int status) {}

  private ShellCommand() {}

  public static Result run(String command) throws IOException, InterruptedException {
    ProcessBuilder builder = ChildProcess.of(List.of("sh", "-c", command));
    builder
        .environment()
        .put("AOT", ""); // these commands run too rarely to benefit from a JVM cache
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
