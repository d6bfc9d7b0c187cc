package labkit.course.intake;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import labkit.course.uploads.LmsFileName;
import labkit.course.uploads.NameHints;
import labkit.course.uploads.SubmissionEntry;
import labkit.grader.grades.StudentsFile.Student;
import org.apache.commons.compress.archivers.zip.ZipFile;

/**
 * Finds batches inside a batch, such as a {@code late} subfolder, which would otherwise be taken
 * for one student's upload. {@link Authorship} catches those that cannot be recognized for certain.
 */
final class NestedBatches {

  private static final int MAX_DEPTH = 3;

  private NestedBatches() {}

  /** Replaces each nested batch with its entries. The result takes over the open zips. */
  static SubmissionsFolder flatten(SubmissionsFolder outer) throws IOException {
    return flatten(outer, MAX_DEPTH);
  }

  private static SubmissionsFolder flatten(SubmissionsFolder outer, int depth) throws IOException {
    List<SubmissionEntry> entries = new ArrayList<>();
    Map<String, List<Student>> submitters = new HashMap<>(outer.submitters());
    List<ZipFile> zips = new ArrayList<>(outer.zips());
    boolean isInExport = lmsStudents(outer) > 0;
    for (SubmissionEntry entry : outer.entries()) {
      // A zip may be a student's own, whose contents must not speak for anyone else.
      boolean mayBeBatch = depth > 0 && (entry.isFolder() || NameHints.isBatch(entry.name()));
      Optional<SubmissionsFolder> inner = mayBeBatch ? outer.openEntry(entry) : Optional.empty();
      if (inner.isPresent() && isBatch(entry, inner.get(), isInExport)) {
        SubmissionsFolder flat = flatten(inner.get(), depth - 1);
        flat.entries().forEach(each -> entries.add(each.under(entry)));
        flat.submitters().forEach(submitters::putIfAbsent);
        zips.addAll(flat.zips());
      } else {
        entries.add(entry);
        if (inner.isPresent()) {
          inner.get().close();
        }
      }
    }
    return new SubmissionsFolder(outer.labPackages(), entries, submitters, outer.wrapper(), zips);
  }

  private static boolean isBatch(
      SubmissionEntry entry, SubmissionsFolder inner, boolean isInExport) {
    long students = lmsStudents(inner);
    boolean namesStudents =
        inner.entries().stream()
            .anyMatch(it -> it.isFolderOrArchive() && !NameHints.personalPart(it.name()).isEmpty());
    boolean looksLikeBatch =
        NameHints.isBatch(entry.name())
            ? students > 0 || (namesStudents && NameHints.isOnlyBatch(entry.name()))
            : students > (isInExport ? 0 : 1);
    return looksLikeBatch && !inner.isSingleProject();
  }

  private static long lmsStudents(SubmissionsFolder folder) {
    return folder.submitters().size()
        + folder.entries().stream()
            .flatMap(entry -> LmsFileName.parse(entry.name()).stream())
            .map(LmsFileName::studentKey)
            .distinct()
            .count();
  }
}
