package labkit.course.intake;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.course.uploads.LmsFileName;
import labkit.course.uploads.Submitter;
import labkit.grader.grades.AboutFile;
import labkit.grader.grades.IntakeFile;
import labkit.grader.grades.RosterFile;
import labkit.grader.grades.StudentsFile;
import labkit.grader.grades.StudentsFile.Student;
import labkit.grader.submissions.ArchiveFormat;

/**
 * A graded upload that an LMS identified by a number of its own. That number means nothing in
 * another system, so grades can be returned only if its source is known.
 *
 * @param name the student or group, as the LMS spelled it
 * @param number empty for Moodle's default group
 * @param fileNumber Canvas's number for the submitted file; empty if there is none
 * @param file that file's original name
 */
public record LmsUpload(Source source, String name, String number, String fileNumber, String file) {

  public enum Source {
    CANVAS,
    ANONYMOUS_CANVAS,
    MOODLE,
    BRIGHTSPACE,
    /** An earlier kit stored only the name and the number. */
    UNKNOWN
  }

  /** Empty if the name has no such number. */
  private static Optional<LmsUpload> parse(String uploadName) {
    return LmsFileName.parse(uploadName)
        .flatMap(parsed ->
            switch (parsed.lms()) {
              case CANVAS -> Optional.of(fromCanvas(parsed));
              case MOODLE -> Optional.of(of(Source.MOODLE, parsed.name(), parsed.number()));
              case BRIGHTSPACE ->
                  Optional.of(of(Source.BRIGHTSPACE, parsed.name(), parsed.number()));
              case BLACKBOARD, GRADESCOPE, NONE -> Optional.empty();
            });
  }

  private static LmsUpload of(Source source, String name, String number) {
    return new LmsUpload(source, name, number, "", "");
  }

  private static LmsUpload fromCanvas(LmsFileName parsed) {
    return new LmsUpload(
        parsed.name().equals("anon") ? Source.ANONYMOUS_CANVAS : Source.CANVAS,
        parsed.name(),
        parsed.number(),
        parsed.attachment() == 0 ? "" : Long.toString(parsed.attachment()),
        parsed.file());
  }

  /** Finds the upload behind each row of the results, including rows that earlier kits wrote. */
  public static final class Finder {

    private static final Pattern NUMBERED_ID = Pattern.compile(".*_(\\d+)");

    private final ProjectLayout project;

    /** For each class's zip that has been read, the names of its uploads by ID. */
    private final Map<String, Map<String, String>> namesByZip = new HashMap<>();

    public Finder(ProjectLayout project) {
      this.project = project;
    }

    /** Empty if the row's authors have other IDs, such as usernames or student numbers. */
    public Optional<LmsUpload> find(Path folder, RosterFile.Owner owner) throws IOException {
      List<Student> students = StudentsFile.read(folder).students();
      String recorded = students.isEmpty() ? null : students.getFirst().uploadName();
      if (recorded != null) {
        return parse(recorded);
      }
      // An ID is NAME_NUMBER if the number is the LMS's. Gradescope's is not a student's, though.
      Matcher id = NUMBERED_ID.matcher(owner.id());
      String name =
          students.isEmpty()
              ? AboutFile.read(folder).map(AboutFile::name).orElse(owner.id())
              : students.getFirst().name();
      if (!id.matches()
          || name.equals(owner.id())
          || !students.stream().allMatch(it -> it.number().equals(id.group(1)))) {
        return Optional.empty();
      }
      String source = IntakeFile.read(folder).map(IntakeFile::source).orElse("");
      Source guess =
          owner.account().startsWith("moodle ")
              ? Source.MOODLE
              : name.equals("anon") ? Source.ANONYMOUS_CANVAS : Source.UNKNOWN;
      return recoverName(owner.id(), source)
          .flatMap(LmsUpload::parse)
          .or(() -> Optional.of(of(guess, name, id.group(1))));
    }

    /** The stored source is the upload itself, or the zip of the whole class. */
    private Optional<String> recoverName(String id, String source) {
      String fileName = source.substring(source.lastIndexOf('/') + 1);
      return LmsFileName.parse(fileName)
          .filter(parsed -> FormerIds.couldComeFrom(id, fileName, parsed))
          .map(_ -> fileName)
          .or(() -> Optional.ofNullable(namesByZip.computeIfAbsent(source, this::namesIn).get(id)));
    }

    private Map<String, String> namesIn(String zip) {
      if (!ArchiveFormat.ofName(zip).isSupported()) {
        return Map.of();
      }
      try (SubmissionsFolder export = SubmissionsFolder.open(project, Path.of(zip))) {
        Map<String, String> names = new HashMap<>();
        for (Submitter each : Batches.submittersIn(export)) {
          String name = Objects.requireNonNullElse(each.students().getFirst().uploadName(), "");
          names.put(each.id(), name);
          FormerIds.of(each).all().forEach(id -> names.putIfAbsent(id, name));
        }
        return names;
      } catch (IOException | InvalidPathException | UsageException _) {
        return Map.of(); // it has been moved or replaced since it was graded
      }
    }
  }
}
