package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.Lab;
import labkit.course.intake.Batch;
import labkit.course.uploads.SubmissionReader;
import labkit.files.FileTree;
import labkit.grader.Assignments;
import labkit.grader.compilation.KitClasses;
import labkit.grader.compilation.SubmissionPreparation;
import labkit.grader.compilation.SubmissionPreparation.Prepared;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.PlanReview;
import labkit.grader.grades.TestList;
import labkit.grader.grades.UnreachablePoints;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.Spool;
import labkit.grader.submissions.Submission;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.Isolation;
import labkit.sandbox.Sandbox;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compiles submissions and scans them for forbidden code, as grading would. */
@Command(
    name = "check",
    description = "Reports which submissions would be refused and why, without running tests.",
    footer = {
      "  build/grade check submissions            # every submission in a folder or in an LMS zip",
      "  build/grade check submissions/ada.zip"
    },
    exitCodeList = {
      "0:all submissions are accepted",
      "1:some submissions would be refused or do not compile",
      GraderCommand.HELP_EXIT_USAGE
    })
final class CheckCommand extends GraderCommand.Subcommand {

  @Parameters(
      paramLabel = "SUBMISSION",
      arity = "1..*",
      description = "Submission folders or archives, or one folder or zip with the whole class.")
  private List<Path> sources = List.of();

  @Option(
      names = "--isolation",
      paramLabel = "LEVEL",
      description = "The sandbox level: ${COMPLETION-CANDIDATES}; default: ${DEFAULT-VALUE}.")
  private Isolation isolation = Isolation.BOX;

  @Option(
      names = "--plan",
      paramLabel = "PLAN",
      description = "Use this assignment's labs, Raft setting and per-student exceptions.")
  private @Nullable String assignment;

  @Override
  public Integer call() throws Exception {
    TestList testList = TestList.read(project());
    Optional<Plan> plan = readPlan(testList);
    Set<RaftImplementation> rafts =
        plan.map(each -> each.rafts(testList)).orElse(Set.of(RaftImplementation.OWN));
    List<Lab> planLabs = plan.map(each -> each.labs(testList)).orElse(List.of());
    List<String> precompiledPackages = plan.map(Plan::givenPackages).orElse(List.of());
    KitClasses kit = KitClasses.open(project());
    Map<String, Submission> all = read(plan.isPresent() ? planLabs : Lab.all(project()));
    // Fill in the reference sources of the packages that students received precompiled.
    all.replaceAll((_, submission) -> kit.addGivenPackages(submission, precompiledPackages));

    int rejectedCount = 0;
    try (Sandbox sandbox = machine().openToolSandbox(isolation)) {
      SubmissionPreparation preparation = new SubmissionPreparation(kit, sandbox, rafts);
      for (Map.Entry<String, Submission> entry : all.entrySet()) {
        String prefix = entry.getKey() + ": ";
        Submission submission = entry.getValue();
        List<String> ruleExemptions =
            plan.map(each -> each.allowedCode(submission.id())).orElse(List.of());
        List<String> reasons = check(preparation, submission, ruleExemptions, planLabs, prefix);
        if (reasons.isEmpty()) {
          System.out.println(prefix + "accepted");
        } else {
          reasons.forEach(reason -> System.out.println(prefix + reason));
          rejectedCount++;
        }
      }
    }
    if (all.size() > 1) {
      plan.ifPresent(each -> noteUnmatchedWaivers(each, all.values()));
      System.out.printf(
          "%d submissions: %d accepted, %d not accepted%n",
          all.size(), all.size() - rejectedCount, rejectedCount);
    }
    return rejectedCount == 0 ? GraderCommand.EXIT_OK : GraderCommand.EXIT_PARTIALLY_GRADED;
  }

  private static void noteUnmatchedWaivers(Plan plan, Collection<Submission> submissions) {
    for (String id : plan.allowed().keySet()) {
      if (submissions.stream().noneMatch(submission -> submission.id().equals(id))) {
        System.out.printf(
            "note: the plan lists \"%s\" under \"allowed\", but none of these submissions has that ID%n",
            id);
      }
    }
  }

  /** Prints the submission's notes after the prefix, and returns the reasons to reject it. */
  private List<String> check(
      SubmissionPreparation preparation,
      Submission submission,
      List<String> ruleExemptions,
      List<Lab> labs,
      String prefix)
      throws IOException {
    Path workFolder = Files.createDirectories(project().graderTarget());
    Path folder = Files.createTempDirectory(workFolder, "check-");
    try {
      Prepared prepared = preparation.build(submission, folder, ruleExemptions, labs);
      prepared.about().notes().forEach(note -> System.out.println(prefix + "note: " + note));
      return prepared.intake().why();
    } catch (InconclusiveException e) {
      return List.of(String.valueOf(e.getMessage()));
    } finally {
      FileTree.delete(folder);
    }
  }

  /** The submissions by display name. A file that does not exist becomes a refused submission. */
  private Map<String, Submission> read(List<Lab> labs) throws IOException {
    Map<String, Submission> all = new LinkedHashMap<>();
    if (sources.size() == 1 && Batch.containsSeveral(project(), sources.getFirst())) {
      List<Submission> submissions = Batch.readAll(project(), sources.getFirst(), labs);
      boolean shareOneArchive =
          submissions.stream().map(Submission::origin).distinct().count() == 1;
      for (Submission submission : submissions) {
        String source = submission.origin().toString();
        boolean sourceShowsId = FileNames.fileName(submission.origin()).startsWith(submission.id());
        String nameFormat = shareOneArchive ? "%s: %s" : sourceShowsId ? "%s" : "%s (%s)";
        all.put(nameFormat.formatted(source, submission.id()), submission);
      }
      return all;
    }
    Spool spool = new Spool();
    for (Path source : sources) {
      all.put(
          source.toString(),
          Files.exists(source)
              ? SubmissionReader.readOne(source, labs).spooledTo(spool)
              : Submission.refused("", "", source, "file not found"));
    }
    return all;
  }

  /** Without a choice, a course's only plan applies. */
  private Optional<Plan> readPlan(TestList testList) throws IOException {
    Assignments assignments = MakeVariables.assignments();
    List<Path> plans =
        assignment == null ? assignments.plans() : List.of(assignments.planNamed(assignment));
    if (plans.size() != 1) {
      return Optional.empty();
    }
    Plan plan = PlanReview.read(plans.getFirst(), testList, System.err::println);
    new UnreachablePoints(plan, testList).warnings().forEach(System.err::println);
    return Optional.of(plan);
  }
}
