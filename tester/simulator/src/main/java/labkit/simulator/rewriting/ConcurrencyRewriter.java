package labkit.simulator.rewriting;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.net.URI;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import labkit.Standalone;
import org.jspecify.annotations.Nullable;

/**
 * Adds hooks that report happens-before edges to the race detector. Most go at the volatile reads
 * and writes in java.util.concurrent, which covers a class without listing its methods' guarantees.
 * Locks, synchronizers, threads and a few other classes are hooked by method instead. For
 * concurrent maps, see {@link labkit.simulator.hooks.MapHooks}.
 */
public final class ConcurrencyRewriter {

  // Prefixes of class names. AQS covers AbstractQueuedSynchronizer and its long variant.
  private static final String JUC = "java/util/concurrent/";
  private static final String AQS = JUC + "locks/AbstractQueued";
  private static final String LOCK = JUC + "locks/ReentrantLock$";
  private static final String READ_WRITE_LOCK = JUC + "locks/ReentrantReadWriteLock$Sync";

  /** Collections with synchronized methods, which use real JVM monitors. */
  private static final Set<String> SYNCHRONIZED_COLLECTIONS =
      Set.of("java/util/Hashtable", "java/util/Vector");

  /** Hooked only if present: JDK 27 removed this method. */
  private static final String JOIN_NANOS_METHOD = "java/lang/VirtualThread.joinNanos";

  private static final Set<String> STATE_ACCESSORS =
      Set.of("getState", "setState", "compareAndSetState");

  /** Keyed by JDK class and method name. The strings in the values name hook methods. */
  private static final Map<String, CodeTransform> METHOD_HOOKS =
      Map.ofEntries(
          Map.entry(JOIN_NANOS_METHOD, atReturn("afterJoin")),
          Map.entry("java/lang/VirtualThread.alive", atReturn("afterJoin")),
          Map.entry("java/lang/VirtualThread.threadState", atReturn("afterJoin")),
          Map.entry("java/lang/VirtualThread.interrupt", atStart("beforeInterrupt")),
          // This executor tracks its threads in a concurrent map, whose fields create no edges.
          Map.entry(JUC + "ThreadPerTaskExecutor.taskComplete", atStart("release")),
          Map.entry(JUC + "ThreadPerTaskExecutor.awaitTermination", atReturn("acquire")),
          Map.entry(AQS + "Synchronizer.getState", atStart("acquire")),
          Map.entry(AQS + "Synchronizer.setState", atStart("release")),
          Map.entry(AQS + "Synchronizer.compareAndSetState", atStart("acquireAndRelease")),
          Map.entry(AQS + "LongSynchronizer.getState", atStart("acquire")),
          Map.entry(AQS + "LongSynchronizer.setState", atStart("release")),
          Map.entry(AQS + "LongSynchronizer.compareAndSetState", atStart("acquireAndRelease")),
          Map.entry(LOCK + "Sync.tryLock", onSuccess("acquire")),
          Map.entry(LOCK + "Sync.tryRelease", atStart("release")),
          Map.entry(LOCK + "NonfairSync.initialTryLock", onSuccess("acquire")),
          Map.entry(LOCK + "NonfairSync.tryAcquire", onSuccess("acquire")),
          Map.entry(LOCK + "FairSync.initialTryLock", onSuccess("acquire")),
          Map.entry(LOCK + "FairSync.tryAcquire", onSuccess("acquire")),
          // Readers modify the lock's state, but must not synchronize with each other.
          Map.entry(READ_WRITE_LOCK + ".tryAcquire", onSuccess("acquireWriteLock")),
          Map.entry(READ_WRITE_LOCK + ".tryWriteLock", onSuccess("acquireWriteLock")),
          Map.entry(READ_WRITE_LOCK + ".tryReadLock", onSuccess("acquire")),
          Map.entry(READ_WRITE_LOCK + ".tryAcquireShared", onSuccess("acquire")),
          Map.entry(READ_WRITE_LOCK + ".tryRelease", atStart("release")),
          Map.entry(READ_WRITE_LOCK + ".tryReleaseShared", atStart("releaseReadLock")));

  /** The volatile instance fields in java.util.concurrent, as {@code class.field}. */
  private static final Set<String> VOLATILE_FIELDS = new HashSet<>();

  private ConcurrencyRewriter() {}

  /**
   * Finds the volatile fields, and throws if a hooked method is missing, so that no edge is
   * silently lost. Must be called before any rewriting.
   */
  public static void load() {
    Path root = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base/");
    try (Stream<Path> files = Files.walk(root.resolve(JUC))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        addVolatileFields(ClassFile.of().parse(file));
      }
      for (String method : METHOD_HOOKS.keySet()) {
        if (!method.equals(JOIN_NANOS_METHOD)) {
          requireMethod(root, method);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void addVolatileFields(ClassModel model) {
    for (FieldModel field : model.fields()) {
      int flags = field.flags().flagsMask() & (ClassFile.ACC_VOLATILE | ClassFile.ACC_STATIC);
      if (flags == ClassFile.ACC_VOLATILE) {
        VOLATILE_FIELDS.add(model.thisClass().asInternalName() + "." + field.fieldName());
      }
    }
  }

  private static void requireMethod(Path root, String method) throws IOException {
    String owner = method.substring(0, method.indexOf('.'));
    if (ClassFile.of().parse(root.resolve(owner + ".class")).methods().stream()
        .noneMatch(found -> method.equals(owner + "." + found.methodName()))) {
      throw new IllegalStateException("there is no method " + method);
    }
  }

  /** Appends a JDK method's happens-before hooks, if it needs any, to the base transform. */
  static CodeTransform withEdges(CodeTransform base, String owner, CodeModel code) {
    MethodModel method = code.parent().orElseThrow();
    String name = method.methodName().stringValue();
    // Acquiring or releasing a lock is one edge, however often the method accesses the state.
    boolean isLock = owner.startsWith(LOCK) || owner.equals(READ_WRITE_LOCK);
    CodeTransform withoutStateEdges =
        isLock ? base.andThen(ConcurrencyRewriter::suppressStateEdges) : base;
    CodeTransform methodHook = METHOD_HOOKS.get(owner + "." + name);
    if (methodHook != null) {
      return withoutStateEdges.andThen(methodHook);
    }
    if (SYNCHRONIZED_COLLECTIONS.contains(owner) && method.flags().has(AccessFlag.SYNCHRONIZED)) {
      return base.andThen(atStart("acquire")).andThen(atReturn("release"));
    }
    int freeSlot = ((CodeAttribute) code).maxLocals();
    return isLock || !hasEdges(owner) || name.startsWith("<") // a constructor or initializer
        ? withoutStateEdges
        : base.andThen((builder, element) -> rewriteInstruction(builder, element, freeSlot));
  }

  private static void suppressStateEdges(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call
        && STATE_ACCESSORS.contains(call.name().stringValue())) {
      HookEmitter.withoutHappensBefore(code, call);
    } else {
      code.with(element);
    }
  }

  /**
   * Whether a class's volatile accesses create edges. AQS's do not, because waiting in its queue
   * publishes nothing; its state is hooked separately.
   */
  private static boolean hasEdges(String owner) {
    // Fork/join tasks, whose joins need edges, work only in standalone mode (@SimulatedTest).
    String excludedForkJoinPrefix = JUC + (Standalone.isOn() ? "ForkJoinPool" : "ForkJoin");
    return owner.startsWith(JUC)
        && !owner.startsWith(AQS)
        && !owner.equals(JUC + "ThreadPerTaskExecutor")
        && !owner.startsWith(JUC + "ConcurrentHashMap")
        && !owner.startsWith(excludedForkJoinPrefix)
        && !owner.startsWith(JUC + "locks/LockSupport")
        && !owner.startsWith(JUC + "ThreadLocalRandom");
  }

  // ---- Hook placement; each hook receives the method's receiver

  private static CodeTransform atStart(String hook) {
    return new CodeTransform() {
      @Override
      public void atStart(CodeBuilder code) {
        HookEmitter.call(code.aload(0), hook);
      }

      @Override
      public void accept(CodeBuilder code, CodeElement element) {
        code.with(element);
      }
    };
  }

  private static CodeTransform atReturn(String hook) {
    return HookEmitter.beforeReturn(code -> HookEmitter.call(code.aload(0), hook));
  }

  /** Calls the hook on return after a success: true, a positive int or a nonnegative long. */
  private static CodeTransform onSuccess(String hook) {
    return (code, element) -> {
      if (element instanceof ReturnInstruction end) {
        Label failed = code.newLabel();
        if (end.typeKind() == TypeKind.LONG) {
          code.dup2().lconst_0().lcmp();
        } else {
          code.dup().iconst_1().isub();
        }
        code.iflt(failed);
        HookEmitter.call(code.aload(0), hook);
        code.labelBinding(failed);
      }
      code.with(element);
    };
  }

  // ---- Volatile accesses

  private static void rewriteInstruction(CodeBuilder code, CodeElement element, int freeSlot) {
    switch (element) {
      case FieldInstruction field when isVolatile(field) && field.opcode() == Opcode.GETFIELD ->
          HookEmitter.call(code.dup(), "acquire");
      case FieldInstruction field when isVolatile(field) && field.opcode() == Opcode.PUTFIELD -> {
        TypeKind kind = TypeKind.from(field.typeSymbol()).asLoadable();
        HookEmitter.call(code.storeLocal(kind, freeSlot).dup(), "release");
        code.loadLocal(kind, freeSlot);
      }
      case InvokeInstruction call when hookFor(call) != null -> {
        HookEmitter.Arguments arguments =
            new HookEmitter.Arguments(code, call.typeSymbol(), freeSlot);
        HookEmitter.call(arguments.load(0), String.valueOf(hookFor(call)));
        arguments.loadAll();
      }
      default -> {}
    }
    code.with(element);
  }

  private static boolean isVolatile(FieldInstruction field) {
    return VOLATILE_FIELDS.contains(
        field.owner().asInternalName() + "." + field.name().stringValue());
  }

  /** The name of the hook for a VarHandle or Unsafe access; null for any other call. */
  private static @Nullable String hookFor(InvokeInstruction call) {
    String owner = call.owner().asInternalName();
    List<ClassDesc> parameters = call.typeSymbol().parameterList();
    boolean accessesObject =
        call.opcode() == Opcode.INVOKEVIRTUAL
            && (owner.equals("java/lang/invoke/VarHandle")
                || owner.equals("jdk/internal/misc/Unsafe"))
            && !parameters.isEmpty()
            && !parameters.getFirst().isPrimitive();
    if (!accessesObject) {
      return null;
    }
    String method = call.name().stringValue();
    if (method.startsWith("compareAnd")
        || method.startsWith("weakCompareAnd")
        || method.startsWith("getAnd")) {
      return "acquireAndRelease";
    }
    if (method.startsWith("get")) {
      return "acquire";
    }
    return method.startsWith("set") || method.startsWith("put") ? "release" : null;
  }
}
