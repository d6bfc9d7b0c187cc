package labkit.runner;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A command that is typed in the folder of this kit. */
public final class TypedCommand {

  /** What it printed, on both streams, and its exit status. */
  public record Printed(String text, int status) {}

  private TypedCommand() {}

  public static Printed run(String command) throws IOException, InterruptedException {
    ProcessBuilder builder = ChildProcess.of(List.of("sh", "-c", command));
    builder.environment().put("AOT", ""); // nothing here is run often enough to be worth a cache
    Path said = Files.createTempFile("typed", ".txt");
    try {
      Process process = builder.redirectErrorStream(true).redirectOutput(said.toFile()).start();
      process.getOutputStream().close();
      int status = process.waitFor();
      return new Printed(Files.readString(said, UTF_8), status);
    } finally {
      Files.delete(said);
    }
  }
}
