package labkit.grader.grades;

import com.google.gson.JsonObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import labkit.AdaptableRequirement;
import labkit.Adaptations;
import labkit.UsageException;
import labkit.command.ShellWord;
import labkit.grader.grades.FileFormat.UnknownFormatException;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RaftSetting;

/**
 * Finds what an instructor has written in a plan that has no effect. The plans that the kit derives
 * from it are not reviewed: a handout's plan keeps the changes, but may lack their tests.
 */
public record PlanReview(Plan plan, TestList testList) {

  /**
   * Like {@link PlanFile#read}, for the instructor's own file. Refuses one that was written for
   * other tests, so that updating the kit cannot make grading stricter in the middle of a course.
   */
  public static Plan read(Path file, TestList testList, Consumer<String> warn)
      throws UnknownFormatException {
    requireCurrentTests(file);
    return readForUpdate(file, testList, warn);
  }

  /** Throws if the plan was written for other tests than this kit's. */
  public static void requireCurrentTests(Path file) throws UnknownFormatException {
    TestVersion version = PlanFile.readUnchecked(file).writtenFor();
    if (!version.isCurrent()) {
      throw new UsageException(
          "%s %s, but this kit has the tests of %s; %s to keep the plan's tests, or run build/grade plan --update %s to switch"
              .formatted(
                  file,
                  version.number() == null ? "names no version" : "was written for " + version,
                  TestVersion.CURRENT,
                  version.howToGet(),
                  ShellWord.quote(file.toString())));
    }
  }

  /** Like {@link #read}, but the plan may have been written for any version. */
  public static Plan readForUpdate(Path file, TestList testList, Consumer<String> warn)
      throws UnknownFormatException {
    PlanFile.requireUniqueKeys(file);
    Plan plan = PlanFile.read(file, testList);
    PlanReview review = new PlanReview(plan, testList);
    PlanFile.throwIfAny(file, review.ineffectiveChanges());
    JsonObject json = JsonFile.parseOrJsonNull(PlanFile.readText(file)).getAsJsonObject();
    review.ineffectiveSettings(json).forEach(it -> warn.accept("warning: " + file + ": " + it));
    return plan;
  }

  private List<String> ineffectiveChanges() {
    Adaptations changes = plan.adaptations();
    List<String> problems = new ArrayList<>();
    for (AdaptableRequirement each : AdaptableRequirement.ALL) {
      String name = each.requirement().name();
      if (changes.changedRequirements().containsKey(name)) {
        whyIneffective(each)
            .map(why -> "changes.requirements.%s has no effect, because %s".formatted(name, why))
            .ifPresent(problems::add);
      }
    }
    Set<String> seen = new HashSet<>();
    for (String test : changes.withheldTests()) {
      String method = TestList.methodName(test);
      if (!seen.add(test)) {
        problems.add("changes.withheld: %s is listed twice".formatted(test));
      } else if (plan.tests().noneMatch(it -> TestList.methodName(it.name()).equals(method))) {
        problems.add(
            "changes.withheld: no part lists %s, so nobody is graded on it; add it to a part, or do not withhold it"
                .formatted(test));
      }
    }
    if (Boolean.TRUE.equals(changes.suspectLines())) {
      problems.add("changes.suspectLines has no effect, because true is the default; remove it");
    }
    return problems;
  }

  private Optional<String> whyIneffective(AdaptableRequirement adaptable) {
    if (plan.tests().map(PlannedTest::name).noneMatch(test -> mayCheck(test, adaptable))) {
      return Optional.of("no test in this plan checks it; remove it");
    }
    return adaptable.keepsStandardLimit(plan.adaptations())
        ? Optional.of("that is already the deadline; raise it or remove it")
        : Optional.empty();
  }

  /** A custom lab's tests may check anything. */
  private boolean mayCheck(String test, AdaptableRequirement adaptable) {
    return CoursePart.named(testList.part(test).name()).isEmpty()
        || adaptable.mayBeCheckedBy(testList.declaringClass(test), TestList.methodName(test));
  }

  /** These are never errors, because deleting a plan's parts is enough to cause them. */
  private List<String> ineffectiveSettings(JsonObject json) {
    List<String> problems = new ArrayList<>();
    if (json.has("seeds")
        && PlanFile.objectsIn(json, "parts").stream()
            .flatMap(part -> PlanFile.objectsIn(part, "tests").stream())
            .allMatch(test -> test.has("seeds"))) {
      problems.add("the top-level 'seeds' has no effect, because every test has its own");
    }
    if (plan.raftSetting() != RaftSetting.OWN
        && plan.labs(testList).stream().noneMatch(Plan::buildsOnRaft)) {
      problems.add("'raft' has no effect, because no lab in this plan builds on Raft");
    }
    for (String id : plan.allowed().keySet()) {
      plan.waivedTests(id).stream()
          .filter(test -> plan.test(test).isEmpty())
          .forEach(test ->
              problems.add(
                  "allowed.%s: the waiver has no effect, because no part lists %s"
                      .formatted(JsonShape.excerpt(id), test)));
    }
    for (PlannedTest test : plan.tests().toList()) {
      String after = test.after();
      if (after != null && !isPart(after)) {
        problems.add(
            "%s: 'after' has no effect, because no part is named %s"
                .formatted(test.name(), JsonShape.excerpt(after)));
      }
    }
    return problems;
  }

  /** Includes the labs' parts that the instructor has left out. */
  private boolean isPart(String name) {
    return plan.parts().stream().anyMatch(part -> part.name().equals(name))
        || testList.parts().stream().anyMatch(part -> part.name().equals(name));
  }
}
