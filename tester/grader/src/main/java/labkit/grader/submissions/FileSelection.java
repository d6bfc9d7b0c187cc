package labkit.grader.submissions;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import labkit.SourceText;
import labkit.grader.submissions.SubmissionContent.Source;
import labkit.solution.KitFiles;
import labkit.solution.SourceNames;
import labkit.solution.UsedPackages;

/**
 * Selects the files of a submission: those of the labs' packages, and of other packages that these
 * mention, but no files of the kit.
 */
final class FileSelection {

  private static final int MOST_FILES = 200;
  private static final long MOST_BYTES = 4L << 20;
  private static final int LONGEST_PATH = 200;

  private final SubmissionContent content;
  private final SortedMap<String, byte[]> taken = new TreeMap<>();
  private final List<String> refusals = new ArrayList<>();
  private final List<String> notes = new ArrayList<>();

  FileSelection(SubmissionContent content) {
    this.content = content.unpacked();
  }

  /** The submission with the selected files. Fails if there is none, or the choice is ambiguous. */
  Submission asSubmission(String id, String name, Path origin) throws SubmissionRejectedException {
    SortedMap<String, Source> files = new SourceRoots(content, notes).files();
    notes.addAll(content.problems());
    leaveOutCopies(files);
    Set<String> needed = neededPackages(files);
    List<String> unused = new ArrayList<>();
    files.forEach((path, source) -> {
      if (needed.contains(packageOf(path))) {
        take(path, source);
      } else if (SourceNames.arePlain(path)) {
        unused.add(path);
      }
    });
    note(unused, "ignored these files, because no lab package refers to them");
    checkLimits();
    return new Submission(id, name, origin, taken, refusals, notes);
  }

  private void leaveOutCopies(SortedMap<String, Source> files) {
    List<String> edited = new ArrayList<>();
    // The kit's own names have no other letters.
    List<Path> named =
        files.keySet().stream()
            .filter(path -> FileNames.isAscii(path) && SourceNames.arePlain(path))
            .map(Path::of)
            .toList();
    Set<Path> copies = new TreeSet<>(KitFiles.copiesIn(named, file -> text(files, file)));
    named.stream().filter(this::isOfGradedLab).filter(KitFiles::has).forEach(copies::add);
    for (Path copy : copies) {
      if (KitFiles.isEditedContract(copy, text(files, copy))) {
        edited.add(copy.toString());
      }
      files.remove(copy.toString());
    }
    note(edited, "ignored your changes to these files, because grading uses the kit's originals");
  }

  /** Else a package with the name of a lab's can be the student's own. */
  private boolean isOfGradedLab(Path file) {
    return content.packages().contains(file.getName(0).toString());
  }

  private static String text(SortedMap<String, Source> files, Path file) {
    return SourceText.of(Objects.requireNonNull(files.get(file.toString())).bytes()).text();
  }

  private void note(List<String> paths, String what) {
    if (!paths.isEmpty()) {
      notes.add(what + ": " + SourceNames.few(paths));
    }
  }

  /** The labs' packages and all that they use. */
  private Set<String> neededPackages(SortedMap<String, Source> files) {
    Map<String, List<byte[]>> byPackage = new HashMap<>();
    files.forEach((path, file) ->
        byPackage.computeIfAbsent(packageOf(path), _ -> new ArrayList<>()).add(file.bytes()));
    // Larger submissions are refused anyway.
    return UsedPackages.by(content.packages(), byPackage, SourceText::of, MOST_BYTES);
  }

  private static String packageOf(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/'))).replace('/', '.');
  }

  private void take(String path, Source source) {
    if (path.getBytes(StandardCharsets.UTF_8).length > LONGEST_PATH) {
      refuse(path, "the path is longer than %d bytes".formatted(LONGEST_PATH));
    } else if (!SourceNames.arePlain(path)) {
      refuse(path, "file names may contain only letters, digits, _ and $");
    } else if (source.isTooLarge()) {
      refuse(path, "the file is larger than " + (SubmissionContent.MOST_FILE_BYTES >> 10) + " KB");
    } else {
      SourceText read = SourceText.of(source.bytes());
      if (!read.isUtf()) {
        notes.add(
            path + " is not encoded in UTF-8, so non-ASCII characters such as ä may be misread");
      }
      taken.put(
          path, read.isPlain() ? source.bytes() : read.text().getBytes(StandardCharsets.UTF_8));
    }
  }

  private void refuse(String path, String why) {
    refusals.add(SubmissionNames.quoted(path) + ": " + why);
  }

  private void checkLimits() throws SubmissionRejectedException {
    if (taken.size() > MOST_FILES) {
      throw new SubmissionRejectedException("has more than " + MOST_FILES + " source files");
    }
    if (taken.values().stream().mapToLong(bytes -> bytes.length).sum() > MOST_BYTES) {
      throw new SubmissionRejectedException(
          "has more than " + (MOST_BYTES >> 20) + " MB of source files");
    }
    if (taken.isEmpty() && refusals.isEmpty()) {
      throw new SubmissionRejectedException("contains only the kit's own files");
    }
  }
}
