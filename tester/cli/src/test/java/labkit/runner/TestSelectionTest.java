package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import labkit.execution.TestMethod;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which tests -run and -skip select, and with which seeds of a sweep. */
class TestSelectionTest {

  private static final SeedRange ALL = new SeedRange(1, 5);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          -run=TestX                         | 1-5
          `-run=^Test(X|Y)$`                 | 1-5
          -run=TestX/seed=2                  | 2-2
          -run=^TestX$/^seed=2$              | 2-2
          -run=/seed=2                       | 2-2
          `-run=TestX/seed=4|TestX/seed=2`   | 2-2 4-4
          `-run=TestX/seed=2|TestX`          | 1-5
          `-run=TestY/seed=2|TestX/seed=3`   | 3-3
          `-run=Test[/|]*X/seed=2`           | 2-2
          `-run=(Test|/)X/seed=2`            | 2-2
          -run=TestX/seed=6                  | ``
          -run=TestY/seed=2                  | ``
          -skip=TestX/seed=2                 | 1-1 3-5
          -skip=TestX/seed=1                 | 2-5
          -skip=TestY/seed=1                 | 1-5
          """)
  void selectsSeedsOfATest(String flag, String seeds) {
    Flags flags = Flags.parse("some.Tests", "-seeds=1-5", flag);

    assertThat(Suite.selectedSeeds(flags, ALL, new TestMethod("", "TestX", null)))
        .extracting(range -> range.first() + "-" + range.last())
        .isEqualTo(seeds.isEmpty() ? List.of() : List.of(seeds.split(" ")));
  }

  @Test
  void aTestWithoutSeedsIsNotRun() {
    List<TestMethod> tests = List.of(new TestMethod("", "TestX", null));
    Flags inRange = Flags.parse("some.Tests", "-seeds=1-5", "-run=X/seed=5");
    Flags outOfRange = Flags.parse("some.Tests", "-seeds=1-5", "-run=X/seed=6");
    assertThat(Suite.of(inRange, tests, Set.of()).selected()).hasSize(1);
    assertThat(Suite.of(outOfRange, tests, Set.of()).selected()).isEmpty();
  }
}
