package labkit.grader.compilation;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.MethodModel;
import java.lang.classfile.attribute.InnerClassesAttribute;
import java.lang.classfile.attribute.NestMembersAttribute;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.execution.TestFinder.Found;
import labkit.files.FileTree;
import labkit.grader.grades.InvalidatesStoredRunsIfChanged;
import labkit.grader.grades.ShortHash;
import org.apache.commons.lang3.StringUtils;

/**
 * Hashes the code that each of the labs' tests can execute, so that fixing one test leaves the runs
 * of the others valid. Comments and line numbers do not count. Not thread-safe.
 *
 * <p>If a test mentions a class, all of that class counts, except for its <i>optional</i> methods:
 * other tests, and private or static methods. Those count only if code that counts refers to them.
 */
@InvalidatesStoredRunsIfChanged
final class TestFingerprints {

  /** With a pool of its own, a piece mentions nothing but what it uses. */
  private static final ClassFile WITHOUT_LINES =
      ClassFile.of(
          ClassFile.LineNumbersOption.DROP_LINE_NUMBERS,
          ClassFile.StackMapsOption.DROP_STACK_MAPS,
          ClassFile.ConstantPoolSharingOption.NEW_POOL);

  private static final Pattern DESCRIPTOR = Pattern.compile("L([^;<()]+)[;<]");

  /**
   * An optional method with its overloads, or all the rest of a class.
   *
   * @param strings every name and literal in it
   * @param members the fields and methods that it refers to
   */
  private record Piece(String hash, Set<String> strings, List<MemberRefEntry> members) {}

  /**
   * A test's code.
   *
   * @param strings every name and literal in it, such as the name of a script
   */
  record Fingerprint(String hash, Set<String> strings) {}

  private final Map<String, ClassModel> classes = new HashMap<>();

  /** By class, or by class, a dot and a method's name. */
  private final Map<String, Piece> pieces = new HashMap<>();

  private final Map<String, List<String>> ownersByMethod = new HashMap<>();
  private final Map<String, List<String>> usesByPiece = new HashMap<>();

  /** {@code tests} has the names of all test methods. */
  TestFingerprints(Path testClasses, Set<String> tests) throws IOException {
    for (Path file : FileTree.files(testClasses)) {
      ClassModel model = WITHOUT_LINES.parse(file);
      String name = model.thisClass().asInternalName();
      classes.put(name, model);
      Map<Boolean, List<MethodModel>> byOptional =
          model.methods().stream().collect(Collectors.partitioningBy(it -> isOptional(it, tests)));
      pieces.put(
          name, pieceOf(model, byOptional.getOrDefault(false, List.of()), /* hasFields= */ true));
      byOptional.getOrDefault(true, List.of()).stream()
          .collect(Collectors.groupingBy(method -> method.methodName().stringValue()))
          .forEach((method, all) -> {
            pieces.put(name + "." + method, pieceOf(model, all, /* hasFields= */ false));
            ownersByMethod.computeIfAbsent(method, _ -> new ArrayList<>()).add(name);
          });
    }
  }

  /** JUnit calls annotated methods and argument sources without any reference to them. */
  private static boolean isOptional(MethodModel method, Set<String> tests) {
    String name = method.methodName().stringValue();
    boolean isCalledByName =
        method.flags().has(AccessFlag.PRIVATE) || method.flags().has(AccessFlag.STATIC);
    return tests.contains(name)
        || (isCalledByName
            && !name.startsWith("<")
            && method.findAttribute(Attributes.runtimeVisibleAnnotations()).isEmpty());
  }

  private static Piece pieceOf(ClassModel model, List<MethodModel> methods, boolean hasFields) {
    Predicate<ClassElement> isKept =
        element ->
            switch (element) {
              case MethodModel method -> methods.contains(method);
              // These list the anonymous classes of every method.
              case InnerClassesAttribute _, NestMembersAttribute _ -> false;
              default -> hasFields;
            };
    byte[] bytes =
        WITHOUT_LINES.transformClass(
            model,
            ClassTransform.dropping(isKept.negate())
                .andThen(ClassTransform.transformingMethodBodies(CodeTransform.ACCEPT_ALL)));
    Set<String> strings = new HashSet<>();
    List<MemberRefEntry> members = new ArrayList<>();
    for (PoolEntry entry : WITHOUT_LINES.parse(bytes).constantPool()) {
      switch (entry) {
        case Utf8Entry text -> strings.add(text.stringValue());
        case MemberRefEntry member -> members.add(member);
        default -> {}
      }
    }
    return new Piece(new ShortHash().add(bytes).toString(), strings, members);
  }

  /** {@code workerClass} is the test class that a worker loads, which may only include the test. */
  Fingerprint of(Found test, String workerClass) {
    // Each run repeats the static initializers of all that the worker's class mentions, in order.
    Set<String> initialized = new LinkedHashSet<>();
    addMentions(internalName(workerClass), initialized);
    Deque<String> pending = new ArrayDeque<>(initialized);
    pending.add(internalName(test.owner()));
    pending.add(internalName(test.declaredIn()) + "." + test.method().name());
    SortedSet<String> used = new TreeSet<>();
    while (!pending.isEmpty()) {
      String name = pending.remove();
      if (pieces.containsKey(name) && used.add(name)) {
        pending.addAll(usesByPiece.computeIfAbsent(name, this::findUses));
      }
    }
    ShortHash hash = new ShortHash().add(test.toString()).add(initialized.toString());
    Set<String> strings = new HashSet<>();
    for (String name : used) {
      hash.add(piece(name).hash);
      strings.addAll(piece(name).strings);
    }
    return new Fingerprint(hash.toString(), strings);
  }

  private void addMentions(String name, Set<String> found) {
    ClassModel model = classes.get(name);
    if (!name.startsWith("java/") && found.add(name) && model != null) {
      for (PoolEntry entry : model.constantPool()) {
        if (entry instanceof ClassEntry type && !type.asInternalName().startsWith("[")) {
          addMentions(type.asInternalName(), found);
        }
      }
    }
  }

  private List<String> findUses(String name) {
    List<String> uses = new ArrayList<>();
    String owner = StringUtils.substringBefore(name, '.');
    for (String text : piece(name).strings) {
      uses.add(internalName(text));
      uses.add(owner + "." + text); // by reflection
      DESCRIPTOR.matcher(text).results().forEach(type -> uses.add(type.group(1)));
    }
    for (MemberRefEntry member : piece(name).members) {
      // The method may be inherited or overridden.
      String method = member.name().stringValue();
      ownersByMethod.getOrDefault(method, List.of()).stream()
          .filter(type -> areRelated(type, member.owner().asInternalName()))
          .forEach(type -> uses.add(type + "." + method));
    }
    uses.removeIf(use -> !pieces.containsKey(use));
    return uses;
  }

  private boolean areRelated(String one, String other) {
    return inherits(one, other) || inherits(other, one);
  }

  private boolean inherits(String type, String ancestor) {
    ClassModel model = classes.get(type);
    return model != null
        && (type.equals(ancestor)
            || Stream.concat(model.superclass().stream(), model.interfaces().stream())
                .anyMatch(parent -> inherits(parent.asInternalName(), ancestor)));
  }

  private Piece piece(String name) {
    return Objects.requireNonNull(pieces.get(name));
  }

  private static String internalName(String className) {
    return className.replace('.', '/');
  }
}
