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
import labkit.grader.submissions.SubmissionContent.SourceFile;
import labkit.solution.KitFiles;
import labkit.solution.SourceNames;
import labkit.solution.UsedPackages;

/**
 * Selects the files to grade: the labs' packages and any other packages that those refer to, minus
 * copies of the kit's files.
 */
final class FileSelection {

  private static final int MAX_FILES = 200;
  private static final long MAX_BYTES = 4L << 20;
  private static final int MAX_PATH_BYTES = 200;

  private final SubmissionContent content;
  private final SortedMap<String, byte[]> selected = new TreeMap<>();

  /** Problems with single files. Any one keeps the whole submission from being graded. */
  private final List<String> rejectionReasons = new ArrayList<>();

  private final List<String> notes = new ArrayList<>();

  FileSelection(SubmissionContent content) {
    this.content = content.openNestedArchives();
  }

  /** Throws if there is nothing or too much to grade, or if it is ambiguous which files count. */
  Submission toSubmission(String id, String name, Path origin) throws SubmissionRejectedException {
    SortedMap<String, SourceFile> files = new SourceRoots(content, notes).selectFiles();
    notes.addAll(content.problems());
    removeKitCopies(files);
    Set<String> needed = neededPackages(files);
    List<String> unused = new ArrayList<>();
    files.forEach((path, source) -> {
      if (needed.contains(packageOf(path))) {
        select(path, source);
      } else if (SourceNames.isSafePath(path)) {
        unused.add(path);
      }
    });
    addNote(unused, "ignored these files, because no lab package refers to them");
    checkSelection();
    return new Submission(id, name, origin, selected, rejectionReasons, notes);
  }

  private void removeKitCopies(SortedMap<String, SourceFile> files) {
    List<String> edited = new ArrayList<>();
    // Kit files have plain ASCII names, and Path.of may reject others.
    List<Path> candidates =
        files.keySet().stream()
            .filter(path -> FileNames.isAscii(path) && SourceNames.isSafePath(path))
            .map(Path::of)
            .toList();
    Set<Path> copies = new TreeSet<>(KitFiles.copiesIn(candidates, file -> text(files, file)));
    copies.addAll(candidates.stream().filter(this::isKitFileInLabPackage).toList());
    for (Path copy : copies) {
      // A contract is an interface or message type that the kit provides.
      if (KitFiles.isEditedContract(copy, text(files, copy))) {
        edited.add(copy.toString());
      }
      files.remove(copy.toString());
    }
    addNote(
        edited, "ignored your changes to these files, because grading uses the kit's originals");
  }

  /** Only in a lab's package does the path alone prove that a file is a copy of the kit's. */
  private boolean isKitFileInLabPackage(Path file) {
    return content.labPackages().contains(file.getName(0).toString()) && KitFiles.isKitFile(file);
  }

  private static String text(SortedMap<String, SourceFile> files, Path file) {
    return SourceText.of(Objects.requireNonNull(files.get(file.toString())).bytes()).text();
  }

  private void addNote(List<String> paths, String message) {
    if (!paths.isEmpty()) {
      notes.add(message + ": " + SourceNames.abbreviate(paths));
    }
  }

  private Set<String> neededPackages(SortedMap<String, SourceFile> files) {
    Map<String, List<byte[]>> byPackage = new HashMap<>();
    files.forEach((path, file) ->
        byPackage.computeIfAbsent(packageOf(path), _ -> new ArrayList<>()).add(file.bytes()));
    // The search may stop at the size limit, because larger submissions are rejected anyway.
    return UsedPackages.reachableFrom(content.labPackages(), byPackage, SourceText::of, MAX_BYTES);
  }

  private static String packageOf(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/'))).replace('/', '.');
  }

  /** Adds the file to those that are graded, or records why it cannot be. */
  private void select(String path, SourceFile source) {
    if (path.getBytes(StandardCharsets.UTF_8).length > MAX_PATH_BYTES) {
      reject(path, "the path is longer than %d bytes".formatted(MAX_PATH_BYTES));
    } else if (!SourceNames.isSafePath(path)) {
      reject(path, "file names may contain only letters, digits, _ and $");
    } else if (source.isTooLarge()) {
      reject(path, "the file is larger than " + (SubmissionContent.MAX_FILE_BYTES >> 10) + " KB");
    } else {
      SourceText decoded = SourceText.of(source.bytes());
      if (!decoded.hasKnownEncoding()) {
        notes.add(
            path + " is not encoded in UTF-8, so non-ASCII characters such as ä may be misread");
      }
      // Convert the file to UTF-8 unless javac can read it as it is.
      selected.put(
          path,
          decoded.isUtf8WithoutBom()
              ? source.bytes()
              : decoded.text().getBytes(StandardCharsets.UTF_8));
    }
  }

  private void reject(String path, String why) {
    rejectionReasons.add(SubmissionNames.quoted(path) + ": " + why);
  }

  private void checkSelection() throws SubmissionRejectedException {
    if (selected.size() > MAX_FILES) {
      throw new SubmissionRejectedException("has more than " + MAX_FILES + " source files");
    }
    if (selected.values().stream().mapToLong(bytes -> bytes.length).sum() > MAX_BYTES) {
      throw new SubmissionRejectedException(
          "has more than " + (MAX_BYTES >> 20) + " MB of source files");
    }
    if (selected.isEmpty() && rejectionReasons.isEmpty()) {
      throw new SubmissionRejectedException("contains only the kit's own files");
    }
  }
}
