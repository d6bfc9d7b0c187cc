package bench;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.files.FileTree;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.SystemUtils;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * Accounts for a passing grade's time by phase. Most processes belong to one phase as a whole. A
 * simulating worker's CPU time is divided by sampling its stacks with async-profiler, which also
 * sees the JVM's own threads.
 */
final class GradeAccount {
  private enum Phase {
    GRADER("The grader, and compiling the solution"),
    STARTUP("Workers: starting, and loading classes"),
    JIT("Workers: the JIT compilers"),
    COLLECTOR("Workers: garbage collection"),
    SETUP("Setting up and judging runs"),
    SOLUTION("The solution and the tests"),
    NETWORK("The network and the cluster"),
    SCHEDULER("The scheduler and its hooks"),
    ENCODING("Encoding and decoding"),
    MONITORS("Events, monitors and requirements"),
    UNKNOWN("Workers: stacks that could not be read"),
    RACES("The race check"),
    AUDIT("The audit"),
    IDLE("Cores that were idle, or busy outside the grade");

    final String label;

    Phase(String label) {
      this.label = label;
    }
  }

  private record Rule(Phase phase, Pattern frame) {
    Rule(Phase phase, String regex) {
      this(phase, Pattern.compile(regex));
    }

    boolean matches(String text) {
      return frame.matcher(text).lookingAt();
    }
  }

  /** These frames also account for all that they call. The first rule that matches counts. */
  private static final List<Rule> CALLERS =
      List.of(
          new Rule(Phase.JIT, "CompileBroker::compiler_thread_loop"),
          new Rule(Phase.COLLECTOR, "VMThread::run"),
          new Rule(
              Phase.STARTUP,
              ".*/(ClassLoader.loadClass|MethodHandleNatives.linkCallSite|Simulation.prepare|WorkerMain.load)"),
          new Rule(
              Phase.SETUP,
              ".*/(StaticState.reset|TestRun.<init>|TypeAnalyzer.struct|Simulation.warnings)"),
          new Rule(
              Phase.MONITORS,
              ".*/(EventLog.add|ContractHooks|LivelockDetector|RequirementMonitor|GuaranteeChecker)"),
          new Rule(Phase.ENCODING, "codec/json/"));

  /** Otherwise the innermost frame that matches one of these decides. */
  private static final List<Rule> OWNERS =
      List.of(
          new Rule(
              Phase.SCHEDULER,
              "labkit/simulator/|java/lang/VirtualThread|jdk/internal/vm/Continuation"),
          new Rule(Phase.SETUP, "labkit/(runner|checker)/"),
          new Rule(Phase.NETWORK, "labrpc/|labkit/cluster/|raft/(ApplyChannel|Persister)"),
          new Rule(Phase.SOLUTION, "(raft|rsm|kvraft|kvsrv|shardkv|labkit/labs)/"));

  private final BenchHandout handout;
  private final Path folder;
  private final Map<Phase, Double> seconds = new EnumMap<>(Phase.class);
  private double workerSeconds;

  /** The profiles go in {@code folder}. */
  GradeAccount(BenchHandout handout, Path folder) {
    this.handout = handout;
    this.folder = folder;
  }

  /** Runs a command that grades on this many cores, and returns the lines of a table. */
  List<String> measure(String command, int cores) throws IOException, InterruptedException {
    FileTree.delete(handout.graderFolder());
    Path flags = handout.folder().resolve("build/sim.args");
    String original = Files.readString(flags);
    Files.writeString(flags, original + profilerOption());
    try (BenchHandout.Command grade = handout.start(command)) {
      ProcessCost.Meter meter = grade.finish();
      ProcessCost total = meter.sample();
      for (ProcessCost.Meter.Usage process : meter.processes()) {
        add(process);
      }
      add(Phase.IDLE, Math.max(0, cores * total.elapsedSeconds() - total.cpuSeconds()));
    } finally {
      Files.writeString(flags, original);
    }

    List<String> table =
        new ArrayList<>(
            List.of("| " + command + " | Core-seconds | Share |", "| --- | ---: | ---: |"));
    seconds.forEach((phase, time) -> table.add(row(phase.label, time)));
    double graded = handout.storedRuns().stream().mapToDouble(it -> it.cpuMs() / 1000).sum();
    table.add(row("Of all that, repeated runs and booting their workers", workerSeconds - graded));
    return table;
  }

  private String row(String label, double time) {
    double total = seconds.values().stream().mapToDouble(Double::doubleValue).sum();
    return String.format(Locale.ROOT, "| %s | %.1f | %.0f%% |", label, time, 100 * time / total);
  }

  /** Workers are killed in the end, so each writes its samples as it goes. */
  private String profilerOption() throws IOException {
    String platform =
        SystemUtils.IS_OS_MAC
            ? "macos"
            : SystemUtils.OS_ARCH.equals("aarch64") ? "linux-arm64" : "linux-x64";
    Path library = FileTree.withParents(folder.resolve("libasyncProfiler.so"));
    try (InputStream in =
        GradeAccount.class.getResourceAsStream("/" + platform + "/" + library.getFileName())) {
      Files.copy(Objects.requireNonNull(in), library);
    }
    return "\"-agentpath:%s=start,quiet,event=itimer,collapsed,loop=1s,file=%s/%%p-%%n.txt\"%n"
        .formatted(library, folder);
  }

  private void add(Phase phase, double time) {
    seconds.merge(phase, time, Double::sum);
  }

  private void add(ProcessCost.Meter.Usage process) throws IOException {
    if (process.detectsRaces()) {
      add(Phase.RACES, process.cpuSeconds());
    } else if (process.isSimulating()) {
      addWorker(process);
    } else {
      add(process.isGrader() ? Phase.GRADER : Phase.AUDIT, process.cpuSeconds());
    }
  }

  private void addWorker(ProcessCost.Meter.Usage worker) throws IOException {
    Map<Phase, Integer> samples =
        new EnumMap<>(Map.of(Phase.STARTUP, 1)); // it may have written none
    for (Path file : FileTree.files(folder)) {
      if (file.getFileName().toString().startsWith(worker.pid() + "-")) {
        for (String line : Files.readAllLines(file)) { // such as "outer;inner 3"
          List<String> stack = List.of(StringUtils.substringBeforeLast(line, " ").split(";"));
          samples.merge(
              phaseOf(stack),
              NumberUtils.toInt(StringUtils.substringAfterLast(line, " ")),
              Integer::sum);
        }
      }
    }
    int total = samples.values().stream().mapToInt(Integer::intValue).sum();
    samples.forEach((phase, count) -> add(phase, worker.cpuSeconds() * count / total));
    workerSeconds += worker.cpuSeconds();
  }

  private static Phase phaseOf(List<String> stack) {
    return Stream.concat(
            CALLERS.stream().filter(rule -> stack.stream().anyMatch(rule::matches)),
            stack.reversed().stream()
                .flatMap(frame -> OWNERS.stream().filter(rule -> rule.matches(frame))))
        .findFirst()
        .map(Rule::phase)
        .orElse(Phase.UNKNOWN);
  }
}
