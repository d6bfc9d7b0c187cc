package labkit.explain.minimize;

import java.util.Locale;
import java.util.function.UnaryOperator;
import labkit.simulator.choices.ChoiceKind;
import labkit.simulator.choices.Injection;

/**
 * Describes an injected fault or delay to students.
 *
 * @param affectsMessage whether it happens to a message rather than a thread or server
 * @param template may contain {ns}, {ms} or {%} for the injected value, named after that value's
 *     unit; times are always shown in ms
 * @param plural the name for several of this kind, such as "lost replies"
 */
record InjectionText(boolean affectsMessage, String template, String plural) {

  private static final double NANOS_PER_S = 1e9;
  private static final double NANOS_PER_MS = 1e6;

  private static final InjectionText SPURIOUS_WAKEUP =
      ofThread("wakes up spuriously, so it must wait in a loop", "spurious wakeups");

  static InjectionText of(ChoiceKind kind) {
    return switch (kind) {
      case ORDER -> ofThread("is scheduled ahead of other runnable threads", "thread reorderings");
      case PRIORITY -> ofThread("has its scheduling priority changed", "priority changes");
      case YIELD -> ofThread("is preempted", "preemptions");
      case ABSENCE -> ofThread("is preempted for {ns}", "long preemptions");
      case WAKE ->
          ofThread("wakes a thread other than the longest-waiting one", "out-of-order wakeups");
      case DISK_TIME -> ofThread("takes {ns} to write to disk", "disk latencies");
      case SLOW_WRITE -> ofThread("takes {ms} to write to disk", "slow writes");
      case PAUSE -> ofThread("is paused for {ms}", "paused servers");
      case SKEW -> ofThread("has a clock running at {%} of normal speed", "skewed clocks");
      case ONE_WAY ->
          ofThread("receives nothing from one of its peers for {ms}", "one-way partitions");
      case CRASH -> ofThread("crashes", "crashes");
      case MESSAGE_TIME -> ofMessage("a message takes {ns}", "message latencies");
      case REQUEST_DELAY -> ofMessage("a request is delayed for {ms}", "delayed requests");
      case LOST_REQUEST -> ofMessage("a request is lost", "lost requests");
      case LOST_REPLY -> ofMessage("a reply is lost", "lost replies");
      case HELD_REPLY -> ofMessage("a reply is delayed for {ms}", "delayed replies");
      case DUPLICATE -> ofMessage("a request arrives twice", "duplicated requests");
      case UNREACHABLE ->
          ofMessage("a call to an unreachable server times out after {ms}", "RPC timeouts");
    };
  }

  private static InjectionText ofThread(String text, String plural) {
    return new InjectionText(false, text, plural);
  }

  private static InjectionText ofMessage(String text, String plural) {
    return new InjectionText(true, text, plural);
  }

  /** One line with the time, effect and subject. The chooser is the affected thread or server. */
  static String describe(Injection injection, UnaryOperator<String> describeRpc) {
    boolean isSpurious =
        injection.kind() == ChoiceKind.WAKE && injection.value() == ChoiceKind.SPURIOUS;
    InjectionText text = isSpurious ? SPURIOUS_WAKEUP : of(injection.kind());
    String effect =
        text.template
            .replace("{ns}", formatMillis(injection.value() / NANOS_PER_MS))
            .replace("{ms}", formatMillis((double) injection.value()))
            .replace("{%}", injection.value() + " %");
    String line;
    if (text.affectsMessage) {
      String rpc =
          injection.rpc().isEmpty() ? injection.chooserName() : describeRpc.apply(injection.rpc());
      line = effect + ": " + rpc;
    } else {
      String place = injection.place().isEmpty() ? "" : " at " + injection.place();
      line = injection.chooserName() + " " + effect + place;
    }
    return String.format(Locale.ROOT, "%.6f s  %s", injection.nanos() / NANOS_PER_S, line);
  }

  private static String formatMillis(double ms) {
    return String.format(Locale.ROOT, ms < 10 ? "%.1f ms" : "%.0f ms", ms);
  }
}
