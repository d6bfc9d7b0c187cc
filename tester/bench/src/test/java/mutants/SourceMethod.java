package mutants;

import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.lang3.function.Failable;
import org.jspecify.annotations.Nullable;

/**
 * A method in a source file, including its lambdas and local classes.
 *
 * @param code as javac prints it, so that layout and comments do not matter
 */
record SourceMethod(long firstLine, long lastLine, String code) {

  static List<SourceMethod> allIn(String source) {
    JavacTask task = Mutator.parserOf(source);
    CompilationUnitTree unit = Failable.get(task::parse).iterator().next();
    SourcePositions positions = Trees.instance(task).getSourcePositions();
    List<SourceMethod> methods = new ArrayList<>();
    new TreeScanner<@Nullable Void, @Nullable Void>() {

      @Override
      public @Nullable Void visitMethod(MethodTree method, @Nullable Void unused) {
        methods.add(
            new SourceMethod(
                unit.getLineMap().getLineNumber(positions.getStartPosition(unit, method)),
                unit.getLineMap().getLineNumber(positions.getEndPosition(unit, method)),
                method.toString()));
        return null;
      }
    }.scan(unit, null);
    return methods;
  }
}
