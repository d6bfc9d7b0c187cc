package labkit;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/** The CPU time of the calling thread. In a simulation, one thread runs all simulated ones. */
public final class CpuTime {
  /** Looking this up costs far more than reading it, and an exploration reads it for every run. */
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

  private CpuTime() {}

  public static long nanos() {
    return THREADS.getCurrentThreadCpuTime();
  }
}
