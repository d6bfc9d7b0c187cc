package labkit.explain.minimize;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import labkit.simulator.choices.ChoiceKind;
import labkit.simulator.choices.Injection;
import labkit.simulator.choices.InjectionList;

/**
 * The result of minimizing a failure: the search for the fewest injected faults and delays that
 * still cause it.
 *
 * @param verdict the finding, as a sentence for the user
 * @param injections the faults and delays that the failure needs; empty if none, or too many to
 *     list
 * @param seed the seed of the run to show: the original, or a simpler run that also fails
 * @param only the only faults and delays to inject in that run, in {@link InjectionList} syntax;
 *     empty for all
 */
public record MinimalInjections(
    String verdict, List<Injection> injections, long seed, String only) {

  static MinimalInjections of(String verdict, long seed) {
    return new MinimalInjections(verdict, List.of(), seed, "");
  }

  /** The lines to print. {@code describeRpc} turns an RPC's name into a description. */
  public List<String> lines(UnaryOperator<String> describeRpc) {
    List<String> lines = new ArrayList<>(List.of("why: " + verdict));
    injections.forEach(injection -> lines.add("  " + describe(injection, describeRpc)));

    return lines;
  }

  /** One line with the time, effect and subject. The chooser is the affected thread or server. */
  static String describe(Injection injection, UnaryOperator<String> describeRpc) {
    // The value's unit depends on the kind.
    String ns = formatMillis(injection.value() / 1e6);
    String ms = formatMillis((double) injection.value());
    String thread = injection.chooserName() + " ";
    String at = injection.place().isEmpty() ? "" : " at " + injection.place();
    String rpc =
        ": "
            + (injection.rpc().isEmpty()
                ? injection.chooserName()
                : describeRpc.apply(injection.rpc()));
    String line =
        switch (injection.kind()) {
          case ORDER -> thread + "is scheduled ahead of other runnable threads" + at;
          case PRIORITY -> thread + "has its scheduling priority changed" + at;
          case YIELD -> thread + "is preempted" + at;
          case ABSENCE -> thread + "is preempted for " + ns + at;
          case WAKE ->
              injection.value() == ChoiceKind.SPURIOUS
                  ? thread + "wakes up spuriously, so it must wait in a loop" + at
                  : thread + "wakes a thread other than the longest-waiting one" + at;
          case DISK_TIME -> thread + "takes " + ns + " to write to disk" + at;
          case SLOW_WRITE -> thread + "takes " + ms + " to write to disk" + at;
          case PAUSE -> thread + "is paused for " + ms + at;
          case SKEW ->
              thread + "has a clock running at " + injection.value() + " % of normal speed" + at;
          case ONE_WAY -> thread + "receives nothing from one of its peers for " + ms + at;
          case CRASH -> thread + "crashes" + at;
          case MESSAGE_TIME -> "a message takes " + ns + rpc;
          case REQUEST_DELAY -> "a request is delayed for " + ms + rpc;
          case LOST_REQUEST -> "a request is lost" + rpc;
          case LOST_REPLY -> "a reply is lost" + rpc;
          case HELD_REPLY -> "a reply is delayed for " + ms + rpc;
          case DUPLICATE -> "a request arrives twice" + rpc;
          case UNREACHABLE -> "a call to an unreachable server times out after " + ms + rpc;
        };
    return String.format(Locale.ROOT, "%.6f s  %s", injection.nanos() / 1e9, line);
  }

  private static String formatMillis(double ms) {
    return String.format(Locale.ROOT, ms < 10 ? "%.1f ms" : "%.0f ms", ms);
  }
}
