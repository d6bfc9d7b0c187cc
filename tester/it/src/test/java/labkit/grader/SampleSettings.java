package labkit.grader;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.ProjectLayout;
import labkit.course.GradeCommand;
import labkit.grader.compilation.KitClasses;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.Samples;
import labkit.grader.grades.TestList;

/** Creates settings for tests that grade without the command line. */
public record SampleSettings(TestList testList, KitClasses kit) {

  public static SampleSettings open() throws Exception {
    return new SampleSettings(
        TestList.read(ProjectLayout.CURRENT),
        GradeCommand.onBuiltKit(() -> new ScriptedMachine().openKit(ProjectLayout.CURRENT)));
  }

  /** Reads a plan's text, and gives it this kit's version. */
  public Plan plan(String text, Path folder) throws IOException {
    Path file = Files.writeString(folder.resolve("plan.json"), Samples.forTheseTests(text));
    return PlanFile.read(file, testList);
  }

  public GradingSettings create(Plan plan, Path out, GradingMachine machine) {
    return new GradingSettings(
        plan, testList, kit, SeedKey.PUBLIC, plan.isolation(), new ResultsFolder(out), machine);
  }
}
