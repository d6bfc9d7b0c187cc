package labkit.grader.submissions;

import java.util.Optional;

/** What became of an uploaded source file. The constants' names are stored. */
public enum Fate {
  GRADED(""),
  /** The same as a file that was graded. */
  DUPLICATE(""),
  /** A copy of one of the kit's contracts or tests, which every whole project has. */
  KIT_FILE(""),
  /** The whole submission was refused or needs review, and its result says why. */
  NOT_RUN(""),
  /** Its name does not end in .java. The upload's problems say so. */
  MISNAMED(""),
  /** An archive within an upload, which could not be opened. The upload's problems say why. */
  UNREAD_ARCHIVE(""),
  /** An archive within an upload that is named like a solution, but has no Java files. */
  EMPTY_ARCHIVE("ignored these archives, because they have no Java files"),
  REPLACED("ignored these files, because newer versions replace them"),
  LEFT_OVER(
      "ignored these files, because the graded version of their package neither includes nor uses them"),
  UNUSED("ignored these files, because the labs being graded do not use them"),
  ELSEWHERE("ignored these files, because the solution is in another folder"),
  NO_PACKAGE("ignored these files, because they have no package declaration"),
  EDITED_KIT_FILE("ignored your changes to these files, because grading uses the kit's originals");

  private final String note;

  Fate(String note) {
    this.note = note;
  }

  /** What to tell the student; empty if none of their work is lost. */
  Optional<String> note() {
    return Optional.of(note).filter(text -> !text.isEmpty());
  }
}
