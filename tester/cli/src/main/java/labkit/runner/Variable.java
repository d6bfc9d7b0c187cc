package labkit.runner;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Settings given as {@code NAME=value} on the command line or in the environment, each with its
 * equivalent flag, if any. docs/students/command-line.md describes them.
 */
public enum Variable {
  SOLUTION(null, Trait.PATHS, Trait.IN_REPLAY_COMMAND),
  RAFT(null, Trait.PATHS, Trait.IN_REPLAY_COMMAND),
  /** Must be {@code none} to run code that the grader keeps in a sandbox. */
  ISOLATION(null, Trait.IN_REPLAY_COMMAND, Trait.COMMAND_LINE_ONLY),
  LIBS(null, Trait.PATHS, Trait.IN_REPLAY_COMMAND, Trait.SILENT_IF_INVALID),
  SCRIPT("-script", Trait.PATHS, Trait.IN_REPLAY_COMMAND, Trait.COMMAND_LINE_ONLY),
  /** A folder of input files to run the solution on, instead of the tests. */
  FOLDER(null, Trait.IN_REPLAY_COMMAND, Trait.COMMAND_LINE_ONLY),
  /** Options for the JVMs that run tests. */
  JAVA_OPTS(null, Trait.IN_REPLAY_COMMAND, Trait.COMMAND_LINE_ONLY),
  /** Flags for the test runner. */
  RUN(null),
  SIM("-sim"),
  SEED("-seed"),
  SEEDS("-seeds"),
  /** The start of a graded run's hash, to compare its replay with. */
  HASH("-hash", Trait.COMMAND_LINE_ONLY),
  /** The seeds that {@code make test} runs every lab with; that target ignores SEEDS. */
  SOME_SEEDS(null),
  J("-j", Trait.SILENT_IF_INVALID),
  RACE("-race"),
  COVER("-cover"),
  FAULTS("-faults"),
  /** Restricts the faults and delays that the simulator injects. */
  ONLY("-only"),
  PROCESS("-process", Trait.SILENT_IF_INVALID),
  TRACE("-trace"),
  FIELD("-field", Trait.COMMAND_LINE_ONLY),
  STOP("-stop", Trait.COMMAND_LINE_ONLY),
  VIS_ENABLE("-vis"),
  VIS_FILE("-vis-file", Trait.PATHS),
  DEBUG(null, Trait.COMMAND_LINE_ONLY),
  DEBUG_SERVER("-debug-server"),
  WATCH(null, Trait.COMMAND_LINE_ONLY),
  HISTORY(null, Trait.PATHS),
  // The settings of make serve.
  SERVERS(null, Trait.IN_REPLAY_COMMAND, Trait.COMMAND_LINE_ONLY),
  PORT(null, Trait.IN_REPLAY_COMMAND, Trait.COMMAND_LINE_ONLY),
  DATA(null, Trait.IN_REPLAY_COMMAND, Trait.COMMAND_LINE_ONLY),
  REPLICA(null, Trait.COMMAND_LINE_ONLY),
  /** If set to an empty value, no JVM startup caches are recorded. */
  AOT(null),
  JAVA_HOME(null),
  /** Set by the launcher scripts to the libraries that Maven resolved for the solution. */
  LIBS_OF_POM(null);

  public enum Trait {
    /** Holds one or more paths, which may be relative to the user's folder. */
    PATHS,
    /** Selects what is tested, so a failure's replay command repeats it, in this enum's order. */
    IN_REPLAY_COMMAND,
    /** Other programs use the same name, so an invalid environment value causes no warning. */
    SILENT_IF_INVALID,
    /** Ignored in the environment, because other programs set it to values that look valid. */
    COMMAND_LINE_ONLY
  }

  private static final Set<String> OFF = Set.of("0", "false", "no", "off");
  private static final Set<String> ON = Set.of("1", "true", "yes", "on");

  final @Nullable String flag;
  private final List<Trait> traits;

  Variable(@Nullable String flag, Trait... traits) {
    this.flag = flag;
    this.traits = List.of(traits);
  }

  public static Optional<Variable> named(String name) {
    return Stream.of(values()).filter(it -> it.name().equals(name)).findFirst();
  }

  /** The variable that supplies this flag's default. */
  public static Optional<Variable> forFlag(String flag) {
    return Stream.of(values()).filter(it -> flag.equals(it.flag)).findFirst();
  }

  public boolean has(Trait trait) {
    return traits.contains(trait);
  }

  public static boolean isOff(String value) {
    return OFF.contains(value.toLowerCase(Locale.ROOT));
  }

  public static boolean isOn(String value) {
    return ON.contains(value.toLowerCase(Locale.ROOT));
  }
}
