package labkit.runner;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Properties;
import labkit.Resources;
import labkit.files.AtomicFile;
import org.apache.commons.lang3.math.NumberUtils;

/**
 * How long a lab's tests are expected to take in real time: their duration when they last passed in
 * a parallel run, or else their duration with the reference solution. The times only decide the
 * {@link StartOrder}, so a missing or damaged file is ignored. Not thread-safe.
 */
final class TestTimes {

  private final Path file;
  private final String prefix;
  private final Properties seconds; // by package and test name

  TestTimes(Path file, String packageName) {
    this.file = file;
    prefix = packageName + ".";
    seconds = new Properties(Resources.properties(TestTimes.class, "long-tests.properties"));
    try (InputStream in = Files.newInputStream(file)) {
      seconds.load(in);
    } catch (IOException | IllegalArgumentException _) {
      seconds.clear(); // leaves the reference solution's times
    }
  }

  /** Zero for a test that is not known to be long. */
  Duration expected(String test) {
    return Duration.ofSeconds(NumberUtils.toLong(seconds.getProperty(prefix + test)));
  }

  void record(String test, Duration time) {
    seconds.setProperty(prefix + test, Long.toString(time.toSeconds()));
  }

  void save() {
    try {
      AtomicFile.write(file, out -> seconds.store(out, "Seconds that each test last took"));
    } catch (IOException _) {
      // The next run starts its tests in a slightly worse order.
    }
  }
}
