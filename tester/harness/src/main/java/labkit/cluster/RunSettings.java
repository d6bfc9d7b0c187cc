package labkit.cluster;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.cluster.environment.AttackPlan;
import labkit.events.Traces;
import labkit.script.ScriptFile;

/**
 * The settings for one run of a test. They are passed as an argument rather than as system
 * properties, which a solution could change.
 *
 * @param seed the seed for all of the kit's random choices
 * @param topics the solution's log topics to print; {@code all} selects every topic
 * @param traces which records the run keeps
 * @param processes what runs in separate processes
 * @param limit the test's time limit, in virtual time if the run is simulated
 * @param attack targeted fault injection that takes over from the test partway; usually empty
 * @param script the script to run, for tests that run scripts; otherwise empty
 */
public record RunSettings(
    long seed,
    Set<String> topics,
    Traces traces,
    ProcessMode processes,
    Duration limit,
    Optional<AttackPlan> attack,
    Optional<ScriptFile> script) {

  public static final Duration LIMIT = Duration.ofSeconds(120);

  private static final Duration TIME_OF_ATTACK = Duration.ofSeconds(60);
  private static final int SEED_BOUND = 1_000_000_000;

  // The names of JUnit's configuration parameters.
  private static final String SEED = "lab.seed";
  private static final String TOPICS = "lab.trace";
  private static final String PROCESSES = "lab.processes";

  public RunSettings {
    topics = Set.copyOf(topics);
  }

  /** Settings without an attack. */
  public RunSettings(
      long seed, Set<String> topics, Traces traces, ProcessMode processes, Duration limit) {
    this(seed, topics, traces, processes, limit, Optional.empty(), Optional.empty());
  }

  /** Settings with the usual time limit of a test. */
  public RunSettings(long seed, Set<String> topics, Traces traces, ProcessMode processes) {
    this(seed, topics, traces, processes, processes.patience(LIMIT));
  }

  /** The same with everything in this process. */
  public RunSettings(long seed, Set<String> topics, Traces traces) {
    this(seed, topics, traces, ProcessMode.NONE);
  }

  public RunSettings with(Traces others) {
    return new RunSettings(seed, topics, others, processes, limit, attack, script);
  }

  /** The same with the limit of a test class, if that is longer than the usual one. */
  RunSettings withLimitOf(Class<?> testClass) {
    LabTest its = testClass.getAnnotation(LabTest.class);
    Duration more =
        its == null ? Duration.ZERO : Duration.ofSeconds(its.limitSeconds()).minus(LIMIT);
    return more.isPositive()
        ? new RunSettings(seed, topics, traces, processes, limit.plus(more), attack, script)
        : this;
  }

  /** The same with another seed. */
  public RunSettings with(long otherSeed) {
    return new RunSettings(otherSeed, topics, traces, processes, limit, attack, script);
  }

  /** The same for a test that runs this script. */
  public RunSettings with(Optional<ScriptFile> itsScript) {
    return new RunSettings(seed, topics, traces, processes, limit, attack, itsScript);
  }

  /** The same run until an attack begins, which gets some time of its own. */
  public RunSettings with(AttackPlan itsAttack) {
    Duration longer = limit.plus(TIME_OF_ATTACK);
    return new RunSettings(seed, topics, traces, processes, longer, Optional.of(itsAttack), script);
  }

  /** Settings with this seed that print no lines of the solution's log and keep all traces. */
  public static RunSettings withSeed(long seed) {
    return new RunSettings(seed, Set.of(), Traces.KEPT, ProcessMode.NONE);
  }

  public static RunSettings withAnySeed() {
    return withSeed(new Random().nextInt(SEED_BOUND));
  }

  /** Parses a list of topics with commas between them. */
  public static Set<String> topics(String list) {
    return Stream.of(list.split(","))
        .map(String::strip)
        .filter(topic -> !topic.isEmpty())
        .collect(Collectors.toUnmodifiableSet());
  }

  /** These settings as parameters of JUnit, for a test that JUnit runs. */
  public Map<String, String> asParameters() {
    return Map.of(
        SEED, Long.toString(seed), TOPICS, String.join(",", topics), PROCESSES, processes.toText());
  }

  /** Reads such parameters. A test that an editor runs has none. */
  public static RunSettings ofParameters(Function<String, Optional<String>> parameters) {
    RunSettings settings =
        parameters
            .apply(SEED)
            .map(seed -> withSeed(Long.parseLong(seed)))
            .orElseGet(RunSettings::withAnySeed);
    Set<String> topics = topics(parameters.apply(TOPICS).orElse(""));
    ProcessMode processes =
        parameters.apply(PROCESSES).map(ProcessMode::ofText).orElse(ProcessMode.NONE);
    return new RunSettings(settings.seed, topics, Traces.KEPT, processes);
  }
}
