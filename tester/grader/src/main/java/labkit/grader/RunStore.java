package labkit.grader;

import java.io.IOException;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.CompletedRun.GradingIdentity;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.grader.grades.RunJournal;

/** Where a submission's runs are kept between commands. */
interface RunStore {

  RunJournal read() throws IOException;

  GradingIdentity identityOf(RunKey key);

  /** Called on the thread of the runner that has just made the run. */
  void add(CompletedRun run, SubmissionRunner runner) throws IOException;
}
