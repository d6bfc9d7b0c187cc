package labkit.checker;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The result of checking a history of client operations for linearizability. */
public sealed interface CheckResult {

  /** The history, which has this many distinct keys, is linearizable. */
  record Legal(int keys) implements CheckResult {}

  /**
   * The history is not linearizable.
   *
   * @param form the violation's name, such as "stale read"
   * @param proof a proof of the violation, in at most a dozen lines
   * @param commonCause a line that names the usual cause of such a violation, if there is one
   * @param argument the explanation's reasoning alone, for a picture that shows the operations
   * @param operations the ids of the operations that the explanation mentions, ending with the one
   *     whose reply made the history illegal
   */
  record Illegal(
      String form,
      List<String> proof,
      Optional<String> commonCause,
      List<String> argument,
      List<Integer> operations)
      implements CheckResult {
    public Illegal {
      proof = List.copyOf(proof);
      argument = List.copyOf(argument);
      operations = List.copyOf(operations);
    }

    public List<String> explanation() {
      return Stream.concat(proof.stream(), commonCause.stream()).toList();
    }
  }
}
