package labkit.course.uploads;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.submissions.Lms;
import labkit.grader.submissions.UploadContents;

/**
 * A student or group, with all of their uploads in an export. The {@link #id} comes from these
 * uploads alone, so it is the same no matter who else is in the export.
 *
 * @param uploads in the order of their names; never empty
 */
public record Submitter(LmsFileName name, List<Upload> uploads) {

  public static Submitter of(List<Upload> uploads) {
    LmsFileName name = uploads.getFirst().name();
    String username =
        uploads.stream()
            .flatMap(upload -> upload.receiptUsername().stream())
            .findFirst()
            .orElse(name.name());
    return new Submitter(name.withName(username), List.copyOf(uploads));
  }

  /** Prefers a name from an LMS, which is more informative than a folder named after the ID. */
  public Submitter withUploadsOf(Submitter other) {
    List<Upload> all = new ArrayList<>(uploads);
    all.addAll(other.uploads);
    return new Submitter(name.lms() == Lms.NONE ? other.name : name, List.copyOf(all));
  }

  public String id() {
    return name.id();
  }

  /** See {@link Upload#account}. */
  public String account() {
    return uploads.stream().map(Upload::account).filter(it -> !it.isEmpty()).findFirst().orElse("");
  }

  public List<Student> students() {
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

  public Sender sender() {
    return new Sender(id(), name.name(), students(), uploads.getFirst().entry().isHosted());
  }

  /** Skips the receipts that came together with a file, and the write-ups that came with code. */
  public List<UploadContents> readUploads(Set<String> labPackages) {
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
