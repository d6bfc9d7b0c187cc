package labkit.course.uploads;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.grader.submissions.ArchiveFormat;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.Ledger;
import labkit.grader.submissions.Lms;
import labkit.grader.submissions.UploadContents;
import labkit.grader.submissions.UploadContents.Source;
import labkit.grader.submissions.UploadHistory.Arrival;
import org.apache.commons.lang3.StringUtils;

/** Notices when an upload that no LMS vouches for may not be one student's. */
final class Authorship {

  /** What Canvas adds to a name that the student has used before. */
  private static final Pattern COPY_NUMBER = Pattern.compile("-\\d{1,2}$");

  private Authorship() {}

  /** The reason to review the upload, if there is one. */
  static Optional<String> doubtAbout(UploadContents upload) {
    if (upload.timing().lms() != Lms.NONE) {
      return Optional.empty();
    }
    String name = FileNames.lastPart(upload.name());
    if (upload.sources().stream().anyMatch(it -> FileNames.lastPart(it.path()).equals(name))) {
      return Optional.of(
          "cannot tell whose file %s is; move it into its author's folder"
              .formatted(upload.name()));
    }
    Map<String, List<String>> copies =
        upload.sources().stream()
            .collect(groupingBy(Source::path, TreeMap::new, mapping(Source::location, toList())));
    return Stream.concat(
            Stream.of(lmsIds(upload)), copies.values().stream().map(Authorship::personalNames))
        .filter(authors -> authors.size() > 1)
        .findFirst()
        .map(authors ->
            "%s may hold several students' work (%s); give each student a folder or archive of their own, or keep only the version that counts"
                .formatted(upload.name(), Ledger.list(authors)));
  }

  /**
   * Names such as {@code team_101_4001_ada.zip} look like Canvas's, which would make several people
   * one student. The sign is the same file in uploads that are named for different people.
   */
  static Optional<String> doubtAboutCanvasNames(List<Arrival> uploads) {
    Map<String, Map<String, String>> holdersByFile = new LinkedHashMap<>();
    for (Arrival upload : uploads) {
      String name = FileNames.lastPart(upload.contents().name());
      String person =
          canvasName(upload)
              .map(parsed ->
                  COPY_NUMBER.matcher(ArchiveFormat.withoutSuffix(parsed.file())).replaceFirst(""))
              .map(NameHints::personalPart)
              .orElse("");
      for (Source source : person.isEmpty() ? List.<Source>of() : upload.contents().sources()) {
        holdersByFile.computeIfAbsent(source.path(), _ -> new TreeMap<>()).put(person, name);
      }
    }
    return holdersByFile.values().stream()
        .filter(holders -> holders.size() > 1)
        .findFirst()
        .map(holders ->
            "%s are named like one student's uploads to Canvas, but may be several students'; rename each after its author, or keep only the version that counts"
                .formatted(Ledger.list(List.copyOf(holders.values()))));
  }

  /**
   * Two uploads with one name are from namesakes if they are in different sections. Nor can they be
   * one student's in the same download from Canvas, which would have numbered the second.
   */
  static Optional<String> doubtAboutNamesakes(List<Arrival> uploads) {
    for (Arrival one : uploads) {
      for (Arrival other : uploads) {
        if (areInDifferentSections(one, other) || haveOneCanvasName(one, other)) {
          return Optional.of(
              "%s and %s may be different students'; rename each after its author, or keep only the version that counts"
                  .formatted(one.contents().name(), other.contents().name()));
        }
      }
    }
    return Optional.empty();
  }

  private static boolean areInDifferentSections(Arrival one, Arrival other) {
    return Stream.of(one, other).flatMap(it -> sectionOf(it).stream()).distinct().count() > 1;
  }

  private static Optional<String> sectionOf(Arrival upload) {
    return Optional.of(upload.contents())
        .filter(contents -> contents.timing().lms() == Lms.NONE)
        .map(contents -> StringUtils.substringBefore(contents.name(), '/'))
        .filter(NameHints::isSection);
  }

  private static boolean haveOneCanvasName(Arrival one, Arrival other) {
    Optional<LmsFileName> first = canvasName(one);
    Optional<LmsFileName> second = canvasName(other);
    return one.batch().equals(other.batch())
        && first.isPresent()
        && second.isPresent()
        && first.get().file().equals(second.get().file())
        && !first.equals(second);
  }

  /** Empty if only Canvas itself can have made the name, by adding LATE or renaming a Java file. */
  private static Optional<LmsFileName> canvasName(Arrival upload) {
    return CanvasFileName.parse(FileNames.lastPart(upload.contents().name()))
        .filter(_ -> upload.contents().timing().lms() == Lms.CANVAS)
        .filter(parsed -> !parsed.isLate() && !parsed.file().endsWith(".java"));
  }

  private static List<String> lmsIds(UploadContents upload) {
    return upload.sources().stream()
        .flatMap(source -> Stream.of(source.location().split("/")))
        .distinct()
        .flatMap(part -> LmsFileName.parse(part).stream())
        .map(LmsFileName::id)
        .distinct()
        .toList();
  }

  /** The folders or archives that tell copies of a file apart, if they are named like people. */
  private static List<String> personalNames(List<String> locations) {
    int start = StringUtils.getCommonPrefix(locations.toArray(String[]::new)).lastIndexOf('/') + 1;
    Map<String, String> byPerson = new TreeMap<>();
    for (String location : locations) {
      int end = location.indexOf('/', start);
      if (end >= 0) {
        String name = location.substring(start, end);
        byPerson.put(
            LmsFileName.parse(name).map(LmsFileName::id).orElse(NameHints.personalPart(name)),
            name);
      }
    }
    byPerson.remove("");
    return List.copyOf(byPerson.values());
  }
}
