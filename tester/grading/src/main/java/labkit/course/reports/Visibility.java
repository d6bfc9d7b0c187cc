package labkit.course.reports;

import java.util.Locale;

/** When Gradescope shows students their results. */
public enum Visibility {
  VISIBLE,
  AFTER_DUE_DATE,
  AFTER_PUBLISHED,
  HIDDEN;

  /** The name in Gradescope's format, and on the command line. */
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
