package labkit.explain.code;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import labkit.events.FailedCall;

/**
 * What a failure suggests about its bug.
 *
 * @param failure the message and the first violation, whose words are only compared with
 *     identifiers
 * @param layer accepts the names of the classes in the layer that is probably at fault
 * @param servers those that the failure is about; empty if unknown
 */
public record Hints(
    String failure,
    String test,
    Predicate<String> layer,
    List<Integer> servers,
    Optional<FailedCall> call,
    Topic topic) {
  public static final Hints NONE =
      new Hints("", "", _ -> true, List.of(), Optional.empty(), Topic.OTHER);

  /** A kind of failure that no single event shows, but that says which write to look for. */
  public enum Topic {
    /** The solution stores too much. */
    SIZE,
    /** A server's timer never fires. */
    TIMER,
    /** A call has got another call's result. */
    HAND_OVER,
    OTHER
  }
}
