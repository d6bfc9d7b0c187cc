package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.RaftSetting;
import labkit.grader.grades.PlanReview;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestVersion;
import labkit.handout.Course.Assignment;
import labkit.handout.Course.PublishedPlan;

/**
 * The plan that a command publishes.
 *
 * @param name its {@linkplain CoursePlans#portableName path}
 * @param file empty if the checkout lacks it, so that it comes from the students' repository
 */
record ChosenPlan(String name, Optional<Path> file, Plan plan) {

  /** Whether the grader runs some tests on the course's version of a package. */
  boolean supplies(String packageName) {
    return plan.givenPackages().contains(packageName)
        || (packageName.equals(HandoutRequest.RAFT) && plan.raftSetting() != RaftSetting.OWN);
  }

  /** Returns empty for the default plan. */
  static Optional<ChosenPlan> find(
      HandoutRequest request, Course published, CoursePlans plans, ProjectLayout project)
      throws IOException {
    List<PublishedPlan> recorded =
        published.assignments().reversed().stream()
            .flatMap(it -> Stream.ofNullable(it.plan()))
            .toList();
    if (request.plan().isPresent()) {
      Path file = plans.assignments().planNamed(request.plan().get());
      for (PublishedPlan each : recorded) {
        if (Files.notExists(file) && each.file().equals(plans.portableName(file))) {
          return Optional.of(fromRepository(each));
        }
      }
      plans.assignments().requireKnown(file);
      return Optional.of(read(file, plans, project));
    }
    if (request.labs().isEmpty() && !published.assignments().isEmpty()) {
      return of(published.newest(), plans, project);
    }
    Optional<Path> file = plans.onlyPlanFor(request.labs());
    if (file.isPresent()) {
      return Optional.of(read(file.get(), plans, project));
    }
    for (Assignment each : published.assignments().reversed()) {
      PublishedPlan plan = each.plan();
      if (plan != null
          && !Collections.disjoint(plans.labsOf(plan.contents()), request.labs().orElseThrow())) {
        return of(each, plans, project);
      }
    }
    return Optional.empty();
  }

  /** The checkout's version of a published plan, or else the published one. */
  private static Optional<ChosenPlan> of(
      Assignment assignment, CoursePlans plans, ProjectLayout project) throws IOException {
    PublishedPlan published = assignment.plan();
    if (published == null) {
      return Optional.empty();
    }
    Optional<Path> file = plans.fileOf(assignment);
    return Optional.of(
        file.isPresent() ? read(file.get(), plans, project) : fromRepository(published));
  }

  private static ChosenPlan read(Path file, CoursePlans plans, ProjectLayout project)
      throws IOException {
    TestList tests = TestList.read(project);
    Plan plan = PlanReview.read(file, tests, System.err::println);
    tests.requireRunnable(plan);
    return new ChosenPlan(plans.portableName(file), Optional.of(file), plan);
  }

  private static ChosenPlan fromRepository(PublishedPlan published) {
    TestVersion version = published.contents().writtenFor();
    if (!version.isCurrent()) {
      throw new UsageException(
          "REPO: %s was published for %s, but this kit has the tests of %s; %s to keep its tests, or get that plan and update it with build/grade plan --update"
              .formatted(published.file(), version, TestVersion.CURRENT, version.howToGet()));
    }
    return new ChosenPlan(published.file(), Optional.empty(), published.contents());
  }
}
