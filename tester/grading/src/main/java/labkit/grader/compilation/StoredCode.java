package labkit.grader.compilation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import labkit.Adaptations;
import labkit.GivenPackages;
import labkit.KitJar;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.submissions.FileNames;
import labkit.grader.submissions.Submission;
import labkit.packaging.Archive;
import labkit.solution.Build;

/**
 * The code in a submission's folder of the results, and whose it is. Only the student's own files
 * are stored as source. Whatever the kit supplies is stored compiled, as in a handout, so no report
 * or replay can quote the reference solution.
 */
public record StoredCode(Path folder) {

  private static final String RAFT = "raft";

  public Path sources() {
    return folder.resolve("src");
  }

  public boolean hasOwnRaft() {
    return isOwn(RAFT, RaftImplementation.OWN);
  }

  private boolean isOwn(String packageName, RaftImplementation raft) {
    return Files.isDirectory(sources().resolve(packageName))
        && (raft == RaftImplementation.OWN || !packageName.equals(RAFT));
  }

  /** The value of {@code RAFT} with which an instructor runs these sources on the kit's Raft. */
  public Path kitRaft() {
    Path jar = GivenPackages.suppliedJar(sources(), RAFT);
    return Files.exists(jar) ? jar : Path.of(ProjectLayout.DEFAULT_SOLUTION);
  }

  /** Lets make run the stored sources by the requirements that they are graded by. */
  public void store(Adaptations adaptations) throws IOException {
    Path file = GivenPackages.suppliedAdaptations(sources());
    if (adaptations.changedRequirements().isEmpty()) {
      Files.deleteIfExists(file);
    } else {
      // An instructor's replay keeps its suspect lines.
      Files.writeString(
          FileTree.withParents(file),
          new Adaptations(adaptations.requirements(), null, null).toResource());
    }
  }

  /** Replaces all stored code with the student's own files. */
  void reset(Submission submission) throws IOException {

    storeSources(submission);
    for (String name : Lab.allPackages(KitJar.HOME)) {
      Files.deleteIfExists(GivenPackages.suppliedJar(sources(), name));
    }
  }

  /** Makes the stored sources exactly the student's own files. */
  public void storeSources(Submission submission) throws IOException {
    // Another command may be reading the sources of a row that keeps its result.
    if (!holdsExactly(submission.filesAt(sources()))) {
      Submission.write(submission.files(), sources());
    }
  }

  /** What {@link Submission#hash} would be for the stored sources. */
  public String hash() throws IOException {
    SortedMap<String, byte[]> files = new TreeMap<>();
    for (Path file : Files.isDirectory(sources()) ? FileTree.files(sources()) : List.<Path>of()) {
      files.put(FileNames.relativePath(sources(), file), Files.readAllBytes(file));
    }
    return Submission.hashOf(files);
  }

  private boolean holdsExactly(Map<Path, byte[]> files) throws IOException {
    if (!Files.isDirectory(sources())
        || !files.keySet().equals(Set.copyOf(FileTree.files(sources())))) {
      return false;
    }
    for (Map.Entry<Path, byte[]> file : files.entrySet()) {
      if (!Arrays.equals(Files.readAllBytes(file.getKey()), file.getValue())) {
        return false;
      }
    }
    return true;
  }

  /** Packs the supplied packages' classes, so that make can run the stored sources. */
  void storeSupplied(Submission submission, Path classes) throws IOException {
    for (String name : Lab.allPackages(KitJar.HOME)) {
      if (submission.isSupplied(name) && Files.isDirectory(classes.resolve(name))) {
        Path jar = FileTree.withParents(GivenPackages.suppliedJar(sources(), name));
        Archive.write(jar, classes, classes.resolve(name));
      }
    }
  }

  /**
   * Tells a worker which classes are the student's, and gives it their sources to quote.
   *
   * @param into a folder on the worker's class path
   */
  public void writeOrigins(ProjectLayout project, RaftImplementation raft, Path into)
      throws IOException {
    Predicate<Path> isOwn = file -> isOwn(file.getName(0).toString(), raft);
    Build.writeOrigins(
        KitClasses.classesFolder(folder, raft),
        name -> isOwn.test(Path.of(name)),
        FileTree.files(sources()).stream()
            .filter(it -> isOwn.test(sources().relativize(it)))
            .toList(),
        Optional.of(project.givenJar(RAFT)).filter(jar -> !isOwn(RAFT, raft) && Files.exists(jar)),
        into);
  }
}
