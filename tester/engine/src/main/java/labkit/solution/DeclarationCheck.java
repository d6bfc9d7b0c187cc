package labkit.solution;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ImportTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TaskEvent;
import com.sun.source.util.TaskListener;
import com.sun.source.util.Trees;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import javax.tools.Diagnostic;
import labkit.usercode.CodeOrigin;

/**
 * Checks the declarations and imports in a solution's files, whatever the files are named.
 * Shadowing a class or package of the kit, or importing Lombok, becomes a compile error.
 */
final class DeclarationCheck implements TaskListener {

  private static final String NULLNESS_ANNOTATIONS = "org.jspecify.";
  private static final String LOMBOK = "lombok.";

  private final Set<Path> files;
  private final Trees trees;
  private final Set<String> kitLibraryImports = new TreeSet<>();

  DeclarationCheck(Collection<Path> files, JavacTask task) {
    this.files = files.stream().map(Path::toAbsolutePath).collect(Collectors.toSet());
    trees = Trees.instance(task);
  }

  /** A note for each import from the kit's libraries, except logging and nullness annotations. */
  List<String> notes() {
    return kitLibraryImports.stream()
        .map(name ->
            "note: the solution imports "
                + name
                + " from one of the kit's own libraries, which are not simulated and run"
                + " in real time")
        .toList();
  }

  @Override
  public void finished(TaskEvent event) {
    if (event.getKind() == TaskEvent.Kind.PARSE
        && "file".equals(event.getSourceFile().toUri().getScheme()) // not a source in kit.jar
        && files.contains(Path.of(event.getSourceFile().toUri()))) {
      check(event.getCompilationUnit());
    }
  }

  private void check(CompilationUnitTree unit) {
    Tree declaredPackage = unit.getPackageName();
    String packageName = declaredPackage == null ? "" : declaredPackage.toString();
    if (declaredPackage != null && KitFiles.isKitPackage(packageName)) {
      reject(
          declaredPackage,
          "the package " + packageName + " is reserved by the kit; choose a different name",
          unit);
      return;
    }
    for (Tree type : unit.getTypeDecls()) {
      if (type instanceof ClassTree declared) {
        String name = declared.getSimpleName().toString();
        if (KitFiles.hasClass(packageName.isEmpty() ? name : packageName + "." + name)) {
          reject(type, name + " is reserved by the kit; choose a different name", unit);
        }
      }
    }
    for (ImportTree imported : unit.getImports()) {
      // The identifier is null for a module import.
      String name = String.valueOf(imported.getQualifiedIdentifier());
      if (name.startsWith(LOMBOK)) {
        reject(
            imported,
            "Lombok and other annotation processors are not supported, because failures"
                + " must point to lines in your source; write the code by hand or use records",
            unit);
      } else if (CodeOrigin.of(name) == CodeOrigin.LIBRARY
          && !CodeOrigin.isLogging(name)
          && !name.startsWith(NULLNESS_ANNOTATIONS)) {
        kitLibraryImports.add(name);
      }
    }
  }

  private void reject(Tree where, String why, CompilationUnitTree unit) {
    trees.printMessage(Diagnostic.Kind.ERROR, "refused: " + why, where, unit);
  }
}
