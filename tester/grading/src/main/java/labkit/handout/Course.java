package labkit.handout;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.grader.grades.Plan;
import labkit.solution.PrivateTests;
import org.jspecify.annotations.Nullable;

/**
 * Every decision that shapes a handout. The same course and kit always give the same handout, in
 * any checkout. A lab is named by its number, or by a custom lab's name.
 *
 * @param assignments oldest first
 * @param plannedLabs the labs that any of the course's plans grades, even an unpublished one
 * @param withheld the methods of the withheld tests, and the paths of the private test files
 * @param supplied the packages that students get compiled
 * @param intro the Markdown that opens the README
 */
record Course(
    List<Assignment> assignments,
    Set<String> plannedLabs,
    Set<String> withheld,
    Map<String, Supply> supplied,
    @Nullable String intro) {

  static final Course EMPTY = new Course(List.of(), Set.of(), Set.of(), Map.of(), null);

  Course {
    assignments = List.copyOf(assignments);
    plannedLabs = Collections.unmodifiableSet(new TreeSet<>(plannedLabs));
    withheld = Collections.unmodifiableSet(new TreeSet<>(withheld));
    supplied = Collections.unmodifiableMap(new TreeMap<>(supplied));
  }

  /**
   * Some labs that were published together.
   *
   * @param labs those whose code students write for it
   * @param graded those that it awards points for
   * @param plan null if it follows the default plan
   */
  record Assignment(List<String> labs, List<String> graded, @Nullable PublishedPlan plan) {

    Assignment {
      labs = List.copyOf(labs);
      graded = List.copyOf(graded);
    }
  }

  /**
   * An instructor's plan.
   *
   * @param file its path relative to the kit, since colleagues keep the kit in other folders
   * @param contents without its waivers
   */
  record PublishedPlan(String file, Revision revision, Plan contents) {}

  /**
   * A package that students get compiled.
   *
   * @param isReference false if the course named other code, which only the published jar preserves
   * @param jars the checksum of each version that has been published, oldest first
   */
  record Supply(boolean isReference, List<String> jars) {

    Supply {
      jars = List.copyOf(jars);
    }

    Supply with(String jar) {
      List<String> all = new ArrayList<>(jars);
      all.remove(jar);
      all.add(jar);
      return new Supply(isReference, all);
    }
  }

  Assignment newest() {
    return assignments.getLast();
  }

  /** The newest assignment that awards points for a lab. */
  Optional<Assignment> assignmentFor(String lab) {
    return assignments.reversed().stream().filter(it -> it.graded.contains(lab)).findFirst();
  }

  /** The labs whose code students write. */
  Set<String> labNumbers() {
    Set<String> labs = new TreeSet<>();
    assignments.forEach(assignment -> labs.addAll(assignment.labs));
    return labs;
  }

  /**
   * The labs that students get with the newest assignment or, if none is new, all that it grades.
   */
  List<String> newestLabs() {
    List<String> labs = new ArrayList<>(newest().labs);
    assignments.subList(0, assignments.size() - 1).forEach(it -> labs.removeAll(it.labs));
    return labs.isEmpty() ? newest().graded : labs;
  }

  List<Lab> labs(ProjectLayout project) throws IOException {
    return targetsOf(labNumbers(), project);
  }

  /** The public lines of {@code build/labs} that belong to these labs. */
  static List<Lab> targetsOf(Collection<String> labNumbers, ProjectLayout project)
      throws IOException {
    return new PrivateTests(project)
        .publicLabs(
            Lab.all(project).stream().filter(lab -> labNumbers.contains(lab.part())).toList());
  }

  Set<String> withheldTests() {
    Set<String> tests = new TreeSet<>(withheld);
    tests.removeIf(Course::isFile);
    return tests;
  }

  /** Relative to the root of the tests. */
  List<String> privateFiles() {
    return withheld.stream().filter(Course::isFile).toList();
  }

  private static boolean isFile(String name) {
    return name.endsWith(".java");
  }

  Course withSupplied(Map<String, Supply> packages) {
    return new Course(assignments, plannedLabs, withheld, packages, intro);
  }
}
