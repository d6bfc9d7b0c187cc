package labkit.runner;

import static labkit.runner.FlagRules.rejectIf;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.execution.SimulatedTestExecutor.Runs;
import labkit.simulator.choices.Fault;
import labkit.simulator.choices.InjectionList;
import labkit.simulator.fields.FieldQuery;
import labkit.verdict.WorkerSetup.Minimization;
import labkit.verdict.WorkerSetup.RaceDetection;
import labkit.verdict.WorkerSetup.SimulationSetup;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The simulation-only {@link Flags}, with their validation and their use in replay commands. */
final class SimulationFlags {

  /** Data races fail a test. */
  @Option(names = "-race", arity = "0..1", fallbackValue = "true")
  boolean race;

  /** Racy reads may return stale values, as the Java memory model allows. */
  @Option(names = "-stale")
  boolean stale;

  /** Each seed is run twice, and the runs must be the same. */
  @Option(names = "-twice")
  boolean twice;

  /** The start of the hash that the run had when it was graded; empty if that is unknown. */
  @Option(names = "-hash", paramLabel = "HASH")
  String gradedHash = "";

  /** Faults that the simulator injects in addition to the tests' own. */
  @Option(names = "-faults", paramLabel = "NAME,...", split = ",")
  List<Fault> faults = List.of();

  /** Restricts the injected faults and delays; see {@link InjectionList} for the syntax. */
  @Option(
      names = "-only",
      paramLabel = "none|KIND,...|CHOICE,...",
      converter = FlagParser.InjectionsConverter.class)
  String allowedInjections = "";

  /**
   * Searches thoroughly for the fewest injected faults and delays that cause a failure. Ignored in
   * a sweep (a range of seeds) and with -twice or -only, unless scripts are run.
   */
  @Option(names = "-why")
  boolean why;

  /** The solution's fields whose changes are listed. */
  @Option(names = "-field", paramLabel = "NAME,...", split = ",")
  List<FieldQuery.Selector> fields = List.of();

  /** The change or RPC at which a debugger stops. */
  @Option(names = "-stop", paramLabel = "N|rpcN")
  FieldQuery.@Nullable Stop stop;

  /** A simulation that makes no progress for this much real time counts as hung. */
  @Option(names = "-patience", hidden = true)
  Duration hangTimeout = Duration.ofSeconds(20);

  void check(boolean isRealTime) {
    rejectIf(isRealTime && twice, "-twice requires simulation: add SIM=1 or SEEDS=1-20");
    rejectIf(isRealTime && race, "-race requires simulation: add SIM=1 or SEEDS=1-20");
    rejectIf(
        isRealTime && !faults.isEmpty(), "-faults requires simulation: add SIM=1 or SEEDS=1-20");
    rejectIf(isRealTime && !gradedHash.isEmpty(), "HASH requires simulation: add SIM=1");
    rejectIf(stale && !race, "-stale requires race detection: add RACE=1");
    rejectIf(isRealTime && why, "-why requires simulation: add SIM=1");
    rejectIf(isRealTime && !allowedInjections.isEmpty(), "-only requires simulation: add SIM=1");
    rejectIf(isRealTime && !fields.isEmpty(), "FIELD requires simulation: add SIM=1");
    rejectIf(isRealTime && stop != null, "STOP requires simulation: add SIM=1");
    rejectIf(
        stop != null && stop.kind() == FieldQuery.Stop.Kind.CHANGE && fields.isEmpty(),
        "STOP needs the FIELD that listed that change; for an RPC, use a form such as STOP=rpc77");
  }

  /** Whether these flags add or remove faults and delays. */
  boolean changesRuns() {
    return stale || !faults.isEmpty() || !allowedInjections.isEmpty();
  }

  /** Whether a run with this hash is known not to be the graded one. -twice has other hashes. */
  boolean differsFromGradedRun(@Nullable String hash) {
    return hash != null && !twice && !hash.startsWith(gradedHash);
  }

  /** The make variables of a replay command. A script's command needs no SIM=1. */
  List<String> replayVariables(boolean includesSim) {
    List<String> variables = new ArrayList<>();
    if (race) {
      variables.add("RACE=1");
    }
    if (includesSim) {
      variables.add("SIM=1");
    }
    if (!faults.isEmpty()) {
      variables.add("FAULTS=" + faults.stream().map(Fault::label).collect(Collectors.joining(",")));
    }
    if (!fields.isEmpty()) {
      variables.add("FIELD=" + fieldQuery().names());
    }
    return variables;
  }

  List<String> replayFlags() {
    return Stream.of(twice ? "-twice" : "", stale ? "-stale" : "")
        .filter(it -> !it.isEmpty())
        .toList();
  }

  SimulationSetup setup(Flags flags) {
    return new SimulationSetup(
        Set.copyOf(faults),
        raceDetection(),
        twice ? Runs.TWICE : Runs.ONCE,
        hangTimeout.toMillis(),
        allowedInjections,
        minimization(flags),
        flags.isSweep() || (fields.isEmpty() && stop == null) ? null : fieldQuery());
  }

  private FieldQuery fieldQuery() {
    return new FieldQuery(fields, stop);
  }

  Minimization minimization(Flags flags) {
    if (why && !flags.scripts.isEmpty()) {
      return Minimization.THOROUGH;
    }
    if (flags.isSweep() || twice || !allowedInjections.isEmpty()) {
      return Minimization.NONE;
    }
    return why ? Minimization.THOROUGH : Minimization.IF_CHEAP;
  }

  RaceDetection raceDetection() {
    if (!race) {
      return RaceDetection.OFF;
    }
    return stale ? RaceDetection.WITH_STALE_READS : RaceDetection.ON;
  }
}
