package labkit.explain.code;

import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.attribute.CodeAttribute;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.LookupSwitchInstruction;
import java.lang.classfile.instruction.ReturnInstruction;
import java.lang.classfile.instruction.SwitchCase;
import java.lang.classfile.instruction.TableSwitchInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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

    for (CodeElement element : code) {
      if (element instanceof LineNumber number) {
        endsSite |= number.line() != line;
        line = number.line();
      } else if (element instanceof Instruction instruction) {
        if (endsSite || targets.contains(offset)) {
          startSite(count, offset, line);
        }
        note(method.sites.getLast(), instruction);
        Optional.ofNullable(method.expressionsByInstruction.get(count))
            .ifPresent(it -> note(method.sites.getLast(), it));
        offset += instruction.sizeInBytes();
        count++;
        List<Integer> next = new ArrayList<>(jumpsOf(code, instruction));
        endsSite = !next.isEmpty() || !fallsThrough(instruction);
        if (fallsThrough(instruction)) {
          next.add(offset);
        }
        successors.set(successors.size() - 1, next);
      }
    }
  }

  private void startSite(int start, int offset, int line) {
    boolean hasOperand = method.hasOperands.get(start);
    // A statement may span lines, and its first is the one to show.
    // If a jump leads here, though, the code above is another case, which need not have run.
    int firstLine =
        hasOperand && !targets.contains(offset) && successors.getLast().equals(List.of(offset))
            ? Math.min(line, method.sites.getLast().line)
            : line;
    Site site = new Site(program.sites.size(), method, start, firstLine);
    site.continuesExpression = hasOperand;

    program.sites.add(site);
    method.sites.add(site);
    sitesByOffset.put(offset, site);
    successors.add(List.of());
  }

  static boolean fallsThrough(Instruction instruction) {
    return switch (instruction) {
      case ReturnInstruction _,
          ThrowInstruction _,
          TableSwitchInstruction _,
          LookupSwitchInstruction _ ->
          false;
      default -> instruction.opcode() != Opcode.GOTO && instruction.opcode() != Opcode.GOTO_W;
    };
  }

  static boolean isWrite(FieldInstruction field) {
    return field.opcode() == Opcode.PUTFIELD || field.opcode() == Opcode.PUTSTATIC;
  }

  private void note(Site site, Instruction instruction) {
    site.code.add(instruction);
    switch (instruction) {
      case InvokeInstruction call -> {
        List<Method> targets = program.targetsOf(call);
        site.callees.addAll(targets);
        if (targets.size() == 1 && !call.isInterface()) {
          site.reached.addAll(targets);
        }
      }
      case InvokeDynamicInstruction lambda ->
          program.bodyOf(lambda).ifPresent(body -> noteLambda(site, lambda, body));
      case ReturnInstruction exit -> site.returnsValue = exit.opcode() != Opcode.RETURN;
      default -> {}
    }
  }

  private static void note(Site site, Expression expression) {
    site.expressions.add(expression);
    ForeignCall call = expression.foreignCall;
    if (expression.isAssignment() && expression.variable != null) {
      site.effects.add(expression.variable);
    } else if (call != null && !call.changed().isEmpty()) {
      expression.changedOperands().stream()
          .filter(_ -> !call.isOutput())
          .flatMap(it -> expression.operands.get(it).fieldBehind().stream())
          .forEach(site.effects::add);
      Optional.ofNullable(call.channel()).ifPresent(site.effects::add);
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
