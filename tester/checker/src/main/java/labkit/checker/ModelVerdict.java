package labkit.checker;

import java.util.List;

/** The result of checking a history against a {@link Model}. */
public sealed interface ModelVerdict {

  /** The history is linearizable. */
  record Legal() implements ModelVerdict {}

  /**
   * The history is not linearizable.
   *
   * @param explanation a headline, followed by at most 12 lines
   * @param argument the explanation's reasoning alone, for a picture that shows the operations
   * @param operations the ids of the operations that the explanation lists, ending with the one
   *     whose output is impossible
   */
  record Illegal(List<String> explanation, List<String> argument, List<Integer> operations)
      implements ModelVerdict {

    /** The violation's name. It has no details, so that a sweep groups the seeds that fail. */
    public static final String KIND = "impossible result";

    public Illegal {
      explanation = List.copyOf(explanation);
      argument = List.copyOf(argument);
      operations = List.copyOf(operations);
    }

    public String message() {
      return "history is not linearizable: " + KIND + "\n" + String.join("\n", explanation);
    }
  }

  /** The search exceeded its budget. Callers must treat this as neither a pass nor a failure. */
  record Undecided(String message) implements ModelVerdict {}
}
