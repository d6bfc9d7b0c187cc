package labkit.grader.student;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.HandoutPlans;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.command.HandoutGrader;
import labkit.grader.GradingMachine;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.PublishedTests;
import labkit.runner.WatchScreen;
import labkit.sandbox.InconclusiveException;
import labkit.sandbox.MachineException;

/** The commands that the grader adds to a handout: {@code make grade} and {@code make lab4a}. */
public record StudentCommands(GradingMachine machine) implements HandoutGrader {

  /** For the {@link java.util.ServiceLoader}. */
  public StudentCommands() {
    this(GradingMachine.LOCAL);
  }

  @Override
  public List<String> gradedTests(Lab lab) throws IOException {
    if (!hasPlan(lab.project())) {
      return List.of();
    }
    HandoutCourse course = HandoutCourse.read(lab.project());
    return course
        .plan()
        .tests()
        .map(PlannedTest::name)
        .filter(test -> course.testList().lab(test).name().equals(lab.name()))
        .toList();
  }

  @Override
  public List<String> handInTargets(ProjectLayout project) throws IOException {
    return hasPlan(project) ? HandIn.targets(HandoutCourse.read(project)) : List.of();
  }

  @Override
  public int grade(Request request) throws IOException, InterruptedException {
    requirePlan(request);
    try (SpareWorker spare = new SpareWorker()) {
      return new SelfGrading(request, spare, machine).run();
    }
  }

  @Override
  public void watch(Request request, WatchScreen screen) throws IOException, InterruptedException {
    requirePlan(request);
    new GradingWatch(request, screen, machine).run();
  }

  @Override
  public void train(Request request, Path scratch) throws IOException, InterruptedException {
    requirePlan(request);
    SelfGrading.train(request, scratch);
  }

  private static void requirePlan(Request request) {
    if (!hasPlan(request.project())) {
      throw new UsageException(
          "This handout cannot grade, because it lacks %s or %s; try the target test instead"
              .formatted(
                  HandoutPlans.newest(request.project()),
                  PublishedTests.archive(request.project())));
    }
  }

  @Override
  public int handIn(String target, Request request) throws IOException {
    try {
      return new HandIn(target, request).run();
    } catch (MachineException | InconclusiveException e) {
      throw new UsageException(String.valueOf(e.getMessage()));
    }
  }

  private static boolean hasPlan(ProjectLayout project) {
    return Files.exists(HandoutPlans.newest(project))
        && Files.exists(PublishedTests.archive(project));
  }
}
