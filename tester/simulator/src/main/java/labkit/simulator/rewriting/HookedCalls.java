package labkit.simulator.rewriting;

import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.simulator.rewriting.HookEmitter.Hook;
import labkit.usercode.Standalone;

/**
 * Decides which calls and method references in the code under test are replaced by hooks (the
 * simulator's static methods) or get preemption points, at which the simulator may switch threads.
 */
final class HookedCalls {

  private static final String CONCURRENT = "java/util/concurrent/";
  private static final ClassDesc RUNTIME = ClassDesc.of("java.lang.Runtime");
  private static final ClassDesc SYSTEM = ClassDesc.of("java.lang.System");
  private static final ClassDesc COLLECTION = ClassDesc.of("java.util.Collection");
  private static final Set<String> STREAMS =
      Set.of("Stream", "IntStream", "LongStream", "DoubleStream", "BaseStream");

  private static final Set<String> COLLECTIONS =
      Stream.of(
              "Collection List ArrayList LinkedList Vector Map HashMap LinkedHashMap TreeMap",
              "SortedMap NavigableMap Hashtable Set HashSet LinkedHashSet TreeSet SortedSet",
              "NavigableSet Queue PriorityQueue Deque ArrayDeque")
          .flatMap(names -> Stream.of(names.split(" ")))
          .map(name -> "java/util/" + name)
          .collect(Collectors.toUnmodifiableSet());

  /** Classes that lock internally, so that a sequence of calls is easily mistaken for atomic. */
  private static final Set<String> SYNCHRONIZED_CLASSES =
      CollectionMethods.setOfWords(
          "java/beans/PropertyChangeSupport java/io/ByteArrayInputStream"
              + " java/io/ByteArrayOutputStream java/io/Reader java/io/Writer"
              + " java/lang/StringBuffer java/util/Dictionary java/util/Observable"
              + " java/util/Vector");

  /** Not hooked in standalone mode ({@code @SimulatedTest}), which sees the real environment. */
  private static final Set<String> ENVIRONMENT_METHODS =
      Set.of("getBoolean", "getInteger", "getLong", "getProperty", "getenv");

  /**
   * The hooks for the JDK's static methods, keyed by class, name and descriptor. A hook replaces
   * the method that has the same name and descriptor.
   */
  private static final Map<String, Hook> STATIC_HOOKS = new HashMap<>();

  static {
    for (Class<?> type :
        List.of(
            Boolean.class,
            Collections.class,
            Integer.class,
            Long.class,
            Math.class,
            StrictMath.class,
            System.class,
            Thread.class,
            UUID.class)) {
      for (Method method : type.getMethods()) {
        if (Modifier.isStatic(method.getModifiers())
            && HookEmitter.hasHook(method.getName())
            && !(Standalone.isOn() && ENVIRONMENT_METHODS.contains(method.getName()))) {
          Hook original = Hook.of(method);
          String key = original.name() + original.type().descriptorString();
          HookEmitter.find(original.name(), original.type())
              .ifPresent(hook ->
                  STATIC_HOOKS.put(ClassFiles.internalName(original.owner()) + "." + key, hook));
        }
      }
    }
  }

  /** These are final in Object, so the receiver's class does not matter. */
  private static final Map<String, String> MONITOR_METHODS =
      Map.of(
          "wait()V", "await",
          "wait(J)V", "await",
          "wait(JI)V", "await",
          "notify()V", "signal",
          "notifyAll()V", "signalAll");

  private HookedCalls() {}

  /**
   * Whether a call gets preemption points: it targets java.util.concurrent, perhaps through a
   * subclass, a handle that may access a volatile variable, or in standalone mode a class that
   * locks internally.
   */
  static boolean isSynchronizingCall(ClassFiles classes, InvokeInstruction call) {
    String owner = call.owner().asInternalName();
    return owner.startsWith(CONCURRENT)
        || owner.equals("java/lang/invoke/VarHandle")
        || owner.equals("sun/misc/Unsafe")
        || (owner.equals("java/lang/invoke/MethodHandle")
            && call.name().stringValue().startsWith("invoke"))
        || (call.opcode() == Opcode.INVOKEVIRTUAL && extendsConcurrentClass(classes, call))
        || (Standalone.isOn()
            && locksInternally(classes, call.owner().asSymbol(), call.name().stringValue()));
  }

  /** Whether a synchronizing call gives up a lock, signals, or involves no other thread at all. */
  static boolean isInert(InvokeInstruction call) {
    String owner = call.owner().asInternalName();
    return owner.equals(CONCURRENT + "ThreadLocalRandom")
        || owner.equals(CONCURRENT + "TimeUnit")
        || owner.equals(CONCURRENT + "locks/Condition")
        || (owner.startsWith(CONCURRENT + "locks/")
            && call.name().stringValue().matches("unlock|isHeldByCurrentThread"));
  }

  private static boolean locksInternally(ClassFiles classes, ClassDesc owner, String method) {
    return owner.equals(SYSTEM)
        ? method.endsWith("Property")
        : classes.ancestors(owner).stream().anyMatch(SYNCHRONIZED_CLASSES::contains);
  }

  private static boolean extendsConcurrentClass(ClassFiles classes, InvokeInstruction call) {
    List<String> ancestors = classes.ancestors(call.owner().asSymbol());
    return ancestors.stream().anyMatch(name -> name.startsWith(CONCURRENT))
        && !ancestors.contains("java/lang/Throwable")
        && classes.isUserClass(call.owner().asInternalName());
  }

  /**
   * Whether a method reference, such as {@code lock::lock} or {@code counter::get}, needs the
   * preemption points that a direct call would get.
   */
  static boolean isSynchronizingReference(ClassFiles classes, DirectMethodHandleDesc method) {
    if (method.kind() != DirectMethodHandleDesc.Kind.VIRTUAL
        && method.kind() != DirectMethodHandleDesc.Kind.INTERFACE_VIRTUAL) {
      return false;
    }
    return locksInternally(classes, method.owner(), method.methodName())
        || classes.ancestors(method.owner()).stream().anyMatch(name -> name.startsWith(CONCURRENT));
  }

  /** In standalone mode, the hook that lets a wait end spuriously; empty for any other call. */
  static Optional<Hook> wakeupHook(InvokeInstruction call) {
    if (!Standalone.isOn()) {
      return Optional.empty();
    }
    String hook = call.name() + "OrWake";
    if (call.opcode() == Opcode.INVOKESTATIC) {
      return call.owner().asInternalName().equals(CONCURRENT + "locks/LockSupport")
          ? HookEmitter.find(hook, call.typeSymbol())
          : Optional.empty();
    }
    ClassDesc owner =
        call.name().equalsString("wait") ? ConstantDescs.CD_Object : call.owner().asSymbol();
    return instanceHook(hook, owner, call.typeSymbol());
  }

  /**
   * Whether the call targets a common collection type or a class that locks internally, which
   * threads may share without a lock. Unlike a synchronizing call, it is not preempted under a lock
   * and never counts as polling: a Raft that writes its log byte by byte is only computing.
   */
  static boolean isCollectionCall(ClassFiles classes, InvokeInstruction call) {
    return call.opcode() != Opcode.INVOKESTATIC
        && (COLLECTIONS.contains(call.owner().asInternalName())
            || locksInternally(classes, call.owner().asSymbol(), call.name().stringValue()));
  }

  /** The hook that replaces a call to wait or notify; empty for any other call. */
  static Optional<Hook> monitorHook(InvokeInstruction call) {
    return call.opcode() == Opcode.INVOKESTATIC
        ? Optional.empty()
        : monitorHook(call.name().stringValue(), call.typeSymbol());
  }

  private static Optional<Hook> monitorHook(String name, MethodTypeDesc type) {
    return Optional.ofNullable(MONITOR_METHODS.get(name + type.descriptorString()))
        .flatMap(hook -> instanceHook(hook, ConstantDescs.CD_Object, type));
  }

  /** Finds the hook for an instance method, which takes the receiver as its first parameter. */
  private static Optional<Hook> instanceHook(String hook, ClassDesc owner, MethodTypeDesc type) {
    return HookEmitter.find(hook, type.insertParameterTypes(0, owner));
  }

  static Optional<Hook> replacement(ClassFiles classes, InvokeInstruction call) {
    return replacement(
        classes,
        call.owner().asSymbol(),
        call.name().stringValue(),
        call.typeSymbol(),
        call.opcode() == Opcode.INVOKESTATIC);
  }

  static Optional<Hook> replacement(ClassFiles classes, DirectMethodHandleDesc method) {
    if (!method.lookupDescriptor().startsWith("(")) { // a handle to a field, as in a record
      return Optional.empty();
    }
    String name = method.methodName();
    MethodTypeDesc type = MethodTypeDesc.ofDescriptor(method.lookupDescriptor());
    if (name.equals("hashCode") && type.parameterCount() == 0) {
      return instanceHook(name, ConstantDescs.CD_Object, type);
    }
    boolean isStatic =
        method.kind() == DirectMethodHandleDesc.Kind.STATIC
            || method.kind() == DirectMethodHandleDesc.Kind.INTERFACE_STATIC;
    return replacement(classes, method.owner(), name, type, isStatic);
  }

  private static Optional<Hook> replacement(
      ClassFiles classes, ClassDesc owner, String name, MethodTypeDesc type, boolean isStatic) {
    if (isStatic && owner.equals(ConstantDescs.CD_Class) && classes.resetsStaticsOnFirstUse()) {
      return HookEmitter.find(name, type); // Class.forName must rerun the static initializer
    }
    if (isStatic) {
      // A static method can be called through a subclass, such as a solution's own Thread class.
      return classes.ancestors(owner).stream()
          .map(declaring -> STATIC_HOOKS.get(declaring + "." + name + type.descriptorString()))
          .filter(Objects::nonNull)
          .findFirst();
    }
    if (owner.equals(RUNTIME) || owner.equals(ConstantDescs.CD_Class)) {
      return instanceHook(name, owner, type).or(() -> monitorHook(name, type));
    }
    if (name.equals("parallelStream")) {
      return instanceHook(name, COLLECTION, type);
    }
    if (name.equals("parallel") && STREAMS.contains(owner.displayName())) {
      return instanceHook(name, type.returnType(), type);
    }
    return monitorHook(name, type);
  }
}
