package labkit.command;

import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import labkit.FileTree;
import labkit.KitJar;
import labkit.Lab;
import labkit.processes.NodeCommand;
import labkit.runner.Flags;
import labkit.runner.Launch;
import labkit.runner.Main;
import labkit.runner.WorkerAotTraining;
import labkit.runner.workers.Jvm;
import labkit.runner.workers.Jvm.Cache;
import labkit.simulator.rewriting.RewrittenClasses;
import labkit.solution.SolutionBuild;
import labkit.solution.SolutionRejectedException;

/**
 * Caches with which JVMs start sooner (AOT caches, JEP 483): they hold the classes that a JVM has
 * loaded before; and the classes that are rewritten for simulated runs. They depend on the JDK, so
 * each machine records its own, after the first run.
 */
final class JvmCaches {

  private static final Path TARGET = Path.of("target");

  /** While it is there, somebody records; after some minutes something has gone wrong. */
  private static final Path RECORDING = TARGET.resolve("recording");

  private static final Duration LONGEST = Duration.ofMinutes(10);

  private JvmCaches() {}

  /** The command that runs this program again, with its cache if there is one. */
  static List<String> labCommand(List<String> words) {
    return labCommand(Cache.LAB.options(), words);
  }

  private static List<String> labCommand(List<String> options, List<String> words) {
    List<String> program =
        new ArrayList<>(
            KitJar.isInHandout()
                ? List.of("-jar", KitJar.path().toString())
                : List.of("-cp", kitClassPath(), LabCommand.class.getName()));
    program.addAll(words);
    return Jvm.command(withScriptOptions(options), program);
  }

  /** Adds those of the script {@code lab}: a cache fits only the options it was recorded with. */
  private static List<String> withScriptOptions(List<String> options) {
    return Stream.concat(
            Stream.of(
                "-Dstdout.encoding=" + System.getProperty("stdout.encoding"),
                "-Dstderr.encoding=" + System.getProperty("stderr.encoding"),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx512m"),
            options.stream())
        .toList();
  }

  private static String kitClassPath() {
    return Jvm.classPath(KitJar.classPath());
  }

  private static Path recording(Cache cache) {
    return RECORDING.resolve(cache.file().getFileName());
  }

  /** Records missing caches in a process of low priority that goes on after this one. */
  static void recordInBackground(Variables variables) {
    if (variables.values().getOrDefault("AOT", "yes").isBlank() || areUpToDate()) {
      return;
    }
    List<String> command = labCommand(List.of(), List.of("record-caches"));
    List<String> patient = new ArrayList<>(List.of("nice"));
    patient.addAll(command);
    if (!start(patient)) {
      start(command);
    }
  }

  private static boolean start(List<String> command) {
    try {
      new ProcessBuilder(command)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start()
          .getOutputStream()
          .close();
      return true;
    } catch (IOException _) { // runs only start later without the caches
      return false;
    }
  }

  private static boolean areUpToDate() {
    return Stream.of(Cache.values()).allMatch(Cache::isUpToDate) && RewrittenClasses.areKept();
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

  /** Records all caches, unless another process does so. */
  static void record() throws IOException, InterruptedException {
    if (!begin()) {
      return;
    }
    try {
      run(labCommand(recordingOptions(recording(Cache.LAB)), List.of("train")));
      List<String> node =
          Jvm.command(withScriptOptions(List.of()), kitClassPath(), NodeCommand.class);
      node.addAll(recordingOptions(recording(Cache.NODE))); // for the server that it starts
      run(node);
      for (Cache cache : Cache.values()) {
        Path recorded = recording(cache);
        if (!Files.exists(recorded)) {
          Files.createFile(recorded); // this JVM cannot: do not try again after each run
        }
        Files.move(recorded, cache.file(), StandardCopyOption.REPLACE_EXISTING);
      }
      RewrittenClasses.keep();
    } finally {
      FileTree.delete(RECORDING);
    }
  }

  private static boolean begin() throws IOException {
    if (Files.exists(RECORDING)
        && Files.getLastModifiedTime(RECORDING)
            .toInstant()
            .isBefore(Instant.now().minus(LONGEST))) {
      FileTree.delete(RECORDING);
    }
    try {
      Files.createDirectory(RECORDING);
      return true;
    } catch (FileAlreadyExistsException _) {
      return false;
    }
  }

  private static void run(List<String> command) throws IOException, InterruptedException {
    new ProcessBuilder(command)
        .redirectErrorStream(true)
        .redirectOutput(TARGET.resolve("aot.log").toFile())
        .start()
        .waitFor();
  }

  /** Does once what a run does: compiles, and runs a test that passes and one that fails. */
  static int train() throws IOException, InterruptedException {
    Lab lab = Lab.all().getFirst();
    try {
      SolutionBuild.of(
              Map.of(),
              TARGET.relativize(RECORDING.resolve("build")).toString(),
              lab.testClass(),
              lab.others())
          .compile();
    } catch (SolutionRejectedException _) {
      // Most of the compiler has been loaded all the same.
    }
    Locale.setDefault(Locale.US);
    return Main.run(
        Flags.parse(
            Map.of("VIS_FILE", RECORDING.resolve("page.html").toString()),
            List.of(WorkerAotTraining.class.getName()),
            Launch.of(kitClassPath(), recordingOptions(recording(Cache.RUN)))),
        Main.Steps.NONE);
  }
}
