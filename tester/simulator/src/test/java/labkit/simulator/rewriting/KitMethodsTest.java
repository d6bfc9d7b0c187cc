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

/** The simulator must notice when a method that it hooks by name has changed. */
class KitMethodsTest {

  private static final ClassLoader LOADER = KitMethodsTest.class.getClassLoader();

  @Test
  void acceptsTheRealKit() {
    assertThatCode(() -> ClassRewriter.checkKitMethods(LOADER)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @EnumSource
  void rejectsARenamedMethod(KitMethod kitMethod) {
    assertReportedMissing(
        kitMethod, changed(kitMethod, ClassTransform.dropping(part -> matches(kitMethod, part))));
  }

  @Test
  void rejectsAChangedSignature() {
    KitMethod kitMethod = KitMethod.APPEND;
    ClassTransform adding =
        ClassTransform.endHandler(type ->
            type.withMethod(
                kitMethod.method, ConstantDescs.MTD_void, ClassFile.ACC_PUBLIC, _ -> {}));
    assertReportedMissing(
        kitMethod,
        changed(
            kitMethod, ClassTransform.dropping(part -> matches(kitMethod, part)).andThen(adding)));
  }

  @Test
  void rejectsAMissingClass() {
    assertReportedMissing(KitMethod.HANDLE, null);
  }

  private static boolean matches(KitMethod kitMethod, ClassElement part) {
    return part instanceof MethodModel method && method.methodName().equalsString(kitMethod.method);
  }

  private static byte[] changed(KitMethod kitMethod, ClassTransform change) {
    return ClassFile.of()
        .transformClass(ClassFiles.parse(LOADER, kitMethod.owner).orElseThrow(), change);
  }

  /** Replaces the method's class with the given bytes, or removes it if they are null. */
  private static void assertReportedMissing(KitMethod kitMethod, byte @Nullable [] bytes) {
    ClassLoader changed =
        new ClassLoader(LOADER) {
          @Override
          public @Nullable InputStream getResourceAsStream(String name) {
            if (!name.equals(kitMethod.owner + ".class")) {
              return super.getResourceAsStream(name);
            }
            return bytes == null ? null : new ByteArrayInputStream(bytes);
          }
        };
    assertThatThrownBy(() -> ClassRewriter.checkKitMethods(changed))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining(kitMethod.owner + "." + kitMethod.method + "(");
  }
}
