package labkit.simulator.rewriting;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Label;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import labkit.simulator.hooks.ArrayHooks;
import labkit.simulator.hooks.CollectionHooks;
import labkit.simulator.hooks.ContractHooks;
import labkit.simulator.hooks.EnvironmentHooks;
import labkit.simulator.hooks.FieldHooks;
import labkit.simulator.hooks.HandleHooks;
import labkit.simulator.hooks.HappensBeforeHooks;
import labkit.simulator.hooks.Hooks;
import labkit.simulator.hooks.IdentityHashes;
import labkit.simulator.hooks.InitializerHooks;
import labkit.simulator.hooks.MapHooks;
import labkit.simulator.hooks.MessageHooks;
import labkit.simulator.hooks.ObjectHooks;
import labkit.simulator.hooks.RandomHooks;
import labkit.simulator.hooks.StaticFieldHooks;
import labkit.simulator.hooks.WakeupHooks;

/** Emits calls to hooks: the static methods through which rewritten code calls the simulator. */
public final class HookEmitter {

  /** Hooks are the public methods of these classes. A name may appear in only one class. */
  private static final List<Class<?>> HOOK_CLASSES =
      List.of(
          ArrayHooks.class,
          CollectionHooks.class,
          ContractHooks.class,
          EnvironmentHooks.class,
          FieldHooks.class,
          HandleHooks.class,
          HappensBeforeHooks.class,
          Hooks.class,
          IdentityHashes.class,
          InitializerHooks.class,
          MapHooks.class,
          MessageHooks.class,
          ObjectHooks.class,
          RandomHooks.class,
          StaticFieldHooks.class,
          WakeupHooks.class);

  record Hook(ClassDesc owner, String name, MethodTypeDesc type) {

    void call(CodeBuilder code) {
      code.invokestatic(owner, name, type);
    }

    DirectMethodHandleDesc asHandle() {
      return MethodHandleDesc.ofMethod(DirectMethodHandleDesc.Kind.STATIC, owner, name, type);
    }

    static Hook of(Method method) {
      return new Hook(
          method.getDeclaringClass().describeConstable().orElseThrow(),
          method.getName(),
          MethodType.methodType(method.getReturnType(), method.getParameterTypes())
              .describeConstable()
              .orElseThrow());
    }
  }

  /** Keyed both by name and by name plus descriptor. */
  private static final Map<String, Hook> HOOKS = new HashMap<>();

  static {
    for (Class<?> hooks : HOOK_CLASSES) {
      for (Method method : hooks.getDeclaredMethods()) {
        if (Modifier.isPublic(method.getModifiers())) {
          Hook hook = Hook.of(method);
          HOOKS.put(hook.name, hook);
          HOOKS.put(hook.name + hook.type.descriptorString(), hook);
        }
      }
    }
  }

  private HookEmitter() {}

  /** Looks up a hook that is not overloaded. */
  static Hook hook(String name) {
    return Objects.requireNonNull(HOOKS.get(name), name);
  }

  static boolean hasHook(String name) {
    return HOOKS.containsKey(name);
  }

  static Optional<Hook> find(String name, MethodTypeDesc type) {
    return Optional.ofNullable(HOOKS.get(name + type.descriptorString()));
  }

  /** Calls a hook whose arguments are on the stack. */
  static void call(CodeBuilder code, String name) {
    hook(name).call(code);
  }

  static void call(CodeBuilder code, String name, ConstantDesc lastArgument) {
    call(code.loadConstant(lastArgument), name);
  }

  static CodeTransform beforeReturn(Consumer<CodeBuilder> emitter) {
    return (code, element) -> {
      if (element instanceof ReturnInstruction) {
        emitter.accept(code);
      }
      code.with(element);
    };
  }

  /** Calls a hook with the method's receiver, before the method's own code. */
  static CodeTransform atStart(String hook) {
    return new CodeTransform() {
      @Override
      public void atStart(CodeBuilder code) {
        call(code.aload(0), hook);
      }

      @Override
      public void accept(CodeBuilder code, CodeElement element) {
        code.with(element);
      }
    };
  }

  /** Calls a hook with the method's receiver, before each return. */
  static CodeTransform atReturn(String hook) {
    return beforeReturn(code -> call(code.aload(0), hook));
  }

  /** Spills a call's arguments from the stack into local variables, leaving the receiver. */
  public static final class Arguments {

    final List<ClassDesc> types;
    private final CodeBuilder code;

    /** Each argument's slot, followed by the next free slot. */
    private final int[] slots;

    public Arguments(CodeBuilder code, MethodTypeDesc type, int freeSlot) {
      this.code = code;
      types = type.parameterList();
      slots = new int[types.size() + 1];
      slots[0] = freeSlot;
      for (int i = 0; i < types.size(); i++) {
        slots[i + 1] = slots[i] + kind(i).slotSize();
      }
      for (int i = types.size() - 1; i >= 0; i--) {
        code.storeLocal(kind(i), slots[i]);
      }
    }

    private TypeKind kind(int i) {
      return TypeKind.from(types.get(i)).asLoadable();
    }

    public int nextFreeSlot() {
      return slots[types.size()];
    }

    public CodeBuilder load(int i) {
      return code.loadLocal(kind(i), slots[i]);
    }

    public CodeBuilder loadAll() {
      for (int i = 0; i < types.size(); i++) {
        load(i);
      }
      return code;
    }
  }

  /** Boxes the value on top of the stack if it is primitive. */
  public static void box(CodeBuilder code, TypeKind kind) {
    if (kind != TypeKind.REFERENCE) {
      ClassDesc box = boxOf(kind);
      code.invokestatic(box, "valueOf", MethodTypeDesc.of(box, kind.upperBound()));
    }
  }

  /** Undoes {@link #box}. A reference is cast to the given type. */
  static void unbox(CodeBuilder code, TypeKind kind, ClassDesc type) {
    if (kind == TypeKind.REFERENCE) {
      code.checkcast(type);
    } else {
      ClassDesc primitive = kind.upperBound();
      code.checkcast(boxOf(kind));
      code.invokevirtual(
          boxOf(kind), primitive.displayName() + "Value", MethodTypeDesc.of(primitive));
    }
  }

  private static ClassDesc boxOf(TypeKind kind) {
    return switch (kind) {
      case LONG -> ConstantDescs.CD_Long;
      case FLOAT -> ConstantDescs.CD_Float;
      case DOUBLE -> ConstantDescs.CD_Double;
      default -> ConstantDescs.CD_Integer;
    };
  }

  /** Emits a call whose synchronization the race detector ignores, whether it returns or throws. */
  static void withoutHappensBefore(CodeBuilder code, InvokeInstruction invocation) {
    Label handler = code.newLabel();
    Label after = code.newLabel();
    call(code, "ignoreEdges");
    Label start = code.newBoundLabel();
    code.with(invocation);
    Label end = code.newBoundLabel();
    call(code, "stopIgnoringEdges");
    code.goto_(after);
    code.labelBinding(handler);
    call(code, "stopIgnoringEdges");
    code.athrow();
    code.labelBinding(after);
    code.exceptionCatchAll(start, end, handler);
  }
}
