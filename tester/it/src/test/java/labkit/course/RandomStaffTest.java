package labkit.course;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import labkit.MoreOf;
import labkit.files.FileTree;
import mutants.Week;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.Resources;

/**
 * Two people work on one assignment in two folders, at random, with kills, overlaps and copies.
 * Whatever any command shows must agree with a {@link CourseModel}.
 */
@Tag("long")
@ResourceLock(Resources.SYSTEM_ERR)
@ResourceLock(Resources.SYSTEM_OUT)
class RandomStaffTest {

  private static final int SEQUENCES = 100;
  private static final int ACTIONS = 6;

  @TempDir private Path folder;

  @Test
  void everyOutputAgreesWithTheModel() throws Exception {
    check(0, SEQUENCES);
  }

  @Test
  @MoreOf("everyOutputAgreesWithTheModel")
  void everyOutputAgreesWithTheModelOnThisWeeksSeeds() throws Exception {
    check(10_000L * (Week.current().number() + 1), 3 * SEQUENCES);
  }

  private void check(long firstSeed, int count) throws Exception {
    Set<String> statuses = new HashSet<>();
    for (long seed = firstSeed; seed < firstSeed + count; seed++) {
      RandomStaff staff = new RandomStaff(folder.resolve("course"), seed, statuses);
      try {
        for (int i = 0; i < ACTIONS; i++) {
          staff.act();
        }
        staff.combineAndFinish();
      } catch (AssertionError e) {
        throw new AssertionError("seed %d, after %s".formatted(seed, staff.history()), e);
      }
      FileTree.delete(folder.resolve("course"));
    }
    assertThat(statuses).containsExactlyInAnyOrder("GRADED", "REVIEW", "INCOMPLETE");
  }
}
