package labkit.course.intake;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toSet;

import java.io.Closeable;
import java.io.IOException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.course.uploads.NameHints;
import labkit.course.uploads.SubmissionReader;
import labkit.course.uploads.Submitter;
import labkit.course.uploads.Upload;
import labkit.grader.submissions.ArchiveFormat;
import labkit.grader.submissions.Lms;
import labkit.grader.submissions.Spool;
import labkit.grader.submissions.Submission;

/**
 * A batch, such as an LMS's export, divided among the students who submitted to it. Their uploads
 * can be read until it is closed.
 */
public final class Batch implements Closeable {

  final Path source;
  final SubmissionsFolder export;

  /** Sorted by ID. */
  final List<Submitter> submitters;

  public Batch(ProjectLayout project, Path source) throws IOException {
    this.source = source;
    export = SubmissionsFolder.open(project, source);
    submitters = submittersIn(export);
  }

  @Override
  public void close() throws IOException {
    export.close();
  }

  /**
   * Reads a course's submissions from a folder or an LMS zip, sorted by id. An error in one does
   * not affect the others. Only the labs' packages and their dependencies are read. Each submission
   * has its student's own id; a {@link Roster} says which row of existing results that is.
   */
  public static List<Submission> readAll(ProjectLayout project, Path source, Collection<Lab> labs)
      throws IOException {
    Set<String> packages = Lab.packagesOf(labs);
    try (Batch batch = new Batch(project, source)) {
      Spool spool = new Spool();
      List<Submission> all = new ArrayList<>();
      for (Submitter submitter : batch.submitters) {
        all.add(SubmissionReader.read(submitter, packages).spooledTo(spool));
      }
      return all;
    }
  }

  /** Whether a folder or archive holds several students' submissions rather than one. */
  public static boolean containsSeveral(ProjectLayout project, Path source) throws IOException {
    try (SubmissionsFolder entries = SubmissionsFolder.open(project, source)) {
      return entries.hasSeveralSubmissions();
    } catch (NotDirectoryException _) {
      return false;
    }
  }

  private static List<Submitter> submittersIn(SubmissionsFolder export) {
    SortedMap<String, Submitter> byId = new TreeMap<>();
    for (List<Upload> uploads : groupByAccount(uploadsIn(export))) {
      Submitter submitter = Submitter.of(uploads);
      byId.merge(submitter.id(), submitter, Submitter::withUploadsOf);
    }
    return List.copyOf(byId.values());
  }

  /** Omits stray files such as a roster. An LMS receipt stays, since it proves a student exists. */
  private static List<Upload> uploadsIn(SubmissionsFolder export) {
    List<Upload> all =
        export.entries().stream().map(entry -> Upload.of(entry, export.submitters())).toList();
    // Canvas never gives one number to two of a student's files. Names that do so only resemble its
    // pattern, and the student's name is probably at the end: dist_65840_123456_ada.zip.
    Map<String, Set<String>> filesByPrefix =
        all.stream().collect(groupingBy(Batch::prefix, mapping(Batch::fileStem, toSet())));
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
}
