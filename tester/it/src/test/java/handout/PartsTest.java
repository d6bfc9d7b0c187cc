package handout;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whichever labs a teacher chooses, {@code make test} fails at first and passes at the end. */
@Tag("long")
@Tag("soak")
class PartsTest {

  @ParameterizedTest
  @ValueSource(strings = {"1", "2", "3", "3 4", "4", "5", "2 5", "2 4 5", "1 2 3 4 5"})
  void passesWhenAllIsSolved(String parts) throws IOException {
    Repository handout = Repository.make("parts", "PARTS='" + parts + "'");

    Repository.Printed skeletons = handout.type("make SOME_SEEDS=1 test");
    assertThat(results(skeletons)).isNotEmpty().allMatch(line -> line.startsWith("FAIL"));
    assertThat(skeletons.out()).noneMatch(line -> line.contains("Exception"));
    assertThat(skeletons.status()).isNotZero();

    Repository.Printed solved = handout.withReference().type("make SOME_SEEDS=1 test");
    assertThat(results(solved))
        .hasSameSizeAs(results(skeletons))
        .allMatch(line -> line.startsWith("ok"));
    assertThat(solved.status()).isZero();
  }

  /** The last line of each lab. */
  private static List<String> results(Repository.Printed printed) {
    return printed.out().stream().filter(line -> line.matches("(ok  |FAIL)\t\\w+\t.*")).toList();
  }
}
