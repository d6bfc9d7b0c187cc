package labkit.runner;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ThreadLocalRandom;
import labkit.Debugger;
import labkit.UsageException;
import labkit.cluster.ProcessMode;
import labkit.cluster.ProcessMode.Which;
import labkit.cluster.RunSettings;
import labkit.events.MessageDetail;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.simulator.choices.InjectionList;
import labkit.verdict.WantedFiles;
import labkit.verdict.WantedFiles.TimelinePolicy;
import labkit.verdict.WorkerSetup;
import labkit.verdict.WorkerSetup.MonitorMode;
import labkit.verdict.WorkerSetup.Tracing;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The configuration of a test run: the {@code go test} flags that the labs need, plus the kit's
 * own. Flags take one dash or two, and override the corresponding {@link Variable}. Flags in the
 * RUN variable come last, so they override the command line.
 *
 * <p>Immutable once {@link #parse} returns. The fields can't be final because Picocli sets them, so
 * {@code FlagsTest} checks that no other class modifies them.
 */
public final class Flags {

  /** The trace topic that turns off the abbreviation of RPC messages. */
  private static final String FULL_MESSAGES_TOPIC = "messages";

  // Small, so that a seed is easy to retype.
  private static final int MAX_RANDOM_SEED = 999_999;

  @Option(names = "-run", paramLabel = "REGEX")
  TestSelection runFilter = new TestSelection("");

  @Option(names = "-skip", paramLabel = "REGEX")
  TestSelection skipFilter = new TestSelection("(?!)"); // matches nothing

  /** Lists the matching tests instead of running them. */
  @Option(names = "-list", paramLabel = "REGEX")
  @Nullable TestSelection listFilter;

  @Option(names = "-count", paramLabel = "N")
  int count = 1;

  @Option(names = "-failfast")
  boolean failfast;

  @Option(names = "-v", arity = "0..1", fallbackValue = "true")
  boolean verbose = true;

  @Option(names = "-json")
  boolean json;

  /** The time limit for the whole command; zero means none. Each test also has its own limit. */
  @Option(names = "-timeout", paramLabel = "DURATION")
  Duration timeout = Duration.ZERO;

  /** The seed of the first {@code -count} repetition; each later repetition adds one. */
  @Option(names = "-seed", paramLabel = "N")
  long seed = ThreadLocalRandom.current().nextInt(1, MAX_RANDOM_SEED + 1);

  @Option(names = "-xml", paramLabel = "FILE")
  @Nullable Path xml;

  /** Whether to simulate: in virtual time, with all random choices derived from the seed. */
  @Option(names = "-sim", arity = "0..1", fallbackValue = "true")
  boolean sim;

  /** The seeds of a sweep, which simulates each test once per seed; null if this is not a sweep. */
  @Option(names = "-seeds", paramLabel = "A-B")
  @Nullable SeedRange seeds;

  /**
   * How many seeds or real-time tests run at once. If null, a sweep runs one seed per core, and
   * real-time tests run one at a time.
   */
  @Option(names = "-j", paramLabel = "N")
  @Nullable Integer jobs;

  /** Go's name for {@link #jobs}. */
  @Option(names = "-parallel", paramLabel = "N")
  @Nullable Integer parallel;

  /** Whether to report which of the solution's code no run reaches. It turns on simulation. */
  @Option(names = "-cover", arity = "0..1", fallbackValue = "true")
  boolean cover;

  @Mixin final SimulationFlags simulation = new SimulationFlags();

  /** Whether to run the explorations of a script test class, instead of its other tests. */
  @Option(names = "-explore", hidden = true)
  boolean explore;

  @Option(names = "-script", paramLabel = "FILE")
  @Nullable Path scriptFile;

  /** The scripted fault scenarios in {@link #scriptFile}, if any; they replace the tests. */
  List<ScriptFile> scripts = List.of();

  /**
   * What an invariant violation does: trigger a rerun with a fault at that moment (attack), fail
   * the test (strict) or only explain a failure (explain). Null selects the test class's default.
   */
  @Option(names = "-monitors", paramLabel = "attack|strict|explain")
  @Nullable MonitorMode monitors;

  /** The comma-separated topics of the solution's trace messages to print. */
  @Option(names = "-trace", paramLabel = "TOPIC,...")
  String trace = "";

  /** Which runs get a timeline, the HTML visualization of their events. */
  @Option(names = "-vis", paramLabel = "always|never")
  TimelinePolicy timelines = TimelinePolicy.FAILED;

  /** One file for the timeline, instead of one per test. */
  @Option(names = "-vis-file", paramLabel = "FILE")
  @Nullable Path visFile;

  /** What runs in separate processes: each server (1), or each server and each clerk (all). */
  @Option(names = "-process", paramLabel = "1|all")
  Which processes = Which.NONE;

  /** The index of the server that waits for a debugger. */
  @Option(names = "-debug-server", hidden = true)
  int debugServer;

  /** The make target with which a failure is rerun. */
  @Option(names = "-target", hidden = true)
  @Nullable String replayTarget;

  /** The variables that select the code under test, each followed by a space. */
  @Option(names = "-target-variables", hidden = true)
  String targetVariables = "";

  @Parameters(paramLabel = "CLASS")
  String testClass = "";

  /** The {@link Variable} values, such as {@code SEED=5}, that supplied the defaults. */
  final Map<String, String> variables;

  final Launch launch;

  Flags(Map<String, String> variables, Launch launch) {
    this.variables = Map.copyOf(variables);
    this.launch = launch;
  }

  static Flags parse(String... arguments) {
    return parse(Map.of(), List.of(arguments), Launch.DIRECT);
  }

  /** Parses a command line; throws a {@link UsageException} if it is invalid. */
  public static Flags parse(Map<String, String> variables, List<String> arguments, Launch launch) {
    Flags flags = new Flags(variables, launch);
    boolean isSeedGiven =
        FlagParser.parseInto(flags, arguments).hasMatchedOption("-seed")
            || FlagParser.value(variables, Variable.SEED) != null;
    if (flags.explore) {
      FlagRules.rejectIf(
          isSeedGiven
              || flags.seeds != null
              || flags.scriptFile != null
              || flags.count > 1
              || flags.monitors != null
              || flags.simulation.changesRuns(),
          "explore chooses its own scripts, seeds and faults, so leave out any setting for those");
      flags.seeds = new SeedRange(1, 1); // each test runs once, on a sweep's workers
    }
    if (flags.seeds == null) {
      flags.useSeedFromRunPattern(isSeedGiven);
    }
    if (flags.scriptFile != null) {
      flags.readScripts(flags.scriptFile, isSeedGiven);
    }
    flags.sim |= flags.isSweep() || flags.cover;
    flags.jobs = flags.parallel == null ? flags.jobs : flags.parallel;
    new FlagRules(flags).check(isSeedGiven);
    flags.verbose |= flags.json;
    if (!flags.simulation.fields.isEmpty()
        && !flags.isSweep()
        && flags.timelines == TimelinePolicy.FAILED) {
      flags.timelines = TimelinePolicy.ALL; // the full history is in the log, even after a pass
    }
    flags.simulation.faults = List.copyOf(flags.simulation.faults);
    return flags;
  }

  /** Also turns on simulation. Without a seed, random faults default to off, for a simple run. */
  private void readScripts(Path file, boolean isSeedGiven) {
    try {
      scripts = List.copyOf(ScriptFile.find(launch.project(), file, packageName()));
    } catch (ScriptException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
    sim = true;
    if (!isSeedGiven && seeds == null && runFilter.seeds().isEmpty()) {
      seed = 1;
      if (simulation.allowedInjections.isEmpty()) { // empty would allow all faults and delays
        simulation.allowedInjections = InjectionList.NONE;
      }
    }
  }

  /** Simulates the seed that -run names, as in {@code TestRejoin3B/seed=2}. */
  private void useSeedFromRunPattern(boolean isSeedGiven) {
    SortedSet<Long> named = runFilter.seeds();
    if (named.isEmpty()) {
      return;
    }
    long first = named.first();
    FlagRules.rejectIf(
        named.size() > 1,
        "-run selects more than one seed: add -seeds=" + first + "-" + named.last());
    FlagRules.rejectIf(
        isSeedGiven && seed != first, "-run selects seed " + first + ", but -seed is " + seed);
    seed = first;
    sim = true;
  }

  String packageName() {
    return testClass.substring(0, Math.max(0, testClass.lastIndexOf('.')));
  }

  public boolean isSimulated() {
    return sim;
  }

  public boolean isCovered() {
    return cover;
  }

  public boolean isJson() {
    return json;
  }

  boolean isSweep() {
    return seeds != null;
  }

  WorkerPlan workers() {
    return new WorkerPlan(this, launch.machine());
  }

  WorkerSetup workerSetup() {
    Set<String> topics = RunSettings.parseTopics(trace);
    return new WorkerSetup(
        testClass,
        monitors,
        isSweep() ? Tracing.FOR_VERDICTS : Tracing.FOR_FAILURES,
        topics,
        new WantedFiles(
            isSweep() ? TimelinePolicy.NONE : timelines,
            visFile == null ? null : visFile.toString(),
            topics.contains(FULL_MESSAGES_TOPIC) ? MessageDetail.WHOLE : MessageDetail.SHORT),
        new ProcessMode(processes, launch.debugPort(), debugServer),
        sim ? simulation.setup(this) : null,
        scripts);
  }

  /** A note for each setting that is valid, but has no effect in combination with the others. */
  public List<String> ignoredSettings() {
    return new FlagRules(this).ignoredSettings();
  }

  /** What the user must do for {@code STOP=} to work. */
  public Optional<String> debuggerInstructions() {
    return simulation.stop == null || isSweep()
        ? Optional.empty()
        : Optional.of(
            "note: set a method breakpoint on %s.stop and attach; when it is hit, step out to your code"
                .formatted(Debugger.class.getName()));
  }
}
