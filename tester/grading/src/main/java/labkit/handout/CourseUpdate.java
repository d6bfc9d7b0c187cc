package labkit.handout;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.TestList;
import labkit.handout.Course.Assignment;
import labkit.handout.Course.PublishedPlan;
import labkit.handout.Course.Supply;
import org.jspecify.annotations.Nullable;

/**
 * Applies a request to what a course has published, and changes only what it asks for. A zip is an
 * update to a course that has published nothing.
 *
 * <p>One command adds or revises one assignment. Labs, supplied packages and withheld tests are
 * only ever added, unless {@code OVERRIDE} releases a test.
 */
final class CourseUpdate {

  private static final List<String> DEFAULT_LABS = List.of("3", "4");

  private final ProjectLayout project;
  private final CoursePlans plans;
  private final HandoutRequest request;
  private final Course published;
  private final Optional<ChosenPlan> chosen;
  private final List<String> notes = new ArrayList<>();
  private final List<Assignment> replaced = new ArrayList<>();
  private final Set<String> toCompile = new TreeSet<>();
  private final Assignment assignment;
  private final Course course;
  private Optional<Path> savedRaft = Optional.empty();

  CourseUpdate(ProjectLayout project, CoursePlans plans, HandoutRequest request, Course published)
      throws IOException {
    this.project = project;
    this.plans = plans;
    this.request = request;
    this.published = published;
    chosen = ChosenPlan.find(request, published, plans, project);
    Set<String> planned = new TreeSet<>(published.plannedLabs());
    planned.addAll(plans.gradedLabs());
    Set<String> assigned = new TreeSet<>(planned);
    assigned.addAll(published.labNumbers());

    boolean isFix =
        request.plan().isEmpty() && request.labs().isEmpty() && !published.assignments().isEmpty();
    // A fix keeps its labs, or an edit to its plan could release the next one.
    Optional<List<String>> fixed = isFix ? Optional.of(published.newest().labs()) : request.labs();
    List<String> planLabs = chosen.isPresent() ? plans.labsOf(chosen.get().plan()) : DEFAULT_LABS;
    List<String> wanted = fixed.orElse(planLabs);
    requireTests(wanted);
    SuppliedLabs.Decision decision =
        new SuppliedLabs(project, request, published, chosen, assigned)
            .decide(wanted, fixed.isPresent(), notes::add);
    List<String> graded;
    if (chosen.isPresent()) {
      graded = planLabs.stream().filter(lab -> isWritten(lab, decision)).sorted().toList();
    } else {
      graded = isFix ? published.newest().graded() : List.copyOf(new TreeSet<>(wanted));
    }
    if (graded.isEmpty()) {
      throw new UsageException("PLAN grades none of the tests in this handout; check PARTS");
    }
    assignment = newAssignment(decision.labs(), graded);
    String intro = request.isOverriding(HandoutRequest.INTRO) ? null : published.intro();
    course =
        new Course(
            assignments(),
            planned,
            new WithheldNames(project, plans, request, published, chosen).decide(notes::add),
            supplied(decision.supplied(), assigned),
            request.intro().isPresent() ? request.intro().get().markdown() : intro);
    noteOtherPlansEdits();
  }

  Course course() {
    return course;
  }

  /** The one that this update adds or revises. */
  Assignment assignment() {
    return assignment;
  }

  Optional<ChosenPlan> chosenPlan() {
    return chosen;
  }

  /** The jar to supply as Raft, if that is the course's own and comes from an earlier zip. */
  Optional<Path> savedRaft() {
    return savedRaft;
  }

  /** The supplied packages that need a new jar. */
  Set<String> packagesToCompile() {
    return toCompile;
  }

  List<String> notes() {
    return notes;
  }

  /** The published plans that this update would replace with a different one. */
  List<PublishedPlan> replacedPlans() {
    List<PublishedPlan> different = new ArrayList<>();
    for (Assignment old : replaced) {
      PublishedPlan plan = old.plan();
      if (plan != null && !plan.revision().equals(revisionOf(assignment))) {
        different.add(plan);
      }
    }
    return different;
  }

  // ---- Assignments

  private void requireTests(List<String> labs) throws IOException {
    List<Lab> all = Lab.all(project);
    for (String number : labs) {
      if (all.stream().noneMatch(lab -> lab.part().equals(number))) {
        throw new UsageException(
            all.stream()
                .map(Lab::part)
                .distinct()
                .collect(
                    Collectors.joining(
                        ", ",
                        "PARTS: unknown lab " + number + "; choose from ",
                        " (put several in quotes)")));
      }
    }
    for (Lab lab : all) {
      if (labs.contains(lab.part()) && Course.targetsOf(List.of(lab.part()), project).isEmpty()) {
        throw new UsageException(
            "the handout would have no tests for %s; add %s.java to build/lab-tests"
                .formatted(LabTexts.displayName(lab.part()), lab.testClass().replace('.', '/')));
      }
    }
  }

  private boolean isWritten(String lab, SuppliedLabs.Decision decision) {
    return decision.labs().contains(lab) || published.labNumbers().contains(lab);
  }

  /** It takes over the labs of those that it replaces, since students have code for them. */
  private Assignment newAssignment(List<String> labs, List<String> graded) throws IOException {
    Set<String> all = new TreeSet<>(labs);
    Revision previous = null;
    for (Assignment old : published.assignments()) {
      if (replaces(old, graded)) {
        replaced.add(old);
        all.addAll(old.labs());
        previous = old.plan() == null ? previous : revisionOf(old);
      }
    }
    if (chosen.isEmpty()) {
      return new Assignment(List.copyOf(all), graded, null);
    }
    Plan plan = chosen.get().plan();
    Revision revision =
        chosen.get().file().isEmpty() && previous != null
            ? previous
            : Revision.after(previous, plan.hash());
    Plan withoutWaivers = plan.withoutWaivers();
    return new Assignment(
        List.copyOf(all), graded, new PublishedPlan(chosen.get().name(), revision, withoutWaivers));
  }

  /**
   * A plan replaces its own earlier version, and any plan that would have nothing left to grade.
   */
  private boolean replaces(Assignment old, List<String> graded) throws IOException {
    PublishedPlan oldPlan = old.plan();
    if (chosen.isEmpty() || oldPlan == null) {
      return graded.containsAll(old.graded());
    }
    Set<TestList.Part> oldParts = partsOf(oldPlan.contents(), old.graded());
    Set<TestList.Part> newParts = partsOf(chosen.get().plan(), graded);
    return newParts.containsAll(oldParts)
        || (oldPlan.file().equals(chosen.get().name())
            && !Collections.disjoint(oldParts, newParts));
  }

  private Set<TestList.Part> partsOf(Plan plan, List<String> labs) throws IOException {
    TestList tests = TestList.read(project);
    return plan.keepingTests(tests::has)
        .tests()
        .map(test -> tests.part(test.name()))
        .filter(part -> labs.contains(part.lab()))
        .collect(Collectors.toSet());
  }

  private static @Nullable Revision revisionOf(Assignment assignment) {
    PublishedPlan plan = assignment.plan();
    return plan == null ? null : plan.revision();
  }

  /** Revising an earlier assignment does not make it the newest. */
  private List<Assignment> assignments() {
    List<Assignment> all = new ArrayList<>(published.assignments());
    boolean addsLab = !published.labNumbers().containsAll(assignment.labs());
    if (replaced.isEmpty() || addsLab) {
      all.add(assignment);
    } else {
      all.add(all.indexOf(replaced.getLast()) + 1, assignment);
    }
    replaced.forEach(all::remove);
    return all;
  }

  private void noteOtherPlansEdits() throws IOException {
    for (Assignment other : course.assignments()) {
      PublishedPlan plan = other.plan();
      Optional<Path> file = other.equals(assignment) ? Optional.empty() : plans.fileOf(other);
      if (plan != null
          && file.isPresent()
          && !PlanFile.readUnchecked(file.get()).hash().equals(plan.revision().hash())) {
        notes.add(
            "%s differs from the published plan, which stays; PLAN=%1$s publishes it"
                .formatted(plan.file()));
      }
    }
  }

  // ---- Supplied packages

  private Map<String, Supply> supplied(Set<String> names, Set<String> assigned) throws IOException {
    Map<String, Supply> supplied = new TreeMap<>(published.supplied());
    for (String name : names) {
      Supply old = supplied.get(name);
      if (old == null && name.equals(HandoutRequest.RAFT) && !request.replaces(name)) {
        savedRaft = plans.savedRaft(chosen.flatMap(ChosenPlan::file));
        savedRaft.ifPresent(jar -> notes.add("students get the Raft in " + jar));
      }
      if (name.equals(HandoutRequest.RAFT) && savedRaft.isPresent()) {
        supplied.put(name, new Supply(/* isReference= */ false, List.of()));
      } else if (old == null || old.isReference() || request.replaces(name)) {
        toCompile.add(name);
        supplied.put(
            name, new Supply(!request.replaces(name), old == null ? List.of() : old.jars()));
      }
      String lab = Lab.numberOwning(name, Lab.all(project));
      if (old == null && assigned.contains(lab)) {
        notes.add(
            "%s is a compiled solution of %s, so publish it only after that lab is due"
                .formatted(project.givenJar(name), LabTexts.displayName(lab)));
      }
    }
    return supplied;
  }
}
