package labkit.simulator.rewriting;

import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.MonitorInstruction;
import java.util.List;

/**
 * Rewrites the synchronized blocks of one JDK method. A block enters the simulated monitor first,
 * so that a simulated thread never blocks on the real one. Real threads still need the real one.
 */
final class JdkMonitorRewriter {

  private final List<ExceptionCatch> handlers;
  private final boolean callsWait;

  /** Whether we are in the handler that exits a monitor when its block throws. */
  private boolean isInExitHandler;

  JdkMonitorRewriter(CodeModel method, boolean callsWait) {
    handlers = method.exceptionHandlers();
    this.callsWait = callsWait;
  }

  void onLabel(Label label) {
    for (ExceptionCatch handler : handlers) {
      boolean coversItself = handler.handler().equals(handler.tryStart());
      if (coversItself && (label.equals(handler.tryStart()) || label.equals(handler.tryEnd()))) {
        isInExitHandler = label.equals(handler.tryStart());
      }
    }
  }

  void rewrite(CodeBuilder code, MonitorInstruction monitor) {
    boolean enters = monitor.opcode() == Opcode.MONITORENTER;
    if (callsWait) {
      // The thread must not hold the real monitor while it is in wait().
      HookEmitter.call(code, enters ? "enterSubstituteMonitor" : "exitSubstituteMonitor");
      code.with(monitor);
    } else if (isInExitHandler && !enters) {
      // Nothing would release the real monitor if the hook threw here, and HotSpot does not compile
      // a method that might leak a monitor. So the hook comes second.
      HookEmitter.call(code.dup().with(monitor), "monitorExit");
    } else {
      HookEmitter.call(code.dup(), enters ? "monitorEnter" : "monitorExit");
      code.with(monitor);
    }
  }
}
