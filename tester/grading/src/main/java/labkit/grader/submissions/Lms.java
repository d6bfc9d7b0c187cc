package labkit.grader.submissions;

/**
 * Where an upload came from. Attempts can be compared only within one LMS. The names are stored.
 */
public enum Lms {
  MOODLE,
  CANVAS,
  BLACKBOARD,
  BRIGHTSPACE,
  GRADESCOPE,
  /** Not from an LMS's export, so its whole name is the student's. */
  NONE
}
