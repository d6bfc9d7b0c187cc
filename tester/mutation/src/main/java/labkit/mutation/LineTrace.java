package labkit.mutation;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.simulator.Inspection;
import labkit.simulator.Simulation;
import labkit.simulator.fields.RunningThread;
import org.apache.commons.lang3.function.Failable;
import org.jspecify.annotations.Nullable;

/**
 * Records which lines a solution runs, with probes that share no code with the slicer. It needs no
 * lock, because only one simulated thread runs at a time.
 */
public final class LineTrace implements AutoCloseable {

  /**
   * A thread has reached a line, or is just before or after a call on it.
   *
   * @param firstLine where the line's statement starts
   * @param lastLine where it ends. A jump may enter any line of a statement in its middle.
   * @param callee a method's name, or a constructor's class; empty at the start of a line
   * @param fields the names of those that its method accesses
   */
  public record Visit(
      long nanos,
      RunningThread thread,
      String file,
      String method,
      int firstLine,
      int lastLine,
      String callee,
      Set<String> fields) {

    boolean isOn(int line) {
      return firstLine <= line && line <= lastLine;
    }
  }

  private static final String WORK = "<work>";
  private static final Map<String, Set<String>> FIELDS_BY_METHOD = new ConcurrentHashMap<>();

  private static volatile @Nullable LineTrace current;

  final List<Visit> visits = new ArrayList<>();

  /** A line has done more than end the block above it. */
  final List<Visit> work = new ArrayList<>();

  private final LongPredicate isWanted;

  /** Records at the wanted times, until it is closed. */
  LineTrace(LongPredicate isWanted) {
    this.isWanted = isWanted;
    current = this;
  }

  @Override
  public void close() {
    current = null;
  }

  /** The probes call this. */
  public static void visit(String file, String method, int firstLine, int lastLine, String callee) {
    LineTrace trace = current;
    if (trace != null
        && Simulation.isRunning()
        && trace.isWanted.test(Simulation.nanosSinceStart())) {
      (callee.equals(WORK) ? trace.work : trace.visits)
          .add(
              new Visit(
                  Simulation.nanosSinceStart(),
                  Inspection.runningThread(),
                  file,
                  method,
                  firstLine,
                  lastLine,
                  callee,
                  FIELDS_BY_METHOD.getOrDefault(method, Set.of())));
    }
  }

  static byte[] addProbes(byte[] bytes, Path sources) {
    ClassFile format =
        ClassFile.of(
            ClassFile.ClassHierarchyResolverOption.of(
                ClassHierarchyResolver.ofResourceParsing(ClassLoader.getSystemClassLoader())
                    .cached()));
    ClassModel type = format.parse(bytes);
    String file =
        type.findAttribute(Attributes.sourceFile()).orElseThrow().sourceFile().stringValue();
    Path path = sources.resolve(type.thisClass().asInternalName()).resolveSibling(file);
    List<String> source = Failable.get(() -> Files.readAllLines(path));
    return format.transformClass(
        type,
        (builder, member) -> {
          if (member instanceof MethodModel method) {
            String name = type.thisClass().name() + "." + method.methodName() + method.methodType();
            FIELDS_BY_METHOD.put(
                name,
                method.code().stream()
                    .flatMap(CodeModel::elementStream)
                    .flatMap(it ->
                        it instanceof FieldInstruction field
                            ? Stream.of(field.name().stringValue())
                            : Stream.empty())
                    .collect(Collectors.toSet()));
            builder.transformMethod(
                method, MethodTransform.transformingCode(new Probes(file, name, source)));
          } else {
            builder.with(member);
          }
        });
  }

  private static final class Probes implements CodeTransform {

    private static final MethodTypeDesc VISIT =
        MethodTypeDesc.ofDescriptor("(Ljava/lang/String;Ljava/lang/String;IILjava/lang/String;)V");

    private final String file;
    private final String method;
    private final List<String> source;
    private int line;
    private boolean hasWorked;

    Probes(String file, String method, List<String> source) {
      this.file = file;
      this.method = method;
      this.source = source;
    }

    @Override
    public void accept(CodeBuilder code, CodeElement element) {
      if (element instanceof Instruction instruction
          && line > 0
          && !hasWorked
          && isWork(instruction)) {
        probe(code, WORK);
        hasWorked = true;
      }
      hasWorked &=
          !(element instanceof LabelTarget
              || element instanceof LineNumber
              || element instanceof BranchInstruction);
      switch (element) {
        case LineNumber number -> {
          line = number.line();
          probe(code.with(element), "");
        }
        case InvokeInstruction call -> {
          String callee =
              call.name().equalsString(ConstantDescs.INIT_NAME)
                  ? call.owner().asInternalName().replaceFirst(".*[/$]\\d*", "")
                  : call.name().stringValue();
          probe(code, callee);
          probe(code.with(element), callee);
        }
        default -> code.with(element);
      }
    }

    private boolean isWork(Instruction instruction) {
      return !source.get(line - 1).matches(" *} *(catch|else|finally)\\b[^;]*")
          || !(instruction instanceof LoadInstruction
              || List.of(Opcode.GOTO, Opcode.MONITOREXIT).contains(instruction.opcode()));
    }

    private boolean endsStatement(int number) {
      return source.get(number - 1).matches(".*[;{}:] *(//.*)?");
    }

    private void probe(CodeBuilder code, String callee) {
      int firstLine = line;
      while (firstLine > 1 && !endsStatement(firstLine - 1)) {
        firstLine--;
      }
      int lastLine = line;
      while (0 < lastLine && lastLine < source.size() && !endsStatement(lastLine)) {
        lastLine++;
      }
      code.ldc(file)
          .ldc(method)
          .loadConstant(firstLine)
          .loadConstant(lastLine)
          .ldc(callee)
          .invokestatic(ClassDesc.of(LineTrace.class.getName()), "visit", VISIT);
    }
  }
}
