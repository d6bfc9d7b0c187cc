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
import labkit.usercode.CodeOrigin;

/**
 * Checks a solution's classes against the {@link AllowList}.
 *
 * <p>A member is judged by the class that declares it, even when it is reached through a subclass,
 * a method reference, or a solution's interface that an inherited method happens to implement. The
 * verifier does no data flow analysis, and leaves time and memory limits to the sandbox.
 */
public final class Verifier {

  private static final String THROWABLE = "java/lang/Throwable";

  private final AllowList allowList;
  private final SolutionClasses classes;
  private final Set<Finding> findings = new TreeSet<>();

  private Verifier(AllowList allowList, List<ClassModel> classes) {
    this.allowList = allowList;
    this.classes = new SolutionClasses(classes);
  }

  /** Returns the forbidden uses in a folder of classes, sorted by location. */
  public static List<Finding> verify(AllowList allowList, Path folder) throws IOException {
    List<ClassModel> classes = SolutionClasses.readAll(folder);
    Verifier verifier = new Verifier(allowList, classes);
    classes.forEach(verifier::verify);
    return List.copyOf(verifier.findings);
  }

  private void verify(ClassModel model) {
    String file = fileOf(model);
    String name = binaryName(model.thisClass().asInternalName());
    if (!isLegalSolutionClassName(name)) {
      findings.add(new Finding(file, 0, Rule.RESERVED_NAME, name));
    }
    model.methods().forEach(method -> verify(method, file));
    verifyInheritedImplementations(model, file);
    References.visit(
        model,
        (internalName, line) -> verifyClassUse(internalName, file, line),
        (member, line) -> verifyUse(member, file, line));
  }

  /** Whether the class is in a named package and clashes with no JDK, library or kit class. */
  private static boolean isLegalSolutionClassName(String name) {
    String outermost = name.replaceFirst("\\$.*", "");
    return outermost.contains(".")
        && CodeOrigin.of(name) == CodeOrigin.USER
        && !KitFiles.isKitFile(Path.of(outermost.replace('.', '/') + ".java"));
  }

  private void verify(MethodModel method, String file) {
    String name = method.methodName().stringValue();
    if (method.flags().has(AccessFlag.NATIVE)) {
      findings.add(new Finding(file, 0, Rule.NATIVE, name + "()"));
    }
    if (name.equals("finalize") && method.methodType().equalsString("()V")) {
      int line =
          method
              .code()
              .flatMap(code -> code.findAttribute(Attributes.lineNumberTable()))
              .map(table -> table.lineNumbers().getFirst().lineNumber())
              .orElse(0);
      findings.add(new Finding(file, line, Rule.FINALIZER, "finalize()"));
    }
  }

  /** Checks inherited methods that can be called through one of the solution's own interfaces. */
  private void verifyInheritedImplementations(ClassModel model, String file) {
    if (model.flags().has(AccessFlag.INTERFACE)) {
      return;
    }
    String name = model.thisClass().asInternalName();
    classes.interfacesOf(name).stream()
        .filter(supertype -> classes.isInSolution(supertype.thisClass().asInternalName()))
        .flatMap(supertype -> supertype.methods().stream())
        .filter(method -> !method.flags().has(AccessFlag.STATIC))
        .map(method -> MemberReference.of(name, method))
        .forEach(member ->
            classes
                .resolveInSuperclasses(member)
                .ifPresent(declaring -> verifyUse(member, declaring, file, 0)));
  }

  private void verifyClassUse(String internalName, String file, int line) {
    String name = binaryName(internalName);
    if (!classes.isInSolution(internalName) && !allowList.allows(entryFor(internalName))) {
      reject(name, name, file, line);
    }
  }

  private void verifyUse(MemberReference member, String file, int line) {
    Optional<ClassModel> declaring = classes.resolve(member);
    if (declaring.isEmpty()) {
      findings.add(new Finding(file, line, Rule.UNRESOLVED, displayName(member.owner(), member)));
      return;
    }
    verifyUse(member, declaring.get(), file, line);
    // If the member is inherited, also check the subclass through which it was referenced.
    SolutionClasses.elementType(member.owner())
        .filter(owner -> !declaring.get().thisClass().asInternalName().equals(owner))
        .ifPresent(owner -> verifyClassUse(owner, file, line));
  }

  private void verifyUse(MemberReference member, ClassModel declaring, String file, int line) {
    String declarer = declaring.thisClass().asInternalName();
    if (classes.isInSolution(declarer)) {
      return;
    }
    boolean isAllowed =
        allowList.allows(entryFor(declarer), member)
            && (CodeOrigin.ofInternalName(declarer) == CodeOrigin.JDK
                || SolutionClasses.isAccessible(declaring, member));
    if (!isAllowed) {
      reject(binaryName(declarer), displayName(declarer, member), file, line);
    }
  }

  /**
   * The name under which the allowlist covers a class. Throwable stands for the JDK's unlisted
   * exceptions: throwing or catching one does no harm, whichever API it belongs to.
   */
  private String entryFor(String internalName) {
    String name = binaryName(internalName);
    boolean isUnlistedException =
        !allowList.allows(name)
            && CodeOrigin.of(name) == CodeOrigin.JDK
            && classes.isSubtype(internalName, THROWABLE);
    return isUnlistedException ? binaryName(THROWABLE) : name;
  }

  private void reject(String className, String displayName, String file, int line) {
    Rule rule =
        switch (CodeOrigin.of(className)) {
          case JDK -> Rule.forJdkName(displayName);
          case LIBRARY -> Rule.NOT_ALLOWLISTED;
          case KIT, SIMULATED_KIT, USER ->
              classes.find(className.replace('.', '/')).isPresent() ? Rule.KIT : Rule.UNRESOLVED;
        };
    findings.add(new Finding(file, line, rule, displayName));
  }

  private static String displayName(String owner, MemberReference member) {
    return binaryName(owner) + "." + AllowList.displayName(member.name());
  }

  private static String binaryName(String internalName) {
    return internalName.replace('/', '.');
  }

  /** A class's source path, built from its package and the file name that javac recorded. */
  public static String fileOf(ClassModel model) {
    String name = model.thisClass().asInternalName();
    String folder = name.substring(0, name.lastIndexOf('/') + 1);
    return model
        .findAttribute(Attributes.sourceFile())
        .map(source -> folder + source.sourceFile().stringValue())
        .orElse(name);
  }
}
