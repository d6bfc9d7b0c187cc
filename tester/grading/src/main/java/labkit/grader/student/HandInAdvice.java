package labkit.grader.student;

import static labkit.command.HandoutGrader.handInTarget;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestList.Part;

/**
 * Chooses the {@link HandIn} target that {@code make grade} recommends.
 *
 * @param compiles whether the code that a lab's or a part's target insists on compiles
 */
record HandInAdvice(TestList testList, Predicate<String> compiles) {

  /**
   * A target whose zip holds all of these parts. Each target of a lab packs that lab and the
   * earlier ones, so any target of the last lab will do, provided that what it names compiles.
   */
  String targetFor(List<LabPart> passed) {
    Set<Part> covered =
        passed.stream()
            .flatMap(part -> part.tests().stream())
            .map(test -> testList.part(test.name()))
            .collect(Collectors.toSet());
    List<Part> all = testList.parts();
    List<String> labOrder = all.stream().map(Part::lab).toList();
    String lab =
        covered.stream()
            .map(Part::lab)
            .max(Comparator.comparingInt(labOrder::indexOf))
            .orElseThrow();
    List<Part> ofLab = all.reversed().stream().filter(part -> part.lab().equals(lab)).toList();
    List<String> bestFirst =
        Stream.of(
                Stream.of(lab).filter(_ -> covered.containsAll(ofLab)),
                ofLab.stream().filter(covered::contains).map(Part::name),
                ofLab.stream().map(Part::name))
            .flatMap(names -> names)
            .toList();
    return handInTarget(
        bestFirst.stream().filter(compiles).findFirst().orElse(bestFirst.getFirst()));
  }
}
