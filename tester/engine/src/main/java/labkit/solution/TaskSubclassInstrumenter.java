package labkit.solution;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodBuilder;
import java.lang.classfile.MethodElement;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.AccessFlag;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountedCompleter;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RecursiveAction;
import java.util.concurrent.RecursiveTask;

/**
 * Instruments the methods that the JDK calls and whose exceptions it swallows: a ForkJoinTask's
 * computation and a ThreadGroup's exception handler. Afterward they report exceptions to {@code
 * labkit.cluster.WatchedTasks}.
 *
 * <p>Only direct subclasses are recognized. An override in an indirect subclass is missed unless it
 * calls its superclass's method.
 */
record TaskSubclassInstrumenter(ClassDesc superclass) {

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
    ClassDesc parent = model.superclass().map(ClassEntry::asSymbol).orElse(ConstantDescs.CD_Object);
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
