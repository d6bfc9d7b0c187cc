package labkit.mutation;

/** One statement of a report, and what a check makes of it. */
public record Claim(Check check, Verdict verdict, String text) {
  public enum Check {
    INNOCENT_LAYER,
    SECOND_WITNESS,
    ROLE,
    /** The second witness, on the values in the Code view and its pane of fields. */
    CODE_VIEW,
    /** The same on the lines that those values are said to come from. */
    CODE_VIEW_ORIGINS,
    /** The same on the lines that are marked as having run. */
    CODE_VIEW_MARKS,
    /** The logs that the cluster view draws. */
    CLUSTER_LOGS
  }

  public enum Verdict {
    UPHELD,
    FALSE,
    /** The check has no record that could confirm or refute it. */
    UNCHECKED;

    static Verdict of(boolean isUpheld) {
      return isUpheld ? UPHELD : FALSE;
    }

    /** For a record that can confirm a claim, but cannot refute it. */
    static Verdict upheldIf(boolean isConfirmed) {
      return isConfirmed ? UPHELD : UNCHECKED;
    }

    /** False if either is, and otherwise upheld if either is. */
    Verdict and(Verdict other) {
      return this == UNCHECKED || other == FALSE ? other : this;
    }
  }
}
