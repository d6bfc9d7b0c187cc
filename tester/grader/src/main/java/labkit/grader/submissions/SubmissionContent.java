package labkit.grader.submissions;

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
 * The sources in a folder or an archive, with their bytes. Other files are ignored. Archives inside
 * are opened if there is no package of the labs beside them; their sources then have paths such as
 * {@code lab4.zip/raft/Raft.java}.
 */
final class SubmissionContent {

  static final int MOST_FILE_BYTES = 512 << 10;

  /** The limit for the unpacked contents of an archive. A whole project is far smaller. */
  static final long MOST_BYTES = 64L << 20;

  private static final int MOST_SOURCES = 5_000;
  private static final int MOST_ENTRIES = 200_000;
  private static final int DEEPEST = 3;

  /** A source with an ending that some programs add, and Windows does not show. */
  private static final Pattern WITH_SUFFIX =
      Pattern.compile("(?is)(?:.*/)?[^./][^/]*\\.java\\.txt");

  private static final Pattern IN_PACKAGE =
      Pattern.compile("(?s)(?<root>|.*/)(?<package>[^/]+)/[^/]+");

  private final Set<String> packages;
  private final SortedMap<String, Source> sources = new TreeMap<>();
  private final SortedMap<String, byte[]> archives = new TreeMap<>();
  private final Set<String> opened = new TreeSet<>();
  private final Map<String, String> unreadable = new TreeMap<>();
  private final SortedSet<String> withSuffix = new TreeSet<>();
  private long bytes;
  private long archiveBytes;
  private int entries;

  /**
   * Content of a submission to these labs.
   *
   * @param packages those that the labs need, in the order in which people read them
   */
  SubmissionContent(Set<String> packages) {
    this.packages = packages;
  }

  /**
   * A source file.
   *
   * @param bytes only the beginning if it is too large
   * @param time when it was changed, by the archive that has it; 0 in a folder, where a copy or a
   *     checkout changes the time
   */
  record Source(byte[] bytes, long time) {
    boolean isTooLarge() {
      return bytes.length > MOST_FILE_BYTES;
    }
  }

  enum Kind {
    FILE,
    FOLDER,
    LINK,
    OTHER;

    static Kind of(Path file) throws IOException {
      BasicFileAttributes it =
          Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
      if (it.isDirectory()) {
        return FOLDER;
      }
      return it.isRegularFile() ? FILE : it.isSymbolicLink() ? LINK : OTHER;
    }
  }

  // ---- Adding

  /** Adds a folder without following links. */
  void addFolder(Path folder, String prefix) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      for (Path file : files.toList()) {
        String name = FileNames.of(file);
        if (SubmissionNames.isHidden(name)) {
          continue;
        }
        Kind kind = Kind.of(file);
        if (kind == Kind.FOLDER) {
          addFolder(file, prefix + name + "/");
        } else {
          add(prefix + name, kind, 0, () -> Files.newInputStream(file));
        }
      }
    }
  }

  /** Adds an entry. Opens it only if it is a source or an archive. */
  void add(String path, Kind kind, long time, IOSupplier<InputStream> opener) throws IOException {
    if (++entries > MOST_ENTRIES) {
      throw tooManyEntries(MOST_ENTRIES);
    }
    boolean isSource = path.endsWith(".java");
    if (kind == Kind.FILE && ArchiveReader.isOfUnknownKind(path)) {
      unreadable.put(path, "was ignored, because only zip and tar archives are supported");
    }
    if (kind == Kind.FILE && WITH_SUFFIX.matcher(path).matches()) {
      withSuffix.add(path);
    }
    if (kind == Kind.FOLDER || !(isSource || ArchiveReader.isNamed(path) || isLab(path))) {
      return;
    }
    String place = SubmissionNames.normalized(path);
    if (SubmissionNames.isHidden(place)) {
      return;
    }
    if (kind != Kind.FILE) {
      String why =
          kind == Kind.LINK
              ? "contains a link, %s; submit the file itself"
              : "contains a special file, %s; submit only regular files";
      throw new SubmissionRejectedException(why.formatted(SubmissionNames.quoted(path)));
    }
    if (isSource) {
      addSource(place, time, opener);
    } else if (ArchiveReader.isNamed(path)) {
      addArchive(place, opener);
    }
  }

  /** Whether it has the name of a lab's package, which a link may have in a folder. */
  private boolean isLab(String path) {
    return packages.contains(path.substring(path.lastIndexOf('/') + 1));
  }

  private void addSource(String path, long time, IOSupplier<InputStream> opener)
      throws IOException {
    if (sources.size() >= MOST_SOURCES) {
      throw tooManyEntries(MOST_SOURCES);
    }
    if (sources.containsKey(path)) {
      throw new SubmissionRejectedException("contains " + SubmissionNames.quoted(path) + " twice");
    }
    byte[] read = read(opener, MOST_FILE_BYTES + 1);
    bytes += read.length;
    if (bytes > MOST_BYTES) {
      throw tooMuch();
    }
    sources.put(path, new Source(read, time));
  }

  private void addArchive(String path, IOSupplier<InputStream> opener) throws IOException {
    byte[] read = read(opener, (int) (MOST_BYTES - archiveBytes) + 1);
    if (archiveBytes + read.length > MOST_BYTES) {
      unreadable.put(path, "is too large");
    } else {
      archiveBytes += read.length;
      archives.put(path, read);
    }
  }

  private static byte[] read(IOSupplier<InputStream> opener, int most) throws IOException {
    try (InputStream in = opener.get()) {
      return in.readNBytes(most);
    }
  }

  private static SubmissionRejectedException tooManyEntries(int most) {
    return new SubmissionRejectedException(
        "has more than %d entries; submit only the source files".formatted(most));
  }

  static SubmissionRejectedException tooMuch() {
    return new SubmissionRejectedException(
        "unpacks to more than %d MB; submit only the source files".formatted(MOST_BYTES >> 20));
  }

  // ---- Archives inside

  /** Opens the archives inside, also those in them, until there is a package of the labs. */
  SubmissionContent unpacked() {
    for (int depth = 0; depth < DEEPEST && roots().isEmpty(); depth++) {
      Map<String, byte[]> found = new TreeMap<>(archives);
      archives.clear();
      found.forEach(this::open);
    }
    return this;
  }

  /** Opens one archive. If it cannot be read, the others may still be right. */
  private void open(String path, byte[] packed) {
    String prefix = path + "/";
    try {
      ArchiveReader.read(path, () -> new SeekableInMemoryByteChannel(packed), this, prefix);
      opened.add(prefix);
    } catch (SubmissionRejectedException e) {
      FileNames.within(path, sources).clear();
      unreadable.put(path, String.valueOf(e.getMessage()));
    }
  }

  // ---- What was found

  /** The packages of the labs. */
  Set<String> packages() {
    return packages;
  }

  /** The packages of the labs that are in it. */
  Set<String> packagesInIt() {
    return packages.stream()
        .filter(
            name -> sources.keySet().stream().anyMatch(it -> ("/" + it).contains("/" + name + "/")))
        .collect(Collectors.toSet());
  }

  /** The folders directly above the labs' packages: empty, or with a slash at their end. */
  List<String> roots() {
    return sources.keySet().stream()
        .map(IN_PACKAGE::matcher)
        .filter(path -> path.matches() && packages.contains(path.group("package")))
        .map(path -> path.group("root"))
        .distinct()
        .toList();
  }

  SortedMap<String, Source> sources() {
    return sources;
  }

  /** The innermost archive from which a path comes, with a slash at its end; else empty. */
  String archiveOf(String path) {
    return opened.stream()
        .filter(path::startsWith)
        .max(Comparator.comparingInt(String::length))
        .orElse("");
  }

  /** A sentence for each archive that was not read, and one for sources with a wrong name. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    if (!withSuffix.isEmpty()) {
      int more = withSuffix.size() - 1;
      problems.add(
          "%s%s ignored; remove the .txt extension"
              .formatted(
                  SubmissionNames.quoted(withSuffix.first()),
                  more == 0 ? " was" : " and %d more like it were".formatted(more)));
    }
    unreadable.forEach((path, why) -> problems.add(SubmissionNames.quoted(path) + " " + why));
    if (!archives.isEmpty()) {
      problems.add(
          SubmissionNames.quoted(archives.firstKey())
              + " was not opened, because the lab packages were found outside it");
    }
    return problems;
  }
}
