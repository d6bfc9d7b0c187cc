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
 * Adds hooks for the happens-before edges of java.util.concurrent, at its volatile reads and
 * writes. So the guarantees of its methods need not be listed. Concurrent maps are different: see
 * {@link labkit.simulator.hooks.MapHooks}.
 */
public final class ConcurrencyRewriter {

  private static final String JUC = "java/util/concurrent/";
  private static final String AQS = JUC + "locks/AbstractQueued";
  private static final String LOCK = JUC + "locks/ReentrantLock$";
  private static final String READ_WRITE_LOCK = JUC + "locks/ReentrantReadWriteLock$Sync";

  /** Collections whose methods are synchronized by the JVM's monitors. */
  private static final Set<String> SYNCHRONIZED = Set.of("java/util/Hashtable", "java/util/Vector");

  /** Not in JDK 27. */
  private static final String JOIN = "java/lang/VirtualThread.joinNanos";

  private static final Set<String> STATE = Set.of("getState", "setState", "compareAndSetState");

  /** What is added to single methods, by class and name. */
  private static final Map<String, CodeTransform> METHODS =
      Map.ofEntries(
          Map.entry(JOIN, atReturn("joined")),
          Map.entry("java/lang/VirtualThread.alive", atReturn("joined")),
          Map.entry("java/lang/VirtualThread.threadState", atReturn("joined")),
          Map.entry("java/lang/VirtualThread.interrupt", atStart("interrupts")),
          // It keeps its threads in a concurrent map, whose fields make no edges.
          Map.entry(JUC + "ThreadPerTaskExecutor.taskComplete", atStart("release")),
          Map.entry(JUC + "ThreadPerTaskExecutor.awaitTermination", atReturn("acquire")),
          Map.entry(AQS + "Synchronizer.getState", atStart("acquire")),
          Map.entry(AQS + "Synchronizer.setState", atStart("release")),
          Map.entry(AQS + "Synchronizer.compareAndSetState", atStart("both")),
          Map.entry(AQS + "LongSynchronizer.getState", atStart("acquire")),
          Map.entry(AQS + "LongSynchronizer.setState", atStart("release")),
          Map.entry(AQS + "LongSynchronizer.compareAndSetState", atStart("both")),
          Map.entry(LOCK + "Sync.tryLock", ifDone("acquire")),
          Map.entry(LOCK + "Sync.tryRelease", atStart("release")),
          Map.entry(LOCK + "NonfairSync.initialTryLock", ifDone("acquire")),
          Map.entry(LOCK + "NonfairSync.tryAcquire", ifDone("acquire")),
          Map.entry(LOCK + "FairSync.initialTryLock", ifDone("acquire")),
          Map.entry(LOCK + "FairSync.tryAcquire", ifDone("acquire")),
          // Readers change the state, but there are no edges between them.
          Map.entry(READ_WRITE_LOCK + ".tryAcquire", ifDone("writerEnters")),
          Map.entry(READ_WRITE_LOCK + ".tryWriteLock", ifDone("writerEnters")),
          Map.entry(READ_WRITE_LOCK + ".tryReadLock", ifDone("acquire")),
          Map.entry(READ_WRITE_LOCK + ".tryAcquireShared", ifDone("acquire")),
          Map.entry(READ_WRITE_LOCK + ".tryRelease", atStart("release")),
          Map.entry(READ_WRITE_LOCK + ".tryReleaseShared", atStart("readerLeaves")));

  /** The volatile fields, by class and name. */
  private static final Set<String> VOLATILE = new HashSet<>();

  private ConcurrencyRewriter() {}

  /**
   * Looks up, before all else, which fields are volatile, and checks that the hooked methods exist:
   * otherwise edges would silently be missing.
   *
   * @throws IllegalStateException names what is missing
   */
  public static void load() {
    Path root = FileSystems.getFileSystem(URI.create("jrt:/")).getPath("/modules/java.base/");
    try (Stream<Path> files = Files.walk(root.resolve(JUC))) {
      for (Path file : files.filter(path -> path.toString().endsWith(".class")).toList()) {
        addVolatileFields(ClassFile.of().parse(file));
      }
      for (String method : METHODS.keySet()) {
        if (!method.equals(JOIN)) {
          check(root, method);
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
        VOLATILE.add(model.thisClass().asInternalName() + "." + field.fieldName());
      }
    }
  }

  private static void check(Path root, String method) throws IOException {
    String owner = method.substring(0, method.indexOf('.'));
    if (ClassFile.of().parse(root.resolve(owner + ".class")).methods().stream()
        .noneMatch(found -> method.equals(owner + "." + found.methodName()))) {
      throw new IllegalStateException("there is no method " + method);
    }
  }

  /** Adds the edges of a method of the JDK, if it has any, after all other rewriting. */
  static CodeTransform withEdges(CodeTransform usual, String owner, CodeModel code) {
    MethodModel method = code.parent().orElseThrow();
    String name = method.methodName().stringValue();
    // Taking or releasing a lock is one edge, however often the method accesses the state.
    boolean isOfLock = owner.startsWith(LOCK) || owner.equals(READ_WRITE_LOCK);
    CodeTransform first = isOfLock ? usual.andThen(ConcurrencyRewriter::ignoreState) : usual;
    CodeTransform ofMethod = METHODS.get(owner + "." + name);
    if (ofMethod != null) {
      return first.andThen(ofMethod);
    }
    if (SYNCHRONIZED.contains(owner) && method.flags().has(AccessFlag.SYNCHRONIZED)) {
      return usual.andThen(atStart("acquire")).andThen(atReturn("release"));
    }
    int free = ((CodeAttribute) code).maxLocals();
    return isOfLock || !hasEdges(owner) || name.startsWith("<")
        ? first
        : usual.andThen((to, part) -> instruction(to, part, free));
  }

  private static void ignoreState(CodeBuilder code, CodeElement element) {
    if (element instanceof InvokeInstruction call && STATE.contains(call.name().stringValue())) {
      HookEmitter.withoutEdges(code, call);
    } else {
      code.with(element);
    }
  }

  /**
   * Whether accesses to its volatile fields are edges. Of a synchronizer only those to the state
   * are: waiting in the queue tells other threads nothing.
   */
  private static boolean hasEdges(String owner) {
    return owner.startsWith(JUC)
        && !owner.startsWith(AQS)
        && !owner.equals(JUC + "ThreadPerTaskExecutor")
        && !owner.startsWith(JUC + "ConcurrentHashMap")
        && !owner.startsWith(JUC + (Standalone.isOn() ? "ForkJoinPool" : "ForkJoin"))
        && !owner.startsWith(JUC + "locks/LockSupport")
        && !owner.startsWith(JUC + "ThreadLocalRandom");
  }

  // ---- where in a method; each hook gets the called object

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

  /**
   * Calls the hook before the method returns, unless the result, false or a negative number, says
   * that it has failed.
   */
  private static CodeTransform ifDone(String hook) {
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

  // ---- volatile accesses

  private static void instruction(CodeBuilder code, CodeElement element, int free) {
    switch (element) {
      case FieldInstruction field when isVolatile(field) && field.opcode() == Opcode.GETFIELD ->
          HookEmitter.call(code.dup(), "acquire");
      case FieldInstruction field when isVolatile(field) && field.opcode() == Opcode.PUTFIELD -> {
        TypeKind kind = TypeKind.from(field.typeSymbol()).asLoadable();
        HookEmitter.call(code.storeLocal(kind, free).dup(), "release");
        code.loadLocal(kind, free);
      }
      case InvokeInstruction call when edgeOf(call) != null -> {
        HookEmitter.Arguments arguments = new HookEmitter.Arguments(code, call.typeSymbol(), free);
        HookEmitter.call(arguments.load(0), String.valueOf(edgeOf(call)));
        arguments.loadAll();
      }
      default -> {}
    }
    code.with(element);
  }

  private static boolean isVolatile(FieldInstruction field) {
    return VOLATILE.contains(field.owner().asInternalName() + "." + field.name().stringValue());
  }

  private static @Nullable String edgeOf(InvokeInstruction call) {
    String owner = call.owner().asInternalName();
    List<ClassDesc> parameters = call.typeSymbol().parameterList();
    boolean isOfObject =
        call.opcode() == Opcode.INVOKEVIRTUAL
            && (owner.equals("java/lang/invoke/VarHandle")
                || owner.equals("jdk/internal/misc/Unsafe"))
            && !parameters.isEmpty()
            && !parameters.getFirst().isPrimitive();
    return isOfObject ? edgeOfMethod(call.name().stringValue()) : null;
  }

  private static @Nullable String edgeOfMethod(String method) {
    if (method.startsWith("compareAnd")
        || method.startsWith("weakCompareAnd")
        || method.startsWith("getAnd")) {
      return "both";
    }
    if (method.startsWith("get")) {
      return "acquire";
    }
    return method.startsWith("set") || method.startsWith("put") ? "release" : null;
  }
}
