package labkit.command;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.Lab;
import labkit.ProcessTree;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.CacheFolder;
import labkit.files.FileTree;
import labkit.processes.NodeCommand;
import labkit.runner.Flags;
import labkit.runner.Launch;
import labkit.runner.Main;
import labkit.runner.WorkerAotTraining;
import labkit.simulator.rewriting.RewrittenClassCache;
import labkit.solution.SolutionBuild;
import labkit.solution.SolutionRejectedException;
import labkit.workers.Jvm;
import labkit.workers.Jvm.Cache;
import labkit.workers.SimulationArchive;
import org.apache.commons.lang3.function.Failable;

/**
 * Records the caches that make JVMs start faster: the ahead-of-time (AOT) caches (JEP 483) and the
 * classes rewritten for simulation. They depend on the JDK, so each machine records its own after
 * the first run.
 */
record JvmCaches(ProjectLayout project) {

  private static final Duration LOCK_TIMEOUT = Duration.ofMinutes(10);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);

  /**
   * Ways to lower a command's priority, best first. Linux shares the CPU equally among terminals
   * (autogroups), so nice alone would yield only to commands in the same terminal.
   */
  private static final List<List<String>> LOW_PRIORITY_PREFIXES =
      List.of(
          List.of(
              "setsid", "sh", "-c", "echo 19 >/proc/self/autogroup; exec nice -n 19 \"$@\"", "sh"),
          List.of("nice", "-n", "19"),
          List.of());

  /** A temporary folder that doubles as a lock, which is stale unless it is renewed in time. */
  Path recordingFolder() {
    return project.target().resolve("recording");
  }

  /** Tells a recording whether the lock is still the one that it was started with. */
  Path lockOwnerFile() {
    return recordingFolder().resolve("owner");
  }

  /** The command that starts another {@link LabCommand}, using its AOT cache if there is one. */
  static List<String> labCommand(List<String> arguments) {
    return labCommand(Cache.LAB.options(), arguments);
  }

  private static List<String> labCommand(List<String> options, List<String> arguments) {
    List<String> program =
        KitJar.isInHandout()
            ? List.of("-jar", KitJar.path().toString())
            : List.of("-cp", kitClassPath(), LabCommand.class.getName());
    List<String> command = Jvm.command(withLauncherOptions(options), program);
    command.addAll(arguments);
    return command;
  }

  /** Adds the {@code lab} shell script's JVM options, since a cache requires matching options. */
  private static List<String> withLauncherOptions(List<String> options) {
    return Stream.concat(
            Stream.of(
                "-Dstdout.encoding=" + System.getProperty("stdout.encoding"),
                "-Dstderr.encoding=" + System.getProperty("stderr.encoding"),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-XX:CompileThresholdScaling=8",
                "-Xmx512m"),
            options.stream())
        .toList();
  }

  private static String kitClassPath() {
    return Jvm.classPath(KitJar.classPath());
  }

  private Path temporaryFile(Cache cache) {
    return recordingFolder().resolve(cache.file().getFileName());
  }

  /**
   * If any cache is missing or outdated, records them all in a low-priority process that outlives
   * this one, unless this one is interrupted. An empty {@code AOT=} turns this off.
   */
  void recordInBackground(Variables variables, UserShell shell) {
    try {
      if (!variables.values().getOrDefault("AOT", "yes").isBlank()
          && !areUpToDate()
          && tryLock()
          && startRecorder(new BackgroundRecording(project).prepare())
          && shell.isTerminal()) {
        System.err.println(
            "note: Java now runs in the background for a while, to speed up later commands");
      }
    } catch (IOException _) {
      // Runs just start more slowly.
    }
  }

  /** Call this with the recording lock held. Returns whether the recorder has started. */
  boolean startRecorder(List<String> command) {
    Optional<Process> recorder = startWithLowPriority(command);
    try {
      // Ctrl-C does not reach the recorder's session. A command that ends normally runs no hooks.
      recorder.ifPresent(it -> Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(it))));
    } catch (IllegalStateException _) { // the signal has already arrived
      recorder.ifPresent(this::stop);
    }
    return recorder.isPresent();
  }

  /** A recorder that has lost its lock stops its JVMs, and deletes its temporary files. */
  private void stop(Process recorder) {
    if (recorder.isAlive()) {
      CacheFolder.discard(recordingFolder());
      Failable.run(() -> recorder.waitFor(STOP_TIMEOUT));
    }
  }

  /** The command that calls {@link #recordAll} in its working directory. */
  static List<String> recordingCommand() {
    return labCommand(List.of(), List.of("record-caches"));
  }

  static Optional<Process> startWithLowPriority(List<String> command) {
    return LOW_PRIORITY_PREFIXES.stream()
        .map(prefix -> Stream.concat(prefix.stream(), command.stream()).toList())
        .flatMap(it -> tryStartProcess(it).stream())
        .findFirst();
  }

  /** Starts a process whose output is discarded; empty if that fails. */
  static Optional<Process> tryStartProcess(List<String> command) {
    try {
      Process process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      process.getOutputStream().close();
      return Optional.of(process);
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  private static boolean areUpToDate() {
    return Stream.of(Cache.values()).allMatch(Cache::isUpToDate) && RewrittenClassCache.isCached();
  }

  /**
   * The options that make a JVM record a cache without machine code. Machine code is specific to
   * the CPU that recorded it, and can crash the JVM once the folder is used on another machine, as
   * a shared home directory is.
   */
  static List<String> recordingOptions(Path cache) {
    return List.of(
        "-XX:+IgnoreUnrecognizedVMOptions", // a later JDK may drop a diagnostic option
        "-XX:+UnlockDiagnosticVMOptions",
        "-XX:-AOTAdapterCaching",
        "-XX:-AOTStubCaching",
        "-XX:AOTCacheOutput=" + cache);
  }

  /** Records all caches, unless they are up to date or another process is recording them. */
  void recordAll() throws IOException, InterruptedException {
    if (areUpToDate() || !tryLock()) {
      return;
    }
    // The folder goes first, so that the next step fails rather than installing a partial cache.
    Runnable abandon =
        () -> {
          CacheFolder.discard(recordingFolder());
          ProcessTree.killDescendants(ProcessHandle.current()); // or each would finish its cache
        };
    Runtime.getRuntime().addShutdownHook(new Thread(abandon)); // an ordinary exit skips it
    try {
      // "train" calls runTrainingWorkload(), whose test worker records the RUN cache.
      List<String> train = labCommand(recordingOptions(temporaryFile(Cache.LAB)), List.of("train"));
      List<String> nodeCommand =
          Jvm.command(withLauncherOptions(List.of()), kitClassPath(), NodeCommand.class);
      // NodeCommand starts a sample server process, with these arguments as its JVM options.
      nodeCommand.addAll(recordingOptions(temporaryFile(Cache.NODE)));
      runLogged(train);
      runLogged(nodeCommand);
      // The list is missing if the worker did not start, as on a JDK that the simulator rejects.
      if (Files.exists(classList())) {
        SimulationArchive.completeClassList(classList());
        runLogged(SimulationArchive.dumpCommand(classList(), temporaryFile(Cache.SIM)));
      }
      installRecordings();
    } finally {
      CacheFolder.discard(recordingFolder());
    }
  }

  private Path classList() {
    return recordingFolder().resolve("simulation.classlist");
  }

  private void installRecordings() throws IOException {
    for (Cache cache : Cache.values()) {
      Path recorded = temporaryFile(cache);
      if (!Files.exists(recorded)) {
        Files.createFile(recorded); // this JVM can't record it, so don't retry after every run
      }
      Files.move(recorded, cache.file(), StandardCopyOption.REPLACE_EXISTING);
    }
    RewrittenClassCache.ensureCached();
  }

  private boolean tryLock() throws IOException {
    Path lock = recordingFolder();
    Instant staleBefore = Instant.now().minus(LOCK_TIMEOUT);
    if (Files.exists(lock) && Files.getLastModifiedTime(lock).toInstant().isBefore(staleBefore)) {
      FileTree.delete(lock);
    }
    try {
      Files.createDirectory(lock);
      Files.writeString(lockOwnerFile(), UUID.randomUUID().toString());
      return true;
    } catch (FileAlreadyExistsException _) {
      return false;
    }
  }

  private void runLogged(List<String> command) throws IOException, InterruptedException {
    new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(project.target().resolve("aot.log").toFile())
        .start()
        .waitFor();
  }

  /**
   * The training run whose classes end up in the caches: compiles a solution, and runs a passing
   * and a failing test, both simulated and in real time. In a handout, it also grades one run.
   */
  int runTrainingWorkload() throws IOException, InterruptedException {
    Lab lab = Lab.all(project).getFirst();
    try {
      SolutionBuild.of(Map.of(), lab, recordingFolder().resolve("build")).compile();
    } catch (SolutionRejectedException _) {
      // Most of the compiler has been loaded anyway.
    }
    if (KitJar.isInHandout()) {
      trainGrader();
    }
    Locale.setDefault(Locale.US);
    trainWorker(List.of("-sim"), SimulationArchive.trainingOptions(classList()));
    return trainWorker(List.of(), recordingOptions(temporaryFile(Cache.RUN)));
  }

  private int trainWorker(List<String> flags, List<String> workerOptions)
      throws IOException, InterruptedException {
    return Main.run(
        Flags.parse(
            Map.of("VIS_FILE", recordingFolder().resolve("page.html").toString()),
            Stream.concat(flags.stream(), Stream.of(WorkerAotTraining.class.getName())).toList(),
            Launch.of(project, kitClassPath(), workerOptions)),
        Main.Hooks.NONE);
  }

  private void trainGrader() throws InterruptedException {
    HandoutGrader.Request request =
        new HandoutGrader.Request(
            project,
            Path.of(ProjectLayout.DEFAULT_SOLUTION),
            Pattern.compile(""),
            /* jobs= */ 1,
            "make",
            /* variables= */ "",
            /* isTerminal= */ false,
            /* isWatching= */ false,
            HandoutGrader.Tools.NONE);
    try {
      HandoutGrader.load().train(request, recordingFolder().resolve("grade"));
    } catch (IOException | UncheckedIOException | UsageException _) {
      // Then make grade only starts more slowly.
    }
  }
}
