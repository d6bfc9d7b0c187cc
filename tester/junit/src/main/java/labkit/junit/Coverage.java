package labkit.junit;

import static java.util.stream.Collectors.joining;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Records a simulated test's code coverage, if JUnit's JVM runs under JaCoCo.
 *
 * <p>JaCoCo's probes would race with each other and shift the schedule, so that a seed would no
 * longer replay without them. A test that has passed is therefore repeated in a separate JVM, which
 * appends to the build's execution data when it exits.
 */
final class Coverage {

  private static final String JACOCO = "-javaagent:[^=]*jacoco[^=/\\\\]*\\.jar(=.*)?";
  private static final String OTHER_AGENTS =
      "-javaagent:[^=]*(coverage|kover|jcov)[^=/\\\\]*\\.jar(=.*)?";

  private static final AtomicBoolean HAS_WARNED = new AtomicBoolean();

  private Coverage() {}

  static void record(Job job, Class<?> testClass) throws Exception {
    List<String> arguments = JvmCommand.CURRENT_JVM_ARGS;
    Optional<String> agent = agentOption(arguments);
    if (agent.isPresent()) {
      Job plain = job.withoutRaces();
      JvmCommand command = JvmCommand.of(plain, testClass).withFirstOption(agent.get());
      try (SimulatorJvm.Run run = SimulatorJvm.start(command, plain, _ -> {})) {
        if (run.awaitVerdict().thrown() != null) {
          System.out.println(
              "note: %s failed when it was repeated under JaCoCo, so its coverage may be incomplete"
                  .formatted(job.test().displayName()));
        }
      }
    } else if (arguments.stream().anyMatch(it -> it.matches(JACOCO) || it.matches(OTHER_AGENTS))
        && !HAS_WARNED.getAndSet(true)) {
      System.out.println(
          "note: coverage leaves out simulated tests; they need JaCoCo with output=file and"
              + " append=true");
    }
  }

  /** The JaCoCo option for the simulator's JVM; empty unless two JVMs can share the data file. */
  static Optional<String> agentOption(List<String> jvmArguments) {
    return jvmArguments.stream()
        .filter(argument -> argument.matches(JACOCO))
        .findFirst()
        .flatMap(Coverage::withoutSimulator);
  }

  private static Optional<String> withoutSimulator(String agent) {
    String[] jarAndOptions = agent.split("=", 2);
    Map<String, String> options = new LinkedHashMap<>();
    if (jarAndOptions.length == 2) {
      for (String option : jarAndOptions[1].split(",(?=\\w+=)", -1)) {
        String[] keyAndValue = option.split("=", 2);
        options.put(keyAndValue[0], keyAndValue[keyAndValue.length - 1]);
      }
    }
    if (!options.getOrDefault("output", "file").equals("file")
        || !Boolean.parseBoolean(options.getOrDefault("append", "true"))) {
      return Optional.empty();
    }
    options.merge("excludes", "labkit.*:org.junit.*", (own, added) -> own + ":" + added);
    return Optional.of(
        options.entrySet().stream()
            .map(Object::toString)
            .collect(joining(",", jarAndOptions[0] + "=", "")));
  }
}
