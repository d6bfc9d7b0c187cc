package labkit.runner;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import labkit.Lab;
import labkit.UsageException;
import labkit.cluster.ProcessMode.Which;
import labkit.verdict.WantedFiles.TimelinePolicy;
import labkit.verdict.WorkerSetup.Minimization;
import labkit.verdict.WorkerSetup.MonitorMode;

/** Checks that the {@link Flags} are valid in combination. */
record FlagRules(Flags flags) {

  private static final int HEADER_BYTES = 1024;

  static void rejectIf(boolean isInvalid, String message) {
    if (isInvalid) {
      throw new UsageException(message);
    }
  }

  /** Throws a {@link UsageException} for the first invalid value or combination. */
  void check(boolean isSeedGiven) {
    rejectIf(flags.count < 1, "-count must be at least 1, not " + flags.count);
    rejectIf(flags.timeout.isNegative(), "-timeout must not be negative");
    rejectIf(
        flags.jobs != null && flags.jobs < 1,
        (flags.parallel == null ? "-j" : "-parallel") + " must be at least 1, not " + flags.jobs);
    String workingDirectory = Path.of("").toAbsolutePath().toString();
    rejectIf(
        flags.sim && workingDirectory.contains(File.pathSeparator),
        "cannot simulate in a folder whose path contains '%s'; rename or move %s"
            .formatted(File.pathSeparator, workingDirectory));
    rejectIf(
        flags.launch.isRealTimeOnly()
            && (flags.sim
                || flags.simulation.why
                || flags.simulation.race
                || !flags.simulation.faults.isEmpty()),
        "FOLDER works only in real time, so leave out SIM, SEEDS, RACE, FAULTS, WATCH and 'why'");
    rejectIf(
        flags.sim && flags.processes != Which.NONE,
        "-process cannot be used in simulation, which runs all servers in one process");
    rejectIf(
        flags.cover && flags.simulation.race,
        "COVER cannot be used with RACE, because recording the coverage would itself race");
    rejectIf(
        flags.cover && flags.launch.equals(Launch.DIRECT),
        "-cover needs make or ./lab; in an editor, use its own coverage");
    flags.simulation.check(/* isRealTime= */ !flags.sim);
    rejectIf(
        flags.simulation.stop != null && !flags.launch.isWorkerDebugged(),
        "STOP requires a debugger: add DEBUG=1");
    rejectIf(
        !flags.scripts.isEmpty() && !Lab.isScriptClass(flags.testClass),
        "-script cannot be used directly: put SCRIPT=FILE before the lab's name instead");
    if (flags.xml != null) {
      Path file = flags.xml.toAbsolutePath().normalize();
      Path folder = file.getParent();
      if (folder == null || Files.isDirectory(file)) {
        throw new UsageException("-xml: " + file + " is a folder; specify a file");
      }
      rejectIf(
          !Files.isDirectory(folder) || !Files.isWritable(folder),
          "-xml: the folder for " + file + " does not exist or is read-only");
      rejectIf(
          isOtherKindOfFile(file, "<testsuite "),
          "-xml: " + flags.xml + " exists and is not a test report; choose another name");
    }
    if (flags.visFile != null) {
      rejectIf(
          Files.isDirectory(flags.visFile),
          "-vis-file: " + flags.visFile + " is a folder; specify a file");
      rejectIf(
          isOtherKindOfFile(flags.visFile, "default-src 'none'"),
          "-vis-file: " + flags.visFile + " exists and is not a timeline; choose another name");
    }
    if (flags.isSweep()) {
      rejectIf(isSeedGiven, "-seed and -seeds cannot be used together");
      rejectIf(
          flags.count > 1, "-count cannot be used with -seeds: use a larger seed range instead");
      rejectIf(flags.xml != null, "-xml cannot be used with -seeds: use -json instead");
    }
  }

  /** Whether a file has contents, but lacks the markup with which the kit's own output begins. */
  private static boolean isOtherKindOfFile(Path file, String markup) {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    try (InputStream in = Files.newInputStream(file)) {
      String header = new String(in.readNBytes(HEADER_BYTES), StandardCharsets.ISO_8859_1);
      return !header.isEmpty() && !header.contains(markup);
    } catch (IOException _) {
      throw new UsageException("cannot read " + file + "; choose another name");
    }
  }

  List<String> ignoredSettings() {
    List<String> notes = new ArrayList<>();
    BiConsumer<Boolean, String> noteIf =
        (applies, note) -> {
          if (applies) {
            notes.add("note: " + note);
          }
        };
    String inSweep = " has no effect with SEEDS; use it with SIM=1 and one SEED";
    boolean isSweep = flags.isSweep();
    noteIf.accept(isSweep && flags.timelines == TimelinePolicy.ALL, "VIS_ENABLE" + inSweep);
    noteIf.accept(isSweep && !flags.simulation.gradedHash.isEmpty(), "HASH" + inSweep);
    noteIf.accept(isSweep && flags.visFile != null, "VIS_FILE" + inSweep);
    noteIf.accept(isSweep && !flags.trace.isBlank(), "TRACE" + inSweep);
    noteIf.accept(isSweep && !flags.simulation.fields.isEmpty(), "FIELD" + inSweep);
    noteIf.accept(isSweep && !flags.launch.workerOptions().isEmpty(), "DEBUG" + inSweep);
    noteIf.accept(
        flags.visFile != null && flags.timelines == TimelinePolicy.NONE,
        "VIS_FILE has no effect with VIS_ENABLE=never");
    noteIf.accept(
        flags.debugServer != 0 && flags.launch.debugPort() == 0,
        "DEBUG_SERVER has no effect without both DEBUG and PROCESS");
    noteIf.accept(
        flags.monitors == MonitorMode.ATTACK && !flags.sim,
        "-monitors attack has no effect in real time; add SIM=1");
    noteIf.accept(
        flags.simulation.why && flags.simulation.minimization(flags) != Minimization.THOROUGH,
        "'why' has no effect with SEEDS, ONLY or -twice; leave those out");
    int jobs = flags.jobs == null ? 1 : flags.jobs;
    noteIf.accept(
        jobs > 1 && flags.sim && !isSweep, "J has no effect on a single seed; use it with SEEDS");
    noteIf.accept(
        (isSweep || flags.workers().isParallel()) && flags.workers().maxCount() < jobs,
        "using J=%d instead of J=%d, because this machine has no room for more"
            .formatted(flags.workers().maxCount(), jobs));
    return notes;
  }
}
