package labkit.simulator.rewriting;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.MethodModel;
import java.lang.constant.ConstantDescs;
import labkit.simulator.hooks.KitMethod;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A method by which the simulation knows what a program does cannot be lost without a word. */
class KitMethodsTest {

  private static final ClassLoader HERE = KitMethodsTest.class.getClassLoader();

  @Test
  void allAreThere() {
    assertThatCode(() -> ClassRewriter.checkKitMethods(HERE)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @EnumSource
  void oneThatWasRenamedIsMissed(KitMethod known) {
    assertMissed(known, changed(known, ClassTransform.dropping(part -> is(known, part))));
  }

  @Test
  void oneOfThatNameWithOtherArgumentsIsNotTheSame() {
    KitMethod known = KitMethod.APPEND;
    ClassTransform adding =
        ClassTransform.endHandler(type ->
            type.withMethod(known.method, ConstantDescs.MTD_void, ClassFile.ACC_PUBLIC, _ -> {}));
    assertMissed(
        known, changed(known, ClassTransform.dropping(part -> is(known, part)).andThen(adding)));
  }

  @Test
  void aClassThatIsGoneIsMissed() {
    assertMissed(KitMethod.HANDLE, null);
  }

  private static boolean is(KitMethod known, ClassElement part) {
    return part instanceof MethodModel method && method.methodName().equalsString(known.method);
  }

  private static byte[] changed(KitMethod known, ClassTransform change) {
    return ClassFile.of().transformClass(ClassFiles.parse(HERE, known.owner).orElseThrow(), change);
  }

  /** Checks a kit in which the method's class has other bytes; null: it has no such class. */
  private static void assertMissed(KitMethod known, byte @Nullable [] bytes) {
    ClassLoader changed =
        new ClassLoader(HERE) {
          @Override
          public @Nullable InputStream getResourceAsStream(String name) {
            if (!name.equals(known.owner + ".class")) {
              return super.getResourceAsStream(name);
            }
            return bytes == null ? null : new ByteArrayInputStream(bytes);
          }
        };
    assertThatThrownBy(() -> ClassRewriter.checkKitMethods(changed))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(known.owner + "." + known.method + "(");
  }
}
