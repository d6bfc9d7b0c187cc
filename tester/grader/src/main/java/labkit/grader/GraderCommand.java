package labkit.grader;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import labkit.KitVersion;
import labkit.grader.marks.FileFormat.UnknownFormatException;
import labkit.grader.marks.Marks;
import labkit.grader.marks.Plan;
import labkit.grader.marks.TestList;
import labkit.grader.reports.Exports;
import labkit.grader.submissions.MachineException;
import labkit.runner.UsageException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;

/** {@code build/grade COMMAND ...}: see docs/grading.md. After Ctrl-C its exit status is 130. */
@Command(
    name = "build/grade",
    synopsisSubcommandLabel = "COMMAND",
    description = "Grades a class's submissions according to a plan. See docs/grading.md.",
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
      RunCommand.class,
      CalibrateCommand.class,
      SlurmCommand.class,
      ExportAutograderCommand.class
    })
public final class GraderCommand {

  // Exit statuses.
  static final int ALL_GRADED = 0;

  /** Some submissions are refused, do not compile or need a review; or two gradings differ. */
  static final int SOME_NOT = 1;

  /** Wrong command line or plan, isolation that does not work here, or files of another kit. */
  static final int USAGE = 2;

  /** Runs are missing; the same command continues with them. */
  static final int INCOMPLETE = 3;

  // Parts of the help.
  static final String IS_DONE = "0:success";
  static final String IS_UNUSABLE =
      "2:invalid arguments, plan or stored file, or the sandbox does not work";
  static final String KEY = "The secret key for the hidden seeds, such as grading/plan.json.key.";
  static final String OUT = "The results folder, such as grading/marks.";

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      scope = ScopeType.INHERIT,
      description = "Prints this help.")
  @SuppressWarnings("UnusedVariable") // picocli reads it
  private boolean isHelpWanted;

  @Option(names = "--version", versionHelp = true, description = "Prints the kit's version.")
  @SuppressWarnings("UnusedVariable") // picocli reads it
  private boolean isVersionWanted;

  @Spec private CommandSpec spec = CommandSpec.create();

  private GraderCommand() {}

  public static void main(String[] arguments) {
    int status = run(arguments);
    if (Signals.hasCome()) {
      return; // the process waits for the end of this thread
    }
    // Make reports each status but 0 as an error, even if all submissions have their results.
    System.exit(status == SOME_NOT && GradeVariables.areOfMake() ? ALL_GRADED : status);
  }

  static int run(String... arguments) {
    CommandLine line =
        new CommandLine(new GraderCommand())
            .registerConverter(Path.class, GradeVariables::path)
            .setDefaultValueProvider(GradeVariables::typed)
            .setCaseInsensitiveEnumValuesAllowed(true)
            .setAbbreviatedOptionsAllowed(true)
            .setUsageHelpWidth(100)
            .setParameterExceptionHandler((e, _) -> isMistyped(e))
            .setExecutionExceptionHandler((e, _, _) -> failed(e));
    line.getCommandSpec().version("raft-lab-kit " + KitVersion.number());
    line.getCommandSpec().usageMessage().footerHeading("%nExample:%n");
    line.getSubcommands().values().stream()
        .map(command -> command.getCommandSpec().usageMessage())
        .filter(help -> help.footer().length > 0)
        .forEach(
            help -> help.footerHeading("%nExample:%n").exitCodeListHeading("%nExit status:%n"));
    if (arguments.length == 0) {
      line.usage(System.err);
      return USAGE;
    }
    return line.execute(arguments);
  }

  private static int isMistyped(ParameterException e) {
    String command = e.getCommandLine().getCommandSpec().qualifiedName();
    String more = "; see " + command + " --help";
    if (GradeVariables.areOfMake()) {
      more = e instanceof MissingParameterException ? "; run make grade SUBMISSIONS=FOLDER" : "";
    }
    System.err.println(GradeVariables.inThoseOfMake(problem(e)) + more);
    return USAGE;
  }

  private static String problem(ParameterException e) {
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

  private static int failed(Exception e) throws Exception {
    return switch (e) {
      case UsageException _, MachineException _, UnknownFormatException _ -> {
        System.err.println(GradeVariables.inThoseOfMake(String.valueOf(e.getMessage())));
        yield USAGE;
      }
      case IOException _ -> {
        System.err.println("cannot read or write a file: " + e.getMessage());
        yield INCOMPLETE;
      }
      default -> throw e;
    };
  }

  @Command(name = "help", description = "Prints help for a command.")
  int help(
      @Parameters(
              paramLabel = "COMMAND",
              arity = "0..1",
              description = "Any command that build/grade --help lists.")
          @Nullable String command) {
    CommandLine whole = spec.commandLine();
    CommandLine named = command == null ? whole : whole.getSubcommands().get(command);
    if (named == null) {
      throw new UsageException("unknown command " + command + "; see build/grade --help");
    }
    named.usage(System.out);
    return ALL_GRADED;
  }

  // ---- Commands that use an earlier grading and run nothing; the others have their own classes

  @Command(
      name = "merge",
      description = {
        "Recomputes all grades from the runs stored in OUT.",
        "Run this after changing the points in OUT/plan.json. No tests are rerun."
      },
      footer = "  build/grade merge grading/marks",
      exitCodeList = {RunCommand.ALL, RunCommand.SOME, IS_UNUSABLE, RunCommand.MISSING})
  int merge(@Parameters(paramLabel = "OUT", description = OUT) Path path) throws IOException {
    OutFolder out = OutFolder.open(path);
    TestList testList = TestList.read();
    OutFolder.Facts facts = out.facts();
    Plan plan = out.plan(testList);
    out.unknownIds(plan, List.of()).forEach(System.err::println);
    // The results keep the version of the kit that made the runs, which may not be this one.
    Marks marks = new Marks(plan, testList, facts.kit(), facts.keyHash(), facts.kitVersion());
    return new ComputedResults(marks, out).merge();
  }

  @Command(
      name = "export",
      description = "Exports the results for another program, such as Excel.",
      footer = "  build/grade export excel grading/marks",
      exitCodeList = {IS_DONE, IS_UNUSABLE})
  int export(
      @Parameters(paramLabel = "FORMAT", description = "One of ${COMPLETION-CANDIDATES}.")
          Exports.Format format,
      @Parameters(paramLabel = "OUT", description = OUT) Path out)
      throws IOException {
    OutFolder.open(out);
    Exports.write(format, out).forEach(System.err::println);
    System.err.println(Exports.place(format, out));
    return ALL_GRADED;
  }

  @Command(
      name = "diff",
      description = "Compares the results of two grading runs.",
      footer = "  build/grade diff grading/marks grading/marks-again",
      exitCodeList = {"0:no differences", "1:the results differ", IS_UNUSABLE})
  int diff(
      @Parameters(paramLabel = "OUT1", description = OUT) Path one,
      @Parameters(paramLabel = "OUT2", description = "The results folder to compare it with.")
          Path other)
      throws IOException {
    OutFolder.open(one);
    OutFolder.open(other);
    List<String> lines = Differences.between(one, other);
    lines.forEach(System.out::println);
    System.out.println(
        lines.isEmpty()
            ? "no differences"
            : lines.size() + (lines.size() == 1 ? " difference" : " differences"));
    return lines.isEmpty() ? ALL_GRADED : SOME_NOT;
  }

  @Command(
      name = "replay",
      description = {
        "Prints the command that replays one graded run.",
        "The command contains a hidden seed, so keep it private."
      },
      footer = "  build/grade replay grading/marks ada TestBasic4A 17 --key grading/plan.json.key",
      exitCodeList = {IS_DONE, IS_UNUSABLE})
  int replay(
      @Parameters(paramLabel = "OUT", description = OUT) Path out,
      @Parameters(
              paramLabel = "ID",
              description = "The submission's ID, which is its folder name in OUT.")
          String id,
      @Parameters(paramLabel = "TEST", description = "A test in the plan.") String test,
      @Parameters(
              paramLabel = "K",
              description = "Which of the test's seeds to use, counting from 1.")
          int k,
      @Option(names = "--key", paramLabel = "FILE", required = true, description = KEY) Path key)
      throws IOException {
    System.out.println(HiddenSeedReplays.open(out, key).command(id, test, k));
    System.err.println(
        "This command runs the student's code outside the sandbox, so read the code first.");
    return ALL_GRADED;
  }

  @Command(
      name = "reveal",
      description = {
        "Reveals the hidden seeds of failed runs to students.",
        "Adds a replay command for each failure to the feedback pages. Run this only after the",
        "deadline, and use a different plan name or key for the next assignment."
      },
      footer = "  build/grade reveal grading/marks --key grading/plan.json.key",
      exitCodeList = {IS_DONE, IS_UNUSABLE})
  int reveal(
      @Parameters(paramLabel = "OUT", description = OUT) Path out,
      @Option(names = "--key", paramLabel = "FILE", required = true, description = KEY) Path key)
      throws IOException {
    System.out.printf(
        "revealed the seeds for %d submissions; give your next plan a different name so that it gets new seeds%n",
        HiddenSeedReplays.open(out, key).reveal());
    return ALL_GRADED;
  }
}
