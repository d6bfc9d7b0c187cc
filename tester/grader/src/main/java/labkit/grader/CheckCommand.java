package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import labkit.FileTree;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.grader.marks.AboutFile;
import labkit.grader.marks.Isolation;
import labkit.grader.marks.Plan;
import labkit.grader.marks.Plan.RaftImplementation;
import labkit.grader.marks.PlanFile;
import labkit.grader.marks.TestList;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.KitClasses;
import labkit.grader.submissions.MachineException;
import labkit.grader.submissions.Sandbox;
import labkit.grader.submissions.Submission;
import labkit.grader.submissions.SubmissionPreparation;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Compiles and verifies submissions, and reports what grading would reject. */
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
final class CheckCommand implements Callable<Integer> {

  @Parameters(
      paramLabel = "SUBMISSION",
      arity = "1..*",
      description = "Submission folders or archives, or one folder or zip with the whole class.")
  private List<Path> sources = List.of();

  @Option(
      names = "--isolation",
      paramLabel = "LEVEL",
      defaultValue = "box",
      description = "The sandbox level: ${COMPLETION-CANDIDATES}; default: ${DEFAULT-VALUE}.")
  private Isolation isolation = Isolation.BOX;

  @Option(
      names = "--plan",
      paramLabel = "FILE",
      description = "Use this plan's labs, Raft setting and per-student exceptions.")
  private @Nullable Path planFile;

  private int rejectedCount;

  @Override
  public Integer call() throws Exception {
    TestList testList = TestList.read();
    Optional<Plan> plan =
        planFile == null ? Optional.empty() : Optional.of(PlanFile.read(planFile, testList));
    Set<RaftImplementation> rafts =
        plan.map(loadedPlan -> loadedPlan.rafts(testList)).orElse(Set.of(RaftImplementation.OWN));
    KitClasses kit = KitClasses.open();
    Map<String, Optional<Submission>> all =
        read(plan.isPresent() ? plan.get().labs(testList) : Lab.all());
    plan.ifPresent(loadedPlan ->
        all.replaceAll((_, read) ->
            read.map(submission -> kit.addGivenPackages(submission, loadedPlan.given()))));
    Path workFolder = Files.createDirectories(ProjectLayout.CURRENT.target().resolve("grader"));
    try (Sandbox sandbox = Sandbox.open(isolation)) {
      SubmissionPreparation preparation = new SubmissionPreparation(kit, sandbox, rafts);
      for (Map.Entry<String, Optional<Submission>> each : all.entrySet()) {
        check(each.getKey(), each.getValue(), plan, preparation, workFolder);
      }
    }
    if (all.size() > 1) {
      System.out.printf(
          "%d submissions: %d accepted, %d not accepted%n",
          all.size(), all.size() - rejectedCount, rejectedCount);
    }
    return rejectedCount == 0 ? GraderCommand.EXIT_OK : GraderCommand.EXIT_PARTIALLY_GRADED;
  }

  /** Maps each submission's display name to the submission; empty if its file does not exist. */
  private Map<String, Optional<Submission>> read(List<Lab> labs) throws IOException {
    Map<String, Optional<Submission>> all = new LinkedHashMap<>();
    if (sources.size() == 1 && Submission.containsSeveral(sources.getFirst())) {
      List<Submission> submissions = Submission.readAll(sources.getFirst(), _ -> false, labs);
      boolean isArchive = submissions.stream().map(Submission::origin).distinct().count() == 1;
      for (Submission submission : submissions) {
        String source = submission.origin().toString();
        boolean sourceShowsId = FileNames.fileName(submission.origin()).startsWith(submission.id());
        String nameFormat = isArchive ? "%s: %s" : sourceShowsId ? "%s" : "%s (%s)";
        all.put(nameFormat.formatted(source, submission.id()), Optional.of(submission));
      }
      return all;
    }
    for (Path source : sources) {
      boolean exists = Files.exists(source);
      all.put(
          source.toString(),
          exists ? Optional.of(Submission.read(source, labs)) : Optional.empty());
    }
    return all;
  }

  private void check(
      String source,
      Optional<Submission> submission,
      Optional<Plan> plan,
      SubmissionPreparation preparation,
      Path workFolder)
      throws IOException, MachineException {
    List<String> reasons = List.of("file not found");
    if (submission.isPresent()) {
      Path folder = Files.createTempDirectory(workFolder, "check-");
      try {
        Submission present = submission.get();
        List<String> allowed = plan.map(each -> each.allowedCode(present.id())).orElse(List.of());
        List<Lab> labs = plan.isPresent() ? plan.get().labs(TestList.read()) : List.of();
        reasons = preparation.prepare(present, folder, allowed, labs).why();
        AboutFile.read(folder).stream()
            .flatMap(about -> about.notes().stream())
            .forEach(note -> System.out.println(source + ": note: " + note));
      } finally {
        FileTree.delete(folder);
      }
    }
    reasons.forEach(sentence -> System.out.println(source + ": " + sentence));
    if (reasons.isEmpty()) {
      System.out.println(source + ": accepted");
    } else {
      rejectedCount++;
    }
  }
}
