package released;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;
import labkit.KitJar;

/**
 * The class files of a jar, by class name. For an API, they hold only the promised declarations.
 */
record ApiJar(SortedMap<String, ClassModel> classes) {

  /** The API of the last release, which {@code make freeze} replaces. */
  static final Path RELEASED = Release.ARCHIVES.resolveSibling("released-api.jar");

  private static final LocalDateTime ENTRY_TIME = LocalDateTime.of(2025, 1, 1, 0, 0);

  static ApiJar released() throws IOException {
    return read(RELEASED);
  }

  static ApiJar current() throws IOException {
    return new ApiExtractor(read(KitJar.path())).extract();
  }

  static ApiJar read(Path jar) throws IOException {
    SortedMap<String, ClassModel> classes = new TreeMap<>();
    try (ZipInputStream in =
        new ZipInputStream(new ByteArrayInputStream(Files.readAllBytes(jar)))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        if (entry.getName().endsWith(".class")) {
          ClassModel type = ClassFile.of().parse(in.readAllBytes());
          classes.put(type.thisClass().asInternalName().replace('/', '.'), type);
        }
      }
    }
    return new ApiJar(classes);
  }

  byte[] toBytes() throws IOException {
    // A new constant pool leaves out the constants of the code that was dropped.
    ClassFile writer = ClassFile.of(ClassFile.ConstantPoolSharingOption.NEW_POOL);
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream out = new ZipOutputStream(bytes)) {
      for (ClassModel type : classes.values()) {
        ZipEntry entry = new ZipEntry(type.thisClass().asInternalName() + ".class");
        entry.setTimeLocal(ENTRY_TIME);
        out.putNextEntry(entry);
        out.write(writer.transformClass(type, ClassTransform.ACCEPT_ALL));
      }
    }
    return bytes.toByteArray();
  }

  static ClassModel transform(ClassModel type, ClassTransform transform) {
    return ClassFile.of().parse(ClassFile.of().transformClass(type, transform));
  }
}
