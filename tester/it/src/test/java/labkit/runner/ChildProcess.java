package labkit.runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.command.Variables;
import org.apache.commons.lang3.function.Failable;

/**
 * Starts processes for tests, without the environment variables that configure a run. Otherwise
 * {@code TRACE=all make test} would change the output that the tests check.
 */
public final class ChildProcess {

  public static final List<Path> MAKEFILES =
      Stream.of(
              "Makefile",
              "src/handout/Makefile",
              "tester/tools/kit.mk",
              "tester/tools/dev.mk",
              "tester/tools/mutants.mk",
              "tester/tools/bench.mk")
          .map(Path::of)
          .toList();

  /** Variables that the enclosing make passes to its children. */
  private static final Set<String> INHERITED_FROM_MAKE =
      Set.of(
          "MORE_CLASSES",
          "LAB_PROGRAM",
          "LAB_TERMINAL",
          "LAB_TYPED",
          "GNUMAKEFLAGS",
          "MAKEFILES",
          "MAKEFLAGS",
          "MAKELEVEL",
          "MAKEOVERRIDES",
          "MAKE_RESTARTS",
          "MAKE_TERMERR",
          "MAKE_TERMOUT",
          "MFLAGS");

  /** Settings for this machine's tools, which child processes still need. */
  private static final Set<String> MACHINE_SETTINGS = Set.of("MVN", "MAVEN_OPTS", "JAVA_HOME");

  private static final Pattern USED =
      Pattern.compile("\\$[({](?:(?:value|strip|origin) )?([A-Z][A-Z0-9_]*)(?<!_)\\b");
  private static final Pattern HAS_DEFAULT = Pattern.compile("(?m)^([A-Z][A-Z0-9_]*) \\?=");
  private static final Pattern ASSIGNED =
      Pattern.compile("(?m)^(?:export )?([A-Z][A-Z0-9_]*) *:?=");
  private static final Pattern EXPORTED = Pattern.compile("(?m)^export ([A-Z_]+)");

  private ChildProcess() {}

  /** Returns a builder for the command, with a clean environment. */
  public static ProcessBuilder of(List<String> command) {
    ProcessBuilder builder = new ProcessBuilder(command);
    builder.environment().keySet().removeAll(removedVariables());
    return builder;
  }

  /** The variables to remove: every one that the kit or a Makefile reads. */
  static Set<String> removedVariables() {
    Set<String> variables = new TreeSet<>(makefileVariables());
    variables.addAll(Variables.knownNames());
    variables.addAll(INHERITED_FROM_MAKE);
    variables.add("COLUMNS"); // it would change where reports wrap

    variables.removeAll(MACHINE_SETTINGS);
    return variables;
  }

  // A Makefile reads a variable from the environment if it never assigns it, only gives it a
  // default, or exports it to the runner.
  private static Set<String> makefileVariables() {
    List<String> texts =
        MAKEFILES.stream().map(Failable.<Path, String>asFunction(Files::readString)).toList();
    Set<String> variables = new HashSet<>(names(texts, USED));
    variables.removeAll(names(texts, ASSIGNED));
    variables.addAll(names(texts, HAS_DEFAULT));
    variables.addAll(names(texts, EXPORTED));
    return variables;
  }

  private static Set<String> names(List<String> texts, Pattern pattern) {
    return texts.stream()
        .flatMap(text -> pattern.matcher(text).results())
        .map(result -> result.group(1))
        .collect(Collectors.toSet());
  }
}
