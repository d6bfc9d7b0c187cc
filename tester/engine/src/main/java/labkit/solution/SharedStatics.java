package labkit.solution;

import java.io.IOException;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.FieldModel;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ConstantInstruction.LoadConstantInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewPrimitiveArrayInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.StackInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.reflect.AccessFlag;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds state that a test's servers would share because they run in one JVM: non-final static
 * fields, final ones that hold a new array, collection, lock or counter, and class-level locks.
 *
 * <p>It looks only at the instruction just before a field is assigned, so it misses mutable objects
 * created elsewhere, including instances of the solution's own classes. Running each server in a
 * separate process catches the rest.
 */
public final class SharedStatics {

  private static final int MAX_NOTES = 5;

  /**
   * Matches the constructors and the new... and synchronized... factories in java.util and its
   * subpackages. Random number generators and field updaters are exempt: servers may share them.
   */
  private static final String MUTABLE_FACTORIES =
      "java/util/(?!.*(Random|Updater)).*\\.(<init>|new.*|synchronized.*)";

  private final ClassModel model;
  private final Set<Finding> found;
  private final Map<String, Integer> initializerLines = new HashMap<>();
  private final Set<String> fieldsWithMutableValues = new HashSet<>();

  private SharedStatics(ClassModel model, Set<Finding> found) {
    this.model = model;
    this.found = found;
  }

  /** Searches a folder of classes. The findings are sorted by location. */
  public static List<Finding> find(Path folder) throws IOException {
    Set<Finding> found = new TreeSet<>();
    SolutionClasses.readAll(folder).forEach(model -> new SharedStatics(model, found).check());
    return List.copyOf(found);
  }

  /** Returns a note for each of the first few findings in these source files. */
  public static List<String> notes(Path folder, Collection<Path> sources) throws IOException {
    List<String> notes = new ArrayList<>();
    for (Finding each : find(folder)) {
      if (sources.stream().anyMatch(source -> source.endsWith(each.file()))) {
        notes.add(VerifierCommand.NOTE_PREFIX + each.note());
      }
    }
    int more = notes.size() - MAX_NOTES + 1; // the count takes the place of the last note
    if (more > 1) {
      notes.subList(MAX_NOTES - 1, notes.size()).clear();
      notes.add(
          "note: %d more similar notes; run make check-submission to see them all".formatted(more));
    }
    return notes;
  }

  private void check() {
    model.methods().forEach(this::check);
    for (FieldModel field : model.fields()) {
      String name = field.fieldName().stringValue();
      if (field.flags().has(AccessFlag.STATIC)
          && !field.flags().has(AccessFlag.SYNTHETIC)
          && (!field.flags().has(AccessFlag.FINAL) || fieldsWithMutableValues.contains(name))) {
        report(initializerLines.getOrDefault(name, 0), Finding.Kind.STATIC_FIELD, nameOf(name));
      }
    }
  }

  private void check(MethodModel method) {
    String name = method.methodName().stringValue();
    if (method.flags().has(AccessFlag.STATIC) && method.flags().has(AccessFlag.SYNCHRONIZED)) {
      report(0, Finding.Kind.STATIC_SYNCHRONIZED_METHOD, nameOf(name));
    }
    int line = 0;
    boolean isTopShared = false; // whether the top of the stack is a constant or a static field
    CodeElement previous = null;
    for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
      switch (element) {
        case LineNumber number -> line = number.line();
        case LoadConstantInstruction _ -> isTopShared = true;
        case FieldInstruction get when get.opcode() == Opcode.GETSTATIC -> isTopShared = true;
        case FieldInstruction put
            when put.opcode() == Opcode.PUTSTATIC && name.equals("<clinit>") -> {
          initializerLines.putIfAbsent(put.name().stringValue(), line);
          if (previous != null && createsMutableObject(previous)) {
            fieldsWithMutableValues.add(put.name().stringValue());
          }
        }
        case MonitorInstruction enter when enter.opcode() == Opcode.MONITORENTER -> {
          if (isTopShared) {
            report(line, Finding.Kind.SHARED_LOCK, "");
          }
        }
        // javac may put these between loading a lock and entering it.
        case StackInstruction _, StoreInstruction _ -> {}
        case Instruction _ -> isTopShared = false;
        default -> {}
      }
      previous = element instanceof Instruction ? element : previous;
    }
  }

  private static boolean createsMutableObject(CodeElement element) {
    return switch (element) {
      case NewPrimitiveArrayInstruction _,
          NewReferenceArrayInstruction _,
          NewMultiArrayInstruction _ ->
          true;
      case InvokeInstruction call ->
          (call.owner().asInternalName() + "." + call.name()).matches(MUTABLE_FACTORIES);
      default -> false;
    };
  }

  private String nameOf(String member) {
    return model.thisClass().asInternalName().replace('/', '.').replace('$', '.') + "." + member;
  }

  private void report(int line, Finding.Kind kind, String displayName) {
    found.add(new Finding(Verifier.fileOf(model), line, Rule.SHARED_BY_SERVERS, kind, displayName));
  }
}
