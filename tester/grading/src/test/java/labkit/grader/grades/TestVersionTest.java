package labkit.grader.grades;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import labkit.KitVersion;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestVersionTest {

  @ParameterizedTest
  @CsvSource({
    "2.0.0, 2.0.7, true",
    "2.0.0, 2.1.0, false",
    "2.1.0, 2.10.0, false",
    "2.0.0, 3.0.0, false",
    "1.7.0, 2.0.0, false",
    ", 2.0.0, false",
    ", 1.1.0, true"
  })
  void onlyAPatchReleaseKeepsTheTests(@Nullable String one, String other, boolean isSame) {
    assertThat(new TestVersion(one).isSameAs(new TestVersion(other))).isEqualTo(isSame);
  }

  @Test
  void theChangelogHasThisVersionAndEveryCommitThatAMessageNames() {
    assertThat(Path.of("CHANGELOG.md"))
        .content()
        .contains("## " + KitVersion.number())
        .contains(TestVersion.COMMITS.values());
  }
}
