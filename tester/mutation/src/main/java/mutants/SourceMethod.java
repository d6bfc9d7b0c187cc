package mutants;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import javax.tools.SimpleJavaFileObject;
import javax.tools.ToolProvider;
import org.apache.commons.lang3.function.Failable;
import org.jspecify.annotations.Nullable;

/**
 * A method in a source file, including its lambdas and local classes.
 *
 * @param name such as {@code Raft.persist}; overloads share a name
 * @param code as javac prints it, so that layout and comments do not matter
 */
record SourceMethod(String name, long firstLine, long lastLine, String code) {

  static List<SourceMethod> allIn(String source) {
    JavacTask task = parserOf(source);
    CompilationUnitTree unit = Failable.get(task::parse).iterator().next();
    SourcePositions positions = Trees.instance(task).getSourcePositions();
    List<SourceMethod> methods = new ArrayList<>();
    new TreeScanner<@Nullable Void, String>() {
      @Override
      public @Nullable Void visitClass(ClassTree type, String outer) {
        return super.visitClass(type, type.getSimpleName().toString());
      }

      @Override
      public @Nullable Void visitMethod(MethodTree method, String type) {
        methods.add(
            new SourceMethod(
                type + "." + method.getName(),
                unit.getLineMap().getLineNumber(positions.getStartPosition(unit, method)),
                unit.getLineMap().getLineNumber(positions.getEndPosition(unit, method)),
                method.toString()));
        return null;
      }
    }.scan(unit, "");
    return methods;
  }

  static JavacTask parserOf(String source) {
    var files =
        List.of(SimpleJavaFileObject.forSource(URI.create("string:///Source.java"), source));
    return (JavacTask)
        ToolProvider.getSystemJavaCompiler()
            .getTask(null, null, null, List.of("-proc:none"), null, files);
  }

  boolean contains(int line) {
    return firstLine <= line && line <= lastLine;
  }
}
