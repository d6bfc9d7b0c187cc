package labkit.solution;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.DirectMethodHandleDesc;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import labkit.FileTree;
import labkit.MethodReferences;

/**
 * Finds in a solution's classes the calls that give a task to one of the JDK's executors or
 * futures, and passes the task through {@link labkit.cluster.WatchedTasks} first: otherwise its
 * exceptions would leave no trace. The same is done with handlers for uncaught exceptions, and with
 * {@link TaskMethods}. Other classes stay as they are.
 *
 * <p>An agent could change the JDK's futures instead, in one place. But a JVM with an agent cannot
 * use its AOT cache, so each test in real time would start later.
 */
public final class TaskCalls {

  private TaskCalls() {}

  /** Watches the tasks of all classes in a folder, except those of the labs' tests. */
  public static void watch(Path folder, Collection<Path> libraries) throws IOException {
    List<URL> places = new ArrayList<>();
    places.add(folder.toUri().toURL());
    for (Path library : libraries) {
      places.add(library.toUri().toURL());
    }
    try (URLClassLoader loader = new URLClassLoader(places.toArray(URL[]::new))) {
      ClassFile classFile =
          ClassFile.of(
              ClassFile.ClassHierarchyResolverOption.of(
                  ClassHierarchyResolver.ofResourceParsing(loader)
                      .orElse(ClassHierarchyResolver.defaultResolver())));
      for (Path file :
          FileTree.files(folder).stream().filter(it -> isSolutions(folder, it)).toList()) {
        Optional<byte[]> watched = watched(classFile, Files.readAllBytes(file));
        if (watched.isPresent()) {
          Files.write(file, watched.get());
        }
      }
    }
  }

  private static boolean isSolutions(Path folder, Path file) {
    String name = folder.relativize(file).toString().replace('/', '.');
    return name.endsWith(".class")
        && !KitFiles.hasClass(name.replaceFirst("([$].*)?\\.class$", ""));
  }

  /** The class with its tasks watched; empty if it neither gives tasks to others nor is one. */
  static Optional<byte[]> watched(ClassFile classFile, byte[] bytes) {
    Optional<byte[]> task = TaskMethods.watched(classFile, bytes);
    ClassModel model = classFile.parse(task.orElse(bytes));
    if (model.methods().stream().noneMatch(TaskCalls::givesTasks)) {
      return task;
    }
    MethodReferences references = new MethodReferences(model, "watched$");
    return Optional.of(
        classFile.transformClass(
            model,
            ClassTransform.transformingMethodBodies(
                    TaskCalls::givesTasks, CodeTransform.ofStateful(() -> watching(references)))
                .andThen(ClassTransform.endHandler(references::addMethods))));
  }

  private static CodeTransform watching(MethodReferences references) {
    int[] line = {1};
    return (code, element) -> {
      TaskCall.of(element).ifPresent(call -> call.emit(code));
      if (element instanceof LineNumber begins) {
        line[0] = begins.line();
      }
      if (element instanceof InvokeDynamicInstruction reference) {
        references.write(code, reference, line[0], TaskCalls::watchedCall);
      } else {
        code.with(element);
      }
    };
  }

  /** The body for a reference such as {@code executor::submit}. */
  private static Optional<MethodReferences.Body> watchedCall(DirectMethodHandleDesc called) {
    return TaskCall.of(called)
        .map(task ->
            (code, call, _) -> {
              task.emit(code);
              code.with(call);
            });
  }

  private static boolean givesTasks(MethodModel method) {
    return method.code().stream()
        .flatMap(CodeModel::elementStream)
        .anyMatch(element -> TaskCall.of(element).isPresent() || refersToOne(element));
  }

  private static boolean refersToOne(CodeElement element) {
    return element instanceof InvokeDynamicInstruction reference
        && reference.bootstrapArgs().stream()
            .anyMatch(argument ->
                argument instanceof DirectMethodHandleDesc called
                    && TaskCall.of(called).isPresent());
  }
}
