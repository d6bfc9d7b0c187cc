package labkit.course.uploads;

import static labkit.grader.submissions.FileNames.quoted;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.SeekableByteChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.grader.submissions.ArchiveFormat;
import labkit.grader.submissions.ChosenFiles;
import labkit.grader.submissions.Fate;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.LabLabel;
import labkit.grader.submissions.Ledger;
import labkit.grader.submissions.SourceFile;
import labkit.grader.submissions.SourceRoots;
import labkit.grader.submissions.UploadContents.Source;
import org.apache.commons.io.function.IOSupplier;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.Strings;

/**
 * The Java sources found in a folder or archive, held in memory. Those in nested archives have
 * paths such as {@code lab4.zip/raft/Raft.java}.
 */
public final class SubmissionContent implements Closeable {

  private static final int MAX_ARCHIVE_DEPTH = 3;

  /** Some editors append .txt to a source file's name, and Windows hides the extension. */
  private static final Pattern MISNAMED_SOURCE = Pattern.compile("(?is)[^.].*\\.java(?:[-. (].*)?");

  private static final Pattern JAVA_FILE = Pattern.compile("(?s).*\\.(?:java|class|jar)");

  private static final Pattern FILE_IN_PACKAGE =
      Pattern.compile("(?s)(?<root>|.*/)(?<package>[^/]+)/[^/]+");

  /** What a handout has that looks like a student's archive or misnamed source. */
  private static final Pattern HANDOUT_FILE =
      Pattern.compile("(?s)(?:.*/)?lib/(?:tests\\.zip|starter-code/.*\\.txt)");

  private final Set<String> labPackages;
  private final SortedMap<String, SourceFile> sources = new TreeMap<>();
  private final SortedMap<String, SeekableByteChannel> unopenedArchives = new TreeMap<>();
  private final Set<String> openedArchives = new TreeSet<>();
  private final Set<String> brokenArchives = new TreeSet<>();
  private final Map<String, String> archiveProblems = new TreeMap<>();
  private final SortedSet<String> misnamedSources = new TreeSet<>();
  private final SortedSet<String> droppedSources = new TreeSet<>();
  private final Map<String, String> labelsBySourceRoot = new TreeMap<>();
  private final UnpackingBudget budget = new UnpackingBudget();

  /** Why each of these sources cannot be used, until {@link #dropUnusableSources} is called. */
  private final SortedMap<String, String> unusableSources = new TreeMap<>();

  private int archiveDepth;
  private long latestChangeMicros;

  /** Messages list the labs' packages in the order of this set. */
  public SubmissionContent(Set<String> labPackages) {
    this.labPackages = labPackages;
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
        latestChangeMicros = Math.max(latestChangeMicros, SubmissionEntry.modifiedMicros(file));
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
    budget.countEntry(path);
    if (HANDOUT_FILE.matcher(path).matches()) {
      return;
    }
    if (kind == Kind.FILE && FileNames.lastPart(path).equals(LabLabel.FILE)) {
      addLabel(path, opener);
      return;
    }
    boolean isSource = path.endsWith(".java");
    boolean isOwnJar = path.endsWith(".jar") && !path.contains("/"); // others are libraries
    ArchiveFormat format =
        kind == Kind.FILE && !JAVA_FILE.matcher(path).matches()
            ? ArchiveFormat.of(path, opener)
            : ArchiveFormat.ofName(path);
    if (kind == Kind.FILE && (format == ArchiveFormat.UNSUPPORTED || isOwnJar)) {
      archiveProblems.put(path, "was ignored, because only zip and tar archives are supported");
    }
    if (kind == Kind.FILE && isMisnamedSource(path) && !format.isSupported()) {
      misnamedSources.add(path);
    }
    // A link in the place of a lab package must be rejected.
    boolean replacesPackage = kind != Kind.FILE && labPackages.contains(FileNames.lastPart(path));
    if (kind == Kind.FOLDER || !(isSource || format.isSupported() || replacesPackage)) {
      return;
    }
    Optional<String> invalid = SubmissionNames.whyInvalid(path);
    if (invalid.isPresent()) {
      addUnusable(StringUtils.left(path, SubmissionNames.MAX_PATH_LENGTH), format, invalid.get());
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
      addUnusable(normalized, format, why.formatted(quoted(path)));
    } else if (!isSource) {
      addArchive(normalized, opener);
    } else if (sources.containsKey(normalized)) {
      addUnusable(normalized, format, "contains " + quoted(normalized) + " twice");
    } else {
      addSource(normalized, modifiedMillis, opener);
    }
  }

  private void addUnusable(String path, ArchiveFormat format, String why)
      throws SubmissionRejectedException {
    if (format.isSupported()) {
      archiveProblems.put(path, "was ignored, because it is not a regular file with a valid name");
    } else {
      budget.countSource(0);
      unusableSources.putIfAbsent(path, why);
    }
  }

  /**
   * Rejects the folder or archive that was just added under this prefix if a link, a duplicate or
   * an invalid name is where the solution belongs. Anywhere else, such an entry is ignored.
   */
  public void dropUnusableSources(String prefix) throws SubmissionRejectedException {
    if (unusableSources.isEmpty()) {
      return;
    }
    Map<String, SourceFile> files = new TreeMap<>(sources.tailMap(prefix));
    files.keySet().removeIf(path -> !path.startsWith(prefix));
    if (files.isEmpty() && unopenedArchives.isEmpty()) {
      throw new SubmissionRejectedException(unusableSources.firstEntry().getValue());
    }
    Map<String, String> reasons = new HashMap<>();
    unusableSources.forEach(
        (path, why) -> reasons.put(path.endsWith(".java") ? path : path + "/Any.java", why));
    reasons.keySet().forEach(path -> files.putIfAbsent(path, new SourceFile(new byte[0], 0)));
    for (Source source : new SourceRoots(prefix, files, labPackages).sources()) {
      String why = reasons.get(source.location());
      if (why != null && labPackages.contains(StringUtils.substringBefore(source.path(), '/'))) {
        throw new SubmissionRejectedException(why);
      }
    }
    sources.keySet().removeAll(unusableSources.keySet());
    droppedSources.addAll(unusableSources.keySet());
    unusableSources.clear();
  }

  static boolean isMisnamedSource(String path) {
    return !path.endsWith(".java")
        && !ArchiveFormat.ofName(path).isSupported()
        && MISNAMED_SOURCE.matcher(FileNames.lastPart(path)).matches();
  }

  private void addSource(String path, long modifiedMillis, IOSupplier<InputStream> opener)
      throws IOException {
    try (InputStream in = opener.get()) {
      byte[] bytes = in.readNBytes(ChosenFiles.MAX_FILE_BYTES + 1);
      budget.countSource(bytes.length);
      sources.put(path, new SourceFile(bytes, Math.max(0, modifiedMillis)));
    }
  }

  private void addLabel(String path, IOSupplier<InputStream> opener) throws IOException {
    if (SubmissionNames.whyInvalid(path).isEmpty()) {
      String folder = Strings.CS.removeEnd(SubmissionNames.normalizePath(path), LabLabel.FILE);
      try (InputStream in = opener.get()) {
        LabLabel.read(in)
            .ifPresent(lab -> labelsBySourceRoot.put(folder + ProjectLayout.DEFAULT_SOLUTION, lab));
      }
    }
  }

  private void addArchive(String path, IOSupplier<InputStream> opener) throws IOException {
    try (InputStream in = opener.get()) {
      unopenedArchives.put(path, budget.copy(in));
    } catch (SubmissionRejectedException e) {
      archiveProblems.put(path, String.valueOf(e.getMessage()));
    }
  }

  UnpackingBudget budget() {
    return budget;
  }

  /** Frees the nested archives. The results stay available. */
  @Override
  public void close() throws IOException {
    budget.close();
  }

  // ---- Nested archives

  /** Opens nested archives, except those that were packed together with a lab package. */
  public SubmissionContent openNestedArchives() {
    while (archiveDepth < MAX_ARCHIVE_DEPTH && !unopenedArchives.isEmpty()) {
      openArchives(isBesidePackages().negate());
    }
    return this;
  }

  /** Opens one more level of archives. */
  void openArchives(Predicate<String> byPath) {
    archiveDepth++;
    Map<String, SeekableByteChannel> found = new TreeMap<>(unopenedArchives);
    found.keySet().removeIf(byPath.negate());
    unopenedArchives.keySet().removeAll(found.keySet());
    found.forEach(this::open);
  }

  private Predicate<String> isBesidePackages() {
    Set<String> withPackages =
        sourceRoots().stream().map(this::archiveOf).collect(Collectors.toSet());
    return path -> withPackages.contains(archiveOf(path));
  }

  /** An unreadable archive does not get the submission rejected, as another one may be fine. */
  private void open(String path, SeekableByteChannel packed) {
    String prefix = path + "/";
    try {
      ArchiveReader.read(path, () -> packed, this, prefix);
      dropUnusableSources(prefix);
      openedArchives.add(prefix);
    } catch (SubmissionRejectedException e) {
      FileNames.filesUnder(path, sources).clear();
      unusableSources.clear();
      brokenArchives.add(path);
      archiveProblems.put(path, String.valueOf(e.getMessage()));
    }
  }

  // ---- Results

  /** When anything in the folders on disk last changed, which a folder's own time does not show. */
  long latestChangeMicros() {
    return latestChangeMicros;
  }

  Set<String> labPackages() {
    return labPackages;
  }

  public Set<String> labPackagesPresent() {
    return labPackages.stream()
        .filter(name ->
            sources.keySet().stream().anyMatch(path -> ("/" + path).contains("/" + name + "/")))
        .collect(Collectors.toSet());
  }

  /** The folders that contain lab packages. Each path is empty or ends with a slash. */
  public List<String> sourceRoots() {
    return sources.keySet().stream()
        .map(FILE_IN_PACKAGE::matcher)
        .filter(path -> path.matches() && labPackages.contains(path.group("package")))
        .map(path -> path.group("root"))
        .distinct()
        .toList();
  }

  public SortedMap<String, SourceFile> sources() {
    return sources;
  }

  /** The labs or parts that these files were packed for. */
  List<String> labelsOf(List<Source> files) {
    return labelsBySourceRoot.entrySet().stream()
        .filter(label -> files.stream().anyMatch(it -> it.location().startsWith(label.getKey())))
        .map(Map.Entry::getValue)
        .toList();
  }

  /** The innermost archive that contains a path, with a trailing slash; empty if none does. */
  String archiveOf(String path) {
    String folder = FileNames.parent(path);
    while (!folder.isEmpty() && !openedArchives.contains(folder + "/")) {
      folder = FileNames.parent(folder);
    }
    return folder.isEmpty() ? "" : folder + "/";
  }

  /** What may have been meant as a part of the solution, but yielded no source file. */
  Map<String, Fate> unread() {
    Map<String, Fate> unread = new TreeMap<>();
    misnamedSources.forEach(path -> unread.put(path, Fate.MISNAMED));
    Stream.concat(archiveProblems.keySet().stream(), unopenedArchives.keySet().stream())
        .filter(isBesidePackages().negate().or(brokenArchives::contains))
        .forEach(path -> unread.put(path, Fate.UNREAD_ARCHIVE));
    openedArchives.stream()
        .map(StringUtils::chop)
        .filter(path -> FileNames.filesUnder(path, sources).isEmpty())
        .filter(path -> NameHints.isImpersonal(FileNames.lastPart(path)))
        .forEach(path -> unread.put(path, Fate.EMPTY_ARCHIVE));
    unread.keySet().removeIf(path -> SubmissionNames.isHidden(Strings.CS.removeStart(path, "./")));
    return unread;
  }

  /** Messages about archives that were not read and sources with the wrong extension. */
  List<String> problems() {
    List<String> problems = new ArrayList<>();
    addProblem(
        problems,
        "ignored these files, because their names do not end in .java",
        misnamedSources.stream());
    addProblem(
        problems,
        "ignored these entries, because they are links, special files, duplicates or have invalid names",
        droppedSources.stream());
    archiveProblems.forEach((path, why) -> problems.add(quoted(path) + " " + why));
    Predicate<String> isBesidePackages = isBesidePackages();
    addProblem(
        problems,
        "did not open these archives, because the lab packages were found outside them",
        unopenedArchives.keySet().stream().filter(isBesidePackages));
    addProblem(
        problems,
        "did not open these archives, because they are nested inside too many others",
        unopenedArchives.keySet().stream().filter(isBesidePackages.negate()));
    return problems;
  }

  private static void addProblem(List<String> problems, String message, Stream<String> paths) {
    List<String> names = paths.map(FileNames::quoted).toList();
    if (!names.isEmpty()) {
      problems.add(message + ": " + Ledger.list(names));
    }
  }
}
