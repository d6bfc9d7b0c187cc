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

/**
 * Finds the methods of a solution's class that the JDK calls and whose exceptions it hides: the
 * computation of a ForkJoinPool's task, and a thread group's handler for uncaught exceptions. They
 * report these exceptions to {@link labkit.cluster.WatchedTasks} first.
 *
 * <p>Not found: an overriding method in a class whose superclass is the solution's own, unless it
 * calls the superclass's method.
 */
final class TaskMethods {

  private static final MethodTypeDesc THROWN =
      MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Throwable);
  private static final MethodTypeDesc THREAD_AND_THROWN =
      THROWN.insertParameterTypes(0, ClassDesc.of("java.lang.Thread"));

  private static final Set<String> TASKS =
      Set.of("RecursiveAction", "RecursiveTask", "CountedCompleter", "ForkJoinTask");
  private static final Set<String> COMPUTING = Set.of("compute", "exec");

  private final boolean isTask;
  private final boolean isThreadGroup;

  private TaskMethods(ClassModel model) {
    ClassDesc parent = model.superclass().map(ClassEntry::asSymbol).orElse(ConstantDescs.CD_Object);
    isTask =
        parent.packageName().equals("java.util.concurrent") && TASKS.contains(parent.displayName());
    isThreadGroup = parent.equals(ClassDesc.of("java.lang.ThreadGroup"));
  }

  /** The class with methods that report what they throw; empty if it has no such methods. */
  static Optional<byte[]> watched(ClassFile classFile, byte[] bytes) {
    ClassModel model = classFile.parse(bytes);
    TaskMethods methods = new TaskMethods(model);
    return model.methods().stream().anyMatch(methods::isWatched)
        ? Optional.of(
            classFile.transformClass(
                model, ClassTransform.transformingMethods(methods::isWatched, methods::transform)))
        : Optional.empty();
  }

  private boolean isWatched(MethodModel method) {
    boolean computes =
        isTask
            && !method.flags().has(AccessFlag.BRIDGE) // it only calls the other one
            && COMPUTING.contains(method.methodName().stringValue())
            && method.methodTypeSymbol().parameterCount() == 0;
    boolean handlesExceptions =
        isThreadGroup
            && method.methodName().equalsString("uncaughtException")
            && method.methodTypeSymbol().equals(THREAD_AND_THROWN);
    return method.code().isPresent() && (computes || handlesExceptions);
  }

  private void transform(MethodBuilder method, MethodElement element) {
    if (element instanceof CodeModel body) {
      method.withCode(code -> write(code, body));
    } else {
      method.with(element);
    }
  }

  private void write(CodeBuilder code, CodeModel body) {
    if (isThreadGroup) {
      code.aload(1).aload(2).invokestatic(TaskCall.WATCHED, "uncaught", THREAD_AND_THROWN);
      body.forEach(code::with);
    } else {
      Label begin = code.newBoundLabel();
      body.forEach(code::with);
      Label end = code.newBoundLabel();
      code.dup().invokestatic(TaskCall.WATCHED, "thrown", THROWN).athrow();
      code.exceptionCatchAll(begin, end, end); // after the method's own handlers
    }
  }
}
