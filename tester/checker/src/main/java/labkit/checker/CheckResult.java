package labkit.checker;

import java.util.List;

/** The result of checking a history. */
public sealed interface CheckResult {

  /** How the line of an explanation begins that tells the usual cause of such a history. */
  String OFTEN = "common cause: ";

  /**
   * The history is linearizable.
   *
   * @param keys how many keys it is about
   */
  record Legal(int keys) implements CheckResult {}

  /**
   * The history is not linearizable.
   *
   * @param form the kind of fault in a few words: "stale read"
   * @param explanation why, in at most a dozen lines; its statements are proven
   * @param operations the ids of the operations that the explanation mentions
   */
  record Illegal(String form, List<String> explanation, List<Integer> operations)
      implements CheckResult {
    public Illegal {
      explanation = List.copyOf(explanation);
      operations = List.copyOf(operations);
    }
  }
}
