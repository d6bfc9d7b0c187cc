package labkit.course.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import labkit.grader.grades.PlainText;
import org.apache.commons.lang3.Strings;

/** One run of git on a repository that nobody trusts. It is killed if it takes too long. */
final class GitProcess implements Closeable {

  /** Limits each file that git writes, including a pack, in the 512-byte blocks of POSIX. */
  private static final String WITH_FILE_LIMIT = "ulimit -f 4194304 2>/dev/null; exec git \"$@\"";

  private static final Map<String, String> ENVIRONMENT =
      Map.of(
          "GIT_ALLOW_PROTOCOL", "https:http:ssh:git:file", // others can run a command
          "GIT_ALLOC_LIMIT", "512m",
          // Nobody is there to type a password.
          "GIT_TERMINAL_PROMPT", "0",
          "SSH_ASKPASS", "false",
          "SSH_ASKPASS_REQUIRE", "force");

  /** A hook exports these, and they would point git at another repository. */
  private static final List<String> INHERITED_LOCATIONS =
      List.of(
          "GIT_DIR", "GIT_WORK_TREE", "GIT_INDEX_FILE", "GIT_COMMON_DIR", "GIT_OBJECT_DIRECTORY");

  private static final int MAX_ERROR_BYTES = 10_000;
  private static final int MAX_REASON_LENGTH = 200;

  /** Git failed or was too slow. The message says which. */
  static final class FailedException extends IOException {

    FailedException(String reason) {
      super(PlainText.sanitizeLine(reason, MAX_REASON_LENGTH));
    }
  }

  private final Process process;
  private final Path errors;
  private final Duration limit;
  private volatile boolean hasTimedOut;

  /** {@code scratch} is a folder for temporary files. */
  GitProcess(Path folder, Path scratch, Duration limit, String... arguments) throws IOException {
    this.limit = limit;
    errors = Files.createTempFile(scratch, "errors-", "");
    List<String> command = new ArrayList<>(List.of("sh", "-c", WITH_FILE_LIMIT, "git"));
    command.addAll(List.of("--no-replace-objects", "-c", "core.hooksPath=" + errors + ".none"));
    command.addAll(List.of(arguments));
    ProcessBuilder builder =
        new ProcessBuilder(command).directory(folder.toFile()).redirectError(errors.toFile());
    INHERITED_LOCATIONS.forEach(builder.environment()::remove);
    builder.environment().putAll(ENVIRONMENT);
    process = builder.start();
    var _ =
        process
            .onExit()
            .orTimeout(limit.toMillis(), TimeUnit.MILLISECONDS)
            .exceptionally(_ -> {
              hasTimedOut = true;
              kill();
              return process;
            });
  }

  InputStream output() {
    return process.getInputStream();
  }

  void send(String line) throws IOException {
    process.getOutputStream().write((line + "\n").getBytes(UTF_8));
    process.getOutputStream().flush();
  }

  /** Waits for git to exit, and throws unless it has succeeded. */
  void requireSuccess() throws IOException {
    process.getOutputStream().close();
    if (process.onExit().join().exitValue() != 0) {
      throw new FailedException(
          hasTimedOut ? "git did not finish in %d s".formatted(limit.toSeconds()) : firstError());
    }
  }

  private String firstError() throws IOException {
    try (InputStream in = Files.newInputStream(errors)) {
      return new String(in.readNBytes(MAX_ERROR_BYTES), UTF_8)
          .lines()
          .filter(line -> !line.isBlank() && !Strings.CI.startsWith(line, "warning:"))
          .map(line -> Strings.CS.removeStart(line, "fatal: "))
          .findFirst()
          .orElse("git exited with status " + process.exitValue());
    }
  }

  private void kill() {
    List<ProcessHandle> helpers = process.descendants().toList();
    process.toHandle().destroyForcibly();
    helpers.forEach(ProcessHandle::destroyForcibly);
  }

  @Override
  public void close() throws IOException {
    if (process.isAlive()) {
      kill();
    }
    process.onExit().join().destroy(); // which closes its pipes
  }
}
