package mistakes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import labkit.FileTree;

/**
 * A solution in which mistakes are made, and its way with threads. All but the skeleton are right.
 */
enum Base {
  /** The reference: locks and conditions, virtual threads. */
  REFERENCE(Path.of("src", "main", "java")),
  /** Monitors: synchronized, wait, notify; a platform thread for each call. */
  MONITORS(Path.of("src", "test", "fixtures", "monitors")),
  /** Event loops: executors, futures, no locks. */
  EXECUTORS(Path.of("src", "test", "fixtures", "executors")),
  /** What students begin with. */
  SKELETON(Path.of("src", "skeleton", "java"));

  private final Path root;

  Base(Path root) {
    this.root = root;
  }

  Path root() {
    return root;
  }

  /** The files below its folder that a student would have written. */
  List<Path> files() throws IOException {
    return switch (this) {
      case REFERENCE -> WrongSolution.studentsFiles();
      case MONITORS, EXECUTORS, SKELETON ->
          FileTree.files(root).stream().map(root::relativize).toList();
    };
  }
}
