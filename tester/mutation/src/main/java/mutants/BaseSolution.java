package mutants;

import java.nio.file.Path;
import java.util.List;
import labkit.files.FileTree;
import labkit.solution.KitFiles;
import org.apache.commons.lang3.function.Failable;

/**
 * A solution that patches apply to. All but the skeleton are correct, each with its own style of
 * concurrency.
 */
enum BaseSolution {
  /** The reference: locks and conditions, virtual threads. */
  REFERENCE(Path.of("src", "main", "java")),
  /** Monitors: synchronized, wait, notify; a platform thread for each call. */
  MONITORS(Path.of("src", "test", "fixtures", "monitors")),
  /** Event loops: executors, futures, no locks. */
  EXECUTORS(Path.of("src", "test", "fixtures", "executors")),
  /** A different design for each seed. */
  DRAWN(Path.of("src", "test", "fixtures", "drawn")),
  /** Lab 6: a pure state machine, driven by one event loop. */
  PRODUCTION(Path.of("src", "solutions", "production")),

  /** The starter code. */
  SKELETON(Path.of("src", "skeleton", "java"));

  final Path root;

  BaseSolution(Path root) {
    this.root = root;
  }

  /** The files that a student would have written, relative to the root. */
  List<Path> files() {
    return Failable.get(() -> FileTree.files(root)).stream()
        .map(root::relativize)
        .filter(file -> this != REFERENCE || !KitFiles.isContract(file))
        .toList();
  }
}
