package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.Stack;
import labkit.UsageException;
import labkit.grader.Assignments;
import labkit.grader.grades.DefaultPlan;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.PlanFormatter;
import labkit.grader.grades.PlanReview;
import labkit.grader.grades.TestList;
import labkit.grader.grades.UnreachablePoints;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IParameterPreprocessor;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a default grading plan for the instructor to edit. */
@Command(
    name = "plan",
    description = "Creates a grading plan with default tests, points and seeds for you to edit.",
    footer = {
      "  build/grade plan lab4                  # an assignment called lab4, for Lab 4",
      "  build/grade plan lab4 --update         # adopt this kit's tests and default seeds",
      "  build/grade plan --labs 5 --given      # Lab 5, with the labs that you skip in compiled form",
      "  build/grade plan lab5 --given=2,3      # the same, with exactly these",
      "  build/grade plan 3a.json --labs 3A     # one part of a lab",
      "  build/grade plan --labs backup         # a custom lab"
    },
    exitCodeList = {
      GraderCommand.HELP_EXIT_OK,
      "2:the file already exists, or the arguments are invalid"
    })
final class PlanCommand extends GraderCommand.Subcommand {

  @Parameters(
      paramLabel = "PLAN",
      arity = "0..1",
      description = {
        "A name for the assignment, such as lab4, which gets a folder in grading; or a file.",
        "Default: " + Assignments.DEFAULT_PLAN + "."
      })
  private @Nullable String typed;

  @Option(
      names = "--labs",
      paramLabel = "LAB",
      split = ",",
      description = {
        "The labs or parts to grade, such as 4 or 3A,3B;",
        "default: the one in a name such as lab4 or lab3A, or else 3,4."
      })
  private List<String> labs = List.of();

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = {
        "Seeds per course test. Script, contract and torture tests get a quarter as many.",
        "By default, tests whose bugs are rarer get more seeds."
      })
  private @Nullable Integer seeds;

  @Option(
      names = "--given",
      paramLabel = "LABS",
      arity = "0..1",
      preprocessor = OnlyAttachedValue.class,
      description = {
        "Supplies earlier labs in compiled form, such as 2,3.",
        "Without a list, it supplies those that no other plan grades.",
        "A submission that lacks one is graded with the kit's version."
      })
  private @Nullable String given;

  /** Otherwise {@code plan --given lab4} would take the assignment's name for a lab. */
  static final class OnlyAttachedValue implements IParameterPreprocessor {
    @Override
    @SuppressWarnings("JdkObsolete") // the interface has a Stack
    public boolean preprocess(
        Stack<String> rest, CommandSpec command, ArgSpec option, Map<String, Object> info) {
      if (" ".equals(info.get("separator"))
          && (rest.isEmpty() || !rest.peek().matches("[\\d,]+"))) {
        rest.push("");
      }
      return false;
    }
  }

  @Option(
      names = "--mit-only",
      description = "Grades by MIT's tests alone, without the kit's extra tests.")
  private boolean isMitOnly;

  @Option(
      names = "--update",
      description = {
        "Moves an existing plan to this kit's tests, and raises its seed counts to the defaults.",
        "Only --seeds can lower one. Prints each change, and the tests that the plan lacks."
      })
  private boolean isUpdate;

  @Override
  public Integer call() throws Exception {
    if (seeds != null && seeds < 1) {
      throw new UsageException("--seeds must be at least 1, not " + seeds);
    }
    Assignments assignments = MakeVariables.assignments();
    if (isUpdate) {
      Path plan =
          typed == null ? assignments.onlyPlan(assignments.plans()) : assignments.planNamed(typed);
      return update(plan);
    }
    Path file = typed == null ? assignments.defaultPlan() : assignments.planNamed(typed);
    Optional<String> name = assignments.nameOf(file);
    if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
      throw new UsageException(
          file
              + " already exists; use --update to change its seeds, or give a new assignment its own name, as in build/grade plan lab5");
    }
    TestList testList = TestList.read(project());
    Plan plan = createPlan(testList, name.orElse(""));
    plan = name.map(plan::withName).orElse(plan);
    if (isMitOnly) {
      plan = DefaultPlan.keepingMitTests(plan, testList);
    }
    if (given != null) {
      plan =
          new GivenLabs(plan, testList, assignments).supply(List.of(StringUtils.split(given, ',')));
    }
    plan = Calibration.ofCustomTests(plan, testList, project(), machine());
    assignments.hideFromGit(file);
    PlanFile.write(file, plan);
    System.out.println("created " + file + "; edit its parts and points to suit your course");
    return GraderCommand.EXIT_OK;
  }

  private int update(Path file) throws IOException, InterruptedException {
    if (!labs.isEmpty()) {
      throw new UsageException(
          "--update cannot be combined with --labs; to grade different labs, create a new plan");
    }
    if (isMitOnly) {
      throw new UsageException("--update never removes a test; create a new plan with --mit-only");
    }
    TestList testList = TestList.read(project());
    Plan old = PlanReview.readForUpdate(file, testList, System.err::println);
    Plan current = old.forTheseTests();
    Plan plan =
        seeds == null
            ? DefaultPlan.withAtLeastDefaultSeeds(current, testList)
            : current.withSeeds(seeds);
    plan = Calibration.ofCustomTests(plan, testList, project(), machine());
    PlanChanges.apply(file, old, plan);
    if (!old.writtenFor().isCurrent()) {
      System.out.println(
          "the plan now needs a new handout and a new results folder; to go on with its old results, restore the previous plan and "
              + old.writtenFor().howToGet());
    }
    new UnreachablePoints(plan, testList).warnings().forEach(System.err::println);
    System.out.printf(
        "%s %s %d runs per submission%n",
        file,
        plan.equals(old) ? "is unchanged, with" : "now has",
        plan.tests().mapToInt(PlannedTest::seeds).sum());
    DefaultPlan.testsMissingFrom(plan, testList)
        .forEach((part, tests) -> {
          System.out.println(
              "the default plan also has these tests in " + part + "; add any that you want:");
          tests.forEach(test -> System.out.println("  " + PlanFormatter.entryOf(test) + ","));
        });
    return GraderCommand.EXIT_OK;
  }

  private Plan createPlan(TestList testList, String assignment) {
    Set<String> validNames = new LinkedHashSet<>();
    testList.parts().forEach(part -> validNames.add(part.lab()));
    testList.parts().forEach(part -> validNames.add(part.name()));
    List<String> chosen = new ArrayList<>();
    List<String> inName =
        validNames.stream().filter(it -> assignment.equalsIgnoreCase("lab" + it)).toList();
    for (String lab : !labs.isEmpty() ? labs : !inName.isEmpty() ? inName : List.of("3", "4")) {
      Optional<String> name = validNames.stream().filter(lab::equalsIgnoreCase).findFirst();
      if (name.isEmpty()) {
        throw new UsageException(
            "unknown lab %s; choose from %s".formatted(lab, String.join(", ", validNames)));
      }
      chosen.add(name.get());
    }
    Plan plan =
        seeds == null ? DefaultPlan.of(testList, chosen) : DefaultPlan.of(testList, chosen, seeds);
    plan.tests()
        .flatMap(test -> testList.problemWithName(test.name()).stream())
        .findFirst()
        .ifPresent(problem -> {
          throw new UsageException(problem);
        });
    testList.requireRunnable(plan);
    return plan;
  }
}
