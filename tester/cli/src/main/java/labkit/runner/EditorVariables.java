package labkit.runner;

import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import labkit.UsageException;
import org.apache.commons.lang3.StringUtils;

/**
 * The make variables that are set in the JVM of an editor or Maven. Each is either honored or
 * refused, because a test that ignored one could pass without checking what the user asked for.
 *
 * @param properties the JVM's system properties, which include Maven's {@code -D} options
 */
record EditorVariables(Properties properties, Map<String, String> environment) {

  /** Turning one of these off asks for nothing. */
  private static final Set<Variable> SWITCHES =
      Set.of(Variable.RACE, Variable.COVER, Variable.PROCESS, Variable.DEBUG, Variable.WATCH);

  enum Mode {
    SIMULATED,
    REAL_TIME
  }

  private enum Support {
    /** Honored in simulation. */
    SIMULATION,
    /** Only make can honor it. */
    NONE,
    /**
     * Refused as a system property, but left alone in the environment. There, it is either read by
     * the build, or does not affect which runs are made, or belongs to another program.
     */
    ENVIRONMENT
  }

  static EditorVariables ofThisJvm() {
    return new EditorVariables(System.getProperties(), System.getenv());
  }

  private static Support supportOf(Variable variable) {
    return switch (variable) {
      case SIM, SEED, ONLY, FAULTS, TRACE, VIS_ENABLE, VIS_FILE, FIELD, STOP -> Support.SIMULATION;
      case SEEDS, RUN, SCRIPT, RACE, COVER, PROCESS -> Support.NONE;
      case SOLUTION,
          RAFT,
          LIBS,
          LIBS_OF_POM,
          ISOLATION,
          FOLDER,
          JAVA_OPTS,
          JAVA_HOME,
          AOT,
          HASH,
          SOME_SEEDS,
          J,
          DEBUG,
          DEBUG_SERVER,
          WATCH,
          HISTORY,
          SERVERS,
          PORT,
          DATA,
          REPLICA ->
          Support.ENVIRONMENT;
    };
  }

  /** The variables to run the tests with. Throws a {@link UsageException} for any other. */
  Map<String, String> honored(Mode mode) {
    Map<String, String> honored = new HashMap<>();
    for (Variable variable : Variable.values()) {
      String value = valueOf(variable);
      if (value.isEmpty()) {
        continue;
      }
      if (variable == Variable.SIM) {
        boolean isInEffect = mode == Mode.SIMULATED ? Variable.isOn(value) : Variable.isOff(value);
        refuseUnless(isInEffect, variable, value, "cannot change the mode of an editor or Maven");
      } else if (supportOf(variable) == Support.SIMULATION) {
        refuseUnless(
            mode == Mode.SIMULATED, variable, value, "needs simulation in an editor or Maven");
        honored.put(variable.name(), value);
      } else {
        refuseUnless(
            SWITCHES.contains(variable) && Variable.isOff(value),
            variable,
            value,
            "does not work in an editor or Maven");
      }
    }
    return honored;
  }

  /** Empty if it is not set. As under make, an environment variable may be another program's. */
  private String valueOf(Variable variable) {
    String inherited = StringUtils.stripToEmpty(environment.get(variable.name()));
    boolean isMeantForKit =
        switch (supportOf(variable)) {
          case SIMULATION -> true;
          case NONE -> !inherited.isEmpty() && FlagParser.isValidValue(variable, inherited);
          case ENVIRONMENT -> false;
        };
    return properties.getProperty(variable.name(), isMeantForKit ? inherited : "").strip();
  }

  private static void refuseUnless(boolean isFine, Variable variable, String value, String why) {
    if (!isFine) {
      throw new UsageException(
          "%s=%s %s; remove it, or run the test with make (see docs/students/getting-started.md)"
              .formatted(variable, value, why));
    }
  }
}
