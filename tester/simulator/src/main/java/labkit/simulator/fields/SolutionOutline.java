package labkit.simulator.fields;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.MethodModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.reflect.AccessFlag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.Resources;
import labkit.usercode.ClassList;
import labkit.usercode.CodeOrigin;
import labkit.usercode.UserCode;

/**
 * A solution's classes and fields, read from the class files without loading them. Class names are
 * internal ones, with slashes.
 *
 * <p>A <em>data class</em> is a record, or a class that is sent or encoded. Its objects are copied
 * all the time, so they count as values of other fields rather than as a server's state.
 */
public final class SolutionOutline {

  private static final Pattern HANDLER = Pattern.compile("\\(L(?!java/)([^;]+);\\)L(?!java/)(.+);");
  private static final Pattern CLASS_IN_SIGNATURE = Pattern.compile("L([^;<]+)");
  private static final Pattern SIMPLE_VALUE = Pattern.compile(".|Ljava/lang/String;");
  private static final Pattern CONTAINER =
      Pattern.compile(
          "\\[.*|Ljava/util/.*(List|Map|Set|Queue|Deque|Collection|Vector|Stack|table|atomic/.*);"
              + "|Ljava/lang/StringB.*");

  /**
   * A field that the solution declares.
   *
   * @param isState false for a data class's fields, and for wiring such as a final lock
   */
  public record DeclaredField(String owner, String name, boolean isState) {

    public String qualifiedName() {
      return simpleName(owner) + "." + name;
    }
  }

  private final Map<String, ClassModel> classes = new TreeMap<>();
  private final Set<String> precompiled = Set.copyOf(ClassList.PRECOMPILED.read());
  private final Set<String> encodedTypes = new HashSet<>();

  public SolutionOutline(Collection<String> ownClasses) {
    ownClasses.stream()
        .filter(name -> CodeOrigin.ofInternalName(name) == CodeOrigin.USER)
        .forEach(name -> classes.put(name, parse(name)));
    for (ClassModel model : classes.values()) {
      for (MethodModel method : model.methods()) {
        findMessageTypes(method);
        method.code().ifPresent(this::findDecodedTypes);
      }
    }
  }

  private static ClassModel parse(String name) {
    return ClassFile.of().parse(Resources.bytes(name + ".class").orElseThrow());
  }

  private void findMessageTypes(MethodModel method) {
    Matcher types = HANDLER.matcher(method.methodType().stringValue());
    if (method.flags().has(AccessFlag.PUBLIC)
        && !method.flags().has(AccessFlag.STATIC)
        && types.matches()) {
      addEncodedType(types.group(1));
      addEncodedType(types.group(2));
    }
  }

  /** Finds the class literals that are passed to a codec. */
  private void findDecodedTypes(CodeModel code) {
    List<String> literals = new ArrayList<>();
    for (CodeElement element : code) {
      if (element instanceof ConstantInstruction.LoadConstantInstruction load
          && load.constantEntry() instanceof ClassEntry literal) {
        literals.add(literal.asInternalName());
      } else if (element instanceof InvokeInstruction call) {
        if (call.owner().asInternalName().endsWith("/Codec")) {
          literals.forEach(this::addEncodedType);
        }
        literals.clear();
      }
    }
  }

  private void addEncodedType(String name) {
    ClassModel model = classes.get(name);
    if (model == null || !encodedTypes.add(name)) {
      return;
    }
    for (FieldModel field : model.fields()) {
      if (!field.flags().has(AccessFlag.STATIC)
          && !field.flags().has(AccessFlag.TRANSIENT)
          && !field.flags().has(AccessFlag.SYNTHETIC)) {
        String signature =
            field
                .findAttribute(Attributes.signature())
                .map(generic -> generic.signature())
                .orElse(field.fieldType())
                .stringValue();
        CLASS_IN_SIGNATURE.matcher(signature).results().forEach(it -> addEncodedType(it.group(1)));
      }
    }
  }

  /** Every field but the constants and those that the compiler adds. */
  public List<DeclaredField> fields() {
    List<DeclaredField> fields = new ArrayList<>();
    classes.forEach((owner, model) -> {
      for (FieldModel field : model.fields()) {
        if (!field.flags().has(AccessFlag.SYNTHETIC)
            && !field.flags().has(AccessFlag.ENUM)
            && field.findAttribute(Attributes.constantValue()).isEmpty()) {
          boolean isState = !isData(owner) && holdsState(field);
          fields.add(new DeclaredField(owner, field.fieldName().stringValue(), isState));
        }
      }
    });
    return fields;
  }

  private boolean holdsState(FieldModel field) {
    String descriptor = field.fieldType().stringValue();
    String type = internalName(field.fieldTypeSymbol());
    if (!field.flags().has(AccessFlag.FINAL)
        || CONTAINER.matcher(descriptor).matches()
        || CONTAINER.matcher("L" + withSuperclasses(type).getLast() + ";").matches()) {
      return true;
    }
    return !field.flags().has(AccessFlag.STATIC)
        && (SIMPLE_VALUE.matcher(descriptor).matches() || isData(type));
  }

  /** A class and its superclasses, up to the first one that is not the solution's. */
  private List<String> withSuperclasses(String name) {
    List<String> names = new ArrayList<>(List.of(name));
    ClassModel model = classes.get(name);
    if (model != null) {
      model.superclass().ifPresent(it -> names.addAll(withSuperclasses(it.asInternalName())));
    }
    return names;
  }

  /** By name, in alphabetical order. */
  public Map<String, ClassModel> classes() {
    return Collections.unmodifiableMap(classes);
  }

  public boolean contains(String name) {
    return classes.containsKey(name);
  }

  public boolean hasPrecompiledClasses() {
    return !precompiled.isEmpty();
  }

  /** Whether the user lacks the source of a class, so that nothing about it may be shown. */
  boolean isPrecompiled(Class<?> type) {
    Class<?> host = type.getNestHost();
    return precompiled.contains(internalName(host))
        || (CodeOrigin.of(host.getName()) == CodeOrigin.USER
            && !UserCode.jarOf(host.getName()).isEmpty());
  }

  public boolean isData(String name) {
    return encodedTypes.contains(name) || withSuperclasses(name).contains("java/lang/Record");
  }

  private static String internalName(ClassDesc type) {
    String descriptor = type.descriptorString();
    return type.isClassOrInterface() ? descriptor.substring(1, descriptor.length() - 1) : "";
  }

  public static String internalName(Class<?> type) {
    return type.getName().replace('.', '/');
  }

  /** An anonymous class keeps its enclosing class, as in {@code Raft$1}. */
  public static String simpleName(String name) {
    return name.substring(name.lastIndexOf('/') + 1).replaceFirst(".*\\$\\d*(?=\\D)", "");
  }
}
