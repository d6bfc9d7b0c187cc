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

/** All that other classes can be compiled against: classes without code and private members. */
final class ClassSignatures {

  /** Writes class files without what only removed parts have needed. */
  private static final ClassFile WITHOUT_REST =
      ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);

  private ClassSignatures() {}

  /** A text that changes when the signatures of the classes in a folder change. */
  static String of(Path folder) throws IOException {
    StringBuilder signatures = new StringBuilder();
    for (ClassModel model : SolutionClasses.in(folder)) {
      byte[] bare = WITHOUT_REST.transformClass(model, ClassSignatures::keepOpen);
      signatures.append(new String(bare, ISO_8859_1));
    }
    return signatures.toString();
  }

  private static void keepOpen(ClassBuilder builder, ClassElement element) {
    switch (element) {
      // Each lambda adds to the first of them.
      case InnerClassesAttribute _, NestMembersAttribute _ -> {}
      case FieldModel field when isHidden(field.flags()) -> {}
      case MethodModel method when isHidden(method.flags()) -> {}
      case MethodModel method ->
          builder.transformMethod(
              method, MethodTransform.dropping(part -> part instanceof CodeModel));
      default -> builder.with(element);
    }
  }

  private static boolean isHidden(AccessFlags flags) {
    return flags.has(AccessFlag.PRIVATE) || flags.has(AccessFlag.SYNTHETIC);
  }
}
