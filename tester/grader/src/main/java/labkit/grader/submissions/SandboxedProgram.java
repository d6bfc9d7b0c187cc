package labkit.grader.submissions;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import labkit.FileTree;

/**
 * Runs a program of the kit or the JDK that reads a submission. The program is trusted, but a
 * submission can make it use much time or memory, so it runs in a sandbox with limits.
 *
 * @param folder the folder of the sandbox that it may write to; closing deletes it
 * @param limit for its CPU time, since the machine may be busy
 */
record SandboxedProgram(Sandbox sandbox, Path folder, Duration limit) implements Closeable {

  static final Duration USUAL_LIMIT = Duration.ofSeconds(60);

  private static final List<String> JVM_OPTIONS =
      List.of(
          ("-Xmx512m -Xlog:disable -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData"
                  + " -XX:-StackTraceInThrowable -Duser.language=en")
              .split(" "));
  private static final int KILLED = 137;
  private static final int MOST_KILLED = 5;

  /** The limit in real time is this many times the CPU limit. */
  private static final int BUSY = 20;

  private static final int LOOK_MS = 200;
  private static final long MOST_BYTES = 64L << 20;
  private static final int MOST_OUTPUT = 64 * 1024;
  private static final String CUT = "\n... (output truncated)\n";

  /**
   * How the program ended.
   *
   * @param status its exit status; {@link #STOPPED} if it had to be stopped
   * @param output its output; if it had to be stopped, the reason, as the end of a sentence
   */
  record End(int status, String output) {
    static final int STOPPED = -1;
  }

  /**
   * Runs a main class of the kit on the classes of a submission.
   *
   * @param arguments the main class and its arguments
   * @param needed a folder that it reads besides the classes
   */
  static End runOfKit(Sandbox sandbox, List<String> arguments, Path needed, Path classes)
      throws IOException {
    String classPath = Sandbox.KIT_JAR + File.pathSeparator + System.getProperty("java.class.path");
    List<String> all = Stream.concat(Stream.of("-cp", classPath), arguments.stream()).toList();
    try (var program = new SandboxedProgram(sandbox, sandbox.newFolder(), USUAL_LIMIT)) {
      return program.run(all, List.of(needed, classes), classes);
    }
  }

  /**
   * Runs a JVM that may read some files besides the kit. The path {@code hidden} is left out of its
   * output.
   */
  End run(List<String> arguments, List<Path> readOnly, Path hidden) throws IOException {
    List<String> command = new ArrayList<>();
    command.addAll(List.of("/bin/sh", "-c", "exec \"$@\" 2>&1", "java")); // one stream, in order
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(JVM_OPTIONS);
    command.addAll(arguments);
    End end = runOnce(command, readOnly, hidden);
    // A process that was killed from outside says nothing about the submission.
    for (int killed = 1; end.status() == KILLED && killed < MOST_KILLED; killed++) {
      end = runOnce(command, readOnly, hidden);
    }
    return end;
  }

  private End runOnce(List<String> command, List<Path> readOnly, Path hidden) throws IOException {
    Process process = sandbox.start(command, List.of(folder), readOnly, ProcessLimits.ofCompiler());
    try {
      CompletableFuture<String> output =
          CompletableFuture.supplyAsync(
              () -> read(process.getInputStream()).replace(hidden + "/", ""),
              reading -> Thread.ofPlatform().daemon().name("reads output").start(reading));
      String why = awaitEnd(process);
      int status = why.isEmpty() ? process.exitValue() : End.STOPPED;
      sandbox.end(process);
      String printed = output.join();
      return new End(status, why.isEmpty() ? printed : why);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while compiling a submission", e);
    } finally {
      if (process.isAlive()) {
        sandbox.end(process);
      }
    }
  }

  /**
   * Reads the output up to a limit, and drops the rest, so that the program never blocks. Replaces
   * control characters, since javac quotes lines of the submission.
   */
  private static String read(InputStream in) {
    try {
      byte[] kept = in.readNBytes(MOST_OUTPUT - CUT.length());
      boolean isCut = in.transferTo(OutputStream.nullOutputStream()) > 0;
      return new String(kept, StandardCharsets.UTF_8)
              .replaceAll("[\\x00-\\x1F\\x7F-\\x9F&&[^\\n\\t]]", "?")
          + (isCut ? CUT : "");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Waits for the end. Returns why the program must be stopped; empty if it has ended. */
  private String awaitEnd(Process process) throws InterruptedException {
    long endNanos = System.nanoTime() + BUSY * limit.toNanos();
    while (!process.waitFor(LOOK_MS, TimeUnit.MILLISECONDS)) {
      if (cpu(process).compareTo(limit) > 0 || System.nanoTime() > endNanos) {
        return "did not finish within %d s".formatted(limit.toSeconds());
      }
      if (bytesIn(folder) > MOST_BYTES) {
        return "wrote more than %d MB".formatted(MOST_BYTES >> 20);
      }
    }
    return "";
  }

  private static Duration cpu(Process process) {
    return Stream.concat(Stream.of(process.toHandle()), process.descendants())
        .map(handle -> handle.info().totalCpuDuration().orElse(Duration.ZERO))
        .reduce(Duration.ZERO, Duration::plus);
  }

  /** The size of the files in a folder; 0 if one of them disappears meanwhile. */
  static long bytesIn(Path folder) {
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
