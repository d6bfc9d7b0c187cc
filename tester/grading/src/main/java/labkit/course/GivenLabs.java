package labkit.course;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import labkit.Lab;
import labkit.UsageException;
import labkit.grader.Assignments;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.TestList;

/** {@code plan --given}: chooses the earlier labs that a new plan supplies in compiled form. */
record GivenLabs(Plan plan, TestList testList, Assignments assignments) {

  /** Supplies these labs or, if the list names none, the ones that the course does not assign. */
  Plan supply(List<String> typed) throws IOException {
    List<Lab> all = Lab.all(testList.project());
    List<String> packages = new ArrayList<>(testList.precompiledPackagesFor(plan.labs(testList)));
    Set<String> earlier = new TreeSet<>();
    packages.forEach(name -> earlier.add(Lab.numberOwning(name, all)));

    Set<String> chosen = new TreeSet<>(typed);
    if (!earlier.containsAll(chosen)) {
      throw new UsageException(
          earlier.isEmpty()
              ? "--given: this plan builds on no other lab"
              : "--given: choose from the labs that this plan builds on: "
                  + String.join(", ", earlier));
    }
    if (chosen.isEmpty()) {
      chosen.addAll(unassigned(earlier));
    }
    packages.removeIf(name -> !chosen.contains(Lab.numberOwning(name, all)));
    return plan.withGivenPackages(packages);
  }

  private Set<String> unassigned(Set<String> earlier) throws IOException {
    if (earlier.size() <= 1) {
      return earlier; // the option can mean nothing else
    }
    Map<String, Path> assigned = new TreeMap<>();
    for (Path file : assignments.knownPlans()) {
      PlanFile.readUnchecked(file).keepingTests(testList::has).labs(testList).stream()
          .filter(lab -> earlier.contains(lab.part()))
          .forEach(lab -> assigned.putIfAbsent(lab.part(), file));
    }
    if (assigned.keySet().equals(earlier)) {
      throw new UsageException(
          "--given: the course assigns every lab that this plan builds on; name those to supply anyway, from --given="
              + String.join(",", earlier));
    }
    assigned.forEach((lab, file) ->
        System.out.printf("students use their own Lab %s, because %s grades it%n", lab, file));
    Set<String> rest = new TreeSet<>(earlier);
    rest.removeAll(assigned.keySet());
    return rest;
  }
}
