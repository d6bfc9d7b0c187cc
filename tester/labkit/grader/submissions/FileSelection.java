package labkit.grader.submissions;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.SourceText;
import labkit.grader.submissions.SubmissionContent.Source;
import labkit.solution.KitFiles;
import labkit.solution.SourceNames;

/**
 * Selects the files of a submission: those of the labs' packages, and of other packages that these
 * mention, but no files of the kit.
 */
final class FileSelection {

  private static final int MOST_FILES = 200;
  private static final long MOST_BYTES = 4L << 20;

  private static final Pattern NAME_AND_DOT = Pattern.compile("\\b([A-Za-z_]\\w*+)\\.(?=(\\w*))");
  private static final int DEEPEST = 8;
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
    Set<String> folders = neededFolders(files);
    List<String> unused = new ArrayList<>();
    files.forEach((path, source) -> {
      if (folders.contains(folderOf(path))) {
        take(path, source);
      } else if (SourceNames.arePlain(path)) {
        unused.add(path);
      }
    });
    note(unused, "not used, as no package of the labs mentions them");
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
    note(edited, "the kit uses its own files in place of these, which are different");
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

  /** The folders of the labs' packages and, transitively, of all packages that they mention. */
  private Set<String> neededFolders(SortedMap<String, Source> files) {
    Map<String, List<byte[]>> byFolder =
        files.entrySet().stream()
            .collect(
                Collectors.groupingBy(
                    file -> folderOf(file.getKey()),
                    Collectors.mapping(file -> file.getValue().bytes(), Collectors.toList())));
    Set<String> needed = new TreeSet<>(content.packages());
    Deque<String> unread = new ArrayDeque<>(content.packages());
    long read = 0;
    while (!unread.isEmpty() && read <= MOST_BYTES) { // larger submissions are refused anyway
      for (byte[] file : byFolder.getOrDefault(unread.pop(), List.of())) {
        read += file.length;
        mentioned(new String(file, StandardCharsets.UTF_8), byFolder.keySet()).stream()
            .filter(needed::add)
            .forEach(unread::push);
      }
    }
    return needed;
  }

  /**
   * The folders that {@code a.b.C} in a text may refer to: a, b and a/b; but not a if a.b is a
   * package of the kit, such as kvraft.rpc.
   */
  private static Set<String> mentioned(String text, Set<String> folders) {
    Set<String> mentioned = new HashSet<>();
    Deque<String> before = new ArrayDeque<>();
    Matcher name = NAME_AND_DOT.matcher(text);
    for (int end = -1; name.find(); end = name.end()) {
      if (name.start() != end) {
        before.clear();
      } else if (before.size() == DEEPEST) {
        before.removeLast();
      }
      before.push(name.group(1));
      String folder = "";
      for (String part : before) {
        folder = folder.isEmpty() ? part : part + "/" + folder;
        if (folders.contains(folder) && !isKitPackage(folder, name.group(2))) {
          mentioned.add(folder);
        }
      }
    }
    return mentioned;
  }

  private static boolean isKitPackage(String folder, String below) {
    return !below.isEmpty() && KitFiles.has(Path.of(folder, below, "package-info.java"));
  }

  private static String folderOf(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  private void take(String path, Source source) {
    if (path.getBytes(StandardCharsets.UTF_8).length > LONGEST_PATH) {
      refuse(path, "its path has more than %d bytes".formatted(LONGEST_PATH));
    } else if (!SourceNames.arePlain(path)) {
      refuse(path, "names of files may have letters, digits, _ and $ only");
    } else if (source.isTooLarge()) {
      refuse(path, "it is larger than " + (SubmissionContent.MOST_FILE_BYTES >> 10) + " KB");
    } else {
      SourceText read = SourceText.of(source.bytes());
      if (!read.isUtf()) {
        notes.add(path + " is not in UTF-8: letters such as ä may be wrong");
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
      throw new SubmissionRejectedException("has no file that is not the kit's");
    }
  }
}
