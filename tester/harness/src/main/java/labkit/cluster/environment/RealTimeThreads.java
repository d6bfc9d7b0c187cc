package labkit.cluster.environment;

import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.MethodModel;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.LineNumber;
import java.lang.classfile.instruction.MonitorInstruction;
import java.lang.classfile.instruction.ThrowInstruction;
import java.lang.reflect.AccessFlag;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.Resources;
import labkit.events.ThreadPosition;
import labkit.events.ThreadPosition.Activity;
import labkit.simulator.ThreadPositions;
import labkit.simulator.WaitGraph.Wait;
import labkit.usercode.UserCode;

/**
 * Says what a real-time test's threads are doing in a solution's code. The JVM does not safely
 * reveal who holds a monitor ({@link LockWaits}), so that is read from the class files: a thread
 * holds one if a line on its stack is in a synchronized method or block.
 */
public final class RealTimeThreads {

  private record Sample(OwnedThread owned, Thread.State state, StackTraceElement[] stack) {
    int server() {
      return owned.owner().server();
    }

    /** The state and the stack of a thread that has moved on may not belong together. */
    boolean isUnchanged() {
      return Arrays.equals(stack, owned.thread().getStackTrace())
          && state == owned.thread().getState();
    }
  }

  private RealTimeThreads() {}

  public static List<ThreadPosition> positionsOf(Collection<OwnedThread> threads) {
    List<Sample> samples =
        threads.stream()
            .map(it -> new Sample(it, it.thread().getState(), it.thread().getStackTrace()))
            .toList();
    List<Wait<OwnedThread>> lockWaits =
        new LockWaits(threads, Optional.empty())
            .graph().waits().values().stream().filter(wait -> wait.resource().isLock()).toList();
    boolean isMonitorWanted = samples.stream().anyMatch(it -> it.state == Thread.State.BLOCKED);
    List<ThreadPosition> positions = new ArrayList<>();
    for (Sample sample : samples) {
      boolean isLocking = lockWaits.stream().anyMatch(wait -> wait.waiter().equals(sample.owned));
      boolean isHolder =
          lockWaits.stream().anyMatch(wait -> sample.owned.equals(wait.owner()))
              || (isMonitorWanted && holdsMonitor(sample));
      Activity activity =
          isLocking ? Activity.LOCKING : ThreadPositions.activityOf(sample.state, sample.stack);
      boolean isStill = sample.isUnchanged();
      ThreadPosition.of(
              sample.server(), isStill ? activity : Activity.RUNNING, sample.stack, isHolder)
          .ifPresent(positions::add);
      if (isLocking && isStill && isLockLeaked(sample.owned.thread())) {
        positions.add(ThreadPosition.ofLeakedLock(sample.server()));
      }
    }
    return positions;
  }

  private static boolean isLockLeaked(Thread waiter) {
    return LockWaits.holderFor(waiter)
        .filter(holder -> UserCode.solutionFrames(holder.getStackTrace()).isEmpty())
        .filter(holder -> LockWaits.holderFor(waiter).equals(Optional.of(holder)))
        .isPresent();
  }

  /** A thread that is entering a monitor, or is in wait(), does not hold its innermost one. */
  private static boolean holdsMonitor(Sample sample) {
    boolean isInWait =
        Stream.of(sample.stack)
            .anyMatch(it ->
                it.getClassName().equals(Object.class.getName())
                    && it.getMethodName().equals("wait"));
    long regions =
        UserCode.solutionFrames(sample.stack).stream()
            .filter(RealTimeThreads::isSynchronized)
            .count();
    // Nested regions may all use the monitor that wait() has released.
    return !isInWait && regions > (sample.state == Thread.State.BLOCKED ? 1 : 0);
  }

  private static boolean isSynchronized(StackTraceElement frame) {
    String file = frame.getClassName().replace('.', '/') + ".class";
    try {
      return Resources.bytes(file).stream()
          .flatMap(bytes -> ClassFile.of().parse(bytes).methods().stream())
          .filter(method -> method.methodName().equalsString(frame.getMethodName()))
          .anyMatch(method -> isSynchronizedAt(method, frame.getLineNumber()));
    } catch (UncheckedIOException | IllegalArgumentException _) {
      return false;
    }
  }

  /** The compiler ends a synchronized block with a handler that exits the monitor and rethrows. */
  private static boolean isSynchronizedAt(MethodModel method, int wantedLine) {
    Deque<Integer> blockStarts = new ArrayDeque<>();
    int line = 0;
    int sinceExit = Integer.MAX_VALUE / 2;
    for (CodeElement element : method.code().map(it -> it.elementList()).orElse(List.of())) {
      sinceExit += element instanceof Instruction ? 1 : 0;
      switch (element) {
        case LineNumber number -> line = number.line();
        case MonitorInstruction it when it.opcode() == Opcode.MONITORENTER ->
            blockStarts.push(line);
        case MonitorInstruction _ -> sinceExit = 0;
        case ThrowInstruction _ when !blockStarts.isEmpty() -> {
          if (sinceExit == 2 && blockStarts.pop() < wantedLine && wantedLine <= line) {
            return true;
          }
        }
        default -> {}
      }
      if (line == wantedLine && method.flags().has(AccessFlag.SYNCHRONIZED)) {
        return true;
      }
    }
    return false;
  }
}
