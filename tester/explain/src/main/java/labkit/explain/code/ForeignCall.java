package labkit.explain.code;

import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ConstantDescs;
import java.util.List;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.simulator.hooks.KitMethod;
import labkit.simulator.rewriting.MutatingCalls;
import org.jspecify.annotations.Nullable;

/**
 * A call to code whose steps are not recorded. It is assumed to read all of its operands.
 *
 * @param changed the operands through which it may affect later steps; the receiver is 0
 * @param mutated those, and any others that may hold something different afterward
 * @param channel the receiver's type, if threads or servers communicate through it
 * @param returnsView whether changing its result changes the receiver
 */
record ForeignCall(
    String owner,
    String name,
    List<Integer> changed,
    List<Integer> mutated,
    @Nullable Variable channel,
    boolean returnsView) {

  /** Their objects are immutable, or hold nothing that a result could depend on. */
  private static final Pattern STATELESS =
      Pattern.compile(
          "java/lang/(String|Math|Integer|Long|Boolean|Double|Character|Class|Enum|Record|Thread.*)"
              + "|java/util/(Objects|Optional.*|Random|function/.*|stream/.*)"
              + "|java/(io|time)/.*|.*Lock|.*/ThreadLocalRandom|.*/Trace");

  private static final Pattern SYNCHRONIZER =
      Pattern.compile(
          "java/util/(Timer.*|concurrent/(locks/Condition|Semaphore|CountDownLatch|.*(Future|Queue|Deque)))");
  private static final Pattern MONITOR_METHOD = Pattern.compile("wait|notify|notifyAll");
  private static final Pattern WAKES =
      Pattern.compile(
          "(signal|notify|complete|schedule|shutdown).*|release|countDown|cancel|put|offer|add");
  private static final Pattern SENDS =
      Pattern.compile("call|send|close|save|append|write|rename|start|snapshot|submit|put");
  private static final Pattern VIEW =
      Pattern.compile(
          "(sub|head|tail|descending)[A-Z].*|.*[iI]terator|keySet|values|entrySet|reversed");

  ForeignCall {
    changed = List.copyOf(changed);
    mutated = Stream.concat(changed.stream(), mutated.stream()).distinct().toList();
  }

  static boolean isWorthRecording(InvokeInstruction call) {
    return !STATELESS.matcher(call.owner().asInternalName()).matches();
  }

  /** {@code types} returns the variable for a type's internal name. */
  static ForeignCall of(
      InvokeInstruction call,
      ClassLoader loader,
      BiFunction<String, Variable.Kind, Variable> types) {
    String owner = call.owner().asInternalName();
    String name = call.name().stringValue();
    boolean hasReceiver = hasReceiver(call);
    if (hasReceiver
        && !owner.startsWith("java/")
        && !owner.startsWith("raft/ApplyMsg")
        && SENDS.matcher(name).matches()) {
      return new ForeignCall(
          owner, name, List.of(0), List.of(), types.apply(owner, Variable.Kind.INTERFACE), false);
    }
    List<Integer> changed =
        MutatingCalls.changedOperands(loader, call.owner().asSymbol(), name).stream()
            .map(operand -> operand + 1)
            .toList();
    if (hasReceiver
        && (SYNCHRONIZER.matcher(owner).matches() || MONITOR_METHOD.matcher(name).matches())) {
      return new ForeignCall(
          owner,
          name,
          WAKES.matcher(name).matches() ? List.of(0) : List.of(),
          changed,
          types.apply(owner, Variable.Kind.SYNCHRONIZER),
          false);
    }
    return new ForeignCall(owner, name, changed, changed, null, hasReceiver && isView(name));
  }

  static boolean isView(String method) {
    return VIEW.matcher(method).matches();
  }

  /** Such a call leaves the fields of its receiver as they are. */
  boolean isOnMonitor() {
    return MONITOR_METHOD.matcher(name).matches();
  }

  boolean isRpc() {
    return KitMethod.CALL.matches(owner, name);
  }

  boolean isOutput() {
    return channel != null && channel.kind() == Variable.Kind.INTERFACE;
  }

  /** A constructor's object cannot be passed to a hook. */
  static boolean hasReceiver(InvokeInstruction call) {
    return call.opcode() != Opcode.INVOKESTATIC
        && !call.name().equalsString(ConstantDescs.INIT_NAME);
  }
}
