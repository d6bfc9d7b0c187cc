package labkit.grader.submissions;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.submissions.LmsFileName.Lms;

/**
 * A student or group, with all of their uploads in an export. The {@link #id} comes from these
 * uploads alone, so it is the same no matter who else is in the export.
 *
 * @param uploads in the order of their names; never empty
 */
record Submitter(LmsFileName name, List<Upload> uploads) {

  /** Everyone in an export, sorted by ID. */
  static List<Submitter> allIn(SubmissionsFolder export) {
    SortedMap<String, Submitter> byId = new TreeMap<>();
    for (List<Upload> uploads : groupByAccount(uploadsIn(export))) {
      Submitter submitter = of(uploads);
      byId.merge(submitter.id(), submitter, Submitter::withUploadsOf);
    }
    return List.copyOf(byId.values());
  }

  static Submitter of(List<Upload> uploads) {
    LmsFileName name = uploads.getFirst().name();
    String username =
        uploads.stream()
            .flatMap(upload -> upload.receiptUsername().stream())
            .findFirst()
            .orElse(name.name());
    return new Submitter(name.withName(username), List.copyOf(uploads));
  }

  /** Omits stray files such as a roster. An LMS receipt stays, since it proves a student exists. */
  private static List<Upload> uploadsIn(SubmissionsFolder export) {
    List<Upload> all =
        export.entries().stream().map(entry -> Upload.of(entry, export.submitters())).toList();
    // Canvas never gives one number to two of a student's files. Names that do so only resemble its
    // pattern, and the student's name is probably at the end: dist_65840_123456_ada.zip.
    Map<String, Set<String>> filesByPrefix =
        all.stream().collect(groupingBy(Submitter::prefix, mapping(Submitter::fileStem, toSet())));
    return all.stream()
        .map(upload ->
            upload.rawName().lms() == Lms.CANVAS
                    && filesByPrefix.getOrDefault(prefix(upload), Set.of()).size() > 1
                ? Upload.plain(upload.entry())
                : upload)
        .filter(upload -> upload.isStudentFile() || upload.rawName().isReceipt())
        .toList();
  }

  /** The part of the name that the LMS put before the student's file name. */
  private static String prefix(Upload upload) {
    String name = upload.entry().name();
    return name.substring(0, name.length() - upload.rawName().file().length());
  }

  /** The same for an archive, a second download of it, and the folder that it was unpacked into. */
  private static String fileStem(Upload upload) {
    return ArchiveFormat.withoutSuffix(upload.rawName().file()).replaceFirst(" ?\\(\\d+\\)", "");
  }

  /** An upload without an account forms a group of its own. */
  private static List<List<Upload>> groupByAccount(List<Upload> uploads) {
    List<List<Upload>> groups = new ArrayList<>();
    Map<String, List<List<Upload>>> byAccount = new HashMap<>();
    for (Upload upload : uploads) {
      List<List<Upload>> candidates =
          byAccount.computeIfAbsent(upload.account(), _ -> new ArrayList<>());
      List<Upload> group =
          candidates.stream()
              .filter(it -> haveSameAuthor(it.getFirst(), upload))
              .findFirst()
              .orElseGet(ArrayList::new);
      if (group.isEmpty()) {
        groups.add(group);
        if (!upload.account().isEmpty()) {
          candidates.add(group);
        }
      }
      group.add(upload);
    }
    return groups;
  }

  private static boolean haveSameAuthor(Upload one, Upload other) {
    return NameHints.mayBeSameStudent(one.name().name(), other.name().name());
  }

  /** Prefers a name from an LMS, which is more informative than a folder named after the ID. */
  private Submitter withUploadsOf(Submitter other) {
    List<Upload> all = new ArrayList<>(uploads);
    all.addAll(other.uploads);
    return new Submitter(name.lms() == Lms.NONE ? other.name : name, List.copyOf(all));
  }

  String id() {
    return name.id();
  }

  /** See {@link Upload#account}. */
  String account() {
    return uploads.stream().map(Upload::account).filter(it -> !it.isEmpty()).findFirst().orElse("");
  }

  List<Student> students() {
    return uploads.stream()
        .map(Upload::listedStudents)
        .filter(listed -> !listed.isEmpty())
        .findFirst()
        .orElse(
            List.of(
                new Student(
                    name.name(), name.qualifiedNumber(), "", latestLmsName().orElse(null))));
  }

  private Optional<String> latestLmsName() {
    return uploads.stream()
        .filter(upload -> upload.rawName().lms() != Lms.NONE)
        .max(
            Comparator.comparing(Upload::isStudentFile)
                .thenComparing(upload -> upload.rawName().attempt())
                .thenComparing(upload -> upload.entry().isFolderOrArchive())
                .thenComparingLong(upload -> upload.rawName().attachment()))
        .map(upload -> upload.entry().name());
  }

  boolean isHosted() {
    return uploads.getFirst().entry().isHosted();
  }

  /** Skips the receipts that came together with a file, and the write-ups that came with code. */
  List<UploadContents> readUploads(Set<String> labPackages) {
    Map<String, Integer> bestByAttempt = new HashMap<>();
    uploads.forEach(it -> bestByAttempt.merge(it.rawName().attempt(), relevance(it), Math::max));
    return uploads.stream()
        .filter(it -> relevance(it) >= bestByAttempt.getOrDefault(it.rawName().attempt(), 0))
        .map(upload -> UploadReader.read(upload, labPackages))
        .toList();
  }

  private static int relevance(Upload upload) {
    return upload.rawName().isReceipt() ? 0 : upload.isWriteUp() ? 1 : 2;
  }
}
