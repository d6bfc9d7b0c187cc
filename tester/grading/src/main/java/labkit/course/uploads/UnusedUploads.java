package labkit.course.uploads;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import labkit.grader.grades.AboutFile;
import labkit.grader.submissions.ArchiveFormat;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.FileSelection;
import labkit.grader.submissions.Ledger;
import labkit.grader.submissions.UploadContents;
import labkit.grader.submissions.UploadContents.Source;
import labkit.grader.submissions.UploadHistory.Arrival;
import labkit.grader.submissions.Version;
import org.apache.commons.io.FilenameUtils;

/**
 * Keeps an older attempt from counting silently. {@link FileSelection} sees only the files that
 * could be read, so this class compares its choice with everything else that the student uploaded.
 */
record UnusedUploads(List<Arrival> uploads, FileSelection selection, Ledger ledger) {

  private static final String NO_JAVA_FILES = "has no Java files";

  /**
   * Something that may hold code, but could not be used.
   *
   * @param mayReplace tests the path of a graded file
   */
  private record Unread(Arrival upload, String label, String why, Predicate<String> mayReplace) {}

  /** The reason for a review, if something unusable is not known to be older than what counts. */
  Optional<String> doubt() {
    for (Unread unread : uploads.stream().flatMap(it -> unreadParts(it).stream()).toList()) {
      for (Version graded : selection.selected()) {
        if (unread.mayReplace.test(graded.path())
            && uploadsWith(graded).stream().noneMatch(it -> it.isLaterThan(unread.upload))) {
          return Optional.of(
              "%s may be newer than %s, but it %s; correct or remove it, and grade again"
                  .formatted(unread.label, ledger.containerLabel(graded), unread.why));
        }
      }
    }
    return Optional.empty();
  }

  /** A note if the student's last attempt has no code to grade, such as a write-up on its own. */
  Optional<String> note() {
    List<Arrival> used =
        selection.selected().stream().flatMap(it -> uploadsWith(it).stream()).distinct().toList();
    List<String> later =
        uploads.stream()
            .filter(upload -> !hasVersionOfAny(upload, selection.selected()))
            .filter(upload ->
                used.stream().noneMatch(it -> it.isLaterThan(upload) || it.cameWith(upload)))
            .map(ledger::label)
            .toList();
    return later.isEmpty()
        ? Optional.empty()
        : Optional.of(AboutFile.EARLIER_UPLOAD_PREFIX + Ledger.list(later));
  }

  private List<Arrival> uploadsWith(Version graded) {
    return selection.versionsOf(graded).stream()
        .filter(graded::hasSameText)
        .map(Version::arrival)
        .toList();
  }

  private static boolean hasVersionOfAny(Arrival upload, Collection<Version> graded) {
    List<String> paths = graded.stream().map(Version::path).toList();
    return upload.contents().sources().stream().anyMatch(it -> paths.contains(it.path()));
  }

  private List<Unread> unreadParts(Arrival upload) {
    UploadContents contents = upload.contents();
    if (contents.mayBeRefusedCode()) {
      return List.of(new Unread(upload, ledger.label(upload), contents.refusal(), _ -> true));
    }
    if (contents.sources().isEmpty() && contents.skipped().isEmpty() && isSolution(contents)) {
      return List.of(new Unread(upload, ledger.label(upload), NO_JAVA_FILES, _ -> true));
    }
    List<Unread> parts = new ArrayList<>();
    contents
        .skipped()
        .forEach((location, fate) -> {
          String label = ledger.label(upload, location);
          Predicate<String> isCopy = path -> isOnlyCopy(contents, location, path);
          switch (fate) {
            case UNREAD_ARCHIVE ->
                parts.add(new Unread(upload, label, "cannot be read as a zip or tar", _ -> true));
            case EMPTY_ARCHIVE -> parts.add(new Unread(upload, label, NO_JAVA_FILES, _ -> true));
            case MISNAMED -> parts.add(new Unread(upload, label, "does not end in .java", isCopy));
            case NO_PACKAGE ->
                parts.add(new Unread(upload, label, "has no package declaration", isCopy));
            default -> {}
          }
        });
    return parts;
  }

  /** Whether it is named like {@code lab4b.zip} or {@code ada.zip}, unlike Canvas's figures.zip. */
  private static boolean isSolution(UploadContents upload) {
    return LmsFileName.parse(FileNames.lastPart(upload.name()))
        .map(name -> !name.file().isEmpty() && NameHints.isImpersonal(name.file()))
        .orElse(ArchiveFormat.ofName(upload.name()).isSupported());
  }

  /** False for a file of another class, and for a backup that was packed beside the real file. */
  private static boolean isOnlyCopy(UploadContents upload, String location, String path) {
    String type = FilenameUtils.getBaseName(path);
    List<String> words = List.of(FileNames.lastPart(location).split("[^\\p{L}\\d]+"));
    return words.stream().anyMatch(type::equalsIgnoreCase)
        && upload.sources().stream()
            .filter(source -> source.path().endsWith("/" + type + ".java"))
            .map(Source::archive)
            .noneMatch(location::startsWith);
  }
}
