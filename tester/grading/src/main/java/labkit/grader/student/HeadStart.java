package labkit.grader.student;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import labkit.TestName;
import labkit.grader.grades.PartProgress;
import labkit.grader.grades.PartProgress.TestProgress;
import labkit.grader.grades.StoredRun;

/**
 * Decides when the audit and the race check start beside the runs. They are a few long jobs, so
 * after the runs they would leave most of a laptop's cores idle. They wait only until every test
 * has passed a seed, because most bugs have shown by then.
 *
 * <p>A head start only fills the {@link RunCache}, so it changes no result. A busy machine can fail
 * an audit but cannot make it pass, and an early failure is ignored. Thread-safe.
 */
final class HeadStart {

  /** With fewer, the runs would starve the audit, and too few cores would be idle to matter. */
  private static final int MIN_CORES = 4;

  private final AtomicBoolean hasBegun = new AtomicBoolean();

  /** Returns true at most once. */
  boolean tryBegin(int cores, List<PartProgress> selected) {
    return cores >= MIN_CORES
        && !selected.stream().allMatch(PartProgress::isFinished)
        && selected.stream().flatMap(it -> it.tests().stream()).allMatch(HeadStart::looksFine)
        && hasBegun.compareAndSet(false, true);
  }

  private static boolean looksFine(TestProgress test) {
    return test.runs().stream().noneMatch(StoredRun::hasFailed)
        && (!test.runs().isEmpty() || TestName.of(test.name()).isExploration());
  }
}
