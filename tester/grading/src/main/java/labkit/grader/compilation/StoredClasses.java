package labkit.grader.compilation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import labkit.grader.grades.GraderFiles;
import labkit.grader.grades.Plan.RaftImplementation;
import labkit.grader.grades.ShortHash;
import labkit.grader.submissions.FileNames;

/**
 * The compiled classes in a row's folder. Copying one results folder into another can mix two
 * versions' classes, so a label says which code they come from, and what they should contain.
 */
public record StoredClasses(Path row) {

  /** Written once the classes are complete, and removed before they change. */
  public Path labelFile() {
    return row.resolve("classes").resolve("label");
  }

  public void removeLabel() throws IOException {
    Files.deleteIfExists(labelFile());
  }

  public void label(String submissionHash) throws IOException {
    Files.writeString(FileTree.withParents(labelFile()), labelFor(submissionHash));
  }

  public boolean areFrom(String submissionHash) throws IOException {
    return Files.exists(labelFile()) && GraderFiles.holds(labelFile(), labelFor(submissionHash));
  }

  private String labelFor(String submissionHash) throws IOException {
    ShortHash hash = new ShortHash().add(submissionHash);
    for (RaftImplementation raft : RaftImplementation.values()) {
      Path folder = KitClasses.classesFolder(row, raft);
      for (Path file : Files.isDirectory(folder) ? FileTree.files(folder) : List.<Path>of()) {
        hash.add(FileNames.relativePath(row, file)).add(Files.readAllBytes(file));
      }
    }
    return hash + "\n";
  }
}
