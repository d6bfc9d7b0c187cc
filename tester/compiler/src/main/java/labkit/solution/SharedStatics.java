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
 * Finds what the servers of a test would share because they run in one process: static fields that
 * are not final, final ones with a new array, collection, lock or counter, and the locks of
 * classes.
 *
 * <p>It reads only the last instruction before a field is set, so it misses what other code makes,
 * such as an object of the solution's own classes. Servers that really need a shared object fail
 * when each of them is a process.
 */
public final class SharedStatics {

  private static final int MOST_NOTES = 5;

  /** Methods of the JDK that make objects for changing state. */
  private static final String MAKES_STATE =
      "java/util/(?!.*(Random|Updater)).*\\.(<init>|new.*|synchronized.*)";

  private final ClassModel model;
  private final Set<Rejection> found;

  /** The lines that set the static fields of the class. */
  private final Map<String, Integer> lines = new HashMap<>();

  private final Set<String> changing = new HashSet<>();

  private SharedStatics(ClassModel model, Set<Rejection> found) {
    this.model = model;
    this.found = found;
  }

  /** What would be shared by the classes in a folder, by file and line. */
  public static List<Rejection> shared(Path folder) throws IOException {
    Set<Rejection> found = new TreeSet<>();
    SolutionClasses.in(folder).forEach(model -> new SharedStatics(model, found).check());
    return List.copyOf(found);
  }

  /** A line for each thing that these source files share, not more than a few. */
  public static List<String> notes(Path folder, Collection<Path> sources) throws IOException {
    List<String> notes = new ArrayList<>();
    for (Rejection each : shared(folder)) {
      if (sources.stream().anyMatch(source -> source.endsWith(each.file()))) {
        notes.add(VerifierCommand.NOTE + each.note());
      }
    }
    int more = notes.size() - MOST_NOTES + 1;
    if (more > 1) {
      notes.subList(MOST_NOTES - 1, notes.size()).clear();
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
          && (!field.flags().has(AccessFlag.FINAL) || changing.contains(name))) {
        report(lines.getOrDefault(name, 0), Rejection.Kind.STATIC_FIELD, nameOf(name));
      }
    }
  }

  private void check(MethodModel method) {
    String name = method.methodName().stringValue();
    if (method.flags().has(AccessFlag.STATIC) && method.flags().has(AccessFlag.SYNCHRONIZED)) {
      report(0, Rejection.Kind.STATIC_SYNCHRONIZED_METHOD, nameOf(name));
    }
    int line = 0;
    boolean isShared = false; // whether the object on the stack is a class or in a static field
    CodeElement last = null;
    for (CodeElement element : method.code().map(CodeModel::elementList).orElse(List.of())) {
      switch (element) {
        case LineNumber number -> line = number.line();
        case LoadConstantInstruction _ -> isShared = true;
        case FieldInstruction get when get.opcode() == Opcode.GETSTATIC -> isShared = true;
        case FieldInstruction put
            when put.opcode() == Opcode.PUTSTATIC && name.equals("<clinit>") -> {
          lines.putIfAbsent(put.name().stringValue(), line);
          if (last != null && makesState(last)) {
            changing.add(put.name().stringValue());
          }
        }
        case MonitorInstruction enter when enter.opcode() == Opcode.MONITORENTER -> {
          if (isShared) {
            report(line, Rejection.Kind.SHARED_LOCK, "");
          }
        }
        // javac may put these between loading a lock and entering it.
        case StackInstruction _, StoreInstruction _ -> {}
        case Instruction _ -> isShared = false;
        default -> {}
      }
      last = element instanceof Instruction ? element : last;
    }
  }

  private static boolean makesState(CodeElement element) {
    return switch (element) {
      case NewPrimitiveArrayInstruction _,
          NewReferenceArrayInstruction _,
          NewMultiArrayInstruction _ ->
          true;
      case InvokeInstruction call ->
          (call.owner().asInternalName() + "." + call.name()).matches(MAKES_STATE);
      default -> false;
    };
  }

  private String nameOf(String member) {
    return model.thisClass().asInternalName().replace('/', '.').replace('$', '.') + "." + member;
  }

  private void report(int line, Rejection.Kind kind, String what) {
    found.add(new Rejection(Verifier.fileOf(model), line, Rule.SHARED_BY_SERVERS, kind, what));
  }
}
