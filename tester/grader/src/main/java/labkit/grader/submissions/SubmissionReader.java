package labkit.grader.submissions;

import static labkit.grader.submissions.Submission.refused;

import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.grader.marks.StudentsFile.Student;

/**
 * Reads the submissions exported from a learning management system (LMS). The files of a student's
 * attempt form one submission, and the latest usable attempt counts. An error in one submission
 * does not affect the others.
 */
final class SubmissionReader {

  private static final Pattern GRADESCOPE_FOLDER = Pattern.compile("submission_(\\d+)");

  private final Predicate<String> hasResults;

  private final SortedMap<String, List<Upload>> byStudent = new TreeMap<>();

  /**
   * A file or folder of the export, with its parsed name.
   *
   * @param rawName before Unicode normalization
   */
  private record Upload(SubmissionEntry entry, LmsFileName rawName, List<Student> students) {

    LmsFileName name() {
      return rawName.normalized(Normalizer.Form.NFC);
    }

    /**
     * Whether the student uploaded this file, even if it is only a write-up. The LMS's receipts and
     * text entries do not count.
     */
    boolean isStudentFile() {
      return !rawName.isReceipt() && (entry.isSubmission() || !rawName.file().isEmpty());
    }

    /** The path to read the file under. A source file gets its original name back. */
    String path() {
      boolean isSource = entry.name().endsWith(".java") && !rawName.file().isEmpty();
      return isSource ? rawName.file() : entry.name();
    }
  }

  /** Groups the entries by student. {@code hasResults} tells whether an id has stored results. */
  SubmissionReader(SubmissionsFolder submissions, Predicate<String> hasResults) {
    this.hasResults = hasResults;
    boolean isCanvas = submissions.isCanvasExport();
    for (SubmissionEntry entry : submissions.entries()) {
      Upload upload = toUpload(entry, isCanvas, submissions.submitters());
      String student = upload.name().studentKey().toLowerCase(Locale.ROOT);
      byStudent.computeIfAbsent(student, _ -> new ArrayList<>()).add(upload);
    }
    // Drop stray files such as a roster. An LMS receipt stays, since it proves a student exists.
    Predicate<Upload> provesStudent =
        upload -> upload.isStudentFile() || upload.rawName.isReceipt();
    byStudent.values().removeIf(uploads -> uploads.stream().noneMatch(provesStudent));
  }

  /** Reads the submissions for labs with these packages, sorted by id. */
  List<Submission> read(Set<String> packages) {
    List<Submission> all = new ArrayList<>();
    ids()
        .forEach((student, id) -> {
          List<Upload> uploads = Objects.requireNonNull(byStudent.get(student));
          all.add(chooseAttempt(id, uploads, packages).withStudents(uploads.getFirst().students()));
        });
    all.sort(Comparator.comparing(Submission::id));
    return List.copyOf(all);
  }

  /** Reads a folder or archive as a single submission. */
  static Submission readOne(Path source, Set<String> packages) {
    try {
      Upload upload = toUpload(SubmissionEntry.of(source), /* isCanvas= */ true, Map.of());
      return readAttempt(id(upload.name()), List.of(upload), packages);
    } catch (IOException _) {
      String name = FileNames.fileName(source);
      String why = "the submission cannot be read: file not found";
      return refused(SubmissionNames.id(name), name, source, why);
    }
  }

  // ---- Names

  private static Upload toUpload(
      SubmissionEntry entry, boolean isCanvas, Map<String, List<Student>> gradescopeAuthors) {
    List<Student> group = gradescopeAuthors.get(entry.name());
    Matcher folder = GRADESCOPE_FOLDER.matcher(entry.name());
    if (group != null && folder.matches()) {
      String names = group.stream().map(Student::name).collect(Collectors.joining(", "));
      return new Upload(entry, LmsFileName.of(entry.name(), names, folder.group(1), ""), group);
    }
    String baseName = entry.nameWithoutArchiveExtension();
    LmsFileName name =
        LmsFileName.parse(entry.name(), isCanvas)
            .orElse(LmsFileName.of(baseName, baseName, "", entry.sortableTime()));
    Student student = new Student(name.normalized(Normalizer.Form.NFC).name(), name.number(), "");
    return new Upload(entry, name, List.of(student));
  }

  private static String id(LmsFileName name) {
    return name.number().isEmpty()
        ? SubmissionNames.id(name.name())
        : SubmissionNames.id(name.name(), name.number());
  }

  /**
   * Maps each student to an id. A student whose only results are stored under the id that an older
   * release derived (a legacy id) keeps that id.
   */
  Map<String, String> ids() {
    Map<String, String> preferredIds = new HashMap<>();
    Map<String, String> storedLegacyIds = new HashMap<>();
    byStudent.forEach((student, uploads) -> {
      preferredIds.put(student, id(uploads.getFirst().name()));
      legacyIds(uploads)
          .filter(hasResults)
          .findFirst()
          .ifPresent(id -> storedLegacyIds.put(student, id));
    });
    Map<String, String> ids = new TreeMap<>();
    preferredIds.forEach((student, id) -> {
      String unique =
          isUniqueIgnoringCase(id, preferredIds.values())
              ? id
              : SubmissionNames.distinctId(id, student);
      String legacy = storedLegacyIds.getOrDefault(student, unique);
      boolean keepsLegacyId =
          !hasResults.test(unique) && isUniqueIgnoringCase(legacy, storedLegacyIds.values());
      ids.put(student, keepsLegacyId ? legacy : unique);
    });
    return ids;
  }

  private static Stream<String> legacyIds(List<Upload> uploads) {
    Stream<String> fromEntryNames =
        uploads.reversed().stream()
            .map(each -> each.entry().nameWithoutArchiveExtension())
            .flatMap(name -> SubmissionNames.legacyIds(name).stream());
    // Legacy ids depended on the name's Unicode normalization form.
    Stream<String> fromOtherUnicodeForms =
        uploads.stream()
            .flatMap(
                each -> Stream.of(each.rawName(), each.rawName().normalized(Normalizer.Form.NFD)))
            .map(SubmissionReader::id)
            .filter(id -> !id.equals(id(uploads.getFirst().name())));
    return Stream.concat(fromEntryNames, fromOtherUnicodeForms);
  }

  /** Ids become folder names, and some file systems are case-insensitive. */
  private static boolean isUniqueIgnoringCase(String id, Collection<String> all) {
    return all.stream().filter(id::equalsIgnoreCase).count() == 1;
  }

  // ---- Attempts

  /** The latest usable attempt, or the latest one if none is usable. */
  private static Submission chooseAttempt(String id, List<Upload> uploads, Set<String> packages) {
    SortedMap<String, List<Upload>> byAttempt = new TreeMap<>();
    for (Upload each : uploads.stream().filter(Upload::isStudentFile).toList()) {
      byAttempt.computeIfAbsent(each.rawName().attempt(), _ -> new ArrayList<>()).add(each);
    }
    if (byAttempt.isEmpty()) {
      Upload textEntry = uploads.getLast();
      String why =
          "no files were submitted, only a text entry: "
              + SubmissionNames.quoted(textEntry.entry.name());
      return refused(id, textEntry.name().name(), textEntry.entry.origin(), why);
    }
    List<List<Upload>> attempts = List.copyOf(byAttempt.reversed().values()); // newest first
    List<Submission> parsed = attempts.stream().map(it -> readAttempt(id, it, packages)).toList();
    Submission chosen =
        parsed.stream().filter(each -> !each.isRefused()).findFirst().orElse(parsed.getFirst());
    // The choice needs no note if all attempts have the same files.
    if (parsed.stream().map(Submission::hash).distinct().count() < 2) {
      return chosen;
    }
    int index = parsed.indexOf(chosen);
    String fileNames =
        SubmissionNames.quoted(attempts.get(index).stream().map(it -> it.entry.name()));
    return chosen.withNote(
        index == 0
            ? "there are %d attempts; grading the latest, %s".formatted(parsed.size(), fileNames)
            : "grading an earlier attempt, %s, because the last of the %d attempts cannot be used: %s"
                .formatted(fileNames, parsed.size(), parsed.getFirst().refusals().getFirst()));
  }

  private static Submission readAttempt(String id, List<Upload> uploads, Set<String> packages) {
    LmsFileName name = uploads.getFirst().name();
    Path source = uploads.getFirst().entry().origin();
    SubmissionContent content = new SubmissionContent(packages);
    try {
      for (Upload each : uploads) {
        boolean isWholeSubmission = uploads.size() == 1 && !each.entry().name().endsWith(".java");
        if (isWholeSubmission
            && !each.entry().isFolder()
            && !ArchiveReader.isSupportedArchive(each.entry().name())) {
          throw new SubmissionRejectedException(
              "is not a folder or a .zip, .tar, .tar.gz or .tgz archive");
        }
        each.entry().reader().readInto(content, isWholeSubmission ? "" : each.path());
      }
      Submission read = new FileSelection(content).toSubmission(id, name.name(), source);
      return name.isLate() ? read.withNote("the LMS marked this submission as late") : read;
    } catch (SubmissionRejectedException e) {
      return refused(id, name.name(), source, "the submission " + e.getMessage());
    } catch (IOException | RuntimeException e) {
      String why = SubmissionNames.quoted(String.valueOf(e));
      return refused(id, name.name(), source, "the submission cannot be read: " + why);
    }
  }
}
