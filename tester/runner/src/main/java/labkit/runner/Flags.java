package labkit.runner;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.cluster.ProcessMode;
import labkit.cluster.ProcessMode.Which;
import labkit.cluster.RunSettings;
import labkit.events.Traces;
import labkit.runner.execution.FailureArtifacts;
import labkit.runner.execution.FailureArtifacts.Drawn;
import labkit.runner.execution.SimulatedTestExecutor.Runs;
import labkit.runner.workers.ChoiceList;
import labkit.runner.workers.WorkerCommand;
import labkit.runner.workers.WorkerSetup;
import labkit.runner.workers.WorkerSetup.Monitors;
import labkit.runner.workers.WorkerSetup.Races;
import labkit.runner.workers.WorkerSetup.Search;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.simulator.Fault;
import labkit.timeline.EventFormatter.Messages;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.text.StringTokenizer;
import org.apache.commons.text.matcher.StringMatcherFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The flags of {@code go test} that the labs need, and those of simulated runs; with one dash or
 * two. Some can be set by variables of make; a flag overrides its variable.
 */
public final class Flags {

  private static final Set<String> OFF = Set.of("0", "false", "no", "off");
  private static final Set<String> ON = Set.of("1", "true", "yes", "on");

  /** The variable with more flags, separated by blanks. */
  private static final String MORE_FLAGS = "RUN";

  /** The topic that asks for messages in full. */
  private static final String WHOLE_MESSAGES = "messages";

  // Small, so that it is easy to type again.
  private static final int LARGEST_DRAWN_SEED = 999_999;

  private static final int TESTS_PER_CORE = 4;

  @Option(names = "-run", paramLabel = "REGEX")
  TestSelection run = new TestSelection("");

  @Option(names = "-skip", paramLabel = "REGEX")
  TestSelection skip = new TestSelection("(?!)");

  /** Lists the matching tests instead of running them. */
  @Option(names = "-list", paramLabel = "REGEX")
  @Nullable TestSelection list;

  @Option(names = "-count", paramLabel = "N")
  int count = 1;

  @Option(names = "-failfast")
  boolean failfast;

  @Option(names = "-v", arity = "0..1", fallbackValue = "true")
  boolean verbose = true;

  @Option(names = "-json")
  boolean json;

  /** For the whole run; zero means none. Each test has its own limit. */
  @Option(names = "-timeout", paramLabel = "DURATION")
  Duration timeout = Duration.ZERO;

  /** The seed of the first repetition; each further one has the next seed. */
  @Option(names = "-seed", paramLabel = "N", descriptionKey = "SEED")
  long seed = ThreadLocalRandom.current().nextInt(1, LARGEST_DRAWN_SEED + 1);

  @Option(names = "-xml", paramLabel = "FILE")
  @Nullable Path xml;

  /** Simulate: in virtual time, with all random choices drawn from the seed. */
  @Option(names = "-sim", arity = "0..1", fallbackValue = "true", descriptionKey = "SIM")
  boolean sim;

  /** Each test is simulated with each of these; null: with {@link #seed} only. */
  @Option(names = "-seeds", paramLabel = "A-B", descriptionKey = "SEEDS")
  @Nullable SeedRange seeds;

  /** How many seeds or real-time tests run at once; null: a seed per core, or a single test. */
  @Option(names = "-j", paramLabel = "N", descriptionKey = "J")
  @Nullable Integer jobs;

  /** Go's name for {@link #jobs}. */
  @Option(names = "-parallel", paramLabel = "N")
  @Nullable Integer parallel;

  /** Data races fail a test. */
  @Option(names = "-race", arity = "0..1", fallbackValue = "true", descriptionKey = "RACE")
  boolean race;

  /** Reads that race may find old values, as Java allows. */
  @Option(names = "-stale")
  boolean stale;

  /** Each seed is run twice, and the runs must be the same. */
  @Option(names = "-twice")
  boolean twice;

  /** Faults that the simulator adds to those of the tests. */
  @Option(names = "-faults", paramLabel = "NAME,...", split = ",", descriptionKey = "FAULTS")
  List<Fault> faults = List.of();

  /** Which choices of a simulation may be adverse, as {@link ChoiceList} reads it. */
  @Option(
      names = "-only",
      paramLabel = "none|KIND,...|CHOICE,...",
      descriptionKey = "ONLY",
      converter = FlagRules.Choices.class)
  String only = "";

  @Option(names = "-script", paramLabel = "FILE", descriptionKey = "SCRIPT")
  @Nullable Path scriptFile;

  /** Those in {@link #scriptFile}; each is a test. None: the tests have plans of their own. */
  List<ScriptFile> scripts = List.of();

  /** Search longer for the few choices that a failure needs. */
  @Option(names = "-why")
  boolean why;

  /** What the monitors are for; null: the default of the test class. */
  @Option(names = "-monitors", paramLabel = "attack|strict|explain")
  @Nullable Monitors monitors;

  /** The topics of the solution's own log that are printed, with commas between them. */
  @Option(names = "-trace", paramLabel = "TOPIC,...", descriptionKey = "TRACE")
  String trace = "";

  /** The tests that are visualized. */
  @Option(names = "-vis", paramLabel = "always|never", descriptionKey = "VIS_ENABLE")
  Drawn drawn = Drawn.FAILED;

  /** The file of the visualization, instead of one for each test. */
  @Option(names = "-vis-file", paramLabel = "FILE", descriptionKey = "VIS_FILE")
  @Nullable Path visFile;

  /** What runs in processes of its own. */
  @Option(names = "-process", paramLabel = "1|all", descriptionKey = "PROCESS")
  Which processes = Which.NONE;

  @Option(names = "-debug-port", hidden = true)
  int debugPort;

  /** The number of the server that is debugged. */
  @Option(names = "-debug-server", descriptionKey = "DEBUG_SERVER", hidden = true)
  int debugServer;

  /** After so long in real time without a step a simulated run counts as hanging. */
  @Option(names = "-patience", hidden = true)
  Duration patience = Duration.ofSeconds(20);

  /** Whether the error output is a terminal, where one line shows the progress of a sweep. */
  @Option(names = "-terminal", hidden = true)
  boolean terminal;

  /** The lab, and before it what else chooses the tested code, for the replay command. */
  @Option(names = "-target", hidden = true)
  @Nullable String target;

  /** What the user typed before the target. */
  @Option(names = "-program", hidden = true)
  String program = "make";

  /** The class path of the JVM that runs the tests. */
  @Option(names = "-class-path", hidden = true)
  String classPath = System.getProperty("java.class.path");

  /** The tests cannot be simulated. */
  @Option(names = "-real-time-only", hidden = true)
  boolean realTimeOnly;

  /** Flags for the JVM that runs the tests, of a debugger for instance. */
  @Option(names = "-worker", hidden = true)
  List<String> workerOptions = List.of();

  @Parameters(paramLabel = "CLASS")
  String testClass = "";

  /** The variables from which flags that were not typed have their values. */
  final Map<String, String> variables;

  private Flags(Map<String, String> variables) {
    this.variables = Map.copyOf(variables);
  }

  /** All flags by their names, with one dash. */
  private static final class Known {

    static final Map<String, OptionSpec> ALL =
        reader(new Flags(Map.of())).getCommandSpec().optionsMap();

    /** Those that a variable can set, by its name. */
    static final Map<String, OptionSpec> BY_VARIABLE =
        ALL.values().stream()
            .filter(option -> !option.descriptionKey().isEmpty())
            .collect(Collectors.toMap(OptionSpec::descriptionKey, option -> option));
  }

  private static CommandLine reader(Flags flags) {
    return FlagRules.registerWith(new CommandLine(flags))
        .setPosixClusteredShortOptionsAllowed(false)
        .setOverwrittenOptionsAllowed(true);
  }

  /** Whether the next word is the value of this flag. */
  public static boolean needsValue(String flag) {
    OptionSpec option = Known.ALL.get(flag.replaceFirst("^--", "-"));
    return !flag.contains("=") && (option == null || option.arity().min() > 0);
  }

  /** The names of all variables that are read. */
  public static Set<String> variables() {
    Set<String> names = new HashSet<>(Known.BY_VARIABLE.keySet());
    names.add(MORE_FLAGS);
    return names;
  }

  /** Whether a variable can have this value. Other programs use some of the names, too. */
  public static boolean canBe(String variable, String value) {
    OptionSpec option = Known.BY_VARIABLE.get(variable);
    if (option == null) {
      return !variable.equals(MORE_FLAGS) || value.startsWith("-");
    }
    if (isSwitch(option)) {
      return ON.contains(value) || OFF.contains(value);
    }
    try {
      reader(new Flags(Map.of())).parseArgs(option.longestName(), value, "a.Test");
      return true;
    } catch (CommandLine.ParameterException _) {
      return false;
    }
  }

  private static boolean isSwitch(ArgSpec option) {
    return option.type() == boolean.class;
  }

  /** Reads a command line without variables. */
  static Flags parse(String... arguments) {
    return parse(Map.of(), List.of(arguments));
  }

  /** Reads the command line; throws a {@link UsageException} if it is wrong. */
  public static Flags parse(Map<String, String> variables, List<String> arguments) {
    Flags flags = new Flags(variables);
    CommandLine commandLine =
        reader(flags).setDefaultValueProvider(argument -> fromVariable(argument, variables));
    try {
      commandLine.parseArgs(
          Stream.concat(arguments.stream(), Stream.of(moreFlags(variables)))
              .map(argument -> withOneDash(argument, commandLine.getCommandSpec().optionsMap()))
              .toArray(String[]::new));
    } catch (CommandLine.UnmatchedArgumentException e) {
      throw new UsageException(
          "unknown flag %s; valid flags are %s (see docs/command-line.md)"
              .formatted(e.getUnmatched().getFirst(), String.join(" ", shown())));
    } catch (CommandLine.ParameterException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
    boolean isSeedGiven =
        commandLine.getParseResult().hasMatchedOption("-seed") || value(variables, "SEED") != null;
    if (flags.seeds == null) {
      flags.takeNamedSeed(isSeedGiven);
    }
    if (flags.scriptFile != null) {
      flags.readScripts(flags.scriptFile, isSeedGiven);
    }
    flags.sim |= flags.isSweep();
    flags.jobs = flags.parallel == null ? flags.jobs : flags.parallel;
    new FlagRules(flags).check();
    if (flags.isSweep()) {
      new FlagRules(flags).checkSweep(isSeedGiven);
    }
    flags.verbose |= flags.json;
    return flags;
  }

  /** Without a seed, a script has the calmest run, which is the easiest to understand. */
  private void readScripts(Path file, boolean isSeedGiven) {
    try {
      scripts = ScriptFile.find(file, packageName());
    } catch (ScriptException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
    sim = true;
    if (!isSeedGiven && seeds == null && run.seeds().isEmpty()) {
      seed = 1;
      only = only.isEmpty() ? ChoiceList.NONE : only;
    }
  }

  /** Simulates the seed that -run names, as in {@code TestRejoin3B/seed=2}. */
  private void takeNamedSeed(boolean isSeedGiven) {
    SortedSet<Long> named = run.seeds();
    if (named.isEmpty()) {
      return;
    }
    long first = named.first();
    FlagRules.refuseIf(
        named.size() > 1,
        "-run selects more than one seed: add -seeds=" + first + "-" + named.last());
    FlagRules.refuseIf(
        isSeedGiven && seed != first, "-run selects seed " + first + ", but -seed is " + seed);
    seed = first;
    sim = true;
  }

  private static String withOneDash(String argument, Map<String, OptionSpec> options) {
    String name = StringUtils.substringBefore(argument, "=").replaceFirst("^--", "-");
    return options.containsKey(name) ? argument.replaceFirst("^--", "-") : argument;
  }

  // With quotes around words that contain blanks.
  private static String[] moreFlags(Map<String, String> variables) {
    return new StringTokenizer(
            variables.getOrDefault(MORE_FLAGS, ""), StringMatcherFactory.INSTANCE.spaceMatcher())
        .setQuoteMatcher(StringMatcherFactory.INSTANCE.quoteMatcher())
        .getTokenArray();
  }

  private static List<String> shown() {
    return Known.ALL.values().stream()
        .filter(option -> !option.hidden())
        .map(OptionSpec::longestName)
        .toList();
  }

  private static @Nullable String fromVariable(ArgSpec argument, Map<String, String> variables) {
    String variable = argument.descriptionKey();
    String value = variable.isEmpty() ? null : value(variables, variable);
    if (value == null || !isSwitch(argument)) {
      return value;
    }
    return OFF.contains(value.toLowerCase(Locale.ROOT)) ? "false" : "true";
  }

  String packageName() {
    return testClass.substring(0, Math.max(0, testClass.lastIndexOf('.')));
  }

  boolean isSweep() {
    return seeds != null;
  }

  List<String> workerCommand() {
    if (isSweep()) {
      return WorkerCommand.ofSweep(races(), classPath);
    }
    return isParallel()
        ? WorkerCommand.parallel(setup(), classPath)
        : WorkerCommand.single(setup(), classPath, workerOptions);
  }

  WorkerSetup setup() {
    Monitors its = monitors == null ? Monitors.of(testClass) : monitors;
    return new WorkerSetup(
        testClass,
        its,
        isSweep() ? its.tracesOfMany() : Traces.KEPT,
        RunSettings.topics(trace),
        new FailureArtifacts(
            isSweep() ? Drawn.NONE : drawn,
            visFile == null ? null : visFile.toString(),
            RunSettings.topics(trace).contains(WHOLE_MESSAGES) ? Messages.WHOLE : Messages.SHORT),
        new ProcessMode(processes, debugPort, debugServer),
        sim
            ? new WorkerSetup.SimulationSetup(
                Set.copyOf(faults),
                races(),
                twice ? Runs.TWICE : Runs.ONCE,
                patience.toMillis(),
                only,
                search())
            : null,
        scripts);
  }

  private Search search() {
    if (why && !scripts.isEmpty()) {
      return Search.ASKED;
    }
    if (isSweep() || twice || !only.isEmpty()) {
      return Search.NONE;
    }
    return why ? Search.ASKED : Search.IF_CHEAP;
  }

  Races races() {
    if (!race) {
      return Races.IGNORED;
    }
    return stale ? Races.SHOWN : Races.LOOKED_FOR;
  }

  /** Whether real-time tests run concurrently. */
  boolean isParallel() {
    return wantsParallel() && whyNotParallel().isEmpty();
  }

  private boolean wantsParallel() {
    return !sim && !realTimeOnly && jobs != null && jobs > 1;
  }

  /** The note for a command that has J, but also something that only one test at a time can use. */
  Optional<String> whyNotParallel() {
    boolean isDebugged = debugPort != 0 || !workerOptions.isEmpty();
    return wantsParallel() && (isDebugged || visFile != null)
        ? Optional.of(
            "note: running one test at a time, because of " + (isDebugged ? "DEBUG" : "VIS_FILE"))
        : Optional.empty();
  }

  /** How many real-time tests the cores sustain at once, if the tests mostly sleep. */
  int capacity() {
    int cores = Runtime.getRuntime().availableProcessors();
    return processes == Which.NONE ? TESTS_PER_CORE * cores : cores;
  }

  /** The most workers that may run at once. */
  int workers() {
    int wanted = jobs == null ? Runtime.getRuntime().availableProcessors() : jobs;
    if (isParallel()) {
      return Math.min(Math.min(wanted, capacity()), WorkerCommand.maxParallelTests(processes));
    }
    return isSweep() ? Math.min(wanted, WorkerCommand.maxSweepWorkers()) : 1;
  }

  private static @Nullable String value(Map<String, String> variables, String name) {
    return StringUtils.trimToNull(variables.get(name));
  }
}
