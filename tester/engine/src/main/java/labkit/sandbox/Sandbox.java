package labkit.sandbox;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.ProcessTree;
import labkit.files.CacheFolder;
import labkit.files.FileTree;
import labkit.workers.AwakeClock;
import labkit.workers.Jvm;
import org.apache.commons.lang3.SystemUtils;

/**
 * Runs processes in isolation. A process can read the JDK and the kit, and write to its own folder.
 * Sandboxes are independent of each other, but {@link #terminate} may kill every process in one.
 *
 * <p>A process's working directory mirrors the kit's folder, so relative paths work as they do
 * outside. Anything it writes under {@code target/} is discarded when it exits. {@link None}
 * provides none of this.
 */
public abstract sealed class Sandbox implements AutoCloseable
    permits BubblewrapSandbox, OtherUserSandbox, Sandbox.None {

  static final Path KIT_ROOT = KitJar.HOME.root().toAbsolutePath();

  private static final Path HOMES = KIT_ROOT.resolve("target").resolve("box");
  public static final String KIT_JAR = KitJar.path().toString();

  private static final List<String> KIT_FILES =
      List.of(
          "build/jvm.args",
          "build/sim.args",
          KIT_JAR,
          "target/hooks.jar",
          "target/lab.aot",
          "target/node.aot",
          "target/sim.aot",
          "target/simulated.classes");

  private static final boolean UTF8_FILE_NAMES =
      "UTF-8".equals(System.getProperty("sun.jnu.encoding"));

  private static final Duration KILL_TIMEOUT = Duration.ofSeconds(20);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(20);
  private static final int MAX_ERROR_BYTES = 400;

  /**
   * Starts every process, because the kernel kills bubblewrap when the thread that started it
   * exits. This thread lives as long as the JVM.
   */
  private static final ExecutorService STARTER =
      Executors.newSingleThreadExecutor(
          Thread.ofPlatform().daemon().name("starts sandboxes").factory());

  private final Isolation isolation;

  /** The folder that holds all of this sandbox's files. */
  final Path home;

  /** The user that processes run as; empty if it is this JVM's user. */
  final Optional<SandboxUser> user;

  Sandbox(Isolation isolation, Path home, Optional<SandboxUser> user) {
    this.isolation = isolation;
    this.home = home;
    this.user = user;
  }

  /** No isolation: runs commands directly. */
  static final class None extends Sandbox {

    private final Optional<Tools> tools;

    // Most never need their folder, and a command that is killed would leave it behind.
    None(Optional<Tools> tools) {
      super(Isolation.NONE, HOMES.resolve("box-" + UUID.randomUUID()), Optional.empty());
      this.tools = tools;
    }

    @Override
    Optional<Tools> inProcessTools() {
      return tools;
    }

    @Override
    public List<String> wrapCommand(
        List<String> command, List<Path> writable, List<Path> readOnly, ProcessLimits limits) {
      // Class names may be non-ASCII, and a JVM can load those only in a UTF-8 locale.
      return UTF8_FILE_NAMES || SystemUtils.IS_OS_WINDOWS
          ? List.copyOf(command)
          : Stream.concat(Stream.of("/usr/bin/env", "LC_ALL=C.UTF-8"), command.stream()).toList();
    }
  }

  /** Throws {@link MachineException} if this machine does not support the isolation level. */
  public static Sandbox open(Isolation isolation) throws IOException {
    return switch (isolation) {
      case BOX -> probeOrClose(BubblewrapSandbox.open(BubblewrapSandbox.BWRAP));
      case UID -> probeOrClose(OtherUserSandbox.open());
      case NONE -> new None(Optional.empty());
    };
  }

  /** For the user's own code: no isolation, and the compiler and the verifier run in this JVM. */
  public static Sandbox forOwnCode() throws IOException {
    return forOwnCode(_ -> {});
  }

  /** The same, for a user who wants to see the compiler's errors as soon as it has found them. */
  public static Sandbox forOwnCode(Consumer<String> onCompileErrors) throws IOException {
    return new None(Optional.of(new InProcessTools(onCompileErrors)));
  }

  public final boolean isolates() {
    return isolation != Isolation.NONE;
  }

  Optional<Tools> inProcessTools() {
    return Optional.empty();
  }

  static Path newHome() throws IOException {
    return Files.createTempDirectory(CacheFolder.create(HOMES), "box-");
  }

  /** The absolute paths of the kit and its libraries, which every process may read. */
  static List<Path> kitFiles() {
    Stream<Path> jars = KitJar.classPath().stream().filter(jar -> jar.toString().endsWith(".jar"));
    return Stream.concat(KIT_FILES.stream().map(Path::of), jars)
        .map(file -> file.toAbsolutePath().normalize())
        .distinct()
        .filter(Files::exists)
        .toList();
  }

  /** Creates an empty folder that a process may write to. Closing the sandbox deletes it. */
  public final Path newFolder() throws IOException {
    CacheFolder.create(HOMES);
    Path folder = Files.createTempDirectory(Files.createDirectories(home), "own-");
    if (user.isPresent()) {
      user.get().takeOwnership(folder);
    }
    return folder;
  }

  /**
   * Wraps a command so that it runs in the sandbox. The result can be run any number of times, even
   * concurrently.
   *
   * @param command uses paths as seen from outside the sandbox
   * @param writable folders from {@link #newFolder}; with none, the process cannot fill the disk
   * @param readOnly what the process may read in addition to the JDK and the kit
   */
  public abstract List<String> wrapCommand(
      List<String> command, List<Path> writable, List<Path> readOnly, ProcessLimits limits)
      throws IOException;

  /** Starts a command in the sandbox, with piped streams. See {@link #wrapCommand}. */
  public final Process start(
      List<String> command, List<Path> writable, List<Path> readOnly, ProcessLimits limits)
      throws IOException {
    return start(Jvm.processBuilder(wrapCommand(command, writable, readOnly, limits)));
  }

  /** Starts a command from {@link #wrapCommand}. */
  public static Process start(ProcessBuilder builder) throws IOException {
    try {
      return STARTER.submit(builder::start).get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while starting a process", e);
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    }
  }

  /** Kills a sandboxed process and all its descendants, and cleans up after them. */
  public final void terminate(Process process) throws IOException {
    ProcessTree.killDescendants(process.toHandle());
    boolean hasEnded = false;
    try {
      kill(process.toHandle());
      hasEnded = AwakeClock.SYSTEM.waitFor(process, KILL_TIMEOUT);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    cleanUp();
    if (!hasEnded && process.isAlive()) {
      throw new IOException("process " + process.pid() + " in a sandbox could not be killed");
    }
  }

  void kill(ProcessHandle process) throws IOException, InterruptedException {
    process.destroyForcibly(); // unlike Process.destroyForcibly, leaves the streams open
  }

  /** Removes whatever a process left outside its own folder. */
  void cleanUp() throws IOException {}

  @Override
  public final void close() throws IOException {
    if (user.isPresent()) {
      user.get().close();
    }
    FileTree.delete(home);
  }

  // ---- Self-test

  /** Runs a trivial command in the sandbox, and closes the sandbox if that fails. */
  static Sandbox probeOrClose(Sandbox sandbox) throws IOException {
    try {
      sandbox.probe();
      return sandbox;
    } catch (MachineException | IOException e) {
      sandbox.close();
      throw e;
    }
  }

  private void probe() throws IOException {
    List<String> command = List.of("/usr/bin/env", "true");
    Process process = start(command, List.of(newFolder()), List.of(), ProcessLimits.forCompiler());
    try {
      if (!AwakeClock.SYSTEM.waitFor(process, PROBE_TIMEOUT)) {
        String error =
            "a test command did not finish within %d s".formatted(PROBE_TIMEOUT.toSeconds());
        throw new MachineException(isolation, error, advice(error));
      }
      if (process.exitValue() != 0) {
        byte[] stderr = process.getErrorStream().readNBytes(MAX_ERROR_BYTES);
        String error = new String(stderr, StandardCharsets.UTF_8).strip().replaceAll("\\s+", " ");
        throw new MachineException(isolation, error, advice(error));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } finally {
      terminate(process);
    }
  }

  /** What the user should do about this sandbox error. */
  String advice(String error) {
    return "grade as root, or on a machine where ISOLATION=box works";
  }
}
