package labkit.engine;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.RaceDetection;
import labkit.verdict.WorkerSetup.SimulationSetup;
import labkit.workers.Jit;

/** What a worker loads: the code, its tests and their settings, in a certain kind of JVM. */
public record Program(String classPath, WorkerSetup setup, WorkerJvm jvm) {

  public Program with(WorkerSetup newSetup) {
    return new Program(classPath, newSetup, jvm);
  }

  /** The same tests of other code. */
  public Program on(String newClassPath) {
    return new Program(newClassPath, setup, jvm);
  }

  public Program plus(List<String> jvmOptions) {
    return new Program(classPath, setup, jvm.plus(jvmOptions));
  }

  public List<String> command(Jit jit) {
    return jvm.command(setup, classPath, jit);
  }

  /** The folders on a class path, which a sandbox must make readable. */
  public static List<Path> foldersOf(String classPath) {
    return Arrays.stream(classPath.split(File.pathSeparator))
        .map(Path::of)
        .filter(Files::isDirectory)
        .toList();
  }

  /** Whether its runs are simulated and print nothing, so that nobody notices a second attempt. */
  boolean isRepeatable() {
    return setup.simulation() != null && !setup.reportsInFull();
  }

  /**
   * Whether a worker that has loaded this program could go on to another. A full report instruments
   * the code, so such a worker is good for nothing else.
   */
  boolean canSwitchTo(Program next) {
    return isRepeatable()
        && classPath.equals(next.classPath)
        && jvm.equals(next.jvm)
        && raceDetection().equals(next.raceDetection());
  }

  private Optional<RaceDetection> raceDetection() {
    return Optional.ofNullable(setup.simulation()).map(SimulationSetup::raceDetection);
  }
}
