package labkit.sandbox;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import labkit.UsageException;
import labkit.files.FileTree;
import labkit.workers.AwakeClock;
import labkit.workers.Jvm;
import labkit.workers.OwnCpuTime;
import labkit.workers.Worker;
import org.apache.commons.lang3.StringUtils;

/**
 * Runs a kit or JDK program on a submission. The program is trusted, but a submission could make it
 * exhaust time or memory, so it runs in a sandbox.
 *
 * @param folder the sandbox folder that the program may write to; deleted on close
 * @param cpuLimit the main time limit; it counts CPU time, because the machine may be busy
 */
public record SandboxedProgram(Sandbox sandbox, Path folder, Duration cpuLimit)
    implements Closeable {

  public static final Duration DEFAULT_CPU_LIMIT = Duration.ofSeconds(60);

  private static final List<String> JVM_OPTIONS =
      List.of(
          ("-Xmx512m -Xlog:disable -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData"
                  + " -XX:-StackTraceInThrowable -Duser.language=en"
                  + " -Dstdout.encoding=UTF-8 -Dstderr.encoding=UTF-8")
              .split(" "));

  private static final String TASK = "compiling the submission";

  private static final int MAX_ATTEMPTS = 5;

  /** A program that has not even reached its CPU limit by then is being starved. */
  private static final Duration MAX_REAL_TIME = Duration.ofMinutes(20);

  private static final int POLL_MS = 200;
  private static final long MAX_WRITTEN_BYTES = 64L << 20;
  private static final int MAX_OUTPUT_BYTES = 64 * 1024;
  private static final int MAX_LAST_WORDS_LENGTH = 200;
  private static final int PROBE_BYTES = 1 << 20;
  private static final String TRUNCATION_NOTICE = "\n... (output truncated)\n";

  /**
   * How the program ended. If it exceeded a limit, the status is {@link #LIMIT_EXCEEDED} and the
   * output is a phrase such as "did not finish within 60 s".
   */
  public record Result(int status, String output) {
    public static final int LIMIT_EXCEEDED = -1;
  }

  /**
   * Runs the kit's main class that the first of {@code arguments} names. It may read {@code
   * extraFolder} and the submission's {@code classes}.
   */
  public static Result runKitClass(
      Sandbox sandbox, List<String> arguments, Path extraFolder, Path classes) throws IOException {
    try (var program = new SandboxedProgram(sandbox, sandbox.newFolder(), DEFAULT_CPU_LIMIT)) {
      return program.run(arguments, List.of(extraFolder, classes), classes);
    }
  }

  /** Runs a main class, and removes the prefix {@code strippedPath} from paths in its output. */
  public Result run(List<String> arguments, List<Path> readOnly, Path strippedPath)
      throws IOException {
    Optional<Tools> tools = sandbox.inProcessTools();
    if (tools.isPresent()) {
      return tools.get().run(arguments, strippedPath);
    }
    List<String> command = Jvm.command(JVM_OPTIONS, Jvm.Cache.LAB.options());
    command.add(ProcessLimits.TWO_CORES);
    // A sandbox can always read kit.jar, but not a folder of classes that stands in for it.
    String classPath = System.getProperty("java.class.path") + File.pathSeparator + Sandbox.KIT_JAR;
    command.addAll(List.of("-cp", classPath));
    command.addAll(List.of(RecordedMain.class.getName(), outputFile().toString()));
    command.add(Long.toString(cpuLimit.toMillis()));
    command.addAll(arguments);
    for (int attempt = 1; ; attempt++) {
      Files.deleteIfExists(outputFile());
      Result ending = runOnce(command, readOnly);
      if (Worker.SIGNAL_STATUSES.contains(ending.status())) {
        // As when a job is cancelled. That must not pass for a compile error or a refusal.
        throw new UsageException("a signal stopped the compiler or the verifier");
      }
      if (ending.status() == Result.LIMIT_EXCEEDED) {
        return ending;
      }
      if (Files.isRegularFile(outputFile(), LinkOption.NOFOLLOW_LINKS)) {
        try (InputStream in = Files.newInputStream(outputFile())) {
          return new Result(ending.status(), readOutput(in, strippedPath));
        }
      }
      // The JVM was killed or has failed, which says nothing about the submission.
      requireDiskSpace();
      if (attempt == MAX_ATTEMPTS) {
        throw new InconclusiveException(
            TASK,
            "Java keeps dying on this machine, with exit status " + ending.status() + lastWords());
      }
    }
  }

  /** A program that cannot write its output has no way to say so. */
  private void requireDiskSpace() throws IOException {
    Path probe = folder.resolve("probe");
    try {
      Files.write(probe, new byte[PROBE_BYTES]);
    } catch (IOException e) {
      throw new IOException("the sandbox's disk, which holds " + folder + ": " + e.getMessage(), e);
    } finally {
      Files.deleteIfExists(probe);
    }
  }

  /** A colon and the start of what the JVM or the sandbox has printed; empty if nothing. */
  private String lastWords() throws IOException {
    try (InputStream in = Files.newInputStream(jvmLog())) {
      String text = StringUtils.normalizeSpace(readOutput(in, folder).replace("#", ""));
      return text.isEmpty() ? "" : ": " + StringUtils.abbreviate(text, MAX_LAST_WORDS_LENGTH);
    }
  }

  private Path jvmLog() {
    return folder.resolve("jvm.log");
  }

  private Path outputFile() {
    return folder.toAbsolutePath().resolve("output");
  }

  /** The result has no output, unless the program has exceeded a limit. */
  private Result runOnce(List<String> command, List<Path> readOnly) throws IOException {
    List<String> wrapped =
        sandbox.wrapCommand(command, List.of(folder), readOnly, ProcessLimits.forCompiler());
    // Only the JVM itself writes to these streams.
    Process process =
        Sandbox.start(
            Jvm.processBuilder(wrapped)
                .redirectErrorStream(true)
                .redirectOutput(jvmLog().toFile()));
    try {
      String exceededLimit = awaitExit(process);
      return new Result(
          exceededLimit.isEmpty() ? process.exitValue() : Result.LIMIT_EXCEEDED, exceededLimit);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while compiling a submission", e);
    } finally {
      sandbox.terminate(process);
    }
  }

  /**
   * Keeps the start of the output. Replaces control characters, because javac quotes lines from the
   * submission.
   */
  static String readOutput(InputStream in, Path strippedPath) {
    try {
      byte[] kept = in.readNBytes(MAX_OUTPUT_BYTES - TRUNCATION_NOTICE.length());
      boolean isTruncated = in.read() >= 0;
      return new String(kept, StandardCharsets.UTF_8)
              .replace(strippedPath + File.separator, "")
              .replace("\r\n", "\n")
              .replaceAll("[\\x00-\\x1F\\x7F-\\x9F&&[^\\n\\t]]", "?")
          + (isTruncated ? TRUNCATION_NOTICE : "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for the program, and returns which limit it exceeded; empty if it exited by itself. */
  private String awaitExit(Process process) throws InterruptedException {
    String tooSlow = "did not finish within %d s".formatted(cpuLimit.toSeconds());
    Duration deadline = AwakeClock.SYSTEM.now().plus(MAX_REAL_TIME);
    while (!process.waitFor(POLL_MS, TimeUnit.MILLISECONDS)) {
      if (AwakeClock.SYSTEM.hasReached(deadline)) {
        throw new InconclusiveException(TASK, "the machine gave it almost no CPU time");
      }
      if (bytesIn(folder) > MAX_WRITTEN_BYTES) {
        return "wrote more than %d MB".formatted(MAX_WRITTEN_BYTES >> 20);
      }
    }
    return process.exitValue() == OwnCpuTime.EXIT_LIMIT_EXCEEDED ? tooSlow : "";
  }

  /** The total size of a folder's files; 0 if one disappears while they are counted. */
  public static long bytesIn(Path folder) {
    try {
      return FileTree.files(folder, LinkOption.NOFOLLOW_LINKS).stream()
          .mapToLong(file -> file.toFile().length())
          .sum();
    } catch (IOException | UncheckedIOException _) {
      return 0;
    }
  }

  @Override
  public void close() throws IOException {
    FileTree.delete(folder);
  }
}
