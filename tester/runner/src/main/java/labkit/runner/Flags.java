package labkit.runner;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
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
import labkit.runner.workers.ChoiceList;
import labkit.runner.workers.WorkerCommand;
import labkit.runner.workers.WorkerSetup;
import labkit.runner.workers.WorkerSetup.Monitors;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import labkit.timeline.EventFormatter.Messages;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.text.StringTokenizer;
import org.apache.commons.text.matcher.StringMatcherFactory;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The flags of {@code go test} that the labs need, and those of simulated runs; with one dash or
 * two. Some can be set by a {@link Variable}; a flag overrides its variable. Nothing changes them
 * after {@link #parse}.
 */
public final class Flags {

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
  @Option(names = "-seed", paramLabel = "N")
  long seed = ThreadLocalRandom.current().nextInt(1, LARGEST_DRAWN_SEED + 1);

  @Option(names = "-xml", paramLabel = "FILE")
  @Nullable Path xml;

  /** Simulate: in virtual time, with all random choices drawn from the seed. */
  @Option(names = "-sim", arity = "0..1", fallbackValue = "true")
  boolean sim;

  /** Each test is simulated with each of these; null: with {@link #seed} only. */
  @Option(names = "-seeds", paramLabel = "A-B")
  @Nullable SeedRange seeds;

  /** How many seeds or real-time tests run at once; null: a seed per core, or a single test. */
  @Option(names = "-j", paramLabel = "N")
  @Nullable Integer jobs;

  /** Go's name for {@link #jobs}. */
  @Option(names = "-parallel", paramLabel = "N")
  @Nullable Integer parallel;

  @Mixin final SimulationFlags simulation = new SimulationFlags();

  @Option(names = "-script", paramLabel = "FILE")
  @Nullable Path scriptFile;

  /** Those in {@link #scriptFile}; each is a test. None: the tests have plans of their own. */
  List<ScriptFile> scripts = List.of();

  /** What the monitors are for; null: the default of the test class. */
  @Option(names = "-monitors", paramLabel = "attack|strict|explain")
  @Nullable Monitors monitors;

  /** The topics of the solution's own log that are printed, with commas between them. */
  @Option(names = "-trace", paramLabel = "TOPIC,...")
  String trace = "";

  /** The tests that are visualized. */
  @Option(names = "-vis", paramLabel = "always|never")
  Drawn drawn = Drawn.FAILED;

  /** The file of the visualization, instead of one for each test. */
  @Option(names = "-vis-file", paramLabel = "FILE")
  @Nullable Path visFile;

  /** What runs in processes of its own. */
  @Option(names = "-process", paramLabel = "1|all")
  Which processes = Which.NONE;

  /** The number of the server that is debugged. */
  @Option(names = "-debug-server", hidden = true)
  int debugServer;

  /** The lab, and before it what else chooses the tested code, for the replay command. */
  @Option(names = "-target", hidden = true)
  @Nullable String target;

  @Parameters(paramLabel = "CLASS")
  String testClass = "";

  /** The variables from which flags that were not typed have their values. */
  final Map<String, String> variables;

  final Launch launch;
  final String classPath;

  private Flags(Map<String, String> variables, Launch launch) {
    this.variables = Map.copyOf(variables);
    this.launch = launch;
    this.classPath = launch.classPath();
  }

  /** All flags by their names, with one dash. */
  private static final class Known {

    static final Map<String, OptionSpec> ALL =
        reader(new Flags(Map.of(), Launch.DIRECT)).getCommandSpec().optionsMap();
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

  /** The names of the variables that set flags. */
  public static Set<String> variables() {
    return Stream.of(Variable.values())
        .filter(variable -> variable.flag != null || variable == Variable.RUN)
        .map(Variable::name)
        .collect(Collectors.toSet());
  }

  /** Whether a variable can have this value. Other programs use some of the names, too. */
  public static boolean canBe(Variable variable, String value) {
    OptionSpec option = variable.flag == null ? null : Known.ALL.get(variable.flag);
    if (option == null) {
      return variable != Variable.RUN || value.startsWith("-");
    }
    if (isSwitch(option)) {
      return Variable.isOn(value) || Variable.isOff(value);
    }
    try {
      reader(new Flags(Map.of(), Launch.DIRECT)).parseArgs(option.longestName(), value, "a.Test");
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

  /** Reads the command line of a runner that was started directly. */
  public static Flags parse(Map<String, String> variables, List<String> arguments) {
    return parse(variables, arguments, Launch.DIRECT);
  }

  /** Reads the command line; throws a {@link UsageException} if it is wrong. */
  public static Flags parse(Map<String, String> variables, List<String> arguments, Launch launch) {
    Flags flags = new Flags(variables, launch);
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
        commandLine.getParseResult().hasMatchedOption("-seed")
            || value(variables, Variable.SEED) != null;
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
      simulation.only = simulation.only.isEmpty() ? ChoiceList.NONE : simulation.only;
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
            variables.getOrDefault(Variable.RUN.name(), ""),
            StringMatcherFactory.INSTANCE.spaceMatcher())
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
    String value =
        argument instanceof OptionSpec option
            ? Variable.forFlag(option.longestName()).map(it -> value(variables, it)).orElse(null)
            : null;
    if (value == null || !isSwitch(argument)) {
      return value;
    }
    return Variable.isOff(value) ? "false" : "true";
  }

  String packageName() {
    return testClass.substring(0, Math.max(0, testClass.lastIndexOf('.')));
  }

  boolean isSweep() {
    return seeds != null;
  }

  List<String> workerCommand() {
    if (isSweep()) {
      return WorkerCommand.ofSweep(simulation.races(), classPath);
    }
    return isParallel()
        ? WorkerCommand.parallel(setup(), classPath)
        : WorkerCommand.single(setup(), classPath, launch.workerOptions());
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
        new ProcessMode(processes, launch.debugPort(), debugServer),
        sim ? simulation.setup(this) : null,
        scripts);
  }

  /** Whether real-time tests run concurrently. */
  boolean isParallel() {
    return wantsParallel() && whyNotParallel().isEmpty();
  }

  private boolean wantsParallel() {
    return !sim && !launch.isRealTimeOnly() && jobs != null && jobs > 1;
  }

  /** The note for a command that has J, but also something that only one test at a time can use. */
  Optional<String> whyNotParallel() {
    boolean isDebugged = launch.debugPort() != 0 || !launch.workerOptions().isEmpty();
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

  private static @Nullable String value(Map<String, String> variables, Variable variable) {
    return StringUtils.trimToNull(variables.get(variable.name()));
  }
}
