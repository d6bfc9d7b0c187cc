package labkit.grader.marks;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * What the grader needs from a test class's source.
 *
 * @param tests the names of its test methods
 * @param included the source files of the classes in its {@code @LabTest(with = ...)}
 */
record TestSource(List<String> tests, List<Path> included) {

  static TestSource read(Path root, Path file) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(null, manager, null, null, null, manager.getJavaFileObjects(file));
      CompilationUnitTree unit = task.parse().iterator().next();
      Scanner scanner = new Scanner();
      scanner.scan(unit, null);
      return new TestSource(
          scanner.tests,
          scanner.included.stream()
              .flatMap(name -> resolveClass(root, unit, name).stream())
              .toList());
    }
  }

  /** Finds the source of a class that the unit mentions; empty if it is not under the root. */
  private static Optional<Path> resolveClass(
      Path root, CompilationUnitTree unit, String mentioned) {
    Stream<String> imported =
        unit.getImports().stream()
            .map(ImportTree::getQualifiedIdentifier)
            .map(Object::toString)
            .filter(name -> name.endsWith("." + mentioned) || name.endsWith(".*"))
            .map(name -> name.replace("*", mentioned));
    return Stream.of(imported, Stream.of(unit.getPackageName() + "." + mentioned, mentioned))
        .flatMap(names -> names)
        .map(name -> root.resolve(name.replace('.', '/') + ".java"))
        .filter(Files::exists)
        .findFirst();
  }

  private static final class Scanner extends TreeScanner<Void, Void> {

    private final List<String> tests = new ArrayList<>();
    private final List<String> included = new ArrayList<>();

    @Override
    public Void visitClass(ClassTree type, Void argument) {
      annotations(type.getModifiers(), "LabTest")
          .forEach(annotation -> new ClassNames().scan(annotation.getArguments(), included));
      return super.visitClass(type, null);
    }

    @Override
    public Void visitMethod(MethodTree method, Void argument) {
      if (annotations(method.getModifiers(), "Test").findAny().isPresent()) {
        tests.add(method.getName().toString());
      }
      return super.visitMethod(method, null);
    }

    private static Stream<? extends AnnotationTree> annotations(ModifiersTree tree, String name) {
      return tree.getAnnotations().stream()
          .filter(annotation -> annotation.getAnnotationType().toString().equals(name));
    }
  }

  /** Collects the names in class literals. */
  private static final class ClassNames extends TreeScanner<Void, List<String>> {

    @Override
    public Void visitMemberSelect(MemberSelectTree select, List<String> found) {
      if (select.getIdentifier().contentEquals("class")) {
        found.add(select.getExpression().toString());
      }
      return null;
    }
  }
}
