package labkit.grader.submissions;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.KitJar;
import labkit.grader.marks.Isolation;

/**
 * An isolated place for processes, one at a time. Each process can read the JDK and the kit, and
 * write to one folder of its own.
 *
 * <p>The working directory of a process corresponds to the folder of the kit, so relative paths
 * work as outside. Files that it writes below {@code target/} are deleted with it. Several
 * sandboxes are independent of each other.
 */
public abstract sealed class Sandbox implements AutoCloseable
    permits BubblewrapSandbox, OtherUserSandbox, Sandbox.None {

  /** The folder of the kit, which corresponds to the working directory of a process. */
  static final Path KIT = Path.of("").toAbsolutePath();

  static final String KIT_JAR = "target/kit.jar";

  private static final List<String> OF_KIT =
      List.of(
          "build/jvm.args",
          "build/sim.args",
          KIT_JAR,
          "target/hooks.jar",
          "target/node.aot",
          "target/simulated.classes");

  private static final boolean HAS_ALL_LETTERS =
      "UTF-8".equals(System.getProperty("sun.jnu.encoding"));

  private static final int END_SECONDS = 20;
  private static final int CHECK_SECONDS = 20;
  private static final int ERROR_BYTES = 400;

  /**
   * Starts all processes, because the system ends a bubblewrap together with the thread that
   * started it. This thread lives as long as the JVM.
   */
  private static final ExecutorService STARTER =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("starts sandboxes").factory());

  private final Isolation level;

  /** Has all files of this sandbox. */
  final Path home;

  /** The user that its processes run as; empty if it is that of this JVM. */
  final Optional<SandboxUser> user;

  Sandbox(Isolation level, Path home, Optional<SandboxUser> user) {
    this.level = level;
    this.home = home;
    this.user = user;
  }

  /** No isolation: runs commands directly. */
  static final class None extends Sandbox {

    None() throws IOException {
      super(Isolation.NONE, newHome(), Optional.empty());
    }

    @Override
    public List<String> command(
        List<String> command, List<Path> writable, List<Path> readOnly, ProcessLimits limits) {
      // The names of classes can have any letters, which a JVM reads only in a locale with UTF-8.
      return HAS_ALL_LETTERS
          ? List.copyOf(command)
          : Stream.concat(Stream.of("/usr/bin/env", "LC_ALL=C.UTF-8"), command.stream()).toList();
    }
  }

  /**
   * Opens a sandbox and tests it.
   *
   * @throws MachineException if the level does not work on this machine
   */
  public static Sandbox of(Isolation level) throws MachineException, IOException {
    return switch (level) {
      case BOX -> tested(BubblewrapSandbox.open(BubblewrapSandbox.BWRAP));
      case UID -> tested(OtherUserSandbox.open());
      case NONE -> new None();
    };
  }

  static Path newHome() throws IOException {
    Path all = KIT.resolve("target", "box");
    return Files.createTempDirectory(Files.createDirectories(all), "box-");
  }

  /** The absolute paths of the kit and its libraries, which every process may read. */
  static List<Path> kitFiles() {
    Stream<Path> jars = KitJar.classPath().stream().filter(jar -> jar.toString().endsWith(".jar"));
    return Stream.concat(OF_KIT.stream().map(Path::of), jars)
        .map(file -> file.toAbsolutePath().normalize())
        .distinct()
        .filter(Files::exists)
        .toList();
  }

  /** Creates an empty folder that a process may write to. Closing the sandbox deletes it. */
  public final Path newFolder() throws IOException {
    Path folder = Files.createTempDirectory(home, "own-");
    if (user.isPresent()) {
      user.get().own(folder);
    }
    return folder;
  }

  /**
   * The command that runs another command in the sandbox. It may be used any number of times, even
   * at once.
   *
   * @param command the command to run, with paths as outside the sandbox
   * @param writable folders from {@link #newFolder}; without one, the process cannot fill the disk
   * @param readOnly files and folders that the process may read besides the JDK and the kit
   */
  public abstract List<String> command(
      List<String> command, List<Path> writable, List<Path> readOnly, ProcessLimits limits)
      throws IOException;

  /** Starts a process with the command from {@link #command}. Its streams are pipes. */
  public final Process start(
      List<String> command, List<Path> writable, List<Path> readOnly, ProcessLimits limits)
      throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command(command, writable, readOnly, limits));
    try {
      return STARTER.submit(builder::start).get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while starting a process", e);
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    }
  }

  /** Ends a process of the sandbox, and everything that it has started. */
  public final void end(Process process) throws IOException {
    process.descendants().forEach(ProcessHandle::destroyForcibly);
    boolean hasEnded = false;
    try {
      kill(process.toHandle());
      hasEnded = process.waitFor(END_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    cleanUp();
    if (!hasEnded && process.isAlive()) {
      throw new IOException("process " + process.pid() + " in a sandbox could not be killed");
    }
  }

  /** Kills the process that was started with {@link #command}. */
  void kill(ProcessHandle process) throws IOException, InterruptedException {
    process.destroyForcibly(); // unlike Process.destroyForcibly, leaves the streams open
  }

  /** Removes what a process has left besides its own folder. */
  void cleanUp() throws IOException {}

  @Override
  public final void close() throws IOException {
    if (user.isPresent()) {
      user.get().close();
    }
    FileTree.delete(home);
  }

  // ---- Test

  /** Tests a sandbox with an empty command. Closes it if it does not work. */
  static Sandbox tested(Sandbox sandbox) throws MachineException, IOException {
    try {
      sandbox.test();
      return sandbox;
    } catch (MachineException | IOException e) {
      sandbox.close();
      throw e;
    }
  }

  private void test() throws MachineException, IOException {
    Process process =
        start(
            List.of("/usr/bin/env", "true"),
            List.of(newFolder()),
            List.of(),
            ProcessLimits.ofCompiler());
    try {
      if (!process.waitFor(CHECK_SECONDS, TimeUnit.SECONDS)) {
        String why = "a test command did not finish within %d s".formatted(CHECK_SECONDS);
        throw new MachineException(level, why, advice(why));
      }
      if (process.exitValue() != 0) {
        byte[] error = process.getErrorStream().readNBytes(ERROR_BYTES);
        String why = new String(error, StandardCharsets.UTF_8).strip().replaceAll("\\s+", " ");
        throw new MachineException(level, why, advice(why));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      end(process);
    }
  }

  /** What to do if the sandbox does not work. */
  String advice(String why) {
    return "grade as root, or on a machine where ISOLATION=box works";
  }
}
