package labkit.grader.marks;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.Lab;

/**
 * A part of the course's labs, such as 3A.
 *
 * @param target the lab that has all its tests; empty if their names end with that of the part
 */
record CoursePart(String name, String target) {

  static final List<CoursePart> ALL =
      Stream.concat(
              Stream.of(
                  new CoursePart("1", "mr"),
                  new CoursePart("2A", "kvsrv1"),
                  new CoursePart("2B", "lock1")),
              Stream.of("3A", "3B", "3C", "3D", "4A", "4B", "4C", "5A", "5B", "5C")
                  .map(name -> new CoursePart(name, "")))
          .toList();

  /** The part to which a test of a lab belongs; empty if it is none of the course's. */
  static Optional<CoursePart> of(Lab lab, String test) {
    return ALL.stream()
        .filter(part -> KnownTest.listedIn(part.name).contains(test))
        .findFirst()
        .or(() -> ALL.stream().filter(part -> part.has(lab, test)).findFirst());
  }

  /** The part of this name; empty if the course has none. */
  static Optional<CoursePart> named(String name) {
    return ALL.stream().filter(part -> part.name.equals(name)).findFirst();
  }

  /** Its place among the parts of the course, which come before all others. */
  static int order(String name) {
    return named(name).map(ALL::indexOf).orElse(ALL.size());
  }

  private boolean has(Lab lab, String test) {
    return target.isEmpty()
        ? test.endsWith(name) && name.startsWith(lab.part())
        : lab.name().equals(target);
  }
}
