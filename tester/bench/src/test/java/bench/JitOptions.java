package bench;

import labkit.workers.Jit;

/** Prints the JVM options of a {@link Jit}, so that benchmarks run with the same ones as sweeps. */
public final class JitOptions {

  private JitOptions() {}

  public static void main(String[] arguments) {
    System.out.println(String.join(" ", Jit.valueOf(arguments[0]).options()));
  }
}
