package labkit.execution;

import labkit.events.Notice;
import labkit.events.RecordedRun;
import labkit.events.TestOutput;

/** Tells the user something about the latest run without changing its verdict. */
final class RunNotes {

  private RunNotes() {}

  /** Prints the note, and adds it to the warnings that a multi-seed report summarizes. */
  static void add(String text) {
    add(Notice.note(text));
  }

  static void add(Notice note) {
    RecordedRun.latest().ifPresent(run -> run.log().details().warn(note));
    TestOutput.printNote(note.line());
  }
}
