package labkit.mutation;

import java.lang.classfile.Attributes;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeTransform;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.MethodTransform;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.regex.Pattern;
import labkit.simulator.Inspection;
import labkit.simulator.Simulation;
import labkit.simulator.fields.RunningThread;
import labkit.simulator.fields.SolutionOutline;
import labkit.usercode.ClassList;
import org.apache.commons.lang3.function.Failable;
import org.jspecify.annotations.Nullable;

/**
 * Records which lines a solution runs, with probes that share no code with the recorder. It needs
 * no lock, because only one simulated thread runs at a time.
 */
public final class LineTrace implements AutoCloseable {

  /**
   * A thread has reached a line, or is at a call, a test, an assignment or a return on it.
   *
   * @param firstLine where the line's statement starts
   * @param lastLine where it ends. A jump may enter any line of a statement in its middle.
   * @param callee a method's name, a constructor's class, {@link #TEST}, {@link #RETURN} or an
   *     assignment; empty at the start of a line
   */
  public record Visit(
      long nanos,
      RunningThread thread,
      String file,
      String method,
      int firstLine,
      int lastLine,
      String callee) {

    public static final String TEST = "<test>";
    public static final String RETURN = "<return>";

    /** Stands for the field in an assignment to an array's element. */
    public static final String ELEMENT = "[]";

    public static String assignmentTo(String field) {
      return "=" + field;
    }

    boolean isOn(StackTraceElement place) {
      return file.equals(place.getFileName()) && isOn(place.getLineNumber());
    }

    boolean isOn(int line) {
      return firstLine <= line && line <= lastLine;
    }
  }

  private static final String WORK = "<work>";
  private static volatile @Nullable LineTrace current;

  final List<Visit> visits = new ArrayList<>();

  /** A line has done more than end the block above it. */
  final List<Visit> work = new ArrayList<>();

  private final LongPredicate isWanted;
  private final Set<Integer> watchedLines;
  private final int visitsToFollow;

  /** By thread, how many more of its visits to record, whenever they are. */
  private final Map<Integer, Integer> followed = new HashMap<>();

  /** Records at the wanted times, until it is closed. */
  LineTrace(LongPredicate isWanted) {
    this(isWanted, Set.of(), 0);
  }

  /**
   * Also records some lines at all times, and follows each thread for a while after a wanted time,
   * because the simulator may pause it in the middle of a statement.
   */
  LineTrace(LongPredicate isWanted, Set<Integer> watchedLines, int visitsToFollow) {
    this.isWanted = isWanted;
    this.watchedLines = watchedLines;
    this.visitsToFollow = visitsToFollow;
    current = this;
  }

  @Override
  public void close() {
    current = null;
  }

  /** The probes call this. */
  public static void visit(String file, String method, int firstLine, int lastLine, String callee) {
    LineTrace trace = current;
    if (trace != null && Simulation.isRunning() && trace.isRecorded(firstLine)) {
      (callee.equals(WORK) ? trace.work : trace.visits)
          .add(
              new Visit(
                  Simulation.nanosSinceStart(),
                  Inspection.runningThread(),
                  file,
                  method,
                  firstLine,
                  lastLine,
                  callee));
    }
  }

  private boolean isRecorded(int line) {
    boolean isInTime = isWanted.test(Simulation.nanosSinceStart());
    if (visitsToFollow == 0 || (!isInTime && followed.isEmpty())) {
      return isInTime || watchedLines.contains(line);
    }
    int thread = Inspection.runningThread().number();
    if (isInTime) {
      followed.put(thread, visitsToFollow);
    }
    int left = followed.getOrDefault(thread, 0);
    if (left > 0) {
      followed.put(thread, left - 1);
    }
    return left > 0 || watchedLines.contains(line);
  }

  /**
   * Gives the solution's classes probes, after all other hooks, where they cannot affect a report.
   */
  static void addProbesOnLoad(Path sources) {
    Set<String> solution = new SolutionOutline(ClassList.SOLUTION.read()).classes().keySet();
    Inspection.setInstrumenter((name, original, _, rewriter) -> {
      byte[] rewritten = rewriter.apply(original);
      return solution.contains(name) ? addProbes(rewritten, sources) : rewritten;
    });
  }

  private static byte[] addProbes(byte[] bytes, Path sources) {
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
    private static final MethodTypeDesc LOOK =
        MethodTypeDesc.ofDescriptor("(Ljava/lang/Object;Ljava/lang/String;)V");

    /** The JDK's calls after which the fields are worth another look. */
    private static final Pattern MAY_CHANGE =
        Pattern.compile(
            "java/(util/.*|lang/System)\\.(?!get(?!And)|size|is|contains|has|next|.*lock|signal).*");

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
      if (line > 0) {
        deedOf(element).ifPresent(it -> probe(code, it));
      }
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
          if (MAY_CHANGE.matcher(call.owner().name() + "." + callee).matches()) {
            lookAtFields(code.aconst_null());
          }
        }
        case ArrayStoreInstruction _ -> lookAtFields(code.with(element).aconst_null());
        // The compiler assigns its own fields before super(...), where no probe may see the object.
        case FieldInstruction field
            when field.opcode() == Opcode.PUTFIELD && !field.name().stringValue().contains("$") -> {
          // Both of these copy the object that is below the value.
          if (TypeKind.from(field.typeSymbol()).slotSize() == 2) {
            code.dup2_x1().pop2().dup_x2().dup_x2().pop();
          } else {
            code.swap().dup_x1().swap();
          }
          lookAtFields(code.with(field));
        }
        default -> code.with(element);
      }
    }

    private static Optional<String> deedOf(CodeElement element) {
      return Optional.ofNullable(
          switch (element) {
            case BranchInstruction it when it.opcode() != Opcode.GOTO -> Visit.TEST;
            case LookupSwitchInstruction _, TableSwitchInstruction _ -> Visit.TEST;
            case ReturnInstruction _ -> Visit.RETURN;
            case ArrayStoreInstruction _ -> Visit.assignmentTo(Visit.ELEMENT);
            case FieldInstruction it
                when it.opcode() == Opcode.PUTFIELD || it.opcode() == Opcode.PUTSTATIC ->
                Visit.assignmentTo(it.name().stringValue());
            default -> null;
          });
    }

    private void lookAtFields(CodeBuilder code) {
      code.ldc(file + ":" + line)
          .invokestatic(ClassDesc.of(FieldTrace.class.getName()), "look", LOOK);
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
