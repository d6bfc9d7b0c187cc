package labkit.handout;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.Writer;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.EnclosingMethodAttribute;
import java.lang.classfile.constantpool.Utf8Entry;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.lang.model.element.Modifier;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.grader.grades.TestList;
import labkit.solution.SourceUses;
import org.apache.commons.lang3.StringUtils;

/**
 * A file of tests without the withheld ones, and without the private methods that only those use.
 * Line numbers are preserved, because the grader's messages cite them.
 *
 * @param removed the names of the methods that are gone
 * @param removedText their source
 */
record RedactedTest(String source, Set<String> removed, String removedText) {

  static final String PLACEHOLDER =
      "  // Withheld by your course. The blank lines preserve the line numbers.";

  /** Its range includes the comments before it. */
  private record Method(String name, boolean isPrivate, int start, int end) {}

  /** Groups test methods by their file, relative to the root of the tests. */
  static Map<Path, Set<String>> byFile(Set<String> tests, ProjectLayout project)
      throws IOException {
    Map<Path, Set<String>> methods = new TreeMap<>();
    for (String test : tests) {
      methods
          .computeIfAbsent(TestList.read(project).sourceOf(test), _ -> new TreeSet<>())
          .add(test);
    }
    return methods;
  }

  static RedactedTest of(String source, Set<String> tests) throws IOException {
    List<Method> methods = parse(source);
    Set<String> removed = new TreeSet<>(tests);
    for (int before = 0; before < removed.size(); ) {
      before = removed.size();
      for (Method method : methods) {
        if (method.isPrivate && !removed.contains(method.name)) {
          String rest =
              blank(source, methods, name -> removed.contains(name) || name.equals(method.name));
          if (!SourceUses.namesIn(rest).contains(method.name)) {
            removed.add(method.name);
          }
        }
      }
    }
    String redacted = blank(source, methods, removed::contains);
    for (String test : tests) {
      if (SourceUses.namesIn(redacted).contains(test)) {
        throw new UsageException(test + " cannot be withheld, because another test calls it");
      }
    }
    String removedText =
        methods.stream()
            .filter(method -> removed.contains(method.name))
            .map(method -> source.substring(method.start, method.end))
            .collect(Collectors.joining());
    return new RedactedTest(redacted, removed, removedText);
  }

  private static String blank(String source, List<Method> methods, Predicate<String> isRemoved) {
    StringBuilder text = new StringBuilder(source);
    for (Method method : methods.reversed()) {
      if (isRemoved.test(method.name)) {
        int lines = StringUtils.countMatches(source.substring(method.start, method.end), '\n');
        text.replace(
            method.start,
            method.end,
            lines < 3 ? "\n".repeat(lines) : "\n\n" + PLACEHOLDER + "\n".repeat(lines - 2));
      }
    }
    return text.toString();
  }

  /** The methods of all classes that are not inside a method, in the order of the file. */
  private static List<Method> parse(String source) throws IOException {
    JavaFileObject file = SimpleJavaFileObject.forSource(URI.create("string:///Test.java"), source);
    JavacTask task =
        (JavacTask)
            ToolProvider.getSystemJavaCompiler()
                .getTask(
                    Writer.nullWriter(), null, null, List.of("-proc:none"), null, List.of(file));
    SourcePositions positions = Trees.instance(task).getSourcePositions();
    CompilationUnitTree unit = task.parse().iterator().next();
    List<Method> methods = new ArrayList<>();
    Deque<Tree> types = new ArrayDeque<>(unit.getTypeDecls());
    while (!types.isEmpty()) {
      if (types.pop() instanceof ClassTree type) {
        long header =
            Math.max(
                positions.getStartPosition(unit, type),
                positions.getEndPosition(unit, type.getModifiers()));
        int start = source.indexOf('{', (int) header) + 1;
        for (Tree member : type.getMembers()) {
          int end = (int) positions.getEndPosition(unit, member);
          if (member instanceof MethodTree method && method.getReturnType() != null) {
            boolean isPrivate = method.getModifiers().getFlags().contains(Modifier.PRIVATE);
            methods.add(new Method(method.getName().toString(), isPrivate, start, end));
          }
          types.add(member);
          start = Math.max(start, end);
        }
      }
    }
    methods.sort(Comparator.comparingInt(Method::start));
    return methods;
  }

  /** The same for one of this file's classes; empty if it was declared in a removed method. */
  Optional<byte[]> redactClass(byte[] bytes, ClassHierarchyResolver hierarchy) {
    // A new constant pool, since the old one holds the removed methods' strings.
    ClassFile format =
        ClassFile.of(
            ClassFile.ConstantPoolSharingOption.NEW_POOL,
            ClassFile.ClassHierarchyResolverOption.of(hierarchy));
    ClassModel model = format.parse(bytes);
    if (model
        .findAttribute(Attributes.enclosingMethod())
        .flatMap(EnclosingMethodAttribute::enclosingMethodName)
        .filter(this::isRemoved)
        .isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        format.transformClass(
            model,
            ClassTransform.dropping(
                it -> it instanceof MethodModel method && isRemoved(method.methodName()))));
  }

  private boolean isRemoved(Utf8Entry method) {
    return removed.contains(method.stringValue().replaceFirst("^lambda\\$(.*)\\$\\d+$", "$1"));
  }
}
