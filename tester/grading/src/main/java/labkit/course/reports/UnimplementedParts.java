package labkit.course.reports;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import labkit.files.FileTree;

/**
 * Finds the lab parts that a submission has not started, by comparing it with the starter code (the
 * skeleton). A part counts as unimplemented if none of the skeleton's methods for it has changed.
 */
final class UnimplementedParts {

  /** The skeleton's placeholder comment, up to the first lab part that it names. */
  private static final Pattern YOUR_CODE = Pattern.compile("Your code here \\((\\d[A-Z])");

  /** This call shows that persistence is implemented, even if the skeleton's method is unused. */
  private static final String SAVE_CALL = ".save(";

  private static final String PERSISTENCE_PART = "3C";

  /** {@code part} is the lab part, such as 3A, that its placeholder comment names, or empty. */
  private record Method(String bodyWithoutComments, String part) {}

  /** Relative to the source root. */
  private final List<Path> skeletonFiles;

  private final Map<String, Method> skeleton;

  /** Reads the skeleton. If it is missing, no part counts as unimplemented. */
  UnimplementedParts(Path skeletonRoot) throws IOException {
    skeletonFiles = javaFiles(skeletonRoot);
    skeleton = parseMethods(skeletonRoot, skeletonFiles);
    skeleton.values().removeIf(method -> method.part().isEmpty());
  }

  /** The parts, such as 3D, whose methods in these sources are still as in the skeleton. */
  SortedSet<String> unchangedIn(Path sources) throws IOException {
    Map<String, Method> methods = parseMethods(sources, skeletonFiles);
    SortedSet<String> unchanged = new TreeSet<>();
    SortedSet<String> changed = new TreeSet<>();
    skeleton.forEach((name, original) -> {
      Method method = methods.get(name);
      if (method != null) {
        boolean isSame = method.bodyWithoutComments().equals(original.bodyWithoutComments());
        (isSame ? unchanged : changed).add(original.part());
      }
    });
    unchanged.removeAll(changed);
    if (unchanged.contains(PERSISTENCE_PART) && persistsState(sources)) {
      unchanged.remove(PERSISTENCE_PART);
    }
    return unchanged;
  }

  /** The parts whose package is neither submitted nor excused. Empty without a source folder. */
  SortedSet<String> notSubmitted(Path sources, List<String> excused) {
    SortedSet<String> parts = new TreeSet<>();
    skeleton.forEach((key, method) -> {
      // A method's key starts with the path of its file.
      String name = key.replaceFirst("/.*", "");
      if (Files.isDirectory(sources)
          && !Files.isDirectory(sources.resolve(name))
          && !excused.contains(name)) {
        parts.add(method.part());
      }
    });
    return parts;
  }

  private static boolean persistsState(Path sources) throws IOException {
    return parseMethods(sources, javaFiles(sources)).values().stream()
        .anyMatch(method -> method.bodyWithoutComments().contains(SAVE_CALL));
  }

  private static List<Path> javaFiles(Path root) throws IOException {
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    return FileTree.files(root).stream()
        .filter(file -> file.toString().endsWith(".java"))
        .map(root::relativize)
        .toList();
  }

  /** Parses the files that exist. Methods are keyed by file, name and number of parameters. */
  private static Map<String, Method> parseMethods(Path root, List<Path> files) throws IOException {
    List<Path> existing = files.stream().map(root::resolve).filter(Files::isRegularFile).toList();
    Map<String, Method> methods = new HashMap<>();
    if (existing.isEmpty()) {
      return methods;
    }
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  new StringWriter(), // discards syntax errors
                  manager,
                  null,
                  List.of("-proc:none"),
                  null,
                  manager.getJavaFileObjectsFromPaths(existing));
      SourcePositions positions = Trees.instance(task).getSourcePositions();
      for (CompilationUnitTree unit : task.parse()) {
        String text = unit.getSourceFile().getCharContent(true).toString();
        String file = root.relativize(Path.of(unit.getSourceFile().getName())).toString();
        new TreeScanner<Void, Void>() {
          @Override
          public Void visitMethod(MethodTree method, Void argument) {
            int start = (int) positions.getStartPosition(unit, method);
            int end = (int) positions.getEndPosition(unit, method);
            boolean isConstructor = method.getReturnType() == null; // shared by all parts
            if (method.getBody() != null && !isConstructor && 0 <= start && start < end) {
              Matcher placeholder = YOUR_CODE.matcher(text.substring(start, end));
              methods.put(
                  "%s %s %d".formatted(file, method.getName(), method.getParameters().size()),
                  new Method(
                      method.getBody().toString(), placeholder.find() ? placeholder.group(1) : ""));
            }
            return super.visitMethod(method, null);
          }
        }.scan(unit, null);
      }
    }
    return methods;
  }
}
