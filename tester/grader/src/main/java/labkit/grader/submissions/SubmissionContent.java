package labkit.grader.submissions;

import static labkit.grader.submissions.SubmissionNames.quoted;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.utils.SeekableInMemoryByteChannel;
import org.apache.commons.io.function.IOSupplier;

/**
 * The Java sources found in a folder or archive, held in memory. Nested archives are opened only if
 * no lab package is found outside them; their sources then have paths such as {@code
 * lab4.zip/raft/Raft.java}.
 */
final class SubmissionContent {

  static final int MAX_FILE_BYTES = 512 << 10;

  /** The limit on unpacked size. Even a whole project is far smaller. */
  static final long MAX_BYTES = 64L << 20;

  private static final int MAX_SOURCES = 5_000;
  private static final int MAX_ENTRIES = 200_000;
  private static final int MAX_ARCHIVE_DEPTH = 3;

  /** Some editors append .txt to a source file's name, and Windows hides the extension. */
  private static final Pattern JAVA_TXT = Pattern.compile("(?is)(?:.*/)?[^./][^/]*\\.java\\.txt");

  private static final Pattern FILE_IN_PACKAGE =
      Pattern.compile("(?s)(?<root>|.*/)(?<package>[^/]+)/[^/]+");

  private final Set<String> labPackages;
  private final SortedMap<String, SourceFile> sources = new TreeMap<>();
  private final SortedMap<String, byte[]> unopenedArchives = new TreeMap<>();
  private final Set<String> openedArchives = new TreeSet<>();
  private final Map<String, String> archiveProblems = new TreeMap<>();
  private final SortedSet<String> javaTxtFiles = new TreeSet<>();
  private long sourceBytes;
  private long archiveBytes;
  private int entryCount;

  /** Messages list the labs' packages in the order of this set. */
  SubmissionContent(Set<String> labPackages) {
    this.labPackages = labPackages;
  }

  /**
   * @param bytes truncated to one byte over the limit if the file is too large
   * @param modifiedMillis the modification time in an archive; 0 in a folder, where a copy or
   *     checkout would have changed it
   */
  record SourceFile(byte[] bytes, long modifiedMillis) {
    boolean isTooLarge() {
      return bytes.length > MAX_FILE_BYTES;
    }
  }

  enum Kind {
    FILE,
    FOLDER,
    LINK,
    OTHER;

    static Kind of(Path file) throws IOException {
      BasicFileAttributes attributes =
          Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      if (attributes.isDirectory()) {
        return FOLDER;
      }
      return attributes.isRegularFile() ? FILE : attributes.isSymbolicLink() ? LINK : OTHER;
    }
  }

  // ---- Adding

  /** Adds a folder's files, with the prefix before each relative path. Does not follow links. */
  void addFolder(Path folder, String prefix) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        String name = FileNames.fileName(file);
        if (SubmissionNames.isHidden(name)) {
          continue;
        }
        Kind kind = Kind.of(file);
        if (kind == Kind.FOLDER) {
          addFolder(file, prefix + name + "/");
        } else {
          add(prefix + name, kind, /* modifiedMillis= */ 0, () -> Files.newInputStream(file));
        }
      }
    }
  }

  /** Adds an entry of a folder or archive, which is read only if it is a source or an archive. */
  void add(String path, Kind kind, long modifiedMillis, IOSupplier<InputStream> opener)
      throws IOException {
    if (++entryCount > MAX_ENTRIES) {
      throw new SubmissionRejectedException(
          "has more than %d entries; submit only the source files".formatted(MAX_ENTRIES));
    }
    boolean isSource = path.endsWith(".java");
    if (kind == Kind.FILE && ArchiveReader.isUnsupportedArchive(path)) {
      archiveProblems.put(path, "was ignored, because only zip and tar archives are supported");
    }
    if (kind == Kind.FILE && JAVA_TXT.matcher(path).matches()) {
      javaTxtFiles.add(path);
    }
    if (kind == Kind.FOLDER
        || !(isSource || ArchiveReader.isSupportedArchive(path) || isLabPackage(path))) {
      return;
    }
    String normalized = SubmissionNames.normalizePath(path);
    if (SubmissionNames.isHidden(normalized)) {
      return;
    }
    if (kind != Kind.FILE) {
      String why =
          kind == Kind.LINK
              ? "contains a link, %s; submit the file itself"
              : "contains a special file, %s; submit only regular files";
      throw new SubmissionRejectedException(why.formatted(quoted(path)));
    }
    if (isSource) {
      addSource(normalized, modifiedMillis, opener);
    } else if (ArchiveReader.isSupportedArchive(path)) {
      addArchive(normalized, opener);
    }
  }

  /** Whether the entry is named like a lab package, so that a link in its place is rejected. */
  private boolean isLabPackage(String path) {
    return labPackages.contains(path.substring(path.lastIndexOf('/') + 1));
  }

  private void addSource(String path, long modifiedMillis, IOSupplier<InputStream> opener)
      throws IOException {
    if (sources.size() >= MAX_SOURCES) {
      throw new SubmissionRejectedException(
          "has more than %d Java files; submit only the labs' packages".formatted(MAX_SOURCES));
    }
    if (sources.containsKey(path)) {
      throw new SubmissionRejectedException("contains " + quoted(path) + " twice");
    }
    byte[] read = read(opener, MAX_FILE_BYTES + 1);
    sourceBytes += read.length;
    if (sourceBytes > MAX_BYTES) {
      throw tooLarge();
    }
    sources.put(path, new SourceFile(read, modifiedMillis));
  }

  private void addArchive(String path, IOSupplier<InputStream> opener) throws IOException {
    byte[] read = read(opener, (int) (MAX_BYTES - archiveBytes) + 1);
    if (archiveBytes + read.length > MAX_BYTES) {
      archiveProblems.put(path, "is too large");
    } else {
      archiveBytes += read.length;
      unopenedArchives.put(path, read);
    }
  }

  private static byte[] read(IOSupplier<InputStream> opener, int max) throws IOException {
    try (InputStream in = opener.get()) {
      return in.readNBytes(max);
    }
  }

  static SubmissionRejectedException tooLarge() {
    return new SubmissionRejectedException(
        "unpacks to more than %d MB; submit only the source files".formatted(MAX_BYTES >> 20));
  }

  // ---- Nested archives

  /** Opens nested archives, level by level, until a lab package turns up. */
  SubmissionContent openNestedArchives() {
    for (int depth = 0; depth < MAX_ARCHIVE_DEPTH && sourceRoots().isEmpty(); depth++) {
      Map<String, byte[]> found = new TreeMap<>(unopenedArchives);
      unopenedArchives.clear();
      found.forEach(this::open);
    }
    return this;
  }

  /** An unreadable archive does not get the submission rejected, as another one may be fine. */
  private void open(String path, byte[] packed) {
    String prefix = path + "/";
    try {
      ArchiveReader.read(path, () -> new SeekableInMemoryByteChannel(packed), this, prefix);
      openedArchives.add(prefix);
    } catch (SubmissionRejectedException e) {
      FileNames.filesUnder(path, sources).clear();
      archiveProblems.put(path, String.valueOf(e.getMessage()));
    }
  }

  // ---- Results

  Set<String> labPackages() {
    return labPackages;
  }

  Set<String> labPackagesPresent() {
    return labPackages.stream()
        .filter(name ->
            sources.keySet().stream().anyMatch(path -> ("/" + path).contains("/" + name + "/")))
        .collect(Collectors.toSet());
  }

  /** The folders that contain lab packages. Each path is empty or ends with a slash. */
  List<String> sourceRoots() {
    return sources.keySet().stream()
        .map(FILE_IN_PACKAGE::matcher)
        .filter(path -> path.matches() && labPackages.contains(path.group("package")))
        .map(path -> path.group("root"))
        .distinct()
        .toList();
  }

  SortedMap<String, SourceFile> sources() {
    return sources;
  }

  /** The innermost archive that contains a path, with a trailing slash; empty if none does. */
  String archiveOf(String path) {
    return openedArchives.stream()
        .filter(path::startsWith)
        .max(Comparator.comparingInt(String::length))
        .orElse("");
  }

  /** Messages about archives that were not read and sources that end in .txt. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    if (!javaTxtFiles.isEmpty()) {
      int more = javaTxtFiles.size() - 1;
      String verb = more == 0 ? " was" : " and %d more like it were".formatted(more);
      problems.add(quoted(javaTxtFiles.first()) + verb + " ignored; remove the .txt extension");
    }
    archiveProblems.forEach((path, why) -> problems.add(quoted(path) + " " + why));
    if (!unopenedArchives.isEmpty()) {
      String archive = quoted(unopenedArchives.firstKey());
      String reason =
          sourceRoots().isEmpty()
              ? "it is nested inside too many other archives"
              : "the lab packages were found outside it";
      problems.add(archive + " was not opened, because " + reason);
    }
    return problems;
  }
}
