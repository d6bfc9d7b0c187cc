package labkit.grader.reports;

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
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * Finds the parts of the labs that a submission has left as they are in the skeleton: those for
 * which none of the skeleton's methods was changed.
 */
final class UnwrittenParts {

  private static final Path SKELETON = Path.of("src", "skeleton", "java");

  /** How the skeleton marks what students write. The first part is that of the method. */
  private static final Pattern YOUR_CODE = Pattern.compile("Your code here \\((\\d[A-Z])");

  /** Code that saves Raft's state has this call, even if the skeleton's own method is unused. */
  private static final String SAVES = ".save(";

  private static final String SAVED_PART = "3C";

  /** A method: its code without comments, and its source with them. */
  private record Method(String code, String source) {}

  /** The skeleton's files, by their paths below the source root. */
  private final List<Path> files;

  private final Map<String, Method> skeleton;

  /** Reads the skeleton. Without one, no part counts as unwritten. */
  UnwrittenParts() throws IOException {
    files = javaFiles(SKELETON);
    skeleton = methods(SKELETON, files);
  }

  /** The unwritten parts of the submission with these sources, such as 3D. */
  SortedSet<String> in(Path sources) throws IOException {
    Map<String, Method> methods = methods(sources, files);
    Map<String, Boolean> isWritten = new TreeMap<>();
    skeleton.forEach((name, unchanged) -> {
      Matcher mark = YOUR_CODE.matcher(unchanged.source());
      Method method = methods.get(name);
      if (method != null && mark.find()) {
        isWritten.merge(mark.group(1), !method.code().equals(unchanged.code()), Boolean::logicalOr);
      }
    });
    SortedSet<String> unwritten = new TreeSet<>(isWritten.keySet());
    unwritten.removeIf(isWritten::get);
    if (unwritten.contains(SAVED_PART) && saves(sources)) {
      unwritten.remove(SAVED_PART);
    }
    return unwritten;
  }

  /** The parts whose package a submission does not have; none if its sources are unknown. */
  SortedSet<String> notHandedIn(Path sources) {
    SortedSet<String> parts = new TreeSet<>();
    skeleton.forEach((name, method) -> {
      Matcher mark = YOUR_CODE.matcher(method.source());
      Path itsPackage = sources.resolve(name.replaceFirst("/.*", ""));
      if (mark.find() && Files.isDirectory(sources) && !Files.isDirectory(itsPackage)) {
        parts.add(mark.group(1));
      }
    });
    return parts;
  }

  private static boolean saves(Path sources) throws IOException {
    return methods(sources, javaFiles(sources)).values().stream()
        .anyMatch(method -> method.code().contains(SAVES));
  }

  private static List<Path> javaFiles(Path root) throws IOException {
    if (!Files.isDirectory(root)) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(root)) {
      return all.filter(file -> file.toString().endsWith(".java")).map(root::relativize).toList();
    }
  }

  /** The methods in those of the files that exist, by file, name and number of parameters. */
  private static Map<String, Method> methods(Path root, List<Path> files) throws IOException {
    List<Path> found = files.stream().map(root::resolve).filter(Files::isRegularFile).toList();
    if (found.isEmpty()) {
      return Map.of();
    }
    Map<String, Method> methods = new HashMap<>();
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(
                  new StringWriter(), // messages about files that do not compile
                  manager,
                  null,
                  List.of("-proc:none"),
                  null,
                  manager.getJavaFileObjectsFromPaths(found));
      SourcePositions positions = Trees.instance(task).getSourcePositions();
      for (CompilationUnitTree unit : task.parse()) {
        String text = unit.getSourceFile().getCharContent(true).toString();
        String file = root.relativize(Path.of(unit.getSourceFile().getName())).toString();
        new TreeScanner<Void, Void>() {
          @Override
          public Void visitMethod(MethodTree method, Void argument) {
            int start = (int) positions.getStartPosition(unit, method);
            int end = (int) positions.getEndPosition(unit, method);
            boolean isConstructor = method.getReturnType() == null; // all parts share it
            if (method.getBody() != null && !isConstructor && 0 <= start && start < end) {
              methods.put(
                  "%s %s %d".formatted(file, method.getName(), method.getParameters().size()),
                  new Method(method.getBody().toString(), text.substring(start, end)));
            }
            return super.visitMethod(method, null);
          }
        }.scan(unit, null);
      }
    }
    return methods;
  }
}
