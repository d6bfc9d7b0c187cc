package labkit.runner.execution;

import labkit.events.RecordedRun;
import labkit.events.TestOutput;

/** Tells the user something about the latest run without changing its verdict. */
final class RunNotes {

  private RunNotes() {}

  /** Prints the note, and adds it to the warnings that a multi-seed report summarizes. */
  static void add(String note) {
    RecordedRun.latest().ifPresent(run -> run.log().warn(note));
    TestOutput.printNote(note);
  }
}
