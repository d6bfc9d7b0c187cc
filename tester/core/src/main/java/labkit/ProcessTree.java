package labkit;

import java.util.List;

/** Kills a process together with the processes that it has started. */
public final class ProcessTree {

  private ProcessTree() {}

  /** Does not wait for them to exit. Unlike {@link Process#destroyForcibly}, leaves pipes open. */
  public static void kill(ProcessHandle root) {
    // They can be found only while their parent lives, but it must not get to replace them.
    List<ProcessHandle> descendants = root.descendants().toList();
    root.destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }

  /** For a process that must live on, or that has to be ended in another way. */
  public static void killDescendants(ProcessHandle root) {
    root.descendants().forEach(ProcessHandle::destroyForcibly);
  }
}
