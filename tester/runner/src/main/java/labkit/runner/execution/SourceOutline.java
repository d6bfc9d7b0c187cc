package labkit.runner.execution;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.lang.model.element.Modifier;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import labkit.ProjectLayout;
import labkit.cluster.LabTest;
import labkit.runner.execution.ClassOutline.Member;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;

/**
 * Parses a test's source file into a {@link ClassOutline}, for callers that have no solution to
 * compile it against. It counts the tests of nested classes as the top-level class's, and finds
 * only the supertypes that have a source file among the tests.
 */
final class SourceOutline extends TreeScanner<Void, Void> {

  private final String className;
  private final List<Member> methods = new ArrayList<>();
  private final List<String> supertypeNames = new ArrayList<>();

  /** The test classes that {@code @LabTest(with = ...)} names. */
  private final List<String> includedClassNames = new ArrayList<>();

  /** How many class declarations enclose the tree that is being visited. */
  private int depth;

  private SourceOutline(String className) {
    this.className = className;
  }

  static ClassOutline<Path> read(ProjectLayout project, Path file) {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      JavacTask task =
          (JavacTask)
              compiler.getTask(null, manager, null, null, null, manager.getJavaFileObjects(file));
      CompilationUnitTree unit = task.parse().iterator().next();
      SourceOutline source = new SourceOutline(file.getFileName().toString().replace(".java", ""));
      source.scan(unit, null);
      Function<List<String>, List<Path>> sourcesOf =
          names -> names.stream().flatMap(name -> resolve(project, unit, name)).toList();
      return new ClassOutline<>(
          sourcesOf.apply(source.supertypeNames),
          sourcesOf.apply(source.includedClassNames),
          /* nested= */ List.of(),
          source.methods);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The source of a class that the unit mentions; empty if it is not among the tests. */
  private static Stream<Path> resolve(
      ProjectLayout project, CompilationUnitTree unit, String type) {
    Stream<String> imported =
        unit.getImports().stream()
            .map(line -> line.getQualifiedIdentifier().toString())
            .filter(name -> name.endsWith("." + type) || name.endsWith(".*"))
            .map(name -> name.replace("*", type));
    return Stream.concat(imported, Stream.of(unit.getPackageName() + "." + type, type))
        .map(project::testSource)
        .filter(Files::exists)
        .limit(1);
  }

  @Override
  public Void visitClass(ClassTree type, Void unused) {
    annotations(type.getModifiers(), LabTest.class)
        .forEach(
            annotation -> new ClassLiterals().scan(annotation.getArguments(), includedClassNames));
    if (depth == 0 && type.getSimpleName().contentEquals(className)) {
      Stream.<Tree>concat(
              Stream.ofNullable(type.getExtendsClause()), type.getImplementsClause().stream())
          .forEach(supertype ->
              supertypeNames.add(StringUtils.substringBefore(supertype.toString(), '<')));
    }
    depth++;
    super.visitClass(type, null);
    depth--;
    return null;
  }

  @Override
  public Void visitMethod(MethodTree method, Void unused) {
    boolean isTest = annotations(method.getModifiers(), Test.class).findAny().isPresent();
    if (isTest || depth == 1) { // any method of the class itself may override an inherited test
      Set<Modifier> flags = method.getModifiers().getFlags();
      boolean isInheritable = !flags.contains(Modifier.PRIVATE) && !flags.contains(Modifier.STATIC);
      methods.add(
          new Member(
              method.getName().toString(), method.getParameters().size(), isTest, isInheritable));
    }
    return super.visitMethod(method, null);
  }

  private static Stream<? extends AnnotationTree> annotations(ModifiersTree tree, Class<?> type) {
    return tree.getAnnotations().stream()
        .filter(it -> it.getAnnotationType().toString().equals(type.getSimpleName()));
  }

  private static final class ClassLiterals extends TreeScanner<Void, List<String>> {

    @Override
    public Void visitMemberSelect(MemberSelectTree select, List<String> found) {
      if (select.getIdentifier().contentEquals("class")) {
        found.add(select.getExpression().toString());
      }
      return null;
    }
  }
}
