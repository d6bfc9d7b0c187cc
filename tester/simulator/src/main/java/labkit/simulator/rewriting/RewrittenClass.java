package labkit.simulator.rewriting;

import java.lang.classfile.ClassModel;

/** The class being rewritten, with the context needed to rewrite it. */
record RewrittenClass(
    ClassModel model,
    ClassFiles classes,
    RaceInstrumentation instrumentation,
    HookLevel hookLevel) {

  /** How many simulator calls to insert. Later levels are for methods that grow too large. */
  enum HookLevel {
    ALL,
    /** Preemption points (yields) come only before synchronization, not after it. */
    FEWER_YIELDS,
    /** In addition, the class's accesses are hidden from the race detector. */
    NO_ACCESS_HOOKS
  }

  String name() {
    return model.thisClass().asInternalName();
  }

  /** Whether this is the kit's own code. There, a thread is never preempted; it can only block. */
  boolean isKit() {
    return CodeUnderTest.isSimulatedKit(name());
  }

  boolean yieldsAfterSync() {
    return hookLevel == HookLevel.ALL && !isKit();
  }
}
