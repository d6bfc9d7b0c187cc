package labkit.events;

import java.util.List;
import java.util.Optional;

/**
 * What a failure or a violation is about, which is where its explanation starts. Whatever is
 * unknown is empty.
 *
 * @param call the test's call that failed
 * @param party the server, or the client's clerk, that is known to have done wrong
 * @param servers the most important first
 * @param incarnation how often the first of the servers had been restarted
 * @param indexes log indexes, the most important first
 */
public record Subject(
    Optional<Call> call,
    Optional<Caller> party,
    List<Integer> servers,
    int incarnation,
    List<Integer> indexes,
    List<String> keys) {

  public static final Subject NONE = new Subject(List.of(), List.of());

  /**
   * One of the test's calls into the solution.
   *
   * @param receiver a server, or the client whose clerk or controller was called
   * @param method such as {@code snapshot}
   * @param operation the ID in its {@link Event.Called}, or {@link #NO_OPERATION} if it has none
   * @param nanos when the test made the call
   */
  public record Call(Caller receiver, String method, int operation, long nanos) {
    public static final int NO_OPERATION = -1;

    /** The method that a label such as {@code Get("a")} begins with. */
    public static String methodIn(String label) {
      String name = label.split("\\(", 2)[0];
      return name.isEmpty() ? name : Character.toLowerCase(name.charAt(0)) + name.substring(1);
    }
  }

  public Subject {
    servers = List.copyOf(servers);
    indexes = List.copyOf(indexes);
    keys = List.copyOf(keys);
  }

  public Subject(List<Integer> servers, List<Integer> indexes) {
    this(servers, indexes, List.of());
  }

  public Subject(List<Integer> servers, List<Integer> indexes, List<String> keys) {
    this(Optional.empty(), Optional.empty(), servers, 0, indexes, keys);
  }

  public static Subject of(Call call) {
    return NONE.with(call);
  }

  public Subject with(Call failed) {
    return new Subject(Optional.of(failed), party, servers, incarnation, indexes, keys);
  }

  public Subject blaming(Caller culprit) {
    return new Subject(call, Optional.of(culprit), servers, incarnation, indexes, keys);
  }
}
