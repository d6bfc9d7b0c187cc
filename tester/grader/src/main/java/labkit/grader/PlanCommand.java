package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import labkit.grader.marks.DefaultPlan;
import labkit.grader.marks.Plan;
import labkit.grader.marks.PlanFile;
import labkit.grader.marks.TestList;
import labkit.runner.UsageException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Writes a first plan, which teachers can edit. */
@Command(
    name = "plan",
    description = "Writes a first plan, whose tests, points and seeds you can edit.",
    footer = {
      "  build/grade plan --update --seeds 100  # more seeds; all else stays as it is in the plan",
      "  build/grade plan --labs 4              # Lab 4 alone",
      "  build/grade plan --labs 5 --given      # Lab 5, whose handout has the other packages compiled",
      "  build/grade plan 3a.json --labs 3A     # a part of a lab",
      "  build/grade plan --labs backup         # a lab of your own"
    },
    exitCodeList = {GraderCommand.IS_DONE, "2:the file exists already, or the command is wrong"})
final class PlanCommand implements Callable<Integer> {

  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      defaultValue = DefaultFiles.PLAN,
      description = "The file to write; default: ${DEFAULT-VALUE}.")
  private Path file = Path.of("");

  @Option(
      names = {"--labs", "--parts"},
      paramLabel = "LAB",
      split = ",",
      defaultValue = "3,4",
      description = "Labs or parts of them, such as 4 or 3A,3B; default: ${DEFAULT-VALUE}.")
  private List<String> labs = List.of();

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = {
        "How often each of the course's tests is run; the kit's own have a quarter of it.",
        "Default: for each test as many as the known mistakes need."
      })
  private @Nullable Integer seeds;

  @Option(
      names = "--given",
      description = {
        "The handout had only these labs, and gave the packages of the others compiled:",
        "submissions without one are graded with the kit's."
      })
  private boolean isRestGiven;

  @Option(
      names = "--update",
      description = {
        "Changes only the number of seeds in the plan that is there.",
        "Finished runs are kept."
      })
  private boolean isUpdate;

  @Spec private CommandSpec spec = CommandSpec.create();

  @Override
  public Integer call() throws Exception {
    if (seeds != null && seeds < 1) {
      throw new UsageException("--seeds must be at least 1, not " + seeds);
    }
    if (isUpdate) {
      return update();
    }
    if (Files.exists(file)) {
      throw new UsageException(
          file + " exists already; --update changes its seeds, and another name keeps it");
    }
    TestList testList = TestList.read();
    Plan plan = plan(testList, labs, seeds);
    if (isRestGiven) {
      plan = plan.giving(testList.packagesGivenWith(plan.labs(testList)));
    }
    DefaultFiles.hideFromGit(file);
    PlanFile.write(file, plan);
    System.out.println(file + " is a first plan; change its points and parts as you like");
    return GraderCommand.ALL_GRADED;
  }

  private int update() throws IOException {
    if (spec.commandLine().getParseResult().hasMatchedOption("--labs")) {
      throw new UsageException("--update changes only seeds; without it, --labs writes a new plan");
    }
    Plan old = PlanFile.read(file, TestList.read());
    Plan plan = seeds == null ? DefaultPlan.withNeededSeeds(old) : old.withSeeds(seeds);
    PlanFile.write(file, plan);
    int runs = plan.tests().mapToInt(test -> test.seeds()).sum();
    System.out.println(file + " has now " + runs + " runs for each submission");
    return GraderCommand.ALL_GRADED;
  }

  /** The default plan for some labs or parts. */
  static Plan plan(TestList testList, List<String> labs, @Nullable Integer seeds) {
    Set<String> names = new LinkedHashSet<>(); // as build/labs spells them
    testList.parts().forEach(part -> names.add(part.lab()));
    testList.parts().forEach(part -> names.add(part.name()));
    List<String> chosen = new ArrayList<>();
    for (String lab : labs) {
      chosen.add(
          names.stream()
              .filter(lab::equalsIgnoreCase)
              .findFirst()
              .orElseThrow(() ->
                  new UsageException(
                      "there is no lab %s; there are %s"
                          .formatted(lab, String.join(", ", names)))));
    }
    Plan plan =
        seeds == null ? DefaultPlan.of(testList, chosen) : DefaultPlan.of(testList, chosen, seeds);
    plan.tests()
        .flatMap(test -> testList.problem(test.name()).stream())
        .findFirst()
        .ifPresent(problem -> {
          throw new UsageException(problem);
        });
    return plan;
  }
}
