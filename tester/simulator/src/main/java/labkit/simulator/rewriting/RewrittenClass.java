package labkit.simulator.rewriting;

import java.lang.classfile.ClassModel;

/** A class that is being rewritten, and what is known of others. */
record RewrittenClass(ClassModel model, ClassFiles classes, RewritingGoal goal, Detail detail) {

  /** What is left out of a class whose methods would become too large for the JVM. */
  enum Detail {
    ALL,
    /** Threads may yield only before what others may see, not after it. */
    FEWER_YIELDS,
    /** The same, and no accesses of the class are reported to the race detector. */
    NO_REPORTS
  }

  String name() {
    return model.thisClass().asInternalName();
  }

  /** Whether it is the kit's: then threads switch only where they wait. */
  boolean isKit() {
    return CodeUnderTest.isKit(name());
  }

  /** Whether a thread may also yield after what others may see. */
  boolean yieldsAfter() {
    return detail == Detail.ALL && !isKit();
  }
}
