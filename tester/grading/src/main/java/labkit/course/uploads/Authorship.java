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
          CanvasFileName.parse(name)
              .filter(_ -> upload.contents().timing().lms() == Lms.CANVAS)
              // Only Canvas itself adds LATE, or puts a prefix on the name of a Java file.
              .filter(parsed -> !parsed.isLate() && !parsed.file().endsWith(".java"))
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
