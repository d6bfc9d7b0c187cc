package labkit.solution;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.lang.classfile.AccessFlags;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;

/** Reduces classes to what other code can compile against: no method bodies or private members. */
final class ClassSignatures {

  /** Rebuilds the constant pool, so that removed code leaves no trace in it. */
  private static final ClassFile WITH_FRESH_POOL =
      ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);

  private ClassSignatures() {}

  /** Returns a string that changes whenever a signature in the folder changes. */
  static String of(Path folder) throws IOException {
    StringBuilder signatures = new StringBuilder();
    for (ClassModel model : SolutionClasses.readAll(folder)) {
      byte[] stripped = WITH_FRESH_POOL.transformClass(model, ClassSignatures::keepVisible);
      signatures.append(new String(stripped, ISO_8859_1));
    }
    return signatures.toString();
  }

  private static void keepVisible(ClassBuilder builder, ClassElement element) {
    switch (element) {
      // Drop these attributes, because adding a lambda changes them without changing any signature.
      case InnerClassesAttribute _, NestMembersAttribute _ -> {}
      case FieldModel field when isPrivateOrSynthetic(field.flags()) -> {}
      case MethodModel method when isPrivateOrSynthetic(method.flags()) -> {}
      case MethodModel method ->
          builder.transformMethod(
              method, MethodTransform.dropping(part -> part instanceof CodeModel));
      default -> builder.with(element);
    }
  }

  static boolean isPrivateOrSynthetic(AccessFlags flags) {
    return flags.has(AccessFlag.PRIVATE) || flags.has(AccessFlag.SYNTHETIC);
  }
}
