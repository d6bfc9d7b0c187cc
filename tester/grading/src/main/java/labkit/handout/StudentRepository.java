package labkit.handout;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.events.OneLine;
import labkit.files.FileTree;
import labkit.grader.grades.TestList;
import labkit.packaging.Archive;
import labkit.solution.KitFiles;
import org.apache.commons.lang3.StringUtils;

/**
 * An instructor's clone of the repository that students pull from. A handout becomes a staged
 * change there; committing and pushing it are left to the instructor.
 *
 * <p>An update merges cleanly because each file has one owner. The kit replaces and deletes only
 * the files in the {@link HandoutManifest}. A <em>starter file</em>, which is a skeleton or the
 * pom, belongs to the students from the moment that they could have a file at its path, so any
 * later version goes to {@link #STARTER_CODE} instead.
 */
final class StudentRepository {

  /** Its files end in .txt, so that no editor or grader mistakes them for the student's. */
  private static final String STARTER_CODE = "lib/starter-code/";

  private static final String POM = "pom.xml";
  private static final String SOURCES = ProjectLayout.DEFAULT_SOLUTION + "/";

  /** The files that a hosting service offers to put in a new repository. */
  private static final Pattern BOILERPLATE = Pattern.compile("README\\.md|LICENSE|\\.gitignore");

  private final Path folder;
  private final Git git;
  private final HandoutManifest previous;

  /** Throws a {@link UsageException} unless the folder is a clone that can safely be updated. */
  StudentRepository(Path folder) throws IOException {
    this.folder = folder;
    if (!Files.exists(folder.resolve(".git"))) {
      throw new UsageException(
          "REPO: %s is not the top folder of a git clone; clone the students' repository first"
              .formatted(folder));
    }
    git = new Git(folder);
    if (Files.exists(folder.resolve(HandoutManifest.PATH))) {
      requireClean();
      previous = HandoutManifest.readFrom(folder);
    } else {
      requireEmptyHistory();
      requireClean();
      previous = HandoutManifest.EMPTY;
    }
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
  private void requireClean() throws IOException {
    List<String> changes = git.lines("status", "--porcelain", "--untracked-files=normal");
    if (!changes.isEmpty()) {
      throw new UsageException(
          "REPO: %s has uncommitted changes, such as %s; commit or discard them first"
              .formatted(folder, OneLine.of(changes.getFirst().substring("XY ".length()))));
    }
  }

  Path folder() {
    return folder;
  }

  HandoutManifest previous() {
    return previous;
  }

  /** Whether the last handout had this file. */
  boolean hasPublished(Path file) {
    return previous.files().contains(Archive.entryName(folder, folder.resolve(file)))
        && Files.isRegularFile(folder.resolve(file), NOFOLLOW_LINKS);
  }

  /** Replaces a file of a new handout with the version that students have, if they have one. */
  void keepPublishedVersion(Path handout, Path file) throws IOException {
    if (hasPublished(file)) {
      FileTree.copy(
          folder.resolve(file), handout.resolve(file), StandardCopyOption.REPLACE_EXISTING);
    }
  }

  private boolean hasCommits() throws IOException {
    return !git.text("rev-list", "-1", "--ignore-missing", "HEAD").isEmpty();
  }

  /**
   * Throws if pushing the update would also publish a secret in an earlier commit, even one that a
   * later commit has deleted. Returns a note for each withheld test that is already public.
   */
  List<String> checkHistory(SolutionLeaks leaks, List<String> withheldTests) throws IOException {
    if (!hasCommits()) {
      return List.of();
    }
    for (String line : git.lines("rev-list", "--objects", "HEAD", "--not", "--remotes")) {
      String id = StringUtils.substringBefore(line, " ");
      String name = StringUtils.substringAfter(line, " ");
      if (!name.isEmpty()) { // a file or a folder, rather than a commit
        var file = new UnpackedFiles.Entry(name, git.run(List.of("cat-file", "-p", id)));
        List<SolutionLeaks.Leak> found = leaks.findIn(UnpackedFiles.of(file), withheldTests);
        if (!found.isEmpty()) {
          throw new UsageException(
              "REPO: an unpushed commit in %s has %s, as %s; drop that commit, or use a new clone"
                  .formatted(folder, found.getFirst().secret(), found.getFirst().file()));
        }
      }
    }
    List<String> notes = new ArrayList<>();
    for (String test : withheldTests) {
      String declaration = "-Svoid %s(".formatted(TestList.methodName(test));
      List<String> commits = git.lines("log", "--format=%h", declaration, "--", "*.java");
      if (!commits.isEmpty()) {
        notes.add(
            "%s is withheld, but students can still read it in commit %s"
                .formatted(test, commits.getLast()));
      }
    }
    return notes;
  }

  /**
   * Stages the change from the last commit to a handout. If this throws, the clone is unchanged.
   *
   * @param handout a folder with a finished handout, which this method rearranges
   * @param plans what the handout was made for
   * @param packages all of the handout's packages, including the precompiled ones
   * @return notes for the instructor
   */
  List<String> stage(Path handout, CoursePlans plans, Collection<String> packages)
      throws IOException {
    requireClean(); // someone may have saved a file while the handout was being built
    List<String> notes = new ArrayList<>();
    Set<String> kitFiles = new TreeSet<>(Set.of(HandoutManifest.PATH));
    Set<String> starterFiles = new TreeSet<>();
    Set<String> removed = new TreeSet<>(previous.files());
    for (Path file : FileTree.files(handout)) {
      String name = Archive.entryName(handout, file);
      removed.remove(name);
      if (!isStarterFile(name)) {
        kitFiles.add(name);
      } else if (!mayStudentsHave(name)) {
        starterFiles.add(name);
      } else if (!isInClone(name, file)) {
        String aside = STARTER_CODE + name.replace(SOURCES, "") + ".txt";
        Path moved = Files.move(file, FileTree.withParents(handout.resolve(aside)));
        kitFiles.add(aside);
        if (!isInClone(aside, moved)) {
          notes.add("students may have their own %s, so the new one is %s".formatted(name, aside));
        }
      }
    }
    removed.removeAll(kitFiles);
    new HandoutManifest(
            plans.chosen().map(StudentRepository::relativeToKit).orElse(null),
            plans.parts(),
            union(previous.labs(), plans.parts()),
            union(previous.packages(), packages),
            List.copyOf(kitFiles))
        .writeTo(handout);
    List<String> written = union(kitFiles, starterFiles);
    requireNothingInTheWay(written);
    git.text("read-tree", "-m", "-u", writeTree(handout, written, removed));
    return notes;
  }

  /** Students can read the manifest, and other instructors have the kit in other folders. */
  private static String relativeToKit(Path file) {
    return Archive.entryName(
        ProjectLayout.CURRENT.root().toAbsolutePath(), file.toAbsolutePath().normalize());
  }

  private static boolean isStarterFile(String name) {
    return name.equals(POM)
        || (name.startsWith(SOURCES) && !KitFiles.isContract(belowSources(name)));
  }

  /** A student may write any package that they were given precompiled, and add files to it. */
  private boolean mayStudentsHave(String starterFile) {
    return starterFile.equals(POM)
        ? !isFirstHandout()
        : previous.packages().contains(KitFiles.labPackageOf(belowSources(starterFile)));
  }

  private static Path belowSources(String name) {
    return Path.of(name.substring(SOURCES.length()));
  }

  private boolean isFirstHandout() {
    return previous.equals(HandoutManifest.EMPTY);
  }

  private boolean isInClone(String name, Path contents) throws IOException {
    Path file = folder.resolve(name);
    return Files.isRegularFile(file) && Files.mismatch(file, contents) < 0;
  }

  /** Git would silently replace a file that someone else has committed, or that it ignores. */
  private void requireNothingInTheWay(List<String> written) throws IOException {
    Set<String> tracked = Set.copyOf(git.lines("ls-files"));
    List<String> replaceable = isFirstHandout() ? List.copyOf(tracked) : previous.files();
    for (String name : written) {
      Path existing = folder.resolve(name);
      for (Path parent = existing.getParent(); parent != null; parent = parent.getParent()) {
        if (parent.startsWith(folder) && !parent.equals(folder) && isFileOrLink(parent)) {
          existing = parent;
        }
      }
      String obstacle = Archive.entryName(folder, existing);
      if (Files.exists(existing, NOFOLLOW_LINKS)
          && !(tracked.contains(obstacle) && replaceable.contains(obstacle))) {
        throw new UsageException(
            "REPO: the handout would replace %s, which is not the kit's; move it away first"
                .formatted(existing));
      }
    }
  }

  private static boolean isFileOrLink(Path path) {
    return Files.exists(path, NOFOLLOW_LINKS) && !Files.isDirectory(path, NOFOLLOW_LINKS);
  }

  /**
   * Builds the new tree in a temporary index, and returns its ID. Unlike {@code git add}, this
   * takes exactly these files, whatever the instructor's ignore rules say.
   */
  private String writeTree(Path handout, List<String> written, Set<String> removed)
      throws IOException {
    Path index = handout.toAbsolutePath().resolveSibling("index");
    Git staging =
        new Git(
            handout,
            Map.of(
                "GIT_DIR", git.text("rev-parse", "--absolute-git-dir"),
                "GIT_WORK_TREE", handout.toAbsolutePath().toString(),
                "GIT_INDEX_FILE", index.toString()));
    staging.text("read-tree", hasCommits() ? "HEAD" : "--empty");
    staging.run(concat(List.of("update-index", "--force-remove", "--"), removed));
    staging.run(
        concat(List.of("-c", "core.fileMode=true", "update-index", "--add", "--"), written));
    return staging.text("write-tree");
  }

  /** Git's summary of the staged change, such as "2 files changed"; empty if there is none. */
  String summarizeChange() throws IOException {
    return git.text("diff", "--cached", "--shortstat").strip();
  }

  private static List<String> concat(Collection<String> first, Collection<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  private static List<String> union(Collection<String> first, Collection<String> second) {
    return List.copyOf(new TreeSet<>(concat(first, second)));
  }
}
