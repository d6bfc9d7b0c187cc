package labkit.runner;

import java.util.ArrayList;
import java.util.List;
import labkit.runner.execution.TestMethod;

/**
 * What a command runs, in order: each test with each of its seeds. Each repetition runs all of this
 * again with the next seeds.
 */
record RunList(List<Part> parts, int repetitions) {

  record Part(String test, SeedRange seeds) {}

  record Run(String test, long seed) {}

  RunList {
    parts = List.copyOf(parts);
  }

  static RunList of(Flags flags, Suite suite) {
    List<Part> parts = new ArrayList<>();
    for (TestMethod test : suite.asked()) {
      if (flags.seeds == null) {
        parts.add(new Part(test.name(), new SeedRange(flags.seed, flags.seed)));
      } else if (test.disabled() == null) {
        Suite.seeds(flags, flags.seeds, test.name())
            .forEach(seeds -> parts.add(new Part(test.name(), seeds)));
      }
    }
    return new RunList(parts, flags.count);
  }

  /**
   * The run at an index. It is computed, because a sweep may have more seeds than fit in memory.
   */
  Run get(long index) {
    long repetition = index / sizeOfRepetition();
    long rest = index % sizeOfRepetition();
    for (Part part : parts) {
      if (rest < part.seeds.count()) {
        return new Run(part.test, part.seeds.first() + rest + repetition);
      }
      rest -= part.seeds.count();
    }
    throw new IndexOutOfBoundsException(index);
  }

  long size() {
    return sizeOfRepetition() * repetitions;
  }

  /** The largest long if there are more runs. */
  private long sizeOfRepetition() {
    long size = 0;
    for (Part part : parts) {
      size += Math.min(part.seeds.count(), Long.MAX_VALUE - size);
    }
    return size;
  }
}
