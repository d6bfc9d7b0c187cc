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
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.reflect.AccessFlag;
import java.util.Objects;
import labkit.MethodReferences;
import labkit.simulator.hooks.KitMethod;
import labkit.simulator.rewriting.RewrittenClass.Detail;

/**
 * Rewrites a class of the code under test so that it can be simulated; what it does is the same.
 *
 * <ul>
 *   <li>Monitors become those of the simulation: those of the JVM change hands at moments that no
 *       seed controls.
 *   <li>Calls that read a clock, wait or draw a random number go to hooks: see {@link HookedCalls}
 *       and {@link InstructionRewriter}.
 *   <li>The static initializer can be called again, to reset the static state.
 *   <li>Each {@link KitMethod} begins with a hook.
 * </ul>
 */
public final class ClassRewriter implements ClassTransform {

  private static final ClassDesc KIT_METHOD = KitMethod.class.describeConstable().orElseThrow();

  private final RewrittenClass type;
  private final StaticInitializerCopy initializer;
  private final RaceInstrumenter races;
  private final MethodReferences references;

  private ClassRewriter(RewrittenClass type) {
    this.type = type;
    initializer = new StaticInitializerCopy(type);
    races = new RaceInstrumenter(type);
    references = new MethodReferences(type.model(), "$simulator$call$");
  }

  /** Rewrites a class, with as many hooks as fit into its methods. */
  public static byte[] rewrite(byte[] bytes, ClassLoader loader, RewritingGoal goal) {
    ClassFile classFile = ClassFiles.withHierarchyOf(loader);
    ClassModel model = classFile.parse(bytes);
    IllegalArgumentException tooLarge = null;
    for (Detail detail : Detail.values()) {
      try {
        RewrittenClass type = new RewrittenClass(model, new ClassFiles(loader), goal, detail);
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

  /**
   * Checks that each {@link KitMethod} exists: one that was renamed would silently lose its hooks.
   */
  public static void checkKitMethods(ClassLoader loader) {
    for (KitMethod known : KitMethod.values()) {
      if (ClassFiles.parse(loader, known.owner).stream()
          .flatMap(model -> model.methods().stream())
          .noneMatch(method -> is(known, method))) {
        throw new IllegalStateException(
            "the simulator depends on %s.%s%s, which does not exist"
                .formatted(known.owner, known.method, known.descriptor));
      }
    }
  }

  private static boolean is(KitMethod known, MethodModel method) {
    return method.methodName().equalsString(known.method)
        && method.methodType().equalsString(known.descriptor);
  }

  @Override
  public void accept(ClassBuilder builder, ClassElement element) {
    switch (element) {
      case MethodModel method when method.code().isPresent() -> method(builder, method);
      case FieldModel field when losesFinal(field) ->
          builder.transformField(
              field,
              (to, part) -> {
                if (part instanceof AccessFlags flags) {
                  to.withFlags(flags.flagsMask() & ~ClassFile.ACC_FINAL);
                } else {
                  to.with(part);
                }
              });
      case ClassFileVersion version -> builder.with(raised(version));
      // Old compilers set other flags on interfaces, which the JVM rejects in a newer class file.
      case AccessFlags flags when flags.has(AccessFlag.INTERFACE) ->
          builder.withFlags((flags.flagsMask() | ClassFile.ACC_ABSTRACT) & ~ClassFile.ACC_SUPER);
      default -> builder.with(element);
    }
  }

  /**
   * Rewritten code loads class constants, which need Java 5. The copy of an interface's static
   * initializer is a static method, which needs Java 8.
   */
  private ClassFileVersion raised(ClassFileVersion version) {
    int needed =
        type.model().flags().has(AccessFlag.INTERFACE)
            ? ClassFile.JAVA_8_VERSION
            : ClassFile.JAVA_5_VERSION;
    return version.majorVersion() < needed ? ClassFileVersion.of(needed, 0) : version;
  }

  /** Whether a field must become non-final to be reset, as must those of an enum's constants. */
  private boolean losesFinal(FieldModel field) {
    return field.flags().has(AccessFlag.STATIC)
        ? !initializer.isConstant(field)
        : type.model().superclass().stream()
            .flatMap(superclass -> type.classes().ancestors(superclass.asSymbol()).stream())
            .anyMatch("java/lang/Enum"::equals);
  }

  @Override
  public void atEnd(ClassBuilder builder) {
    initializer.addIfMissing(builder);
    races.atEnd(builder);
    references.addMethods(builder);
  }

  private void method(ClassBuilder builder, MethodModel method) {
    if (method.methodName().equalsString(ConstantDescs.CLASS_INIT_NAME)) {
      initializer.rewrite(builder, method.code().orElseThrow(), () -> instructions(method));
    } else if (method.methodName().equalsString("finalize")
        && method.methodType().equalsString("()V")) {
      // Emptied: the garbage collector would call it at a moment that no seed controls.
      builder.withMethodBody(
          method.methodName(),
          method.methodType(),
          method.flags().flagsMask(),
          CodeBuilder::return_);
    } else {
      builder.transformMethod(
          method,
          (to, part) -> {
            switch (part) {
              case AccessFlags flags ->
                  to.withFlags(flags.flagsMask() & ~ClassFile.ACC_SYNCHRONIZED);
              case CodeModel original -> to.withCode(code -> body(code, original, method));
              default -> to.with(part);
            }
          });
    }
  }

  private void body(CodeBuilder code, CodeModel original, MethodModel method) {
    if (type.classes().areResetLazily()) {
      guards(method).guardEntry(code);
    }
    for (KitMethod known : KitMethod.values()) {
      if (type.isKit()
          && known.owner.equals(type.name())
          && is(known, method)
          && !known.isEncoder()) {
        code.getstatic(KIT_METHOD, known.name(), KIT_METHOD);
        code.aload(known.descriptor.startsWith("([B") ? 1 : 0);
        HookEmitter.call(code, "entersKitMethod");
      }
    }
    races.begin(code, method);
    if (method.flags().has(AccessFlag.SYNCHRONIZED)) {
      withMonitor(code, original, method);
    } else {
      code.transform(original, races.withEnd(instructions(method), method));
    }
  }

  /** A synchronized method becomes one that enters the monitor and leaves it on every way out. */
  private void withMonitor(CodeBuilder code, CodeModel original, MethodModel method) {
    if (!type.isKit()) {
      HookEmitter.call(code, "mayYield");
    }
    callWithMonitor(code, method, "monitorEnter");
    CodeTransform leaving =
        HookEmitter.beforeReturn(inner -> {
          callWithMonitor(inner, method, "monitorExit");
          if (type.yieldsAfter()) {
            HookEmitter.call(inner, "mayYieldAfter");
          }
        });
    Label start = code.newBoundLabel();
    code.transform(original, races.withEnd(instructions(method).andThen(leaving), method));
    Label end = code.newBoundLabel();
    code.exceptionCatchAll(start, end, end);
    callWithMonitor(code, method, "monitorExit");
    code.athrow();
  }

  private void callWithMonitor(CodeBuilder code, MethodModel method, String hook) {
    if (method.flags().has(AccessFlag.STATIC)) {
      code.loadConstant(type.model().thisClass().asSymbol());
    } else {
      code.aload(0);
    }
    if (races.ignoresEdges) {
      HookEmitter.call(code, "ignoreEdges");
    }
    HookEmitter.call(code, hook);
    if (races.ignoresEdges) {
      HookEmitter.call(code, "countEdges");
    }
  }

  private CodeTransform instructions(MethodModel method) {
    CodeTransform usual = CodeTransform.ofStateful(() -> new InstructionRewriter(type, references));
    return races.withHooks(
        type.classes().areResetLazily() ? guards(method).andThen(usual) : usual, method);
  }

  private InitializerGuards guards(MethodModel method) {
    return new InitializerGuards(type, initializer.hasStaticState, method);
  }
}
