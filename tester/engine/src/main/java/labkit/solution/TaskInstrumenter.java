package labkit.solution;

import java.io.File;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountedCompleter;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RecursiveAction;
import java.util.concurrent.RecursiveTask;
import labkit.files.FileTree;
import labkit.usercode.MethodReferenceRewriter;

/**
 * Instruments a solution so that exceptions in its tasks reach the tester. Where a JDK executor,
 * future or uncaught exception handler could swallow them (see {@link TaskCall}), the task or
 * handler is first wrapped by {@code labkit.cluster.WatchedTasks}. {@link TaskSubclassInstrumenter}
 * covers classes that extend a JDK task class instead.
 *
 * <p>A Java agent could patch the JDK's futures in one place instead, but a JVM with an agent
 * cannot use its AOT cache, so every real-time test would start more slowly.
 */
public final class TaskInstrumenter {

  private TaskInstrumenter() {}

  /** Instruments a folder's classes in place, except the kit's own, such as the labs' tests. */
  public static void instrumentFolder(Path folder, Collection<Path> libraries) throws IOException {
    List<URL> urls = new ArrayList<>();
    urls.add(folder.toUri().toURL());
    for (Path library : libraries) {
      urls.add(library.toUri().toURL());
    }
    try (URLClassLoader loader = new URLClassLoader(urls.toArray(URL[]::new))) {
      ClassFile classFile =
          ClassFile.of(
              ClassFile.ClassHierarchyResolverOption.of(
                  ClassHierarchyResolver.ofResourceParsing(loader)
                      .orElse(ClassHierarchyResolver.defaultResolver())));
      for (Path file : FileTree.files(folder)) {
        if (!isSolutionClass(folder.relativize(file).toString(), File.separatorChar)) {
          continue;
        }
        Optional<byte[]> instrumented = instrument(classFile, Files.readAllBytes(file));
        if (instrumented.isPresent()) {
          Files.write(file, instrumented.get());
        }
      }
    }
  }

  /** Does not ask the class path, where the mutation tools also have the reference solutions. */
  static boolean isSolutionClass(String relativePath, char separator) {
    String source = relativePath.replace(separator, '/').replaceFirst("([$].*)?\\.class$", ".java");
    boolean isAscii = source.chars().allMatch(c -> c < 0x80); // or Path.of may reject it
    return relativePath.endsWith(".class") && !(isAscii && KitFiles.isKitFile(Path.of(source)));
  }

  /** Returns the instrumented class, or empty if it needs no change. */
  static Optional<byte[]> instrument(ClassFile classFile, byte[] bytes) {
    Optional<byte[]> afterSubclassPass = TaskSubclassInstrumenter.instrument(classFile, bytes);
    ClassModel model = classFile.parse(afterSubclassPass.orElse(bytes));
    if (model.methods().stream().noneMatch(TaskInstrumenter::hasTaskCall)) {
      return afterSubclassPass;
    }
    MethodReferenceRewriter references = new MethodReferenceRewriter(model, "watched$");
    return Optional.of(
        classFile.transformClass(
            model,
            ClassTransform.transformingMethodBodies(
                    TaskInstrumenter::hasTaskCall,
                    CodeTransform.ofStateful(() -> wrapTasks(references)))
                .andThen(ClassTransform.endHandler(references::addBridgeMethods))));
  }

  private static CodeTransform wrapTasks(MethodReferenceRewriter references) {
    int[] line = {1}; // the current source line, which a bridge method shows in stack traces
    return (code, element) -> {
      TaskCall.of(element).ifPresent(call -> call.emitTaskWrapping(code));
      if (element instanceof LineNumber lineNumber) {
        line[0] = lineNumber.line();
      }
      if (element instanceof InvokeDynamicInstruction reference) {
        references.emitRedirected(code, reference, line[0], TaskInstrumenter::wrappedCall);
      } else {
        code.with(element);
      }
    };
  }

  /** The bridge method body for a method reference such as {@code executor::submit}. */
  private static Optional<MethodReferenceRewriter.Body> wrappedCall(DirectMethodHandleDesc called) {
    return TaskCall.of(called)
        .map(taskCall ->
            (code, call, _) -> {
              taskCall.emitTaskWrapping(code);
              code.with(call);
            });
  }

  private static boolean hasTaskCall(MethodModel method) {
    return method.code().stream()
        .flatMap(CodeModel::elementStream)
        .anyMatch(element -> TaskCall.of(element).isPresent() || isTaskMethodReference(element));
  }

  private static boolean isTaskMethodReference(CodeElement element) {
    return element instanceof InvokeDynamicInstruction reference
        && reference.bootstrapArgs().stream()
            .anyMatch(argument ->
                argument instanceof DirectMethodHandleDesc called
                    && TaskCall.of(called).isPresent());
  }

  /**
   * Instruments the methods that the JDK calls and whose exceptions it swallows: a ForkJoinTask's
   * computation and a ThreadGroup's exception handler. Afterward they report exceptions to {@code
   * labkit.cluster.WatchedTasks}.
   *
   * <p>Only direct subclasses are recognized. An override in an indirect subclass is missed unless
   * it calls its superclass's method.
   */
  private record TaskSubclassInstrumenter(ClassDesc superclass) {

    private static final MethodTypeDesc TAKES_THROWABLE =
        MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Throwable);
    private static final MethodTypeDesc TAKES_THREAD_AND_THROWABLE =
        TAKES_THROWABLE.insertParameterTypes(0, TaskCall.describe(Thread.class));

    private static final ClassDesc THREAD_GROUP = TaskCall.describe(ThreadGroup.class);
    private static final Set<ClassDesc> TASK_CLASSES =
        TaskCall.describeAll(
            RecursiveAction.class, RecursiveTask.class, CountedCompleter.class, ForkJoinTask.class);
    private static final Set<String> COMPUTE_METHODS = Set.of("compute", "exec");

    /** Returns the instrumented class, or empty if it has no such methods. */
    static Optional<byte[]> instrument(ClassFile classFile, byte[] bytes) {
      ClassModel model = classFile.parse(bytes);
      ClassDesc parent =
          model.superclass().map(ClassEntry::asSymbol).orElse(ConstantDescs.CD_Object);
      TaskSubclassInstrumenter rewriter = new TaskSubclassInstrumenter(parent);
      return model.methods().stream().anyMatch(rewriter::shouldRewrite)
          ? Optional.of(
              classFile.transformClass(
                  model,
                  ClassTransform.transformingMethods(rewriter::shouldRewrite, rewriter::transform)))
          : Optional.empty();
    }

    private boolean shouldRewrite(MethodModel method) {
      boolean computes =
          TASK_CLASSES.contains(superclass)
              && !method.flags().has(AccessFlag.BRIDGE) // a bridge only calls the real method
              && COMPUTE_METHODS.contains(method.methodName().stringValue())
              && method.methodTypeSymbol().parameterCount() == 0;
      boolean handlesExceptions =
          superclass.equals(THREAD_GROUP)
              && method.methodName().equalsString("uncaughtException")
              && method.methodTypeSymbol().equals(TAKES_THREAD_AND_THROWABLE);
      return method.code().isPresent() && (computes || handlesExceptions);
    }

    private void transform(MethodBuilder method, MethodElement element) {
      if (element instanceof CodeModel body) {
        method.withCode(code -> emitInstrumented(code, body));
      } else {
        method.with(element);
      }
    }

    private void emitInstrumented(CodeBuilder code, CodeModel body) {
      if (superclass.equals(THREAD_GROUP)) {
        code.aload(1) // the thread
            .aload(2) // the exception
            .invokestatic(TaskCall.WATCHED_TASKS, "uncaught", TAKES_THREAD_AND_THROWABLE);
        body.forEach(code::with);
      } else {
        Label begin = code.newBoundLabel();
        body.forEach(code::with);
        Label end = code.newBoundLabel(); // also where the handler below starts
        code.dup().invokestatic(TaskCall.WATCHED_TASKS, "thrown", TAKES_THROWABLE).athrow();
        // Registered last, so that the method's own handlers take precedence.
        code.exceptionCatchAll(begin, end, end);
      }
    }
  }
}
