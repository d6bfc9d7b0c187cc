package labkit.course.intake;

import static java.util.stream.Collectors.toSet;

import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.files.SourceText;
import labkit.grader.grades.Plan;
import labkit.grader.grades.TestList;
import labkit.grader.grades.TestList.Part;
import labkit.grader.submissions.StarterCode;
import labkit.grader.submissions.UploadContents;
import labkit.grader.submissions.UploadContents.Source;
import labkit.grader.submissions.UploadHistory.Arrival;
import org.apache.commons.lang3.StringUtils;

/**
 * Tells an assignment's uploads from those for other labs. Each lab builds on the last, so the
 * wrong export has the same students and much of the same code, and would replace their grades.
 */
final class LabFilter {
  private final Set<Part> graded;
  private final Set<String> neededPackages;

  /** The names of all parts of the graded labs. */
  private final List<String> ownParts;

  /** The packages that students write in the graded labs. */
  private final Set<String> ownPackages;

  private final Set<String> laterPackages;

  LabFilter(Plan plan, TestList testList) {
    graded = plan.gradedParts(testList);
    neededPackages = Lab.packagesOf(plan.labs(testList));
    List<Part> parts = testList.parts();
    ownParts = parts.stream().filter(it -> gradesLab(it.lab())).map(Part::name).toList();
    ownPackages = packagesOf(parts.stream().filter(it -> gradesLab(it.lab())), testList);
    laterPackages =
        packagesOf(parts.reversed().stream().takeWhile(it -> !gradesLab(it.lab())), testList)
            .stream()
            .filter(name -> !neededPackages.contains(name))
            .collect(toSet());
  }

  private static Set<String> packagesOf(Stream<Part> parts, TestList testList) {
    return parts
        .flatMap(part -> testList.tests(part).stream())
        .map(test -> testList.lab(test).testPackage())
        .collect(toSet());
  }

  /** The packages to read from an upload. */
  Set<String> neededPackages() {
    return neededPackages;
  }

  /**
   * The uploads of one student in a batch that must not count: those packed for another lab, and
   * those that would replace this lab's code with none.
   */
  List<UploadContents> rejected(List<UploadContents> batch, List<Arrival> history) {
    return batch.stream()
        .filter(upload -> isForAnotherLab(upload) || isEmptyResubmission(upload, batch, history))
        .toList();
  }

  /**
   * The uploads that came after one for this assignment, and may be for the next. They may just as
   * well be resubmissions from a student who has moved on, so only a person can tell.
   */
  List<Arrival> doubtful(List<Arrival> uploads) {
    return uploads.stream()
        .filter(upload ->
            uploads.stream()
                    .filter(other -> other.round() < upload.round())
                    .map(Arrival::contents)
                    .anyMatch(other -> hasOwnCode(other) && !mayBeForAnotherAssignment(other))
                && mayBeForAnotherAssignment(upload.contents()))
        .toList();
  }

  private boolean isForAnotherLab(UploadContents upload) {
    return !upload.labels().isEmpty()
        && upload.labels().stream()
            .noneMatch(label -> gradesLab(label) || ownParts.contains(label));
  }

  private boolean isEmptyResubmission(
      UploadContents upload, List<UploadContents> batch, List<Arrival> history) {
    List<UploadContents> known = history.stream().map(Arrival::contents).toList();
    // An upload without sources replaces nothing, and may be a damaged one that needs review.
    if (upload.sources().isEmpty() || known.stream().anyMatch(upload::isSameAs)) {
      return false;
    }
    String attempt = upload.timing().attempt();
    Stream<UploadContents> sameAttempt =
        batch.stream().filter(it -> it.timing().attempt().equals(attempt));
    Stream<UploadContents> earlierAttempts =
        batch.stream().filter(it -> it.timing().attempt().compareTo(attempt) < 0);
    return Stream.concat(known.stream(), earlierAttempts).anyMatch(this::hasOwnCode)
        && sameAttempt.noneMatch(it -> hasOwnCode(it) || isCorrection(it));
  }

  private boolean mayBeForAnotherAssignment(UploadContents upload) {
    return upload.labels().isEmpty()
        ? hasWork(upload.sources().stream(), laterPackages)
        : upload.labels().stream().noneMatch(label -> gradesLab(label) || gradesPart(label));
  }

  private boolean gradesLab(String lab) {
    return graded.stream().anyMatch(part -> part.lab().equals(lab));
  }

  private boolean gradesPart(String name) {
    return graded.stream().anyMatch(part -> part.name().equals(name));
  }

  boolean hasOwnCode(UploadContents upload) {
    return hasWork(upload.sources().stream(), ownPackages);
  }

  /** A file on its own may correct anything that the lab builds on. */
  private boolean isCorrection(UploadContents upload) {
    return hasWork(upload.sources().stream().filter(Source::loose), neededPackages);
  }

  private static boolean hasWork(Stream<Source> sources, Set<String> packages) {
    return sources
        .filter(source -> packages.contains(StringUtils.substringBefore(source.path(), '/')))
        .anyMatch(it -> !StarterCode.isUntouched(it.path(), SourceText.of(it.bytes()).text()));
  }
}
