package labkit.grader.student;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.engine.Program;
import labkit.engine.Starter;
import labkit.files.FileTree;
import labkit.grader.GradingSettings;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.sandbox.Sandbox;
import labkit.verdict.WorkerSetup.RaceDetection;
import labkit.verdict.WorkerSetup.SimulationSetup;
import labkit.workers.Jit;
import labkit.workers.WorkerPreloader;
import org.jspecify.annotations.Nullable;

/**
 * Keeps at most one worker JVM that has booted before the student's classes exist. Its class path
 * has an empty folder, which gets a copy of them when the worker is taken. Thread-safe.
 */
final class SpareWorker implements Closeable {

  private record Booted(Sandbox sandbox, Process process, Path classes, GradingIdentity identity) {}

  // Guarded by this.
  private @Nullable Booted booted;
  private boolean isTaken;
  private boolean isClosed;

  /** Replaces the previous worker, unless that is still waiting and fits these settings. */
  synchronized void start(GradingSettings settings, Jit jit) throws IOException {
    if (isClosed || fits(settings)) {
      return;
    }
    discard();
    Sandbox sandbox = Sandbox.forOwnCode();
    Path folder = sandbox.newFolder();
    Path classes =
        Files.createDirectories(KitClasses.classesFolder(folder, RaftImplementation.OWN));
    String classPath = settings.kit().classPath(folder, RaftImplementation.OWN);
    Program program =
        settings
            .rules()
            .program(classPath, /* testClass= */ "")
            .plus(List.of(WorkerPreloader.JVM_OPTION));
    Process process = settings.machine().startWorker(sandbox, program, jit);
    booted = new Booted(sandbox, process, classes, identityOf(settings));
    isTaken = false;
  }

  private boolean fits(GradingSettings settings) {
    return booted != null
        && !isTaken
        && booted.process.isAlive()
        && booted.identity.equals(identityOf(settings));
  }

  /** Covers the kit, its tests' folder, and the plan's settings for runs. */
  private static GradingIdentity identityOf(GradingSettings settings) {
    return settings.scorer().gradingIdentity(settings.kit().folder().toString());
  }

  /** Hands out the waiting JVM if it suits a program, and otherwise starts one. */
  Starter starterFor(GradingSettings settings) {
    return (sandbox, program, jit) -> {
      SimulationSetup simulation = program.setup().simulation();
      boolean isUsual = simulation != null && simulation.raceDetection() == RaceDetection.OFF;
      Optional<Process> waiting =
          isUsual
              ? take(settings, Program.foldersOf(program.classPath()).getLast())
              : Optional.empty();
      return waiting.isPresent()
          ? waiting.get()
          : settings.machine().startWorker(sandbox, program, jit);
    };
  }

  /** The process, now with these classes; empty if none is waiting that fits the settings. */
  private synchronized Optional<Process> take(GradingSettings settings, Path classes)
      throws IOException {
    if (booted == null || !fits(settings)) {
      return Optional.empty();
    }
    isTaken = true;
    FileTree.copy(classes, booted.classes);
    return Optional.of(booted.process);
  }

  /** Also ends a worker that has been taken. */
  @Override
  public synchronized void close() throws IOException {
    isClosed = true;
    discard();
  }

  private void discard() throws IOException {
    if (booted != null) {
      booted.sandbox.terminate(booted.process);
      booted.sandbox.close();
      booted = null;
    }
  }
}
