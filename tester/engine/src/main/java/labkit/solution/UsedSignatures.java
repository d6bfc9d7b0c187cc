package labkit.solution;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import java.io.IOException;
import java.lang.classfile.AttributedElement;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.constantpool.Utf8Entry;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.files.FileTree;
import labkit.files.SourceText;

/**
 * The few declarations of a solution that the labs' tests use, one per line. The tests compile
 * against any solution that declares these in the same way and hides no other name, which spares it
 * the seconds of a {@link LabTestCheck}. A difference proves nothing.
 */
public final class UsedSignatures {

  /** The name under which a handout keeps them, next to the tests. */
  public static final String FILE = "used-signatures.txt";

  private static final int IRRELEVANT_FLAGS = ClassFile.ACC_FINAL | ClassFile.ACC_SYNCHRONIZED;
  private static final Pattern CLASS_IN_DESCRIPTOR = Pattern.compile("L([^;<]+)");
  private static final Pattern CAPITALIZED_WORD = Pattern.compile("\\b\\p{Lu}\\w*");

  private UsedSignatures() {}

  /** Takes the tests' classes and sources, and the classes that they were compiled against. */
  public static List<String> of(Path tests, Path testSources, Path solution) throws IOException {
    Set<String> names = new HashSet<>();
    Set<String> members = new HashSet<>();
    for (ClassModel test : SolutionClasses.readAll(tests)) {
      for (PoolEntry entry : test.constantPool()) {
        if (entry instanceof MemberRefEntry member) {
          members.add(member.owner().name() + "." + member.name() + " " + member.type());
        } else if (entry instanceof Utf8Entry text) {
          names.add(text.stringValue());
          CLASS_IN_DESCRIPTOR.matcher(text).results().forEach(it -> names.add(it.group(1)));
        }
      }
    }
    Set<String> words = wordsIn(testSources);
    List<ClassModel> classes = SolutionClasses.readAll(solution);
    SolutionClasses all = new SolutionClasses(classes);
    List<String> lines = new ArrayList<>();
    for (ClassModel model : classes) {
      if (names.contains(nameOf(model))) {
        // What it inherits from the solution is not listed, so nothing may match it.
        lines.add(header(model) + (supertypes(model).anyMatch(all::isInSolution) ? " ?" : ""));
        members(model)
            .filter(line ->
                members.contains(before(" :", line))
                    // A constant leaves no reference in a class file.
                    || words.contains(before(" ", line).substring(nameOf(model).length() + 1)))
            .forEach(lines::add);
      }
    }
    return lines;
  }

  private static Set<String> wordsIn(Path sources) throws IOException {
    Set<String> words = new HashSet<>();
    for (Path file : FileTree.files(sources)) {
      CAPITALIZED_WORD
          .matcher(SourceText.of(file).text())
          .results()
          .map(MatchResult::group)
          .forEach(words::add);
    }
    return words;
  }

  /**
   * Whether the tests that need only these packages can be taken to compile against the classes.
   */
  public static boolean areDeclaredIn(
      Path classes, List<String> used, Collection<String> packages, Path testSources)
      throws IOException {
    List<ClassModel> models = SolutionClasses.readAll(classes);
    Map<String, Set<String>> declared =
        byName(models.stream().flatMap(it -> Stream.concat(Stream.of(header(it)), members(it))));
    Map<String, Set<String>> wanted =
        byName(used.stream().filter(it -> packages.contains(before("/", it))));
    return declared.entrySet().containsAll(wanted.entrySet())
        && models.stream().noneMatch(model -> mayHideAName(nameOf(model), testSources));
  }

  /** Groups the overloads of one arity, because another one can make a call ambiguous. */
  private static Map<String, Set<String>> byName(Stream<String> lines) {
    return lines.collect(groupingBy(UsedSignatures::nameAndArity, toSet()));
  }

  private static String nameAndArity(String line) {
    String[] words = line.split(" ", 3);
    return words[1].startsWith("(")
        ? words[0] + "/" + MethodTypeDesc.ofDescriptor(words[1]).parameterCount()
        : words[0];
  }

  /**
   * The tests share the solution's packages, where a class can hide a test, String or a package.
   */
  private static boolean mayHideAName(String name, Path testSources) {
    String simple = name.substring(name.lastIndexOf('/') + 1);
    return (!Character.isUpperCase(simple.charAt(0)) && !simple.equals("package-info"))
        || Object.class.getResource(simple + ".class") != null
        || Files.exists(testSources.resolve(name + ".java"));
  }

  private static String before(String separator, String line) {
    return line.split(separator, 2)[0];
  }

  private static String nameOf(ClassModel model) {
    return model.thisClass().asInternalName();
  }

  private static Stream<String> supertypes(ClassModel model) {
    return Stream.concat(model.superclass().stream(), model.interfaces().stream())
        .map(ClassEntry::asInternalName);
  }

  /** A nested class keeps its real modifiers elsewhere. */
  private static String header(ClassModel model) {
    int flags =
        model.findAttribute(Attributes.innerClasses()).stream()
            .flatMap(nested -> nested.classes().stream())
            .filter(it -> it.innerClass().asInternalName().equals(nameOf(model)))
            .mapToInt(it -> it.flagsMask())
            .findFirst()
            .orElse(model.flags().flagsMask());
    return nameOf(model) + " " + supertypes(model).sorted().toList() + details(model, flags);
  }

  private static Stream<String> members(ClassModel model) {
    String prefix = nameOf(model) + ".";
    return Stream.concat(
        model.fields().stream()
            .filter(it -> !ClassSignatures.isPrivateOrSynthetic(it.flags()))
            .map(it ->
                prefix
                    + it.fieldName()
                    + " "
                    + it.fieldType()
                    + details(it, it.flags().flagsMask())),
        model.methods().stream()
            .filter(it -> !ClassSignatures.isPrivateOrSynthetic(it.flags()))
            .map(it ->
                prefix
                    + it.methodName()
                    + " "
                    + it.methodType()
                    + details(it, it.flags().flagsMask())));
  }

  /** The modifiers, the generic signature and the exceptions. */
  private static String details(AttributedElement element, int flags) {
    return " : "
        + (flags & ~IRRELEVANT_FLAGS)
        + element.findAttribute(Attributes.signature()).map(it -> " " + it.signature()).orElse("")
        + element
            .findAttribute(Attributes.exceptions())
            .map(it -> " " + it.exceptions().stream().map(ClassEntry::asInternalName).toList())
            .orElse("");
  }
}
