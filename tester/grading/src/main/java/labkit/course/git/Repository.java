package labkit.course.git;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.ProjectLayout;
import labkit.course.git.Collector.Limits;
import labkit.course.git.GitProcess.FailedException;
import labkit.course.git.Sighting.Commit;
import labkit.course.uploads.SubmissionEntry;
import labkit.course.uploads.SubmissionEntry.Visitor;
import labkit.course.uploads.Submitter;
import labkit.course.uploads.Upload;
import labkit.files.FileTree;
import labkit.grader.submissions.ChosenFiles;
import labkit.grader.submissions.UploadContents;
import org.apache.commons.io.IOUtils;
import org.apache.commons.lang3.ArrayUtils;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * Reads a student's repository. It is cloned without a work tree, so nothing in it is run, and none
 * of its file names reaches the disk. Not thread-safe.
 */
final class Repository implements Closeable {

  private static final int MAX_HISTORY = 1_000;
  private static final int MAX_OUTPUT_BYTES = 1 << 20;
  private static final int MAX_RECORD_BYTES = 10_000;

  /** In the year 9999. */
  private static final long MAX_DATE_SECONDS = 253_400_000_000L;

  private static final Pattern REF = Pattern.compile("(?m)^(\\p{XDigit}{40,64})\\t(.+)$");
  private static final Pattern COMMIT = Pattern.compile("(?m)^(\\d*) (\\p{XDigit}{40,64})$");
  private static final Pattern TREE_ENTRY =
      Pattern.compile("(?s)(?<mode>\\d+) \\w+ (?<id>\\p{XDigit}+)\\t(?<path>.*)");

  private final String url;
  private final Path base;
  private final Limits limits;
  private final Path scratch;
  private boolean isCloned;

  /** {@code base} is the folder that a relative path starts from. */
  Repository(String url, Path base, Path scratchParent, Limits limits) throws IOException {
    this.url = url;
    this.base = base;
    this.limits = limits;
    scratch = Files.createTempDirectory(scratchParent, "repository-").toAbsolutePath();
  }

  /** The commit at the end of the default branch; empty if nothing has been pushed. */
  Optional<String> tip() throws IOException {
    String refs = run(base, limits.toAnswer(), "ls-remote", "--", url, "HEAD", "refs/heads/*");
    Map<String, String> tips = new HashMap<>();
    REF.matcher(refs).results().forEach(ref -> tips.put(ref.group(2), ref.group(1)));
    // A new repository's default may be master although the student has pushed only main.
    if (!tips.containsKey("HEAD") && tips.size() > 1) {
      throw new FailedException("it has several branches, but none is the default");
    }
    return Optional.ofNullable(tips.get("HEAD")).or(() -> tips.values().stream().findFirst());
  }

  /** A commit and its first parents, newest first. */
  List<Commit> history(String tip) throws IOException {
    return commits(tip, MAX_HISTORY);
  }

  /** Empty unless exactly one commit's ID starts like this. */
  Optional<Commit> find(String id) throws IOException {
    cloned(); // whose failure is another matter
    try {
      String full = query("rev-parse", "--disambiguate=" + id).strip();
      return commits(full, 1).stream().filter(it -> it.id().equals(full)).findFirst();
    } catch (FailedException _) {
      return Optional.empty();
    }
  }

  private List<Commit> commits(String id, int count) throws IOException {
    String output = query("rev-list", "--timestamp", "--first-parent", "-" + count, id, "--");
    return COMMIT
        .matcher(output)
        .results()
        .map(line ->
            new Commit(
                line.group(2),
                Math.min(NumberUtils.toLong(line.group(1), MAX_DATE_SECONDS), MAX_DATE_SECONDS)))
        .toList();
  }

  // ---- Files

  /** Reads a commit's sources, within the limits for any upload. */
  UploadContents read(Commit commit, Set<String> labPackages) throws IOException {
    String solution = ProjectLayout.DEFAULT_SOLUTION + "/";
    boolean isProject =
        !query("ls-tree", "-d", commit.id(), "--", ProjectLayout.DEFAULT_SOLUTION).isEmpty();
    SubmissionEntry entry =
        SubmissionEntry.ofSources(
            "commit " + CommitChoice.shorten(commit.id()),
            visitor -> visitFiles(commit, isProject ? solution : ".", visitor));
    UploadContents contents =
        Submitter.of(List.of(Upload.plain(entry))).readUploads(labPackages).getFirst();
    if (contents.refusal().startsWith(UploadContents.UNREADABLE)) {
      throw new FailedException(contents.name() + " " + contents.refusal());
    }
    return contents;
  }

  private void visitFiles(Commit commit, String folder, Visitor visitor) throws IOException {
    try (GitProcess tree = start("ls-tree", "-r", "-z", commit.id(), "--", folder);
        GitProcess blobs = start("cat-file", "--batch=%(objectsize)")) {
      for (String line = readUntil('\0', tree); !line.isEmpty(); line = readUntil('\0', tree)) {
        Matcher entry = TREE_ENTRY.matcher(line);
        if (!entry.matches()) {
          throw new FailedException("git listed an invalid file");
        }
        boolean isRegularFile = entry.group("mode").startsWith("100");
        visitor.add(entry.group("path"), isRegularFile, () -> readBlob(entry.group("id"), blobs));
      }
      tree.requireSuccess();
    }
  }

  /** Keeps just enough of a large file to tell that it is too large. */
  private static InputStream readBlob(String id, GitProcess blobs) throws IOException {
    blobs.send(id);
    long size = NumberUtils.toLong(readUntil('\n', blobs), -1);
    if (size < 0) {
      throw new FailedException("the object " + id + " is missing");
    }
    byte[] start = blobs.output().readNBytes((int) Math.min(size, ChosenFiles.MAX_FILE_BYTES + 1));
    IOUtils.skipFully(blobs.output(), size - start.length + 1); // a line break follows
    return new ByteArrayInputStream(start);
  }

  /** Empty at the end of the output. */
  private static String readUntil(char end, GitProcess git) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    for (int next = git.output().read(); next >= 0 && next != end; next = git.output().read()) {
      if (bytes.size() == MAX_RECORD_BYTES) {
        throw new FailedException("a file's name is too long");
      }
      bytes.write(next);
    }
    return bytes.toString(UTF_8);
  }

  // ---- Running git

  private Path cloned() throws IOException {
    Path clone = scratch.resolve("clone");
    if (!isCloned) {
      // The filter leaves out the handout's jars, if the server supports it.
      run(
          base,
          limits.toFetch(),
          "clone",
          "--quiet",
          "--bare",
          "--no-local",
          "--no-tags",
          "--template=",
          "--filter=blob:limit=1m",
          "--",
          url,
          clone.toString());
      isCloned = true;
    }
    return clone;
  }

  private String[] inClone(String... arguments) throws IOException {
    return ArrayUtils.addFirst(arguments, "--git-dir=" + cloned());
  }

  private String query(String... arguments) throws IOException {
    return run(scratch, limits.toFetch(), inClone(arguments));
  }

  private GitProcess start(String... arguments) throws IOException {
    return new GitProcess(scratch, scratch, limits.toFetch(), inClone(arguments));
  }

  private String run(Path folder, Duration limit, String... arguments) throws IOException {
    try (GitProcess git = new GitProcess(folder, scratch, limit, arguments)) {
      byte[] output = git.output().readNBytes(MAX_OUTPUT_BYTES);
      if (output.length == MAX_OUTPUT_BYTES) {
        throw new FailedException("it has too many branches");
      }
      git.requireSuccess();
      return new String(output, UTF_8);
    }
  }

  @Override
  public void close() throws IOException {
    FileTree.delete(scratch);
  }
}
