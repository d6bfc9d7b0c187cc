package labkit.handout;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import labkit.handout.Course.Assignment;
import labkit.handout.Course.PublishedPlan;
import labkit.packaging.Archive;

/**
 * Builds handouts of a few bytes, which have one file for each thing that a course decides.
 *
 * @param kit its {@code src/handout} is copied as it is
 */
record TinyBuilder(Path kit, HandoutRequest request) implements Publisher.Builder {

  /** The tests that a handout with Lab 4 has, unless they are withheld. */
  static final List<String> LAB_4_TESTS = List.of("TestContractMaybe4B", "TestContractLostPlace4A");

  /** What only a class of the reference solution contains. */
  static String referenceCanary(String packageName) {
    return "referenceOf_" + packageName;
  }

  static byte[] compiledClass(String name, String field) {
    return ClassFile.of()
        .build(ClassDesc.of(name), type -> type.withField(field, ConstantDescs.CD_int, 0));
  }

  @Override
  public void compile(Set<String> packages, Path folder) throws IOException {
    for (String name : packages) {
      String field =
          request.replaces(name)
              ? request.environment().getOrDefault("RAFT", "")
              : referenceCanary(name);
      Archive.write(
          folder.resolve(name + ".jar"),
          Map.of(name + "/Server.class", compiledClass(name + ".Server", field)));
    }
  }

  @Override
  public Set<Path> write(Course course, Path jars, Path folder) throws IOException {
    FileTree.copy(kit.resolve("src/handout"), folder);
    write(folder.resolve("README.md"), "Introduction: " + course.intro());
    List<Lab> labs = course.labs(ProjectLayout.CURRENT);
    for (Lab lab : labs) {
      write(folder.resolve("src/main/java", lab.testPackage(), "Server.java"), "// To do.");
    }
    for (String test : LAB_4_TESTS) {
      if (Lab.packagesOf(labs).contains("rsm") && !course.withheldTests().contains(test)) {
        write(folder.resolve("src/test/java/" + test + ".java"), "void %s() {}".formatted(test));
      }
    }
    for (Assignment assignment : course.assignments()) {
      PublishedPlan plan = assignment.plan();
      for (String lab : assignment.graded()) {
        write(folder.resolve("plans", lab), plan == null ? "" : plan.contents().name());
      }
    }
    for (String name : course.supplied().keySet()) {
      for (String copy : List.of("lib/" + name + ".jar", "build/repository/" + name + "-1.jar")) {
        Files.copy(jars.resolve(name + ".jar"), FileTree.withParents(folder.resolve(copy)));
      }
    }
    return Set.of();
  }

  static void write(Path file, String text) throws IOException {
    Files.writeString(FileTree.withParents(file), text);
  }
}
