package labkit.explain.code;

import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.TypeKind;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.OperatorInstruction;
import java.lang.constant.ClassDesc;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link Clue}s that come from what a line's code does, whatever its names. */
final class CodeClues {

  private static final Set<Opcode> ORDERINGS =
      EnumSet.of(
          Opcode.IFLT,
          Opcode.IFLE,
          Opcode.IFGT,
          Opcode.IFGE,
          Opcode.IF_ICMPLT,
          Opcode.IF_ICMPLE,
          Opcode.IF_ICMPGT,
          Opcode.IF_ICMPGE);

  private final Investigation.Question question;
  private final Set<String> withUnusedParameter;

  CodeClues(Program program, Investigation.Question question) {
    this.question = question;
    withUnusedParameter =
        program.methods.stream()
            .filter(CodeClues::hasUnusedParameter)
            .map(method -> method.sourceName)
            .collect(Collectors.toSet());
  }

  private static boolean hasUnusedParameter(Method method) {
    if (method.sites.isEmpty() || method.name.contains("$") || method.isGenerated()) {
      return false;
    }
    Set<Integer> loaded =
        method.sites.stream().flatMap(site -> site.localsRead.stream()).collect(Collectors.toSet());
    int slot = method.isStatic ? 0 : 1;
    for (ClassDesc type : method.model.methodTypeSymbol().parameterList()) {
      if (!loaded.contains(slot)) {
        return true;
      }
      slot += TypeKind.from(type).slotSize();
    }
    return false;
  }

  Map<Clue, Double> of(Site site) {
    Map<Clue, Double> clues = new EnumMap<>(Clue.class);
    Stream.of(
            Map.entry(Clue.IN_SUSPECTED_LAYER, question.isInLayer(site)),
            Map.entry(
                Clue.TESTS, site.isBranch() && site.code.stream().noneMatch(CodeClues::iterates)),
            Map.entry(Clue.COMPARES_ORDER, comparesOrder(site)),
            Map.entry(Clue.COMPUTES, site.code.stream().anyMatch(CodeClues::computes)),
            Map.entry(
                Clue.REPEATS_LOOP, site.exits.stream().anyMatch(it -> it.to.index <= site.index)),
            Map.entry(
                Clue.IN_METHOD_WITH_UNUSED_PARAMETER,
                withUnusedParameter.contains(site.method.sourceName)))
        .filter(Map.Entry::getValue)
        .forEach(holds -> clues.put(holds.getKey(), 1.0));
    return clues;
  }

  private static boolean iterates(Instruction instruction) {
    return instruction instanceof InvokeInstruction call && call.name().equalsString("hasNext");
  }

  private static boolean comparesOrder(Site site) {
    return site.code.stream().anyMatch(it -> ORDERINGS.contains(it.opcode()));
  }

  private static boolean computes(Instruction instruction) {
    return switch (instruction) {
      case InvokeInstruction call -> call.owner().name().equalsString("java/lang/Math");
      case OperatorInstruction operator -> operator.opcode() != Opcode.ARRAYLENGTH;
      default -> false;
    };
  }
}
