package mr;

import java.util.Map;
import labkit.cluster.LabTest;
import labkit.labs.mr.Applications;
import labkit.labs.mr.JobRun;
import org.junit.jupiter.api.Test;

/**
 * A cluster test to copy. Edit the copy, because an update may replace this file. {@code make mr}
 * runs every test that you add to this package, and none of them affects your points. See
 * docs/students/own-tests.md.
 */
@LabTest
class ExampleTest extends AbstractMrTest {

  @Test
  void countsTheWordsOfTwoFiles() throws InterruptedException {
    Map<String, String> files = Map.of("a.txt", "to be or", "b.txt", "not to be");
    JobRun job =
        new JobRun(
            this,
            "Example: two files",
            /* workers= */ 2,
            files,
            JobRun.REDUCE_TASKS,
            _ -> Applications.WORD_COUNT);

    job.startWorkers(1, 2);
    job.await();

    job.output().check(Applications.WORD_COUNT);
    job.cluster().end();
  }
}
