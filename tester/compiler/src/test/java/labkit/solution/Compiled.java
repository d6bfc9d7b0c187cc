package labkit.solution;

import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/** Sources that are compiled for a test. */
final class Compiled {

  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

  /** One for all: it keeps what it has read of the JDK. */
  private static final StandardJavaFileManager MANAGER =
      COMPILER.getStandardFileManager(null, null, null);

  private Compiled() {}

  /** Compiles a source as the file {@code Raft.java}; returns the folder of its classes. */
  static Path of(Path folder, String source) throws IOException {
    Path file = Files.writeString(folder.resolve("Raft.java"), source);
    return of(folder, List.of(file));
  }

  /** Compiles many sources at once: the class Raft of the first one becomes Raft0, and so on. */
  static Path ofAll(Path folder, List<String> sources) throws IOException {
    List<Path> files = new ArrayList<>();
    for (String source : sources) {
      String name = "Raft" + files.size();
      files.add(
          Files.writeString(folder.resolve(name + ".java"), source.replaceAll("\\bRaft\\b", name)));
    }
    return of(folder, files);
  }

  /** What is found in the source with this number. */
  static List<Rejection> in(int source, List<Rejection> found) {
    return found.stream()
        .filter(rejection -> rejection.file().endsWith("Raft" + source + ".java"))
        .toList();
  }

  private static Path of(Path folder, List<Path> files) throws IOException {
    Path classes = Files.createDirectories(folder.resolve("classes"));
    StringWriter messages = new StringWriter();
    List<String> options =
        List.of("-g", "-proc:none", "-nowarn", "-implicit:none", "-d", classes.toString());
    boolean compiles =
        COMPILER
            .getTask(
                messages, MANAGER, null, options, null, MANAGER.getJavaFileObjectsFromPaths(files))
            .call();
    if (!compiles) {
      throw new IllegalStateException(messages.toString());
    }
    return classes;
  }

  /** Compiles a solution, without the kit's files in it. */
  static Path ofSolution(Path folder, Path solution) throws Exception {
    BuildRequest request = new BuildRequest(solution, Optional.empty(), List.of(), List.of());
    return of(folder, List.copyOf(SolutionSources.of(request).files().values()));
  }
}
