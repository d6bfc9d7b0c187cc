package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.grader.Assignments;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.TestList;
import labkit.packaging.Archive;

/** The plans that a checkout has, and what they say about the course. */
final class CoursePlans {

  private final ProjectLayout project;
  private final Assignments assignments;
  private final SequencedMap<Path, Plan> known = new LinkedHashMap<>();

  /** Reading the labs' tests takes a compiler, so nothing here does that unless there is a plan. */
  CoursePlans(ProjectLayout project, Assignments assignments) throws IOException {
    this.project = project;
    this.assignments = assignments;
    for (Path file : assignments.knownPlans()) {
      known.put(file, PlanFile.readUnchecked(file));
    }
  }

  Assignments assignments() {
    return assignments;
  }

  /** The numbers of the labs that a plan grades. It may have been written for another version. */
  List<String> labsOf(Plan plan) throws IOException {
    TestList tests = TestList.read(project);
    return plan.keepingTests(tests::has).labs(tests).stream().map(Lab::part).distinct().toList();
  }

  /** The labs that any of the plans grades. */
  Set<String> gradedLabs() throws IOException {
    Set<String> labs = new TreeSet<>();
    for (Plan plan : known.values()) {
      labs.addAll(labsOf(plan));
    }
    return labs;
  }

  /** The only plan for any of these labs, or the only one at all. Throws if there are several. */
  Optional<Path> onlyPlanFor(Optional<List<String>> labs) throws IOException {
    List<Path> matching = new ArrayList<>();
    for (Map.Entry<Path, Plan> plan : known.entrySet()) {
      if (labs.isEmpty() || !Collections.disjoint(labs.get(), labsOf(plan.getValue()))) {
        matching.add(plan.getKey());
      }
    }
    return matching.isEmpty() ? Optional.empty() : Optional.of(assignments.onlyPlan(matching));
  }

  /**
   * Each test method that any plan withholds, and that plan. They all count, since a handout also
   * has the tests of the labs that it builds on.
   */
  Map<String, Path> withheld(Optional<Path> chosen) throws IOException {
    Map<String, Path> withheld = new TreeMap<>();
    for (Path file :
        Stream.concat(chosen.stream(), assignments.plansWithSecrets().stream()).toList()) {
      PlanFile.requireUniqueKeys(file); // or a second "changes" could hide the first
      PlanFile.readUnchecked(file).adaptations().withheldTests().stream()
          .filter(TestList.read(project)::has)
          .forEach(test -> withheld.putIfAbsent(TestList.methodName(test), file));
    }
    return withheld;
  }

  /** The course's own Raft, if a handout has saved it beside this plan or else another. */
  Optional<Path> savedRaft(Optional<Path> chosen) {
    return Stream.concat(chosen.stream(), known.sequencedKeySet().reversed().stream())
        .map(Assignments::raftBeside)
        .filter(Files::exists)
        .findFirst();
  }

  /** The checkout's file for an assignment's plan, unless that is now the plan of other labs. */
  Optional<Path> fileOf(Course.Assignment assignment) throws IOException {
    Optional<Path> file =
        Optional.ofNullable(assignment.plan()).map(it -> locate(it.file())).filter(Files::exists);
    return file.isPresent()
            && Collections.disjoint(labsOf(PlanFile.readUnchecked(file.get())), assignment.graded())
        ? Optional.empty()
        : file;
  }

  /** Whether the checkout has a plan that is this published one, under any name. */
  boolean has(Revision revision) {
    return known.values().stream().anyMatch(plan -> plan.hash().equals(revision.hash()));
  }

  /** The plans' files, and the path of every other plan that has been published. */
  List<Path> files(Course course) {
    return Stream.concat(
            known.keySet().stream(),
            course.assignments().stream()
                .flatMap(it -> Stream.ofNullable(it.plan()))
                .map(plan -> locate(plan.file())))
        .filter(Files::isRegularFile)
        .distinct()
        .toList();
  }

  /** The form in which a {@link Course} has a plan's path. */
  String portableName(Path file) {
    return Archive.entryName(
        assignments.workingFolder().toAbsolutePath().normalize(),
        file.toAbsolutePath().normalize());
  }

  Path locate(String portableName) {
    return assignments.workingFolder().resolve(portableName);
  }
}
