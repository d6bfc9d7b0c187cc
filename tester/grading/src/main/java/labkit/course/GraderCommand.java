package labkit.course;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Callable;
import labkit.KitVersion;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.course.reports.Exports;
import labkit.course.reports.Visibility;
import labkit.course.results.ClassResults;
import labkit.events.Plurals;
import labkit.grader.GradingMachine;
import labkit.grader.ResultsFolder;
import labkit.grader.Signals;
import labkit.grader.grades.FileFormat.UnknownFormatException;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.MachineException;
import org.apache.commons.lang3.exception.ExceptionUtils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/**
 * The entry point for {@code build/grade}; see docs/instructors/grading.md. Exits with 130 after
 * Ctrl-C.
 */
@Command(
    name = "build/grade",
    synopsisSubcommandLabel = "COMMAND",
    description = "Grades a class according to a plan. See docs/instructors/grading.md.",
    commandListHeading = "%nCommands:%n",
    footer = {
      "  build/grade run --submissions FOLDER",
      "  build/grade help run",
      "",
      "make grade SUBMISSIONS=FOLDER is equivalent to the first example."
    },
    subcommands = {
      PlanCommand.class,
      CheckCommand.class,
      CollectCommand.class,
      RunCommand.class,
      DecideCommand.class,
      PointsCommand.class,
      GradebookCommand.class,
      CalibrateCommand.class,
      SlurmCommand.class,
      ExportAutograderCommand.class,
      ReplayCommand.class
    })
public final class GraderCommand {

  static final int EXIT_OK = 0;

  /** Some submissions were refused, do not compile or need review; or diff found differences. */
  static final int EXIT_PARTIALLY_GRADED = 1;

  /** Invalid arguments or plan, a sandbox that does not work, or files from another kit. */
  static final int EXIT_USAGE = 2;

  /** Runs are missing, or an I/O error occurred. Rerunning the command resumes grading. */
  static final int EXIT_INCOMPLETE = 3;

  static final String HELP_EXIT_OK = "0:success";
  static final String HELP_EXIT_USAGE =
      "2:invalid arguments, plan or stored file, or the sandbox does not work";
  static final String HELP_KEY =
      "The secret key for the hidden seeds, if it has been moved since grading.";
  static final String HELP_GO_BACK =
      "Lets the file bring back values that have been changed since.";
  static final String HELP_ID_COLUMN =
      "The column with the students' IDs, if it is not recognized.";
  static final String HELP_OUT =
      "The assignment's name, or its results folder, such as grading/marks.";

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Prints this help.")
  @SuppressWarnings("UnusedVariable") // picocli reads it
  private boolean isHelpRequested;

  @Option(names = "--version", versionHelp = true, description = "Prints the kit's version.")
  @SuppressWarnings("UnusedVariable") // picocli reads it
  private boolean isVersionRequested;

  @Spec private CommandSpec spec = CommandSpec.create();

  private final ProjectLayout project;
  private final GradingMachine machine;

  private GraderCommand(ProjectLayout project, GradingMachine machine) {
    this.project = project;
    this.machine = machine;
  }

  /** The base of the subcommands that have their own classes. */
  abstract static class Subcommand implements Callable<Integer> {

    @ParentCommand
    @SuppressWarnings("NullAway.Init") // picocli sets it
    private GraderCommand parent;

    final ProjectLayout project() {
      return parent.project;
    }

    final GradingMachine machine() {
      return parent.machine;
    }
  }

  public static void main(String[] arguments) {
    Locale.setDefault(Locale.US); // other locales' digits would break commands and stored files
    int status = run(arguments);
    if (Signals.isShuttingDown()) {
      return; // the shutdown hook is waiting for this thread, so System.exit would block
    }
    // Make reports any nonzero status as an error, but refusing some submissions is not an error.
    System.exit(
        status == EXIT_PARTIALLY_GRADED && MakeVariables.invokedByMake() ? EXIT_OK : status);
  }

  static int run(String... arguments) {
    return run(GradingMachine.LOCAL, arguments);
  }

  static int run(GradingMachine machine, String... arguments) {
    CommandLine line =
        new CommandLine(new GraderCommand(ProjectLayout.CURRENT, machine))
            .registerConverter(Path.class, MakeVariables::resolvePath)
            .setExpandAtFiles(false) // a word of a reason may start with @
            .setDefaultValueProvider(MakeVariables::valueFor)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setAbbreviatedOptionsAllowed(true)
            .setUsageHelpWidth(100)
            .setParameterExceptionHandler((e, _) -> handleUsageError(e));
    // A reason such as "-5 for shared state" is not an option.
    Objects.requireNonNull(line.getSubcommands().get("decide"))
        .setUnmatchedOptionsArePositionalParams(true);
    line.getCommandSpec().version("raft-lab-kit " + KitVersion.number());
    line.getCommandSpec().usageMessage().footerHeading("%nExample:%n");
    line.getSubcommands().values().stream()
        .map(command -> command.getCommandSpec().usageMessage())
        .filter(help -> help.footer().length > 0)
        .forEach(
            help -> help.footerHeading("%nExample:%n").exitCodeListHeading("%nExit status:%n"));
    if (arguments.length == 0) {
      line.usage(System.err);
      return EXIT_USAGE;
    }
    return execute(line, arguments);
  }

  /** Java and picocli would exit with 1 after a crash, which here means that grading finished. */
  static int execute(CommandLine line, String... arguments) {
    try {
      return line.setExecutionExceptionHandler((e, _, _) -> handleException(e)).execute(arguments);
    } catch (Error e) {
      return handleException(e);
    }
  }

  private static int handleUsageError(ParameterException e) {
    String command = e.getCommandLine().getCommandSpec().qualifiedName();
    String hint = MakeVariables.invokedByMake() ? "" : "; see " + command + " --help";
    System.err.println(MakeVariables.translateOptions(describeError(e)) + hint);
    return EXIT_USAGE;
  }

  private static String describeError(ParameterException e) {
    CommandLine command = e.getCommandLine();
    List<String> unknown = command.getUnmatchedArguments();
    if (!unknown.isEmpty()) {
      boolean isCommand = command.getParent() == null && !unknown.getFirst().startsWith("-");
      return "unknown %s %s".formatted(isCommand ? "command" : "option", unknown.getFirst());
    }
    if (e instanceof MissingParameterException missing) {
      List<String> names = missing.getMissing().stream().map(GraderCommand::name).toList();
      return String.join(" and ", names) + (names.size() == 1 ? " is required" : " are required");
    }
    return String.valueOf(e.getMessage()).lines().findFirst().orElse("");
  }

  private static String name(ArgSpec argument) {
    return argument instanceof OptionSpec option ? option.longestName() : argument.paramLabel();
  }

  private static int handleException(Throwable e) {
    return switch (e) {
      case UsageException _,
          MachineException _,
          InconclusiveException _,
          UnknownFormatException _ -> {
        System.err.println(MakeVariables.translateOptions(String.valueOf(e.getMessage())));
        yield EXIT_USAGE;
      }
      case IOException _, UncheckedIOException _ -> {
        System.err.println("cannot read or write a file: " + e.getMessage());
        yield EXIT_INCOMPLETE;
      }
      case OutOfMemoryError _ -> {
        System.err.println("the grader ran out of memory before it could finish");
        yield EXIT_INCOMPLETE;
      }
      default -> {
        System.err.print("the grader crashed: " + ExceptionUtils.getStackTrace(e));
        yield EXIT_INCOMPLETE;
      }
    };
  }

  private static Path resultsFolder(String typed) throws IOException {
    return MakeVariables.assignments().findGraded(typed, /* key= */ null).results().path();
  }

  @Command(name = "help", description = "Prints help for a command.")
  int help(
      @Parameters(
              paramLabel = "COMMAND",
              arity = "0..1",
              description = "Any command that build/grade --help lists.")
          @Nullable String command) {
    CommandLine root = spec.commandLine();
    CommandLine subcommand = command == null ? root : root.getSubcommands().get(command);
    if (subcommand == null) {
      throw new UsageException("unknown command " + command + "; see build/grade --help");
    }
    subcommand.usage(System.out);
    return EXIT_OK;
  }

  // ---- Commands that work on stored results; the others have their own classes

  @Command(
      name = "merge",
      description = {
        "Recomputes all grades, tables and pages. No tests are rerun.",
        "Run this after changing the plan's points, or after copying in someone else's results."
      },
      footer = "  build/grade merge grading/marks",
      exitCodeList = {
        RunCommand.HELP_EXIT_OK,
        RunCommand.HELP_EXIT_PARTIAL,
        HELP_EXIT_USAGE,
        RunCommand.HELP_EXIT_INCOMPLETE
      })
  int merge(@Parameters(paramLabel = "OUT", description = HELP_OUT) String out) throws IOException {
    return OpenAssignment.call(
        out, project, open -> new ClassOutputs(open.results()).recomputeAll(open.grades()));
  }

  @Command(
      name = "export",
      description = "Exports the results for another program, such as Excel.",
      footer = "  build/grade export excel grading/marks",
      exitCodeList = {HELP_EXIT_OK, HELP_EXIT_USAGE})
  int export(
      @Parameters(paramLabel = "FORMAT", description = "One of ${COMPLETION-CANDIDATES}.")
          Exports.Format format,
      @Parameters(paramLabel = "OUT", description = HELP_OUT) String out,
      @Mixin VisibilityOption visibility)
      throws IOException {
    Visibility shown = visibility.get(format == Exports.Format.GRADESCOPE);
    return OpenAssignment.call(
        out,
        project,
        open -> {
          ResultsFolder results = open.results();
          new EditGuard(results).adoptEarlierFiles();
          ClassResults all = new ClassOutputs(results).refresh(open.grades());
          Exports.write(format, all, shown).forEach(System.err::println);
          ClassOutputs.printAuditWarnings(all, open.grades().testList());
          System.err.println(
              "the exports are in " + Exports.describeLocation(format, results.path()));
          return EXIT_OK;
        });
  }

  @Command(
      name = "diff",
      description = "Compares the results of two grading runs.",
      footer = "  build/grade diff grading/marks grading/marks-again",
      exitCodeList = {"0:no differences", "1:the results differ", HELP_EXIT_USAGE})
  int diff(
      @Parameters(paramLabel = "OUT1", description = HELP_OUT) String one,
      @Parameters(paramLabel = "OUT2", description = "The results folder to compare it with.")
          String other)
      throws IOException {
    List<String> lines = Differences.between(resultsFolder(one), resultsFolder(other));
    lines.forEach(System.out::println);
    System.out.println(
        lines.isEmpty() ? "no differences" : Plurals.of(lines.size(), "difference", "differences"));
    return lines.isEmpty() ? EXIT_OK : EXIT_PARTIALLY_GRADED;
  }

  @Command(
      name = "reveal",
      description = {
        "Reveals the hidden seeds of failed runs to students.",
        "Adds a replay command for each failure to the feedback pages. Later uploads get new seeds."
      },
      footer = "  build/grade reveal lab4",
      exitCodeList = {HELP_EXIT_OK, HELP_EXIT_USAGE})
  int reveal(
      @Parameters(paramLabel = "OUT", description = HELP_OUT) String out,
      @Option(names = "--key", paramLabel = "FILE", description = HELP_KEY) @Nullable Path key)
      throws IOException {
    int count = OpenAssignment.call(out, key, project, open -> HiddenSeedReplays.of(open).reveal());
    System.out.printf(
        "revealed the seeds for %s; later uploads will get new ones%n",
        Plurals.of(count, "submission", "submissions"));
    return EXIT_OK;
  }
}
