package labkit.simulator;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** The faults that a simulation can add to those of the course's tests. */
public enum Fault {
  /** Now and then all threads of a server pause for up to a second. */
  PAUSE,
  /** One write in ten to a Persister takes up to 50 ms. */
  SLOW_DISK,
  /** The servers' clocks run up to a fifth too slow or too fast. */
  CLOCK_SKEW,
  /** Now and then messages between two servers arrive in one direction only. */
  ONE_WAY,
  /** Now and then a request arrives twice. */
  DUPLICATE;

  /** The faults of a run: those that are wanted, and those that the seed draws. */
  public static Set<Fault> of(Set<Fault> wanted, ScheduleParameters parameters) {
    return Arrays.stream(values())
        .filter(fault -> wanted.contains(fault) || parameters.brings(fault.ordinal()))
        .collect(Collectors.toCollection(() -> EnumSet.noneOf(Fault.class)));
  }

  /** The name on the command line, such as slow-disk. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /**
   * The fault with this label.
   *
   * @throws IllegalArgumentException if there is none; the message lists all labels
   */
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
