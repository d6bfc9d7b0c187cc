package labkit.simulator.choices;

import java.util.Locale;

/**
 * An injected fault or delay: a choice that took the value drawn from the seed instead of its
 * default; see {@link Choices}. Scheduling a thread out of turn counts as a delay.
 *
 * @param id a hash of the thread or simulated machine, the kind and a per-kind counter; independent
 *     of the seed
 * @param value the chosen value, in the unit of its kind
 * @param nanos virtual time since the start of the run
 * @param chooserName the thread or simulated machine that drew it; empty unless details are kept
 * @param place the thread's source location, or empty
 * @param rpc the name of the RPC concerned, or empty
 */
public record Injection(
    long id,
    ChoiceKind kind,
    long value,
    long nanos,
    String chooserName,
    String place,
    String rpc) {

  private static final double NANOS_PER_S = 1e9;

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "%.6f s: %s%s%s, %s",
        nanos / NANOS_PER_S,
        chooserName,
        place.isEmpty() ? "" : " at " + place,
        rpc.isEmpty() ? "" : " (" + rpc + ")",
        kind.describe(value));
  }
}
