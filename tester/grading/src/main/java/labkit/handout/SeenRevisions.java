package labkit.handout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Set;
import java.util.TreeSet;
import labkit.files.AtomicFile;
import labkit.grader.Assignments;
import labkit.grader.grades.ShortHash;

/**
 * The published revisions that one checkout has had. A plan or a kit that differs from what is
 * published is an edit if the checkout has had the published one, and is out of date otherwise.
 */
final class SeenRevisions {

  private final Assignments assignments;
  private final Path file;
  private final Set<String> ids = new TreeSet<>();

  SeenRevisions(Assignments assignments) throws IOException {
    this.assignments = assignments;
    // Colleagues copy the grading folder, and a copy must not vouch for their checkout.
    String checkout = assignments.workingFolder().toRealPath().toString();
    file = assignments.defaultPlan().resolveSibling(".published-" + ShortHash.of(checkout));
    if (Files.exists(file)) {
      ids.addAll(Files.readAllLines(file));
    }
  }

  boolean contains(Revision revision) {
    return ids.contains(revision.id());
  }

  void addAll(Collection<Revision> revisions) throws IOException {
    if (ids.addAll(revisions.stream().map(Revision::id).toList())) {
      assignments.hideFromGit(file);
      AtomicFile.write(file, String.join("\n", ids) + "\n");
    }
  }
}
