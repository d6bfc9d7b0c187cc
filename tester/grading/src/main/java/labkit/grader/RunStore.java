package labkit.grader;

import java.io.IOException;
import java.util.Optional;
import labkit.engine.Runner;
import labkit.grader.grades.RunJournal;
import labkit.grader.grades.StoredRun;
import labkit.grader.grades.StoredRun.GradingIdentity;
import labkit.grader.grades.StoredRun.RunKey;

/** Where a submission's runs are kept between commands. */
public interface RunStore {

  RunJournal read() throws IOException;

  GradingIdentity identityOf(RunKey key);

  /**
   * Makes a run that {@link #read} lacked, and keeps it. Empty if it has made only a part of the
   * run, without a failure, and is to be asked again when the {@link RunOrder} says so.
   */
  Optional<StoredRun> runAndAdd(GradedRequest request, Runner runner) throws IOException;
}
