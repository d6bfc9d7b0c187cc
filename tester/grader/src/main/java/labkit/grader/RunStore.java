package labkit.grader;

import java.io.IOException;
import labkit.grader.grades.CompletedRun;
import labkit.grader.grades.CompletedRun.GradingIdentity;
import labkit.grader.grades.CompletedRun.RunKey;
import labkit.grader.grades.RunJournal;
import labkit.grader.sandbox.MachineException;

/** Where a submission's runs are kept between commands. */
public interface RunStore {

  RunJournal read() throws IOException;

  GradingIdentity identityOf(RunKey key);

  /** Makes a run that {@link #read} lacked, and keeps it. */
  CompletedRun runAndAdd(RunRequest request, RunKey key, SubmissionRunner runner)
      throws IOException, MachineException;
}
