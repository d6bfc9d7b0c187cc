package labkit.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import labkit.Lab;
import labkit.UsageException;
import labkit.runner.Variable;
import labkit.serve.Launcher;
import labkit.serve.Layout;
import labkit.serve.ServeException;
import labkit.solution.SolutionRejectedException;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * {@code make serve}: compiles the Lab 4 solution and runs it as a service. See
 * docs/students/serve.md.
 */
record ServeCommand(LabChooser chooser, Variables variables, UserShell shell) {

  static final String NAME = "serve";

  private static final String LAB = "kvraft1";
  private static final int DEFAULT_SERVERS = 3;
  private static final int DEFAULT_PORT = 5840;
  private static final String DEFAULT_DATA = "target/serve";

  /** The variables that only this command takes. */
  private static final List<Variable> OWN =
      List.of(Variable.SERVERS, Variable.PORT, Variable.DATA, Variable.REPLICA);

  /** Variables that would promise a simulated or instrumented service. */
  private static final List<Variable> FOR_TESTS =
      List.of(
          Variable.SIM,
          Variable.SEEDS,
          Variable.RACE,
          Variable.FAULTS,
          Variable.SCRIPT,
          Variable.WATCH,
          Variable.DEBUG,
          Variable.FIELD,
          Variable.STOP,
          Variable.RUN);

  /** Refuses this command's variables in any other command, which would ignore them. */
  static void requireNoneOfItsVariables(Variables variables) {
    for (Variable variable : OWN) {
      if (variables.get(variable.name()).isPresent()) {
        throw new UsageException(variable + " applies only to the serve target");
      }
    }
  }

  /** Returns the exit status. */
  int run(Map<String, String> environment)
      throws IOException, InterruptedException, SolutionRejectedException {
    requireNoTestSettings();
    Lab lab =
        chooser
            .find(LAB)
            .orElseThrow(
                () -> new UsageException("serve needs Lab 4, which is not in this handout"));
    int servers = number(Variable.SERVERS, 1, Layout.MAX_SERVERS).orElse(DEFAULT_SERVERS);
    Layout layout =
        new Layout(
            servers,
            number(Variable.PORT, 1, Layout.MAX_PORT).orElse(DEFAULT_PORT),
            variables.get("DATA").map(Path::of).orElse(Path.of(DEFAULT_DATA)));
    List<Integer> replicas =
        number(Variable.REPLICA, 0, servers - 1)
            .map(List::of)
            .orElseGet(() -> IntStream.range(0, servers).boxed().toList());
    for (Variable variable : OWN) {
      if (environment.containsKey(variable.name()) && variables.get(variable.name()).isEmpty()) {
        System.err.printf(
            "note: ignoring environment variable %s; set it after %s instead%n",
            variable, shell.program());
      }
    }
    try {
      Launcher launcher = new Launcher(layout, replicas);
      String classPath = new LabRun(lab, variables, List.of(), shell).compiledClassPath();
      return launcher.run(classPath, variables.get("TRACE").orElse(""), this::restartCommand);
    } catch (ServeException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  private void requireNoTestSettings() {
    for (Variable variable : FOR_TESTS) {
      if (variables.isOn(variable.name())) {
        throw new UsageException(variable + " applies only to tests, not to the serve target");
      }
    }
  }

  private Optional<Integer> number(Variable variable, int min, int max) {
    return variables
        .get(variable.name())
        .map(text -> {
          int value = NumberUtils.toInt(text, -1);
          if (value < min || value > max) {
            throw new UsageException(
                "%s must be a number from %s to %s, not %s".formatted(variable, min, max, text));
          }
          return value;
        });
  }

  private String restartCommand(int replica) {
    return "%s %sREPLICA=%s %s".formatted(shell.program(), variables.replayPrefix(), replica, NAME);
  }
}
