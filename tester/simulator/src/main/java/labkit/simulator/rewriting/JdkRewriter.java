package labkit.simulator.rewriting;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.constant.MethodTypeDesc;
import java.util.Set;
import labkit.Standalone;

/**
 * Rewrites the few classes of the JDK that read a clock, start a thread, draw a random number or
 * hold a monitor while they call the code under test, as printf does. On threads that are not
 * simulated they do what they always do.
 */
public final class JdkRewriter {

  private static final String REFERENCE_QUEUE = "java/lang/ref/ReferenceQueue";

  private static final String ONLY_STANDALONE =
      " java/lang/ApplicationShutdownHooks java/lang/ref/PhantomReference"
          + " java/lang/ref/ReferenceQueue java/lang/ref/SoftReference java/lang/ref/WeakReference";

  private static final Set<String> OTHERS =
      CollectionMethods.words(
          "java/io/PrintStream java/io/PrintWriter java/lang/Thread"
              + " java/lang/Thread$ThreadIdentifiers java/lang/VirtualThread java/lang/ref/Cleaner"
              + " java/security/SecureRandom java/util/Calendar java/util/Date"
              + " java/util/GregorianCalendar java/util/Random java/util/SplittableRandom"
              + " java/util/Timer java/util/TimerTask java/util/TimerThread sun/nio/ch/Net"
              + " sun/util/locale/provider/CalendarProviderImpl"
              + (Standalone.isOn() ? ONLY_STANDALONE : ""));

  /** Classes that ask their arguments or elements for hash codes. */
  private static final Set<String> HASHING =
      CollectionMethods.words(
          "java/lang/Enum java/lang/Object java/util/AbstractList"
              + " java/util/AbstractMap$SimpleEntry java/util/AbstractMap$SimpleImmutableEntry"
              + " java/util/AbstractSet java/util/ArrayList java/util/Arrays java/util/EnumMap"
              + " java/util/HashMap java/util/HashMap$Node java/util/Hashtable"
              + " java/util/Hashtable$Entry java/util/IdentityHashMap"
              + " java/util/IdentityHashMap$IdentityHashMapEntry java/util/KeyValueHolder"
              + " java/util/Objects java/util/Vector jdk/internal/util/ArraysSupport");

  /** The calls by which the JDK takes the seed of each new generator from a counter. */
  private static final Set<String> SEED_COUNTERS =
      Set.of(
          "java/util/concurrent/atomic/AtomicLong.getAndAdd",
          "java/util/concurrent/atomic/AtomicInteger.addAndGet");

  private static final Set<String> CLOCKS =
      Set.of("java/lang/System.currentTimeMillis", "java/lang/System.nanoTime");

  private static RewritingGoal looksFor = RewritingGoal.NOTHING;

  private JdkRewriter() {}

  /** Whether a class of the JDK is rewritten. */
  public static boolean rewrites(String internalName) {
    return internalName.startsWith("java/util/concurrent/")
        || internalName.startsWith("java/util/ImmutableCollections$")
        || internalName.startsWith("java/util/Collections$Synchronized")
        || internalName.startsWith("java/time/Clock")
        || internalName.startsWith("jdk/internal/random/")
        || HASHING.contains(internalName)
        || OTHERS.contains(internalName);
  }

  /** Loads classes that might otherwise be loaded during a rewriting, and so stay unchanged. */
  public static void load(RewritingGoal wanted) {
    looksFor = wanted;
    try {
      for (String name : OTHERS) {
        Class.forName(name.replace('/', '.'), false, null);
      }
    } catch (ClassNotFoundException e) {
      throw new IllegalStateException("the simulator does not support this JDK; use JDK 25", e);
    }
  }

  public static byte[] rewrite(byte[] bytes) {
    ClassFile classFile = ClassFiles.withHierarchyOf(ClassLoader.getSystemClassLoader());
    ClassModel model = classFile.parse(bytes);
    String owner = model.thisClass().asInternalName();
    return classFile.transformClass(
        model,
        ClassTransform.transformingMethods((builder, element) -> {
          if (element instanceof CodeModel original) {
            builder.withCode(code -> body(code, owner, original));
          } else {
            builder.with(element);
          }
        }));
  }

  private static void body(CodeBuilder code, String owner, CodeModel original) {
    MethodModel method = original.parent().orElseThrow();
    new MethodEntryPatch(code, method).emit(owner);
    boolean waits =
        owner.startsWith("java/util/Timer")
            || (owner.equals(REFERENCE_QUEUE) && method.methodName().equalsString("remove"));
    CodeTransform usual = (to, element) -> instruction(to, owner, waits, element);
    boolean hasEdges = looksFor != RewritingGoal.NOTHING;
    code.transform(
        original, hasEdges ? ConcurrencyRewriter.withEdges(usual, owner, original) : usual);
  }

  private static void instruction(
      CodeBuilder code, String owner, boolean waits, CodeElement element) {
    boolean isOfLang = owner.startsWith("java/lang/") && !owner.equals(REFERENCE_QUEUE);
    switch (element) {
      case MonitorInstruction monitor when !isOfLang -> monitor(code, waits, monitor);
      case ExceptionCatch caught when caught.handler().equals(caught.tryStart()) -> {
        // As in InstructionRewriter.
      }
      case InvokeInstruction call when !isOfLang && HookedCalls.ofObject(call).isPresent() ->
          HookedCalls.ofObject(call).orElseThrow().call(code);
      case InvokeInstruction call -> call(code, owner, call);
      case FieldInstruction field when isRead(field, "SALT32L") -> HookEmitter.call(code, "salt");
      case FieldInstruction field when isRead(field, "REVERSE") ->
          HookEmitter.call(code, "isReversed");
      default -> code.with(element);
    }
  }

  private static void call(CodeBuilder code, String owner, InvokeInstruction call) {
    String called = call.owner().asInternalName() + "." + call.name().stringValue();
    if (CLOCKS.contains(called) && !rewrites(owner)) { // see CodeUnderTest.needsVirtualClock
      HookEmitter.call(code, "beforeToolReadsClock");
    }
    if (called.equals("java/lang/System.identityHashCode")) {
      HookEmitter.call(code, owner.equals("java/lang/Enum") ? "hashOfEnum" : "identityHashCode");
    } else if (called.equals("java/lang/Object.hashCode")
        && call.opcode() == Opcode.INVOKEVIRTUAL) {
      HookEmitter.call(code.dup(), "mayHash");
      code.with(call);
    } else if (called.equals("java/lang/Class.getName") && owner.equals("java/lang/Object")) {
      HookEmitter.call(code, "getName");
    } else if (called.equals("java/lang/System.nanoTime")) {
      boolean isSeed = owner.equals("java/util/Random");
      HookEmitter.call(code, isSeed ? "nanoTimeForSeed" : "nanoTimeInJdk");
    } else if (called.equals("java/lang/System.currentTimeMillis")) {
      HookEmitter.call(code, "currentTimeMillis");
    } else if (called.equals("jdk/internal/misc/VM.getNanoTimeAdjustment")) {
      HookEmitter.call(code.dup2().with(call), "nanosSince");
    } else if (SEED_COUNTERS.contains(called) && drawsSeeds(owner)) {
      MethodTypeDesc type = call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol());
      HookEmitter.find("nextSeed", type).orElseThrow().call(code);
    } else {
      code.with(call);
    }
  }

  private static boolean drawsSeeds(String owner) {
    return owner.equals("java/util/concurrent/ThreadLocalRandom")
        || owner.equals("java/util/SplittableRandom")
        || owner.startsWith("jdk/internal/random/");
  }

  /**
   * Enters the simulated monitor before the JVM's, so that a simulated thread never waits for the
   * latter. The JVM's is needed for threads that are not simulated.
   */
  private static void monitor(CodeBuilder code, boolean waits, MonitorInstruction monitor) {
    boolean enters = monitor.opcode() == Opcode.MONITORENTER;
    if (waits) {
      // The thread calls wait() in this monitor, and must not hold the JVM's meanwhile.
      HookEmitter.call(code, enters ? "enterInstead" : "exitInstead");
    } else {
      HookEmitter.call(code.dup(), enters ? "monitorEnter" : "monitorExit");
    }
    code.with(monitor);
  }

  private static boolean isRead(FieldInstruction field, String name) {
    return field.opcode() == Opcode.GETSTATIC
        && field.owner().asInternalName().equals("java/util/ImmutableCollections")
        && field.name().equalsString(name);
  }
}
