package labkit.handout;

import static labkit.handout.HandoutRequest.RAFT;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.grader.grades.Plan;
import labkit.grader.grades.TestList;

/**
 * Decides, for each earlier lab that an assignment builds on, whether students write it or get it
 * compiled. They get it compiled only if the plan names it, or by default if the course does not
 * assign it.
 *
 * @param assigned the labs that the course has published or has a plan for
 */
record SuppliedLabs(
    ProjectLayout project,
    HandoutRequest request,
    Course published,
    Optional<ChosenPlan> chosen,
    Set<String> assigned) {

  /** The labs whose code students write for the assignment, and the packages that it supplies. */
  record Decision(List<String> labs, Set<String> supplied) {}

  /**
   * Throws if the plan and the labs disagree.
   *
   * @param areFixed whether the instructor has chosen the labs, so that the plan cannot add any
   */
  Decision decide(List<String> wanted, boolean areFixed, Consumer<String> note) throws IOException {
    Set<String> labs = new TreeSet<>(wanted);
    Set<String> written = studentPackages(published.labNumbers());
    Set<String> heldBack = new TreeSet<>();
    Set<String> supplied = new TreeSet<>();
    for (String name : Lab.precompiledPackages(Course.targetsOf(wanted, project))) {
      String lab = labOf(name);
      boolean isNew = !published.supplied().containsKey(name);
      if (name.equals(RAFT) && request.namesRaft()) {
        supplied.add(name);
      } else if (isSuppliedByDefault(name) && assigned.contains(lab)) {
        if (isNew) {
          heldBack.add(lab);
          if (!written.contains(name)) {
            labs.add(lab);
          }
        }
      } else if (isSuppliedByDefault(name) || isNamed(name)) {
        supplied.add(name);
      } else if (!areFixed && isNew && !written.contains(name) && isSubmitted(name)) {
        labs.add(lab);
      }
    }
    for (String lab : heldBack) {
      note.accept(
          "students use their own %s, because the course assigns it; once it is due, %s supplies yours"
              .formatted(
                  LabTexts.displayName(lab),
                  chosen.isEmpty() ? "a plan made with --given=" + lab : "OVERRIDE=given"));
    }
    supplied.removeAll(studentPackages(labs));
    if (request.namesRaft()) {
      supplied.add(RAFT);
    }
    requireEveryPackage(labs, supplied);
    return new Decision(List.copyOf(labs), supplied);
  }

  /**
   * Without a plan, everything is supplied by default. So it is with a plan that names all of
   * several labs, because {@code --given} writes that if it knows nothing about the course.
   */
  private boolean isSuppliedByDefault(String packageName) throws IOException {
    if (chosen.isEmpty()) {
      return true;
    }
    Plan plan = chosen.get().plan();
    TestList tests = TestList.read(project);
    Set<String> earlier = tests.precompiledPackagesFor(plan.keepingTests(tests::has).labs(tests));
    Set<String> earlierLabs = new TreeSet<>();
    for (String name : earlier) {
      earlierLabs.add(labOf(name));
    }
    return earlier.contains(packageName)
        && earlierLabs.size() > 1
        && plan.givenPackages().containsAll(earlier)
        && !request.isOverriding(HandoutRequest.GIVEN);
  }

  private boolean isNamed(String packageName) {
    return chosen.filter(plan -> plan.supplies(packageName)).isPresent();
  }

  private boolean isSubmitted(String packageName) throws IOException {
    if (chosen.isEmpty()) {
      return false;
    }
    TestList tests = TestList.read(project);
    return chosen
        .get()
        .plan()
        .keepingTests(tests::has)
        .submittedPackages(tests)
        .contains(packageName);
  }

  /** Otherwise students would lack a package, or the grader could not compile what they submit. */
  private void requireEveryPackage(Set<String> labs, Set<String> supplied) throws IOException {
    Set<String> all = new TreeSet<>(published.labNumbers());
    all.addAll(labs);
    Set<String> missing = Lab.precompiledPackages(Course.targetsOf(labs, project));
    missing.removeAll(studentPackages(all));
    List<String> unnamed = new ArrayList<>();
    Set<String> theirLabs = new TreeSet<>(labs);
    for (String name : missing) {
      boolean isThere = supplied.contains(name) || published.supplied().containsKey(name);
      if (!isThere || (isSubmitted(name) && !isNamed(name))) {
        unnamed.add(name);
        theirLabs.add(labOf(name));
      }
    }
    if (!unnamed.isEmpty()) {
      Set<String> given = new TreeSet<>(unnamed);
      chosen.ifPresent(it -> given.addAll(it.plan().givenPackages()));
      throw new UsageException(
          "%s does not supply %s, which students need but do not write; set \"given\": [\"%s\"] there, or assign that code with PARTS=\"%s\""
              .formatted(
                  chosen.map(ChosenPlan::name).orElse("The plan"),
                  String.join(", ", unnamed),
                  String.join("\", \"", given),
                  String.join(" ", theirLabs)));
    }
  }

  private Set<String> studentPackages(Collection<String> labs) throws IOException {
    return Course.targetsOf(labs, project).stream()
        .flatMap(lab -> lab.studentPackages().stream())
        .collect(Collectors.toSet());
  }

  private String labOf(String packageName) throws IOException {
    return Lab.numberOwning(packageName, Lab.all(project));
  }
}
