package labkit.checker;

import java.util.List;

/** The result of checking a history of client operations for linearizability. */
public sealed interface CheckResult {

  /** Starts the line of an explanation that names the usual cause of the violation. */
  String COMMON_CAUSE_PREFIX = "common cause: ";

  /** The history, which has this many distinct keys, is linearizable. */
  record Legal(int keys) implements CheckResult {}

  /**
   * The history is not linearizable.
   *
   * @param form the violation's name, such as "stale read"
   * @param explanation a proof of the violation, in at most a dozen lines
   * @param argument the explanation's reasoning alone, for a picture that shows the operations
   * @param operations the ids of the operations that the explanation mentions, ending with the one
   *     whose reply made the history illegal
   */
  record Illegal(
      String form, List<String> explanation, List<String> argument, List<Integer> operations)
      implements CheckResult {
    public Illegal {
      explanation = List.copyOf(explanation);
      argument = List.copyOf(argument);
      operations = List.copyOf(operations);
    }
  }
}
