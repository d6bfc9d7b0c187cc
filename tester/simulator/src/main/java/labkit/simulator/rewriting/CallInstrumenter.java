package labkit.simulator.rewriting;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import labkit.simulator.hooks.AccessSite;
import labkit.simulator.hooks.FieldHooks;
import labkit.simulator.hooks.KitMethod;
import labkit.simulator.rewriting.HookEmitter.Arguments;

/** Adds a call, with hooks for the variables that it accesses and the edges that it makes. */
final class CallInstrumenter {

  private static final Set<String> CHANGING_LISTS =
      CollectionMethods.words("sort reverse shuffle swap addAll fill rotate replaceAll");
  private static final Set<String> READING_COLLECTIONS =
      CollectionMethods.words("min max frequency binarySearch disjoint indexOfSubList enumeration");
  private static final Set<String> WRITING_ARRAYS =
      CollectionMethods.words("fill sort setAll parallelSort parallelPrefix parallelSetAll");
  private static final Set<String> READING_ARRAYS =
      CollectionMethods.words(
          "copyOf copyOfRange equals hashCode toString stream binarySearch compare mismatch");

  private static final Set<String> COPIED =
      Set.of("Collection", "Map", "SortedMap", "SortedSet", "PriorityQueue");

  private final CodeBuilder code;
  private final InvokeInstruction call;
  private final AccessSite site;
  private final int free;
  private final String owner;
  private final String method;

  /**
   * @param free the first local variable that is free
   */
  CallInstrumenter(CodeBuilder code, InvokeInstruction call, AccessSite site, int free) {
    this.code = code;
    this.call = call;
    this.site = site;
    this.free = free;
    owner = call.owner().asInternalName();
    method = call.name().stringValue();
  }

  /** Whether calls of a class of the JDK may need hooks. */
  static boolean isOfInterest(String owner) {
    return CollectionMethods.isCollection(owner)
        || owner.equals("java/util/Arrays")
        || owner.equals("java/util/Collections")
        || owner.equals("java/io/PrintStream")
        || owner.equals("java/util/Random");
  }

  /**
   * @param owners the called class and those that it extends
   */
  void emit(List<String> owners) {
    Optional<String> collection =
        owners.stream().filter(each -> CollectionMethods.isOfCollection(each, method)).findFirst();
    if (method.equals("<init>")) {
      constructor();
    } else if (owner.startsWith("java/util/concurrent/atomic/") && owner.endsWith("FieldUpdater")) {
      FieldHooks.handlesAreUsed();
      code.with(call);
    } else if (ignoresEdges()) {
      reportTextArguments(code, call.typeSymbol(), site, free);
      HookEmitter.withoutEdges(code, call);
    } else if (KitMethod.CALL.is(owner, method)) {
      withArgument(1, "sendsMessage");
    } else if (Stream.of(KitMethod.values())
        .anyMatch(it -> it.isEncoder() && it.is(owner, method))) {
      withArgument(0, "sendsMessage");
    } else if (call.opcode() == Opcode.INVOKESTATIC) {
      ofClass();
    } else if (collection.isPresent()) {
      if (collection.get().equals("java/lang/StringBuilder")) {
        reportTextArguments(code, call.typeSymbol(), site, free);
      }
      new CollectionInstrumenter(code, call, collection.get(), site.register(""), free).emit();
    } else if (owner.equals("java/lang/invoke/VarHandle") || owner.equals("sun/misc/Unsafe")) {
      ofVarHandle();
    } else {
      ofObject();
    }
  }

  /** Whether the edges of the call do not count: logging must not hide a race. */
  private boolean ignoresEdges() {
    return owner.equals("java/io/PrintStream")
        || owner.equals("java/util/Random")
        || owner.startsWith("java/util/logging/");
  }

  private boolean is(String otherOwner, String otherMethod) {
    return owner.equals(otherOwner) && method.equals(otherMethod);
  }

  private void constructor() {
    MethodTypeDesc type = call.typeSymbol();
    if (owner.startsWith("java/util/")
        && type.parameterCount() == 1
        && COPIED.contains(type.parameterType(0).displayName())) {
      HookEmitter.call(code.dup(), "readsAll", site.register(""));
    }
    code.with(call);
  }

  private void ofObject() {
    if (method.equals("clone") && call.owner().asSymbol().isArray()) {
      HookEmitter.call(code.dup(), "readArray", site.register(""));
    } else if (is("java/lang/Object", "toString")) {
      HookEmitter.call(code.dup(), "usedInText", site.register(""));
    }
    code.with(call);
    if (is("java/lang/Thread", "isInterrupted")) {
      HookEmitter.call(code, "interruptSeen");
    } else if (owner.equals("java/util/concurrent/locks/StampedLock")) {
      HookEmitter.call(code, method.equals("tryOptimisticRead") ? "optimistic" : "validated");
    }
  }

  private void ofClass() {
    boolean isOfCollections = owner.equals("java/util/Collections");
    boolean isOfArrays = owner.equals("java/util/Arrays");
    if (is("java/lang/System", "arraycopy")) {
      arraycopy();
    } else if (is("java/lang/Thread", "interrupted")) {
      HookEmitter.call(code.with(call), "interruptSeen");
    } else if (returnsView()) {
      code.dup().astore(free).with(call);
      HookEmitter.call(code.dup().aload(free), "returnsView");
    } else if (isOfCollections && CHANGING_LISTS.contains(method)) {
      withArgument(0, "changesStructure");
    } else if ((isOfCollections && READING_COLLECTIONS.contains(method))
        || (method.equals("copyOf") && CollectionMethods.isCollection(owner))) {
      withArgument(0, "readsAll");
    } else if (isOfArrays && WRITING_ARRAYS.contains(method)) {
      withArgument(0, "writeArray");
    } else if (isOfArrays && READING_ARRAYS.contains(method)) {
      withArgument(0, "readArray");
    } else {
      if (owner.equals("java/lang/String")
          || is("java/util/Objects", "toString")
          || owner.equals("trace/Trace")) {
        reportTextArguments(code, call.typeSymbol(), site, free);
      }
      code.with(call);
    }
  }

  /** Whether the result is a view of the first argument. */
  private boolean returnsView() {
    return switch (owner) {
      case "java/util/Collections" ->
          method.startsWith("unmodifiable") || method.startsWith("synchronized");
      case "labkit/simulator/hooks/Hooks" -> method.startsWith("parallel");
      default -> false;
    };
  }

  /** Adds a call that accesses one of its arguments. */
  private void withArgument(int argument, String hook) {
    MethodTypeDesc type = call.typeSymbol();
    if (argument < type.parameterCount() && !type.parameterType(argument).isPrimitive()) {
      Arguments arguments = new Arguments(code, type, free);
      HookEmitter.call(arguments.load(argument), hook, site.register(""));
      arguments.loadAll();
    }
    code.with(call);
  }

  /** A text is made of the arguments on the stack, which reads the collections among them. */
  static void reportTextArguments(
      CodeBuilder code, MethodTypeDesc type, AccessSite site, int free) {
    if (type.parameterList().stream().noneMatch(CallInstrumenter::mayBeCollection)) {
      return;
    }
    Arguments arguments = new Arguments(code, type, free);
    for (int i = 0; i < type.parameterCount(); i++) {
      if (mayBeCollection(type.parameterType(i))) {
        HookEmitter.call(arguments.load(i), "usedInText", site.register(""));
      }
    }
    arguments.loadAll();
  }

  private static boolean mayBeCollection(ClassDesc type) {
    String name = type.descriptorString();
    return name.equals("Ljava/lang/Object;")
        || name.equals("[Ljava/lang/Object;")
        || name.equals("Ljava/lang/Iterable;")
        || (name.startsWith("Ljava/util/")
            && CollectionMethods.isCollection(ClassFiles.internalName(type)));
  }

  /** {@code System.arraycopy(source, from, target, to, count)}. */
  private void arraycopy() {
    Arguments arguments = new Arguments(code, call.typeSymbol(), free);
    for (int array = 0; array <= 2; array += 2) {
      arguments.load(array);
      arguments.load(array + 1);
      arguments.load(4);
      HookEmitter.call(code, array == 0 ? "readArrayRange" : "writeArrayRange", site.register(""));
    }
    arguments.loadAll().with(call);
  }

  /**
   * The name of a VarHandle or Unsafe method gives the memory order. Plain access needs no hook.
   */
  private void ofVarHandle() {
    FieldHooks.handlesAreUsed();
    boolean reads = method.matches("get.*Volatile|getAcquire");
    boolean writes = method.matches("(set|put).*Volatile|setRelease|putOrdered.*");
    boolean doesBoth =
        method.startsWith("compareAnd")
            || method.startsWith("getAnd")
            || (method.startsWith("weakCompareAnd") && !method.endsWith("Plain"));
    if (reads) {
      Arguments arguments = new Arguments(code, call.typeSymbol(), free);
      arguments.loadAll().with(call);
      HookEmitter.call(loadObject(arguments), "handleReads");
    } else if (writes || doesBoth) {
      Arguments arguments = new Arguments(code, call.typeSymbol(), free);
      HookEmitter.call(loadObject(arguments), writes ? "handleWrites" : "handleReadsAndWrites");
      arguments.loadAll().with(call);
    } else {
      code.with(call);
    }
  }

  /** Pushes the object whose field a VarHandle accesses; null if the field is static. */
  private CodeBuilder loadObject(Arguments arguments) {
    boolean isStatic = arguments.types.isEmpty() || arguments.types.getFirst().isPrimitive();
    return isStatic ? code.aconst_null() : arguments.load(0);
  }
}
