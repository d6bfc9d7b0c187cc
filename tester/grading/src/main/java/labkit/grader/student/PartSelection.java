package labkit.grader.student;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.Plan;
import labkit.grader.grades.Plan.LabPart;

/**
 * The names of the parts that a student's command grades.
 *
 * @param asked those that {@code -run} matches
 * @param included those, and the parts that their points depend on
 */
record PartSelection(Set<String> asked, Set<String> included) {

  static List<LabPart> namedParts(Plan plan, Pattern run) {
    return plan.parts().stream().filter(part -> run.matcher(part.name()).find()).toList();
  }

  static PartSelection of(Plan plan, List<LabPart> chosen) {
    Set<String> asked = chosen.stream().map(LabPart::name).collect(Collectors.toSet());
    Set<String> included = new HashSet<>(asked);
    for (LabPart part : plan.parts().reversed()) {
      if (included.contains(part.name())) {
        included.addAll(part.needs());
      }
    }
    return new PartSelection(asked, included);
  }

  /** The earliest failing part that was asked for, or else the earliest that those depend on. */
  Optional<PartProgress> firstFailing(List<PartProgress> parts) {
    List<PartProgress> failing =
        parts.stream().filter(part -> includes(part) && !part.failures().isEmpty()).toList();
    return failing.stream()
        .filter(this::wasAskedFor)
        .findFirst()
        .or(() -> failing.stream().findFirst());
  }

  /** Whether {@link #firstFailing} would prefer this part to the other if both failed. */
  boolean isMoreUrgent(PartProgress part, PartProgress other, List<PartProgress> parts) {
    return wasAskedFor(part) == wasAskedFor(other)
        ? parts.indexOf(part) < parts.indexOf(other)
        : wasAskedFor(part);
  }

  boolean wasAskedFor(PartProgress part) {
    return asked.contains(part.part().name());
  }

  boolean includes(PartProgress part) {
    return included.contains(part.part().name());
  }
}
