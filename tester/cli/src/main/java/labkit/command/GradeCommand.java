package labkit.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import labkit.KitJar;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.runner.FlagParser;
import labkit.runner.Variable;
import labkit.runner.WatchScreen;
import org.apache.commons.lang3.math.NumberUtils;

/** Passes a handout's {@code grade} and hand-in targets to the {@link HandoutGrader}. */
record GradeCommand(ProjectLayout project, Variables variables, UserShell shell) {

  static final String NAME = "grade";

  private static final Pattern RUN_FLAG = Pattern.compile("--?run[= ](.*)");

  private static final Set<Variable> USED =
      Set.of(Variable.SOLUTION, Variable.RUN, Variable.J, Variable.AOT, Variable.JAVA_HOME);

  private static final Set<Variable> USED_TO_GRADE =
      Set.of(Variable.WATCH, Variable.COVER, Variable.JAVA_OPTS);

  /** The targets that this class handles; only {@code grade} unless a word might be another. */
  static List<String> targets(ProjectLayout project, List<String> words) throws IOException {
    if (!KitJar.isInHandout()) {
      return List.of();
    }
    List<String> targets = new ArrayList<>(List.of(NAME));
    if (words.stream().anyMatch(word -> word.startsWith("lab"))) {
      targets.addAll(HandoutGrader.load().handInTargets(project));
    }
    return targets;
  }

  int run(String target, List<String> flags) throws IOException, InterruptedException {
    Variable[] ignored =
        Stream.of(Variable.values())
            .filter(
                it -> !USED.contains(it) && !(USED_TO_GRADE.contains(it) && target.equals(NAME)))
            .toArray(Variable[]::new);
    List<String> notes = new ArrayList<>(variables.notes());
    notes.addAll(variables.ignoredNotes("on " + target, ignored));
    if (variables.isOn("WATCH")) {
      notes.addAll(variables.ignoredNotes("with WATCH", Variable.COVER));
    }
    notes.forEach(System.err::println);
    String solution = variables.get("SOLUTION").orElse(ProjectLayout.DEFAULT_SOLUTION);
    boolean isDefault = solution.equals(ProjectLayout.DEFAULT_SOLUTION);
    HandoutGrader.Request request =
        new HandoutGrader.Request(
            project,
            Path.of(solution),
            selection(flags),
            jobs(),
            shell.program(),
            isDefault ? "" : "SOLUTION=" + ShellWord.quote(solution) + " ",
            shell.isTerminal(),
            variables.isOn("WATCH"),
            new HandoutGrader.Tools(
                variables.isOn("COVER") && !variables.isOn("WATCH"),
                FlagParser.jvmOptions(variables.values())));
    if (!target.equals(NAME)) {
      return HandoutGrader.load().handIn(target, request);
    }
    if (request.isWatching()) {
      new JvmCaches(project).recordInBackground(variables, shell);
      HandoutGrader.load().watch(request, new WatchScreen("your code", notes)); // never returns
    }
    int status = HandoutGrader.load().grade(request);
    if (status != HandoutGrader.EXIT_INTERRUPTED) {
      TimelineServer.mentionIfRemote(project, shell);
      new JvmCaches(project).recordInBackground(variables, shell);
    }
    return status;
  }

  private Pattern selection(List<String> flags) {
    List<String> words =
        flags.isEmpty() ? List.of(FlagParser.flagsFromRunVariable(variables.values())) : flags;
    if (words.isEmpty()) {
      return Pattern.compile("");
    }
    Matcher run = RUN_FLAG.matcher(String.join(" ", words));
    if (!run.matches() || words.size() > (words.getFirst().contains("=") ? 1 : 2)) {
      throw new UsageException("grade takes only the flag -run, as in RUN=\"-run 4B\"");
    }
    try {
      return Pattern.compile(run.group(1), Pattern.CASE_INSENSITIVE);
    } catch (PatternSyntaxException e) {
      throw new UsageException(
          "-run %s is not a regular expression: %s".formatted(run.group(1), e.getDescription()));
    }
  }

  private int jobs() {
    int cores = Runtime.getRuntime().availableProcessors();
    // Each worker must warm up, and the JIT compilers, the checks and the audit need cores too.
    int spare = cores > 4 ? cores / 4 : 0;
    int jobs = variables.get("J").map(NumberUtils::toInt).orElse(cores - spare);
    if (jobs < 1) {
      throw new UsageException("J must be a number, at least 1");
    }
    return jobs;
  }
}
