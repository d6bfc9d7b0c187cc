package labkit.handout.git;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import labkit.UsageException;
import labkit.files.AtomicFile;
import labkit.files.FileTree;
import org.apache.commons.lang3.StringUtils;

/**
 * Stages a new tree in a clone, all or nothing.
 *
 * <p>A journal names the tree while its files are being written, and replacing the index is the
 * atomic last step. If that step is never reached, this command or the next one uses the journal to
 * take those files out again.
 */
public final class Staging implements AutoCloseable {

  private final Git git;
  private final Path gitFolder;
  private final Path journal;
  private final FileChannel lock;

  /** A file that differs between two trees. An ID is all zeros if its tree lacks the file. */
  private record Change(String file, String oldId, String newId) {}

  /** Locks the clone until {@link #close}, and undoes what an interrupted command has left. */
  public static Staging begin(Git git) throws IOException {
    Staging staging = new Staging(git);
    try {
      if (!staging.tryLock()) {
        throw new UsageException("REPO: another make handout is updating " + git.folder());
      }
      staging.rollBack();
      return staging;
    } catch (IOException | RuntimeException e) {
      staging.close();
      throw e;
    }
  }

  private Staging(Git git) throws IOException {
    this.git = git;
    gitFolder = Path.of(git.text("rev-parse", "--absolute-git-dir"));
    journal = gitFolder.resolve("handout-journal");
    lock =
        FileChannel.open(
            gitFolder.resolve("handout-lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  private boolean tryLock() throws IOException {
    try {
      return lock.tryLock() != null;
    } catch (OverlappingFileLockException _) {
      return false;
    }
  }

  /**
   * Stores a tree with these changes to another, and returns its ID. Unlike {@code git add}, this
   * takes exactly these files, whatever the instructor's ignore rules say.
   */
  public String writeTree(
      String base, Path folder, Collection<String> written, Collection<String> removed)
      throws IOException {
    Git other =
        new Git(
            folder,
            Map.of(
                "GIT_DIR", gitFolder.toString(),
                "GIT_WORK_TREE", folder.toAbsolutePath().toString(),
                "GIT_INDEX_FILE", folder.toAbsolutePath().resolveSibling("index").toString()));
    other.text("read-tree", base);
    other.runOn(removed, "update-index", "--force-remove");
    other.runOn(written, "-c", "core.fileMode=true", "update-index", "--add", "--replace");
    return other.text("write-tree");
  }

  public boolean isStaged(String tree) throws IOException {
    return git.tryText("diff-index", "--cached", "--quiet", tree).isPresent();
  }

  /** Makes a clean clone's index and files match the last tree, by way of the others. */
  public void stage(List<String> trees) throws IOException {
    Path index = gitFolder.resolve("index");
    Path newIndex = gitFolder.resolve("handout-index");
    AtomicFile.writeDurably(journal, trees.getLast());
    try {
      Files.deleteIfExists(gitFolder.resolve("handout-index.lock"));
      Files.deleteIfExists(newIndex);
      if (Files.exists(index)) {
        Files.copy(index, newIndex, StandardCopyOption.COPY_ATTRIBUTES);
      }
      Git withNewIndex = new Git(git.folder(), Map.of("GIT_INDEX_FILE", newIndex.toString()));
      for (String tree : trees) {
        withNewIndex.text("read-tree", "-m", "-u", tree);
      }
      Files.move(newIndex, index, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException | RuntimeException e) {
      try {
        rollBack();
      } catch (IOException | RuntimeException alsoFailed) {
        e.addSuppressed(alsoFailed); // the journal stays, so the next command tries again
      }
      throw e;
    }
    Files.delete(journal);
  }

  private void rollBack() throws IOException {
    if (Files.notExists(journal)) {
      return;
    }
    String tree = Files.readString(journal);
    // After some weeks, git may have discarded the tree.
    if (git.tryText("cat-file", "-e", tree).isPresent() && !isStaged(tree)) {
      List<String> leftovers = new ArrayList<>();
      List<String> committed = new ArrayList<>();
      for (Change change : changesTo(tree)) {
        if (isLeftover(change)) {
          delete(git.folder().resolve(change.file));
          leftovers.add(change.file);
          if (!isAbsent(change.oldId)) {
            committed.add(change.file);
          }
        }
      }
      git.runOn(leftovers, "--literal-pathspecs", "reset", "--quiet");
      git.runOn(committed, "checkout-index", "--force", "--index");
    }
    Files.delete(journal);
  }

  /** The last commit's tree, which is empty if there is no commit yet. */
  public String lastTree() throws IOException {
    return git.hasCommits() ? "HEAD" : git.text("mktree");
  }

  private List<Change> changesTo(String tree) throws IOException {
    List<String> fields = git.fields("diff-tree", "-r", "-z", "--no-renames", lastTree(), tree);
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < fields.size(); i += 2) {
      String[] modesAndIds = StringUtils.split(fields.get(i));
      changes.add(new Change(fields.get(i + 1), modesAndIds[2], modesAndIds[3]));
    }
    return changes;
  }

  /**
   * Whether git could have left the file like this, while staging or while rolling back. Otherwise,
   * someone has saved their own work there since.
   */
  private boolean isLeftover(Change change) throws IOException {
    Path file = git.folder().resolve(change.file);
    if (!Files.isRegularFile(file, NOFOLLOW_LINKS)) {
      return !Files.exists(file, NOFOLLOW_LINKS);
    }
    String found = withoutCarriageReturns(Files.readAllBytes(file));
    for (String id : List.of(change.newId, change.oldId)) {
      if (!isAbsent(id)
          && withoutCarriageReturns(git.run(List.of("cat-file", "blob", id))).startsWith(found)) {
        return true;
      }
    }
    return false;
  }

  private static boolean isAbsent(String id) {
    return StringUtils.containsOnly(id, '0');
  }

  /** Git may convert line ends when it writes a file. */
  private static String withoutCarriageReturns(byte[] bytes) {
    return new String(bytes, ISO_8859_1).replace("\r", "");
  }

  /** Also deletes the folders that this leaves empty. */
  private void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
    for (Path folder = file.getParent();
        folder != null && Files.isDirectory(folder) && FileTree.entries(folder).isEmpty();
        folder = folder.getParent()) {
      Files.delete(folder);
    }
  }

  @Override
  public void close() throws IOException {
    lock.close();
  }
}
