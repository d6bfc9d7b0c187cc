package labkit.runner;

import java.util.ArrayList;
import java.util.List;
import labkit.execution.TestMethod;

/**
 * All runs of a command, in order: each test with each of its seeds. With {@code -count}, the list
 * repeats, and each repetition adds one to every seed.
 */
record RunList(List<SeededTest> tests, int repetitions) {

  record SeededTest(String test, SeedRange seeds) {}

  record Run(String test, long seed) {}

  RunList {
    tests = List.copyOf(tests);
  }

  static RunList of(Flags flags, Suite suite) {
    List<SeededTest> tests = new ArrayList<>();
    for (TestMethod test : suite.selected()) {
      if (flags.seeds == null) {
        tests.add(new SeededTest(test.name(), new SeedRange(flags.seed, flags.seed)));
      } else if (test.disabledReason() == null) {
        Suite.selectedSeeds(flags, flags.seeds, test)
            .forEach(seeds -> tests.add(new SeededTest(test.name(), seeds)));
      }
    }
    return new RunList(tests, flags.count);
  }

  /** Computed on demand, because there may be more runs than fit in memory. */
  Run get(long index) {
    long repetition = index / runsPerRepetition();
    long offset = index % runsPerRepetition();
    for (SeededTest entry : tests) {
      if (offset < entry.seeds.count()) {
        return new Run(entry.test, entry.seeds.first() + offset + repetition);
      }
      offset -= entry.seeds.count();
    }
    throw new IndexOutOfBoundsException(index);
  }

  long size() {
    return runsPerRepetition() * repetitions;
  }

  /** Saturates at {@code Long.MAX_VALUE}. */
  private long runsPerRepetition() {
    long size = 0;
    for (SeededTest entry : tests) {
      size += Math.min(entry.seeds.count(), Long.MAX_VALUE - size);
    }
    return size;
  }
}
