package labkit.handout.git;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import labkit.grader.grades.ShortHash;
import org.apache.commons.lang3.StringUtils;
import org.jspecify.annotations.Nullable;

/**
 * The files from which a checkout of the kit builds handouts. It tells whether they include
 * everything that another checkout has published, committed or not. The kit need not be a git
 * clone, but then it has no history to show that it is ahead.
 */
public final class KitCheckout {

  private static final String DELETED = "deleted";

  private final Git git;
  private final Predicate<String> isSource;

  /** The ID that git gives to each file's contents. */
  private final SortedMap<String, String> files = new TreeMap<>();

  /**
   * The state of a checkout, in a form that names no file.
   *
   * @param hash of all the files
   * @param commit null if git does not track them
   * @param edits a hash for each file that differs from the commit
   */
  public record State(String hash, @Nullable String commit, List<String> edits) {

    public State {
      edits = List.copyOf(edits);
    }
  }

  /** The sources are the files below the root that the predicate accepts, by relative path. */
  public KitCheckout(Path root, List<String> sources, Predicate<String> isSource)
      throws IOException {
    git = new Git(root);
    this.isSource = isSource;
    List<String> ids = git.runOn(sources, "hash-object");
    for (int i = 0; i < sources.size(); i++) {
      files.put(sources.get(i), ids.get(i));
    }
  }

  public State state() throws IOException {
    Map<String, String> committed = new TreeMap<>();
    if (git.hasCommits()) {
      for (String entry : git.fields("ls-tree", "-r", "-z", "HEAD")) {
        String file = StringUtils.substringAfter(entry, "\t");
        if (isSource.test(file)) {
          committed.put(file, StringUtils.split(entry)[2]);
        }
      }
    }
    Set<String> edits = new TreeSet<>(versions(files));
    edits.removeAll(versions(committed));
    committed.keySet().stream()
        .filter(file -> !files.containsKey(file))
        .forEach(file -> edits.add(version(file, DELETED)));
    String commit = committed.isEmpty() ? null : git.text("rev-parse", "HEAD");
    return new State(ShortHash.of(files.toString()), commit, List.copyOf(edits));
  }

  /**
   * What this checkout lacks of a published state; empty if it is the same or ahead.
   *
   * @param wasHere whether this checkout has been in that state, so that its files are edits of it
   */
  public Optional<String> findMissing(State published, boolean wasHere) throws IOException {
    State own = state();
    if (own.hash.equals(published.hash)) {
      return Optional.empty();
    }
    String commit = published.commit;
    if (commit != null && !git.isInHistory(commit) && !(wasHere && isRebased(commit))) {
      return Optional.of("the kit's commit %.9s".formatted(commit));
    }
    if (wasHere) {
      return Optional.empty();
    }
    Set<String> had = versions(files);
    had.addAll(own.edits);
    if (own.commit != null && !had.containsAll(published.edits)) {
      had.addAll(versionsCommittedIn(commit == null ? "HEAD" : commit + "..HEAD"));
    }
    return had.containsAll(published.edits)
        ? Optional.empty()
        : Optional.of("an uncommitted change to the kit");
  }

  /** Whether the history has the same changes as the commit's, in other commits. */
  private boolean isRebased(String commit) throws IOException {
    return git.tryText("cherry", "--", "HEAD", commit)
        .filter(commits -> commits.lines().noneMatch(line -> line.startsWith("+")))
        .isPresent();
  }

  private Set<String> versionsCommittedIn(String commits) throws IOException {
    List<String> fields =
        git.fields(
            "log",
            "-m",
            "--root",
            "--raw",
            "-z",
            "--no-abbrev",
            "--no-renames",
            "--relative",
            "--format=",
            commits);
    Set<String> versions = new HashSet<>();
    for (int i = 0; i + 1 < fields.size(); i += 2) {
      String[] modesIdsAndStatus = StringUtils.split(fields.get(i));
      String id = modesIdsAndStatus[4].equals("D") ? DELETED : modesIdsAndStatus[3];
      versions.add(version(fields.get(i + 1), id));
    }
    return versions;
  }

  private static Set<String> versions(Map<String, String> idsByFile) {
    Set<String> versions = new HashSet<>();
    idsByFile.forEach((file, id) -> versions.add(version(file, id)));
    return versions;
  }

  private static String version(String file, String id) {
    return ShortHash.of(id + " " + file);
  }
}
