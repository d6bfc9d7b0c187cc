package labkit.handout;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.events.OneLine;
import labkit.files.FileTree;
import labkit.handout.git.Git;
import labkit.handout.git.Staging;
import labkit.packaging.Archive;
import labkit.solution.KitFiles;
import org.apache.commons.lang3.StringUtils;

/**
 * An instructor's clone of the repository that students pull from. A handout becomes a staged
 * change there; committing and pushing it are left to the instructor.
 *
 * <p>An update merges cleanly because each file has one owner. The kit replaces and deletes only
 * the files in the {@link CourseRecord}. A <em>starter file</em>, which is a skeleton or the pom,
 * belongs to the students from the moment that they could have a file at its path, so any later
 * version goes to {@link #STARTER_CODE} instead.
 */
final class StudentRepository implements AutoCloseable {

  /** Its files end in .txt, so that no editor or grader mistakes them for the student's. */
  static final String STARTER_CODE = "lib/starter-code/";

  private static final String POM = "pom.xml";
  private static final String SOURCES = ProjectLayout.DEFAULT_SOLUTION + "/";

  /** The files that a hosting service offers to put in a new repository. */
  private static final Pattern BOILERPLATE = Pattern.compile("README\\.md|LICENSE|\\.gitignore");

  /** The system limits the length of a command's arguments. */
  private static final int MAX_ARGUMENT_CHARS = 30_000;

  private final Path folder;
  private final Git git;
  private final Staging staging;

  /**
   * How a handout changes the repository.
   *
   * @param previous the record that it starts from
   * @param packages all that students will have been given
   * @param kitFiles the files that later updates may replace or delete
   * @param starterFiles those that become the students'
   */
  record Change(
      CourseRecord previous,
      List<String> packages,
      List<String> kitFiles,
      List<String> starterFiles) {}

  /** No other command can update the clone until this is closed. */
  StudentRepository(Path folder) throws IOException {
    this.folder = folder;
    if (!Files.exists(folder.resolve(".git"))) {
      throw new UsageException(
          "REPO: %s is not the top folder of a git clone; clone the students' repository first"
              .formatted(folder));
    }
    git = new Git(folder);
    staging = Staging.begin(git);
  }

  Path folder() {
    return folder;
  }

  Git git() {
    return git;
  }

  // ---- What has been published

  /** Reads the last commit's record. Throws unless the clone can safely be updated. */
  CourseRecord readRecord(ProjectLayout project, CoursePlans plans, HandoutRequest request)
      throws IOException {
    Optional<String> text = git.tryText("show", "HEAD:" + CourseRecord.PATH);
    if (text.isEmpty()) {
      requireEmptyHistory();
    }
    // Everything may be staged, because that may be this very update.
    requireClean(change -> change.charAt(1) != ' ');
    if (text.isEmpty()) {
      return CourseRecord.EMPTY;
    }
    Path file = folder.resolve(CourseRecord.PATH);
    return CourseRecord.formatOf(text.get(), file) == 1
        ? new RecordMigration(git, project, plans, request).read()
        : CourseRecord.parse(text.get(), file, project);
  }

  /** Students get the whole history, so it must not have begun as a copy of the kit, say. */
  private void requireEmptyHistory() throws IOException {
    for (String file :
        git.lines(
            "log", "--exclude=refs/stash", "--all", "--root", "-m", "--format=", "--name-only")) {
      if (!BOILERPLATE.matcher(file).matches()) {
        throw new UsageException(
            "REPO: %s has no handout, and students would see %s in its history; start with an empty repository"
                .formatted(folder, OneLine.of(file)));
      }
    }
  }

  /** An untracked file counts, because it could be committed along with the update. */
  private void requireClean(Predicate<String> counts) throws IOException {
    Optional<String> change =
        git.lines("status", "--porcelain", "--untracked-files=normal").stream()
            .filter(counts)
            .findFirst();
    if (change.isPresent()) {
      throw new UsageException(
          "REPO: %s has uncommitted changes, such as %s; commit or discard them first"
              .formatted(folder, OneLine.of(change.get().substring("XY ".length()))));
    }
  }

  /** The author of the last update, for a message. */
  String lastPublisher() throws IOException {
    return publisherOf("-1");
  }

  String publisherOf(Revision revision) throws IOException {
    return publisherOf("-S" + revision.id());
  }

  private String publisherOf(String selection) throws IOException {
    return git
        .lines("log", selection, "--format=%an, who published it on %as", "--", CourseRecord.PATH)
        .stream()
        .findFirst()
        .map(OneLine::of)
        .orElse("whoever published it");
  }

  /** Whether the record has ever had this text, such as the hash of a plan. */
  boolean hasEverHad(String text) throws IOException {
    String start = StringUtils.left(text, MAX_ARGUMENT_CHARS);
    return !git.text("log", "-1", "--format=%h", "-S" + start, "--", CourseRecord.PATH).isEmpty();
  }

  /** The commit that first had a test's source, if any did. */
  Optional<String> firstCommitWith(String test) throws IOException {
    String declaration = "-Svoid %s(".formatted(test);
    return git.hasCommits()
        ? git.lines("log", "--reverse", "--format=%h", declaration, "--", "*.java").stream()
            .findFirst()
        : Optional.empty();
  }

  // ---- Updating

  /**
   * Moves each starter file of a finished handout aside if students may have their own.
   *
   * @param packages all of the handout's packages, including the precompiled ones
   */
  Change arrange(
      Path handout, CourseRecord previous, Collection<String> packages, Consumer<String> note)
      throws IOException {
    Set<String> kitFiles = new TreeSet<>(Set.of(CourseRecord.PATH));
    Set<String> starterFiles = new TreeSet<>();
    for (Path file : FileTree.files(handout)) {
      String name = Archive.entryName(handout, file);
      if (!isStarterFile(name)) {
        kitFiles.add(name);
      } else if (!mayStudentsHave(name, previous)) {
        starterFiles.add(name);
      } else if (!isInClone(name, file)) {
        String aside = STARTER_CODE + name.replace(SOURCES, "") + ".txt";
        Path moved = Files.move(file, FileTree.withParents(handout.resolve(aside)));
        kitFiles.add(aside);
        if (!isInClone(aside, moved)) {
          note.accept(
              "students may have their own %s, so the new one is %s".formatted(name, aside));
        }
      }
    }
    return new Change(
        previous,
        union(previous.packages(), packages),
        List.copyOf(kitFiles),
        List.copyOf(starterFiles));
  }

  /** Stages an arranged handout. If this throws, the clone is unchanged. */
  void stage(Path handout, Change change) throws IOException {
    List<String> written = union(change.kitFiles, change.starterFiles);
    Set<String> removed = new TreeSet<>(change.previous.files());
    removed.removeIf(name -> Files.exists(handout.resolve(name)));
    // The record comes last, so that it never claims a file that an interruption has left out.
    List<String> files = written.stream().filter(name -> !name.equals(CourseRecord.PATH)).toList();
    String withOldRecord = staging.writeTree(staging.lastTree(), handout, files, removed);
    String tree = staging.writeTree(withOldRecord, handout, List.of(CourseRecord.PATH), Set.of());
    boolean isStaged = staging.isStaged(tree);
    // Someone may have saved a file while the handout was being built.
    requireClean(line -> !isStaged || line.charAt(1) != ' ');
    if (!isStaged) {
      requireNothingInTheWay(handout, written, change.previous);
      staging.stage(List.of(withOldRecord, tree));
    }
  }

  private static boolean isStarterFile(String name) {
    return name.equals(POM)
        || (name.startsWith(SOURCES) && !KitFiles.isContract(belowSources(name)));
  }

  /** A student may write any package that they were given precompiled, and add files to it. */
  private static boolean mayStudentsHave(String starterFile, CourseRecord previous) {
    return starterFile.equals(POM)
        ? !previous.equals(CourseRecord.EMPTY)
        : previous.packages().contains(KitFiles.labPackageOf(belowSources(starterFile)));
  }

  private static Path belowSources(String name) {
    return Path.of(name.substring(SOURCES.length()));
  }

  private boolean isInClone(String name, Path contents) throws IOException {
    Path file = folder.resolve(name);
    return Files.isRegularFile(file) && Files.mismatch(file, contents) < 0;
  }

  /** Git would silently replace a file that someone else has committed, or that it ignores. */
  private void requireNothingInTheWay(Path handout, List<String> written, CourseRecord previous)
      throws IOException {
    Set<String> tracked = Set.copyOf(git.lines("ls-files"));
    List<String> replaceable =
        previous.equals(CourseRecord.EMPTY) ? List.copyOf(tracked) : previous.files();
    for (String name : written) {
      Path existing = folder.resolve(name);
      for (Path parent = existing.getParent(); parent != null; parent = parent.getParent()) {
        if (parent.startsWith(folder) && !parent.equals(folder) && isFileOrLink(parent)) {
          existing = parent;
        }
      }
      String obstacle = Archive.entryName(folder, existing);
      boolean isOurs = replaceable.contains(obstacle) || isInClone(name, handout.resolve(name));
      if (Files.exists(existing, NOFOLLOW_LINKS) && !(tracked.contains(obstacle) && isOurs)) {
        throw new UsageException(
            "REPO: the handout would replace %s, which is not the kit's; move it away first"
                .formatted(existing));
      }
    }
  }

  private static boolean isFileOrLink(Path path) {
    return Files.exists(path, NOFOLLOW_LINKS) && !Files.isDirectory(path, NOFOLLOW_LINKS);
  }

  /** Git's summary of the staged change, such as "2 files changed"; empty if there is none. */
  String summarizeChange() throws IOException {
    return git.text("diff", "--cached", "--shortstat").strip();
  }

  private static List<String> union(Collection<String> first, Collection<String> second) {
    Set<String> all = new TreeSet<>(first);
    all.addAll(second);
    return List.copyOf(all);
  }

  @Override
  public void close() throws IOException {
    staging.close();
  }
}
