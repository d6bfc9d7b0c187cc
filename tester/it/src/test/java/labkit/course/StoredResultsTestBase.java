package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.grader.ResultsFolder;
import labkit.grader.SeedKey;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.JournalWriter;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.RunFixtures;
import labkit.grader.grades.Samples;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.SubmissionResult.Status;
import labkit.grader.grades.TestList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/** The base class for tests that start from ada's stored runs, and so need no worker. */
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
abstract class StoredResultsTestBase extends GradingTestBase {

  static final String ONE_TEST =
      Samples.forTheseTests(
          """
          {"name": "small", "seeds": 1, "isolation": "none", "audit": "none", "parts": [
            {"name": "3A", "tests": [{"name": "TestReElection3A", "points": 4}]}]}
          """);

  String planFile;
  String keyFile;

  @BeforeEach
  void storeResults() throws Exception {
    useScriptedMachine();
    planFile = writePlan(ONE_TEST);
    keyFile = planFile + ".key";
    Files.writeString(
        FileTree.withParents(submissions.resolve("ada/raft/Raft.java")),
        "package raft; class Raft {}");
    Plan plan = PlanFile.read(Path.of(planFile), TestList.read(ProjectLayout.CURRENT));
    String key = SeedKey.readOrCreate(Path.of(keyFile)).hash();
    new ResultsFolder(out).initialize(plan, new ResultsFolder.Metadata("kit", key));
    storeIntake(Status.GRADED, "files", "upload");
    GradingIdentity identity = new GradingIdentity("files", plan.runSettingsHash(), "kit", key);
    try (JournalWriter journal = JournalWriter.create(out.resolve("ada"))) {
      journal.add(RunFixtures.withIdentity(identity, RunFixtures.passed("TestReElection3A", 1)));
    }
    assertThat(merge().status()).isZero();
  }

  void storeIntake(Status status, String files, String upload) throws IOException {
    new IntakeFile("ada", "class/ada", files, "kit", status, List.of(), upload)
        .write(out.resolve("ada"));
  }
}
