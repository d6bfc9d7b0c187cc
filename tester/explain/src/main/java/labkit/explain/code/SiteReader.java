package labkit.explain.code;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.ArrayStoreInstruction;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.IncrementInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LoadInstruction;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.StoreInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.constant.ConstantDescs;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Divides a method into {@link Site}s, and notes what each one reads, changes and calls. */
final class SiteReader {

  private final Program program;
  private final Method method;
  private final CodeAttribute code;

  /** Bytecode offsets that a jump or an exception can reach. */
  private final Set<Integer> targets = new HashSet<>();

  private final Map<Integer, Site> sitesByOffset = new HashMap<>();

  /** By site, the offsets at which it may continue. */
  private final List<List<Integer>> successors = new ArrayList<>();

  /** The first array or collection that the statement has loaded, which it probably changes. */
  private @Nullable Variable subject;

  /** How many objects have been allocated, but not yet constructed. */
  private int unconstructed;

  private SiteReader(Program program, Method method) {
    this.program = program;
    this.method = method;
    code = (CodeAttribute) method.model.code().orElseThrow();
  }

  static void read(Program program, Method method) {
    SiteReader reader = new SiteReader(program, method);
    reader.findTargets();
    reader.divide();
    reader.connect();
    method.localCount = reader.code.maxLocals();
  }

  private void findTargets() {
    code.exceptionHandlers().forEach(caught -> targets.add(code.labelToBci(caught.handler())));
    for (CodeElement element : code) {
      if (element instanceof Instruction instruction) {
        targets.addAll(jumpsOf(code, instruction));
      }
    }
  }

  static List<Integer> jumpsOf(CodeAttribute code, Instruction instruction) {
    Stream<Label> labels =
        switch (instruction) {
          case BranchInstruction jump -> Stream.of(jump.target());
          case TableSwitchInstruction choice -> labelsOf(choice.cases(), choice.defaultTarget());
          case LookupSwitchInstruction choice -> labelsOf(choice.cases(), choice.defaultTarget());
          default -> Stream.empty();
        };
    return labels.map(code::labelToBci).toList();
  }

  private static Stream<Label> labelsOf(List<SwitchCase> cases, Label otherwise) {
    return Stream.concat(cases.stream().map(SwitchCase::target), Stream.of(otherwise));
  }

  private void divide() {
    int offset = 0;
    int count = 0;
    int line = 0;
    boolean endsSite = true;
    boolean hasOperand = false;
    for (CodeElement element : code) {
      if (element instanceof LineNumber number) {
        endsSite |= number.line() != line;
        line = number.line();
      } else if (element instanceof Instruction instruction) {
        if (endsSite || targets.contains(offset)) {
          startSite(count, offset, line, hasOperand);
        }
        note(method.sites.getLast(), instruction);
        offset += instruction.sizeInBytes();
        count++;
        List<Integer> next = new ArrayList<>(jumpsOf(code, instruction));
        endsSite = !next.isEmpty() || !fallsThrough(instruction);
        if (fallsThrough(instruction)) {
          next.add(offset);
        }
        successors.set(successors.size() - 1, next);
        hasOperand = isGoto(instruction) ? hasOperand : leavesOperand(instruction);
      }
    }
  }

  private void startSite(int start, int offset, int line, boolean hasOperand) {
    // A statement may span lines, and its first is the one to show.
    // If a jump leads here, though, the code above is another case, which need not have run.
    int firstLine =
        hasOperand
                && !targets.contains(offset)
                && fallsThrough(method.sites.getLast().code.getLast())
            ? Math.min(line, method.sites.getLast().line)
            : line;
    Site site = new Site(program.sites.size(), method, start, firstLine);
    site.continuesExpression = hasOperand;
    subject = hasOperand ? subject : null;
    program.sites.add(site);
    method.sites.add(site);
    sitesByOffset.put(offset, site);
    successors.add(List.of());
  }

  private static boolean isGoto(Instruction instruction) {
    return instruction.opcode() == Opcode.GOTO || instruction.opcode() == Opcode.GOTO_W;
  }

  static boolean fallsThrough(Instruction instruction) {
    return switch (instruction) {
      case ReturnInstruction _,
          ThrowInstruction _,
          TableSwitchInstruction _,
          LookupSwitchInstruction _ ->
          false;
      default -> !isGoto(instruction);
    };
  }

  /** An approximation, which is enough for javac's code: false if a statement could end here. */
  private boolean leavesOperand(Instruction instruction) {
    unconstructed += instruction instanceof NewObjectInstruction ? 1 : 0;
    return switch (instruction) {
      case StoreInstruction _,
          ArrayStoreInstruction _,
          IncrementInstruction _,
          BranchInstruction _,
          MonitorInstruction _ ->
          false;
      case FieldInstruction field -> !isWrite(field);
      case InvokeInstruction call when call.name().equalsString(ConstantDescs.INIT_NAME) -> {
        boolean isNew = unconstructed > 0; // or else it is this(...) or super(...)
        unconstructed -= isNew ? 1 : 0;
        yield isNew;
      }
      case InvokeInstruction call -> !call.typeSymbol().returnType().equals(ConstantDescs.CD_void);
      default ->
          fallsThrough(instruction)
              && instruction.opcode() != Opcode.POP
              && instruction.opcode() != Opcode.POP2;
    };
  }

  static boolean isWrite(FieldInstruction field) {
    return field.opcode() == Opcode.PUTFIELD || field.opcode() == Opcode.PUTSTATIC;
  }

  private void note(Site site, Instruction instruction) {
    site.code.add(instruction);
    switch (instruction) {
      case LoadInstruction load -> noteLocalRead(site, load.slot());
      case StoreInstruction store -> site.localsWritten.add(store.slot());
      case IncrementInstruction increment -> {
        noteLocalRead(site, increment.slot());
        site.localsWritten.add(increment.slot());
      }
      case FieldInstruction field when isWrite(field) ->
          program.variableOf(field).ifPresent(site.effects::add);
      case FieldInstruction field when subject == null && isContainer(field) ->
          subject = program.variableOf(field).orElse(null);
      case ArrayStoreInstruction _ when subject != null -> site.effects.add(subject);
      case InvokeInstruction call -> {
        List<Method> targets = program.targetsOf(call);
        site.callees.addAll(targets);
        if (targets.size() == 1 && !call.isInterface()) {
          site.reached.addAll(targets);
        }
        program.foreignCallNumber(call).ifPresent(it -> noteCall(site, program.calls.get(it)));
      }
      case InvokeDynamicInstruction lambda ->
          program.bodyOf(lambda).ifPresent(body -> noteLambda(site, lambda, body));
      case ReturnInstruction exit -> site.returnsValue = exit.opcode() != Opcode.RETURN;
      default -> {}
    }
  }

  private void noteLocalRead(Site site, int slot) {
    if (!site.localsWritten.contains(slot) && !site.localsRead.contains(slot)) {
      site.localsRead.add(slot);
    }
  }

  private static boolean isContainer(FieldInstruction field) {
    String descriptor = field.type().stringValue();
    return descriptor.startsWith("[") || descriptor.startsWith("Ljava/util/");
  }

  private void noteCall(Site site, ForeignCall call) {
    if (!call.changed().isEmpty()) {
      Stream.of(call.isOutput() ? null : subject, call.channel())
          .filter(Objects::nonNull)
          .forEach(site.effects::add);
    }
  }

  private static void noteLambda(Site site, InvokeDynamicInstruction lambda, Method body) {
    site.callees.add(body);
    site.reached.add(body);
    if (body.name.startsWith("lambda$")) {
      body.capturedCount = lambda.typeSymbol().parameterCount();
    }
  }

  private void connect() {
    for (Site site : method.sites) {
      successors.get(site.index).stream()
          .distinct()
          .flatMap(offset -> Stream.ofNullable(sitesByOffset.get(offset)))
          .forEach(next -> site.exits.add(new Site.Edge(site, next)));
    }
  }
}
