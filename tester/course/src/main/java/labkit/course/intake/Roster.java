package labkit.course.intake;

import java.io.IOException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.course.uploads.LmsFileName;
import labkit.course.uploads.NameHints;
import labkit.course.uploads.SubmissionEntry;
import labkit.course.uploads.SubmissionNames;
import labkit.course.uploads.SubmissionReader;
import labkit.course.uploads.Submitter;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.RosterFile.Owner;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.submissions.ArchiveFormat;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.Lms;

/**
 * Decides which row of the results each student in an export gets. A row is normally named after
 * the student's own ID. It has another name only if the student was graded under that name before,
 * or if someone else already has the row.
 *
 * @param owners by row, as far as they are recorded; earlier kits recorded none
 * @param folders the stored results by row
 * @param setAside the rows among them that are currently not in the tables
 * @param rowOrder considers two rows equal if the file system would give them the same folder
 */
public record Roster(
    Map<String, Owner> owners,
    Map<String, Path> folders,
    Set<String> setAside,
    Comparator<String> rowOrder) {

  /**
   * The rows of one export.
   *
   * @param owners the export's students, by row
   * @param supersededRows other rows that earlier kits created for the same students
   */
  public record Batch(SortedMap<String, Owner> owners, Set<String> supersededRows) {

    public List<String> rows() {
      return List.copyOf(owners.keySet());
    }
  }

  /** Assigns the students in a folder or zip to rows, without changing any file. */
  public Batch assign(ProjectLayout project, Path source) throws IOException {
    try (SubmissionsFolder export = SubmissionsFolder.open(project, source)) {
      List<Submitter> everyone = Batches.submittersIn(export);
      Assignment assignment = new Assignment(everyone, export.labPackages());
      assignment.restoreRecordedRows();
      assignment.adoptUnrecordedRows();
      assignment.createRows();
      return assignment.batch;
    }
  }

  private record Claim(Submitter submitter, FormerIds formerIds) {

    /** The rows that could be this student's, best first. */
    Stream<String> rows() {
      return Stream.concat(Stream.of(submitter.id()), formerIds.all()).distinct();
    }

    boolean isCertain(String row) {
      return row.equals(submitter.id())
          || formerIds.exclusive().contains(row)
          || formerIds.fragments().contains(row);
    }
  }

  private final class Assignment {

    private final List<Submitter> everyone;
    private final Set<String> labPackages;
    private final Map<String, Submitter> unassigned = new TreeMap<>(); // by ID
    private final Batch batch = new Batch(new TreeMap<>(), new TreeSet<>());

    Assignment(List<Submitter> everyone, Set<String> labPackages) {
      this.everyone = everyone;
      this.labPackages = labPackages;
      everyone.forEach(each -> unassigned.put(each.id(), each));
    }

    private void give(String row, Submitter submitter) {
      if (!batch.owners.containsKey(row) && unassigned.remove(submitter.id(), submitter)) {
        batch.owners.put(row, new Owner(submitter.id(), submitter.account()));
      }
    }

    void restoreRecordedRows() throws IOException {
      Map<String, String> rowById = new HashMap<>();
      Map<String, List<String>> rowsByAccount = new HashMap<>();
      owners.forEach((row, owner) -> {
        rowById.put(owner.id(), row);
        rowsByAccount.computeIfAbsent(owner.account(), _ -> new ArrayList<>()).add(row);
      });
      rowsByAccount.remove("");
      for (Submitter each : everyone) {
        Optional.ofNullable(rowById.get(each.id())).ifPresent(row -> give(row, each));
      }
      for (Submitter each : List.copyOf(unassigned.values())) {
        for (String row : rowsByAccount.getOrDefault(each.account(), List.of())) {
          if (each.name().lms() != Lms.MOODLE || isSameMoodleUser(row, each)) {
            give(row, each);
          }
        }
      }
      // An earlier kit may have parsed the same upload's name differently.
      for (Submitter each : List.copyOf(unassigned.values())) {
        for (String id : FormerIds.of(each).all().distinct().toList()) {
          String row = rowById.get(id);
          if (row != null && wasGradedFrom(row, each)) {
            give(row, each);
          }
        }
      }
    }

    /** A Moodle number alone proves nothing, because a group may have a participant's number. */
    private boolean isSameMoodleUser(String row, Submitter submitter) throws IOException {
      Path folder = folders.get(row);
      if (folder == null) {
        return false;
      }
      String name =
          StudentsFile.read(folder).students().stream().map(Student::name).findFirst().orElse("");
      // A single word may be "Participant" in a language that we do not know.
      return NameHints.mayBeSameStudent(name, submitter.name().name())
          || (!name.contains(" ") && holdsFilesOf(folder, submitter));
    }

    private boolean wasGradedFrom(String row, Submitter submitter) throws IOException {
      Path folder = folders.get(row);
      if (folder == null) {
        return false;
      }
      Optional<IntakeFile> intake = IntakeFile.read(folder);
      boolean isFromEarlyKit = intake.filter(it -> it.upload() == null).isPresent();
      String source = intake.map(it -> FileNames.lastPart(it.source())).orElse("");
      return submitter.uploads().stream().anyMatch(it -> it.entry().name().equals(source))
          || (isFromEarlyKit && isInsideZip(submitter, source) && holdsFilesOf(folder, submitter));
    }

    private boolean holdsFilesOf(Path folder, Submitter submitter) throws IOException {
      return SubmissionReader.read(submitter, labPackages).agreesWith(folder);
    }

    void createRows() {
      Set<String> taken = new TreeSet<>(rowOrder);
      taken.addAll(folders.keySet());
      taken.addAll(owners.keySet());
      taken.addAll(batch.owners.keySet());
      for (Submitter submitter : List.copyOf(unassigned.values())) {
        String row = submitter.id();
        while (!taken.add(row)) {
          row = SubmissionNames.distinctId(row, submitter.id());
        }
        give(row, submitter);
      }
    }

    // ---- Rows from earlier kits

    void adoptUnrecordedRows() throws IOException {
      List<Claim> all = everyone.stream().map(it -> new Claim(it, FormerIds.of(it))).toList();
      Map<String, List<Claim>> byRow = new HashMap<>();
      for (Claim claim : all) {
        storedRows(claim)
            .forEach(row -> byRow.computeIfAbsent(row, _ -> new ArrayList<>()).add(claim));
      }
      // The export is the class itself if it also accounts for most of the other rows.
      boolean isWholeClass = 2 * (byRow.size() - 1) > folders.size() - 1;
      for (Claim claim : all) {
        for (String row : storedRows(claim)) {
          if (!owners.containsKey(row)
              && findOwner(row, Objects.requireNonNull(byRow.get(row)), isWholeClass)
                  .equals(Optional.of(claim))) {
            adopt(row, claim);
          }
        }
      }
    }

    private List<String> storedRows(Claim claim) {
      return claim
          .rows()
          .filter(folders::containsKey)
          .sorted(Comparator.comparing(setAside::contains))
          .toList();
    }

    private void adopt(String row, Claim claim) {
      if (!claim.formerIds.fragments().contains(row)) {
        give(row, claim.submitter);
      }
      if (!batch.owners.containsKey(row)) {
        batch.supersededRows.add(row);
      }
    }

    /** Goes by the name of the upload that was graded, and failing that by its files. */
    private Optional<Claim> findOwner(String row, List<Claim> claims, boolean isWholeClass)
        throws IOException {
      Path folder = Objects.requireNonNull(folders.get(row));
      String source =
          IntakeFile.read(folder).map(it -> it.source().replaceFirst("(?s).*/", "")).orElse("");
      LmsFileName graded =
          LmsFileName.parse(source)
              .orElse(LmsFileName.plain(ArchiveFormat.withoutSuffix(source)))
              .normalized(Normalizer.Form.NFC);
      // For an upload that came in the zip of a whole class, only the zip's name is stored.
      boolean isClassZip =
          graded.lms() == Lms.NONE
              && claims.stream().anyMatch(claim -> isInsideZip(claim.submitter, source));
      if (!isClassZip && FormerIds.couldComeFrom(row, source, graded)) {
        return claims.stream().filter(claim -> hasName(claim.submitter, graded)).findFirst();
      }
      List<Claim> withSameFiles = new ArrayList<>();
      boolean isUncontested = claims.size() == 1;
      for (Claim claim : claims) {
        if (isUncontested && (isWholeClass || claim.isCertain(row))) {
          return Optional.of(claim);
        }
        if (holdsFilesOf(folder, claim.submitter)) {
          withSameFiles.add(claim);
        }
      }
      return withSameFiles.size() == 1
          ? Optional.of(withSameFiles.getFirst())
          : claims.stream().filter(claim -> claim.isCertain(row)).findFirst();
    }

    private static boolean hasName(Submitter submitter, LmsFileName name) {
      return submitter.id().equals(name.id())
          || submitter.uploads().stream().anyMatch(it -> it.name().id().equals(name.id()));
    }

    private static boolean isInsideZip(Submitter submitter, String zipName) {
      SubmissionEntry entry = submitter.uploads().getFirst().entry();
      return entry.isInsideZip() && FileNames.fileName(entry.origin()).equals(zipName);
    }
  }
}
