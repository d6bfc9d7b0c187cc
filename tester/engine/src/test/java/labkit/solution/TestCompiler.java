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
import labkit.ProjectLayout;

/** Compiles sample sources for tests. */
final class TestCompiler {

  private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();

  /** Shared, because it caches the JDK's classes. */
  private static final StandardJavaFileManager MANAGER =
      COMPILER.getStandardFileManager(null, null, null);

  private TestCompiler() {}

  /** Compiles a source as the file {@code Raft.java}; returns the folder of its classes. */
  static Path compile(Path folder, String source) throws IOException {
    Path file = Files.writeString(folder.resolve("Raft.java"), source);
    return compile(folder, List.of(file));
  }

  /** Compiles many sources at once, renaming their Raft classes to Raft0, Raft1 and so on. */
  static Path compileAll(Path folder, List<String> sources) throws IOException {
    List<Path> files = new ArrayList<>();
    for (String source : sources) {
      String name = "Raft" + files.size();
      files.add(
          Files.writeString(folder.resolve(name + ".java"), source.replaceAll("\\bRaft\\b", name)));
    }
    return compile(folder, files);
  }

  /** The findings for the source with this index. */
  static List<Finding> rejectionsIn(int source, List<Finding> found) {
    return found.stream()
        .filter(rejection -> rejection.file().endsWith("Raft" + source + ".java"))
        .toList();
  }

  private static Path compile(Path folder, List<Path> files) throws IOException {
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

  /** Compiles a solution, leaving out its copies of kit files. */
  static Path compileSolution(Path folder, Path solution) throws Exception {
    BuildRequest request =
        new BuildRequest(ProjectLayout.CURRENT, solution, Optional.empty(), List.of(), List.of());
    return compile(folder, List.copyOf(SolutionSources.of(request).files().values()));
  }
}
