package labkit.solution;

import java.io.IOException;
import java.lang.classfile.Attributes;
import java.lang.classfile.ClassModel;
import java.lang.classfile.MethodModel;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import labkit.CodeOrigin;

/**
 * Reads the classes of a solution and names what the list does not allow.
 *
 * <p>A member is judged by the class that declares it, also if it is called through a subclass, a
 * method reference, or an interface of the solution that an inherited method happens to implement.
 * The verifier does not follow values, and does not limit loops or memory: the sandbox does.
 */
public final class Verifier {

  private final AllowList allowList;
  private final SolutionClasses classes;
  private final Set<Rejection> rejections = new TreeSet<>();

  private Verifier(AllowList allowList, List<ClassModel> classes) {
    this.allowList = allowList;
    this.classes = new SolutionClasses(classes);
  }

  /** What is refused in a folder, by file and line; nothing: its classes may be run. */
  public static List<Rejection> verify(AllowList allowList, Path folder) throws IOException {
    List<ClassModel> classes = SolutionClasses.in(folder);
    Verifier verifier = new Verifier(allowList, classes);
    classes.forEach(verifier::verify);
    return List.copyOf(verifier.rejections);
  }

  private void verify(ClassModel model) {
    String file = fileOf(model);
    String name = dotted(model.thisClass().asInternalName());
    if (!isFree(name)) {
      rejections.add(new Rejection(file, 0, Rule.OWN_NAME, name));
    }
    model.methods().forEach(method -> verify(method, file));
    verifyInherited(model, file);
    References.visit(
        model,
        (internalName, line) -> verifyName(internalName, file, line),
        (member, line) -> verifyUse(member, file, line));
  }

  /** Whether a solution may have a class of this name. */
  private static boolean isFree(String name) {
    String outermost = name.replaceFirst("\\$.*", "");
    return outermost.contains(".")
        && CodeOrigin.of(name) == CodeOrigin.USER
        && !KitFiles.has(Path.of(outermost.replace('.', '/') + ".java"));
  }

  private void verify(MethodModel method, String file) {
    String name = method.methodName().stringValue();
    if (method.flags().has(AccessFlag.NATIVE)) {
      rejections.add(new Rejection(file, 0, Rule.NATIVE, name + "()"));
    }
    if (name.equals("finalize") && method.methodType().equalsString("()V")) {
      int line =
          method
              .code()
              .flatMap(code -> code.findAttribute(Attributes.lineNumberTable()))
              .map(table -> table.lineNumbers().getFirst().lineNumber())
              .orElse(0);
      rejections.add(new Rejection(file, line, Rule.FINALIZER, "finalize()"));
    }
  }

  private void verifyInherited(ClassModel model, String file) {
    if (model.flags().has(AccessFlag.INTERFACE)) {
      return;
    }
    String name = model.thisClass().asInternalName();
    classes.interfacesOf(model).stream()
        .filter(above -> classes.isOwn(above.thisClass().asInternalName()))
        .flatMap(above -> above.methods().stream())
        .filter(method -> !method.flags().has(AccessFlag.STATIC))
        .map(method -> MemberReference.of(name, method))
        .forEach(member ->
            classes
                .declaringClass(member)
                .ifPresent(declaring -> verifyUse(member, declaring, file, 0)));
  }

  private void verifyName(String internalName, String file, int line) {
    if (!classes.isOwn(internalName) && !allowList.has(dotted(internalName))) {
      refuse(dotted(internalName), dotted(internalName), file, line);
    }
  }

  private void verifyUse(MemberReference member, String file, int line) {
    Optional<ClassModel> declaring = classes.declaring(member);
    if (declaring.isEmpty()) {
      rejections.add(new Rejection(file, line, Rule.UNKNOWN, written(member.owner(), member)));
      return;
    }
    verifyUse(member, declaring.get(), file, line);
    // Where the member itself is refused, one sentence is enough.
    SolutionClasses.element(member.owner())
        .filter(owner -> !declaring.get().thisClass().asInternalName().equals(owner))
        .ifPresent(owner -> verifyName(owner, file, line));
  }

  private void verifyUse(MemberReference member, ClassModel declaring, String file, int line) {
    String owner = declaring.thisClass().asInternalName();
    if (classes.isOwn(owner)) {
      return;
    }
    boolean isAllowed =
        allowList.has(dotted(owner), member)
            && (CodeOrigin.ofInternal(owner) == CodeOrigin.JDK
                || SolutionClasses.isOpen(declaring, member));
    if (!isAllowed) {
      refuse(dotted(owner), written(owner, member), file, line);
    }
  }

  private void refuse(String className, String what, String file, int line) {
    Rule rule =
        switch (CodeOrigin.of(className)) {
          case JDK -> Rule.ofJdk(what);
          case LIBRARY -> Rule.OTHER;
          case KIT, SIMULATED_KIT, USER ->
              classes.find(className.replace('.', '/')).isPresent() ? Rule.KIT : Rule.UNKNOWN;
        };
    rejections.add(new Rejection(file, line, rule, what));
  }

  private static String written(String owner, MemberReference member) {
    return dotted(owner) + "." + AllowList.written(member.name());
  }

  private static String dotted(String internalName) {
    return internalName.replace('/', '.');
  }

  /** The source file of a class, by its package and the file name that javac has recorded. */
  static String fileOf(ClassModel model) {
    String name = model.thisClass().asInternalName();
    String folder = name.substring(0, name.lastIndexOf('/') + 1);
    return model
        .findAttribute(Attributes.sourceFile())
        .map(source -> folder + source.sourceFile().stringValue())
        .orElse(name);
  }
}
