package labkit.simulator.choices;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The faults that a simulation can inject on top of those in the course's tests. */
public enum Fault {
  /** Occasionally pauses all of a server's threads for up to a second. */
  PAUSE,
  /** Makes one Persister write in ten take up to 50 ms. */
  SLOW_DISK,
  /** Makes each server's clock run up to 20% slow or fast. */
  CLOCK_SKEW,
  /** Occasionally blocks messages between two servers in one direction. */
  ONE_WAY,
  /** Occasionally delivers a request twice. */
  DUPLICATE;

  /** The requested faults, plus those that the seed-derived parameters turn on. */
  public static Set<Fault> of(Set<Fault> requested, ScheduleParameters parameters) {
    return Arrays.stream(values())
        .filter(fault -> requested.contains(fault) || parameters.injectsFault(fault))
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(Fault.class)));
  }

  /** The name on the command line, such as slow-disk. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** The fault with this label. If there is none, an IllegalArgumentException lists the labels. */
  public static Fault named(String label) {
    return Arrays.stream(values())
        .filter(fault -> fault.label().equals(label))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException("unknown fault '" + label + "'; choose from " + labels()));
  }

  private static String labels() {
    return Arrays.stream(values()).map(Fault::label).collect(Collectors.joining(", "));
  }
}
