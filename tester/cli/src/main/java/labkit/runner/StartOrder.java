package labkit.runner;

import java.util.Comparator;
import java.util.List;
import java.util.Properties;
import java.util.stream.IntStream;
import labkit.Resources;
import labkit.execution.TestMethod;
import labkit.runner.RunList.Run;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * The order in which parallel runs start. The repetitions that {@code -count} asks for start in
 * turn, so that output keeps coming. Within a repetition, the tests that must run alone come first,
 * and then the longest, so that no long test is left running by itself at the end.
 */
final class StartOrder {

  /** {@code index} is the position in the {@link RunList}, not in the start order. */
  record Entry(long index, Run run, boolean runsAlone) {}

  /** By package and test name, the seconds that the longer tests take with the reference. */
  private static final Properties SECONDS =
      Resources.properties(StartOrder.class, "long-tests.properties");

  private final RunList runs;
  private final List<TestMethod> tests;
  private final List<Integer> indexesByPriority; // into tests
  private long startedRuns;

  /** Each repetition of {@code runs} must consist of exactly these tests. */
  StartOrder(RunList runs, List<TestMethod> tests, String labPackage) {
    this.runs = runs;
    this.tests = tests;
    Comparator<TestMethod> priority =
        Comparator.comparing(TestMethod::measuresSpeed)
            .thenComparingInt(
                test -> NumberUtils.toInt(SECONDS.getProperty(labPackage + "." + test.name())));
    indexesByPriority =
        IntStream.range(0, tests.size())
            .boxed()
            .sorted(Comparator.comparing(tests::get, priority.reversed()))
            .toList();
  }

  boolean hasNext() {
    return startedRuns < runs.size();
  }

  Entry peek() {
    int position = (int) (startedRuns % tests.size());
    int test = indexesByPriority.get(position);
    long index = startedRuns - position + test;
    return new Entry(index, runs.get(index), tests.get(test).measuresSpeed());
  }

  Entry next() {
    Entry next = peek();
    startedRuns++;
    return next;
  }
}
