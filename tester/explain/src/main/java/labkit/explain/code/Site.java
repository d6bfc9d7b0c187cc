package labkit.explain.code;

import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.LoadInstruction;
import java.util.ArrayList;
import java.util.List;
import labkit.timeline.CodeTrace;
import labkit.usercode.UserCode;

/** A straight run of instructions from one line. Each execution of it is a {@link Step}. */
final class Site {

  /** Its index in {@link Program#sites}. */
  final int number;

  final Method method;

  /** Its index in {@link Method#sites}. */
  final int index;

  /** The index of its first instruction in the method. */
  final int start;

  /** Where its statement starts. */
  int line;

  /** Whether it finishes an expression that the previous site has begun. */
  boolean continuesExpression;

  boolean returnsValue;

  final List<Instruction> code = new ArrayList<>();
  final List<Expression> expressions = new ArrayList<>();

  /** The solution's methods that it may call, or hand to other code as a lambda. */
  final List<Method> callees = new ArrayList<>();

  /** Those callees that it has called, or that no other implementation can take the place of. */
  final List<Method> reached = new ArrayList<>();

  /** What it may change by itself. */
  final List<Variable> effects = new ArrayList<>();

  final List<Edge> exits = new ArrayList<>();

  /** The ways out of branches that decide whether it runs. */
  final List<Edge> guards = new ArrayList<>();

  /** How often the recorded run has executed it. */
  int count;

  /** One way to continue after a site. */
  record Edge(Site from, Site to) {}

  Site(int number, Method method, int start, int line) {
    this.number = number;
    this.method = method;
    this.start = start;
    this.line = line;
    index = method.sites.size();
  }

  boolean isBranch() {
    return exits.size() > 1;
  }

  /** Whether it passes on an exception, as the end of a finally block does. */
  boolean rethrows() {
    return code.getLast().opcode() == Opcode.ATHROW
        && (code.size() == 1 || code.get(code.size() - 2) instanceof LoadInstruction);
  }

  /** Whether it only leaves a block, as the code of a closing brace does. */
  boolean isEmpty() {
    return code.stream()
        .allMatch(it ->
            it instanceof LoadInstruction
                || it.opcode() == Opcode.RETURN
                || it.opcode() == Opcode.GOTO
                || it.opcode() == Opcode.MONITOREXIT);
  }

  /** If a loop starts here, the number of its last site; otherwise negative. */
  int loopEnd() {
    for (Site later : method.sites.subList(index, method.sites.size()).reversed()) {
      for (Edge edge : later.exits) {
        if (edge.to().equals(this)) {
          return later.number;
        }
      }
    }
    return CodeTrace.ABSENT;
  }

  boolean isInLoopWith(Site other) {
    return method.sites.stream()
        .anyMatch(it ->
            it.number <= Math.min(number, other.number)
                && Math.max(number, other.number) <= it.loopEnd());
  }

  boolean isOnLineOf(Site other) {
    return line == other.line && method.sourceName.equals(other.method.sourceName);
  }

  /** Such as {@code line 49 in load}, with no more than it takes to find it from the other site. */
  String describeFrom(Site from) {
    if (method.sourceName.equals(from.method.sourceName)) {
      return "line " + line;
    }
    String name = UserCode.methodName(place());
    return "line %d in %s"
        .formatted(
            line,
            method.owner.equals(from.method.owner)
                ? name.substring(name.lastIndexOf('.') + 1)
                : name);
  }

  StackTraceElement place() {
    return new StackTraceElement(method.owner.replace('/', '.'), method.name, method.file, line);
  }

  /** Overridden because all identity hashes are 1 in this JVM. */
  @Override
  @SuppressWarnings("EqualsHashCode")
  public int hashCode() {
    return number;
  }
}
