package codec.json;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes values whose JSON can never change: scalars, enums, and records and Optionals of such
 * values. Anything else counts as mutable, including a record with an accessor that does more than
 * return its field. Reflection cannot reveal that, so this class reads the record's class file.
 *
 * <p>Like {@link MemberHandles}, it holds no state from a run, so the simulator leaves it alone.
 *
 * <p>Threading: thread-safe.
 */
final class Immutability {

  /** Exact classes, because a subclass of BigInteger or BigDecimal could be mutable. */
  private static final List<Class<?>> SCALARS =
      List.of(
          String.class,
          Boolean.class,
          Character.class,
          Byte.class,
          Short.class,
          Integer.class,
          Long.class,
          Float.class,
          Double.class,
          BigInteger.class,
          BigDecimal.class,
          UUID.class);

  /** The getters for the objects that a class's instances refer to; empty if it is mutable. */
  private static final ClassValue<Optional<List<MethodHandle>>> REFERENCES =
      new ClassValue<>() {
        @Override
        protected Optional<List<MethodHandle>> computeValue(Class<?> type) {
          if (Collection.class.isAssignableFrom(type) || Map.class.isAssignableFrom(type)) {
            return Optional.empty(); // even a record may then be encoded through its iterator
          }
          if (SCALARS.contains(type) || Enum.class.isAssignableFrom(type)) {
            return Optional.of(List.of());
          }
          return type.isRecord() ? findReferences(type) : Optional.empty();
        }
      };

  private Immutability() {}

  static boolean isImmutable(@Nullable Object value) {
    if (value == null) {
      return true;
    }
    if (value instanceof Optional<?> optional) {
      return isImmutable(optional.orElse(null));
    }
    Optional<List<MethodHandle>> getters = REFERENCES.get(value.getClass());
    if (getters.isEmpty()) {
      return false;
    }
    for (MethodHandle getter : getters.get()) {
      if (!isImmutable(get(getter, value))) {
        return false;
      }
    }
    return true;
  }

  private static @Nullable Object get(MethodHandle getter, Object record) {
    try {
      return (Object) getter.invokeExact(record);
    } catch (Throwable e) {
      throw new IllegalStateException("cannot read a field of " + record.getClass(), e);
    }
  }

  private static Optional<List<MethodHandle>> findReferences(Class<?> record) {
    String resource = "/" + record.getName().replace('.', '/') + ".class";
    try (InputStream in = record.getResourceAsStream(resource)) {
      if (in == null) {
        return Optional.empty();
      }
      ClassModel classFile = ClassFile.of().parse(in.readAllBytes());
      List<MethodHandle> getters = new ArrayList<>();
      for (RecordComponent component : record.getRecordComponents()) {
        if (!isPlainGetter(accessorCode(classFile, component))) {
          return Optional.empty();
        }
        if (!component.getType().isPrimitive()) {
          getters.add(MemberHandles.of(component.getAccessor(), MethodType.genericMethodType(1)));
        }
      }
      return Optional.of(getters);
    } catch (IOException | IllegalArgumentException _) {
      return Optional.empty(); // treating it as mutable only costs time
    }
  }

  private static List<Instruction> accessorCode(ClassModel classFile, RecordComponent component) {
    List<Instruction> code = new ArrayList<>();
    for (MethodModel method : classFile.methods()) {
      if (method.methodName().equalsString(component.getName())
          && method.methodType().equalsString("()" + component.getType().descriptorString())
          && method.code().isPresent()) {
        for (CodeElement element : method.code().get()) {
          if (element instanceof Instruction instruction) {
            code.add(instruction);
          }
        }
      }
    }
    return code;
  }

  /** Whether the code is {@code return this.field}. A record's fields are all final. */
  private static boolean isPlainGetter(List<Instruction> code) {
    return code.size() == 3
        && code.get(0).opcode() == Opcode.ALOAD_0
        && code.get(1).opcode() == Opcode.GETFIELD
        && code.get(2) instanceof ReturnInstruction;
  }
}
