package labkit.simulator.rewriting;

import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFileVersion;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Label;
import java.lang.classfile.MethodModel;
import java.lang.classfile.instruction.LineNumber;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.util.Objects;
import labkit.simulator.hooks.KitMethod;
import labkit.simulator.rewriting.RewrittenClass.HookLevel;
import labkit.usercode.MethodReferenceRewriter;

/**
 * Rewrites a class under test for simulation.
 *
 * <ul>
 *   <li>Monitors are simulated, because the JVM picks a real one's next owner unpredictably.
 *   <li>Calls that read a clock, block or draw a random number go to hooks; see {@link HookedCalls}
 *       and {@link InstructionRewriter}.
 *   <li>The static initializer becomes repeatable, so that static state can be reset.
 *   <li>Each {@link KitMethod} starts with a hook, except encoders (serializers), which the race
 *       detector hooks at their call sites.
 * </ul>
 */
public final class ClassRewriter implements ClassTransform {

  private static final ClassDesc KIT_METHOD = KitMethod.class.describeConstable().orElseThrow();

  private final RewrittenClass type;
  private final StaticInitializerCopy initializerCopy;
  private final RaceInstrumenter raceInstrumenter;
  private final MethodReferenceRewriter methodReferences;

  private ClassRewriter(RewrittenClass type) {
    this.type = type;
    initializerCopy = new StaticInitializerCopy(type);
    raceInstrumenter = new RaceInstrumenter(type);
    methodReferences = new MethodReferenceRewriter(type.model(), "$simulator$call$");
  }

  /** Rewrites a class, dropping optional hooks if a method would exceed the JVM's size limit. */
  public static byte[] rewrite(
      byte[] bytes, ClassLoader loader, RaceInstrumentation instrumentation) {
    ClassFile classFile = ClassFiles.parserFor(loader);
    ClassModel model = classFile.parse(bytes);
    if (CoverageProbes.covers(model.thisClass().asInternalName())) {
      model = classFile.parse(CoverageProbes.add(bytes, classFile));
    }
    IllegalArgumentException tooLarge = null;
    for (HookLevel hookLevel : HookLevel.values()) {
      try {
        RewrittenClass type =
            new RewrittenClass(model, new ClassFiles(loader), instrumentation, hookLevel);
        return classFile.transformClass(model, new ClassRewriter(type));
      } catch (IllegalArgumentException e) {
        tooLarge = e;
      }
    }
    String name = model.thisClass().asInternalName().replace('/', '.');
    String why = Objects.requireNonNull(tooLarge).getMessage();
    throw new IllegalArgumentException(
        "a method of " + name + " is too large to instrument: " + why, tooLarge);
  }

  /** Checks that each {@link KitMethod} exists; a renamed one would silently lose its hook. */
  public static void checkKitMethods(ClassLoader loader) {
    for (KitMethod kitMethod : KitMethod.values()) {
      if (ClassFiles.parse(loader, kitMethod.owner).stream()
          .flatMap(model -> model.methods().stream())
          .noneMatch(method -> matches(kitMethod, method))) {
        throw new IllegalStateException(
            "the simulator depends on %s.%s%s, which does not exist"
                .formatted(kitMethod.owner, kitMethod.method, kitMethod.descriptor));
      }
    }
  }

  private static boolean matches(KitMethod kitMethod, MethodModel method) {
    return method.methodName().equalsString(kitMethod.method)
        && method.methodType().equalsString(kitMethod.descriptor);
  }

  @Override
  public void accept(ClassBuilder builder, ClassElement element) {
    switch (element) {
      case MethodModel method when method.code().isPresent() -> rewriteMethod(builder, method);
      case FieldModel field when needsFinalRemoved(field) ->
          builder.transformField(
              field,
              (fieldBuilder, part) -> {
                if (part instanceof AccessFlags flags) {
                  fieldBuilder.withFlags(flags.flagsMask() & ~ClassFile.ACC_FINAL);
                } else {
                  fieldBuilder.with(part);
                }
              });
      case ClassFileVersion version -> builder.with(withRequiredVersion(version));
      // Old compilers omit ACC_ABSTRACT or set ACC_SUPER, which is illegal in a newer class file.
      case AccessFlags flags when flags.has(AccessFlag.INTERFACE) ->
          builder.withFlags((flags.flagsMask() | ClassFile.ACC_ABSTRACT) & ~ClassFile.ACC_SUPER);
      default -> builder.with(element);
    }
  }

  /**
   * Rewritten code loads class constants, which need Java 5. The copy of an interface's static
   * initializer is a static method, which needs Java 8.
   */
  private ClassFileVersion withRequiredVersion(ClassFileVersion version) {
    int needed =
        type.model().flags().has(AccessFlag.INTERFACE)
            ? ClassFile.JAVA_8_VERSION
            : ClassFile.JAVA_5_VERSION;
    return version.majorVersion() < needed ? ClassFileVersion.of(needed, 0) : version;
  }

  /** Static fields and the fields of enum constants must be assignable in order to be reset. */
  private boolean needsFinalRemoved(FieldModel field) {
    return field.flags().has(AccessFlag.STATIC)
        ? !initializerCopy.mustStayFinal(field)
        : type.model().superclass().stream()
            .flatMap(superclass -> type.classes().ancestors(superclass.asSymbol()).stream())
            .anyMatch("java/lang/Enum"::equals);
  }

  @Override
  public void atEnd(ClassBuilder builder) {
    initializerCopy.addIfMissing(builder);
    raceInstrumenter.atEnd(builder);
    methodReferences.addBridgeMethods(builder);
  }

  private void rewriteMethod(ClassBuilder builder, MethodModel method) {
    if (method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME)) {
      initializerCopy.rewrite(
          builder, method.code().orElseThrow(), () -> instructionTransform(method));
    } else if (method.methodName().equalsString("finalize")
        && method.methodType().equalsString("()V")) {
      // Emptied, because the garbage collector would call it at an unpredictable time.
      builder.withMethodBody(
          method.methodName(),
          method.methodType(),
          method.flags().flagsMask(),
          CodeBuilder::return_);
    } else {
      builder.transformMethod(
          method,
          (methodBuilder, part) -> {
            switch (part) {
              case AccessFlags flags ->
                  methodBuilder.withFlags(flags.flagsMask() & ~ClassFile.ACC_SYNCHRONIZED);
              case CodeModel original ->
                  methodBuilder.withCode(code -> rewriteBody(code, original, method));
              default -> methodBuilder.with(part);
            }
          });
    }
  }

  private void rewriteBody(CodeBuilder code, CodeModel original, MethodModel method) {
    if (type.classes().resetsStaticsOnFirstUse()) {
      initializerGuards(method).guardEntry(code);
    }
    for (KitMethod kitMethod : KitMethod.values()) {
      if (kitMethod.owner.equals(type.name())
          && type.isKit()
          && matches(kitMethod, method)
          && !kitMethod.isEncoder()) {
        code.getstatic(KIT_METHOD, kitMethod.name(), KIT_METHOD);
        code.aload(kitMethod.argumentSlot());
        HookEmitter.call(code, "onKitMethod");
      }
    }
    raceInstrumenter.emitPrologue(code, method);
    ContractInstrumenter.of(type, method).ifPresent(it -> it.emitPrologue(code));
    if (method.flags().has(AccessFlag.SYNCHRONIZED)) {
      rewriteSynchronizedBody(code, original, method);
    } else {
      code.transform(original, raceInstrumenter.withEpilogue(instructionTransform(method), method));
    }
  }

  /** Replaces the synchronized modifier with hooks that exit the monitor on every path. */
  private void rewriteSynchronizedBody(CodeBuilder code, CodeModel original, MethodModel method) {
    if (!type.isKit()) {
      HookEmitter.call(loadMonitor(code, method), "maybeYieldBeforeMonitor");
    }
    // As in a real JVM, a thread that waits to enter the method is at its first line. The hook
    // above
    // must stay without one, because explorations choose stall points by their locations.
    original.elementStream().filter(LineNumber.class::isInstance).findFirst().ifPresent(code::with);
    emitMonitorHook(code, method, "monitorEnter");
    CodeTransform exitMonitor =
        HookEmitter.beforeReturn(inner -> {
          emitMonitorHook(inner, method, "monitorExit");
          if (type.yieldsAfterSync()) {
            HookEmitter.call(inner, "maybeYieldAfterSync");
          }
        });
    Label start = code.newBoundLabel();
    CodeTransform body = instructionTransform(method).andThen(exitMonitor);
    code.transform(original, raceInstrumenter.withEpilogue(body, method));
    Label end = code.newBoundLabel();
    code.exceptionCatchAll(start, end, end); // the handler starts where the body ends
    emitMonitorHook(code, method, "monitorExit");
    code.athrow();
  }

  private CodeBuilder loadMonitor(CodeBuilder code, MethodModel method) {
    return method.flags().has(AccessFlag.STATIC)
        ? code.loadConstant(type.model().thisClass().asSymbol())
        : code.aload(0);
  }

  private void emitMonitorHook(CodeBuilder code, MethodModel method, String hook) {
    loadMonitor(code, method);
    if (raceInstrumenter.ignoresEdges) { // this class must create no happens-before edges
      HookEmitter.call(code, "ignoreEdges");
    }
    HookEmitter.call(code, hook);
    if (raceInstrumenter.ignoresEdges) {
      HookEmitter.call(code, "stopIgnoringEdges");
    }
  }

  private CodeTransform instructionTransform(MethodModel method) {
    CodeTransform base =
        CodeTransform.ofStateful(() ->
            new InstructionRewriter(
                type,
                methodReferences,
                freeSlot -> raceInstrumenter.hooksForBridge(method, freeSlot)));
    CodeTransform hooked =
        raceInstrumenter.withHooks(
            type.classes().resetsStaticsOnFirstUse()
                ? initializerGuards(method).andThen(base)
                : base,
            method);
    return ContractInstrumenter.of(type, method).map(hooked::andThen).orElse(hooked);
  }

  /** The hooks that rerun a class's static initializer on its first use in each run. */
  private InitializerGuards initializerGuards(MethodModel method) {
    return new InitializerGuards(type, initializerCopy.hasStaticState, method);
  }
}
