package labkit.grader.grades;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.TestName;

/**
 * A part of one of the course's labs, such as 3A.
 *
 * @param makeTarget the make target that runs exactly this part's tests; empty if the part's name
 *     is the suffix of its tests' names, as in {@code TestInitialElection3A}
 */
record CoursePart(String name, String makeTarget) {

  static final List<CoursePart> ALL =
      Stream.concat(
              Stream.of(
                  new CoursePart("1", "mr"),
                  new CoursePart("2A", "kvsrv1"),
                  new CoursePart("2B", "lock1")),
              Stream.of("3A", "3B", "3C", "3D", "4A", "4B", "4C", "5A", "5B", "5C")
                  .map(name -> new CoursePart(name, "")))
          .toList();

  /** The part that a test belongs to; empty for a custom lab's test. */
  static Optional<CoursePart> of(Lab lab, String test) {
    return ALL.stream()
        .filter(part -> TestMetadata.testsAssignedTo(part.name).contains(test))
        .findFirst()
        .or(() -> ALL.stream().filter(part -> part.contains(lab, test)).findFirst());
  }

  static Optional<CoursePart> named(String name) {
    return ALL.stream().filter(part -> part.name.equals(name)).findFirst();
  }

  /** Whether this is the number of one of the course's labs, such as 3. */
  static boolean isCourseLab(String number) {
    return ALL.stream().anyMatch(part -> part.name.substring(0, 1).equals(number));
  }

  /** Sorts the course's parts in order, and custom parts last. */
  static int sortIndex(String name) {
    return named(name).map(ALL::indexOf).orElse(ALL.size());
  }

  private boolean contains(Lab lab, String test) {
    // Lab.part() is the lab's number, such as 3.
    return makeTarget.isEmpty()
        ? TestName.of(test).part().equals(name) && name.startsWith(lab.part())
        : lab.name().equals(makeTarget);
  }
}
