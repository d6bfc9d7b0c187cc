package labkit.events;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A printed headline identifies its kind, which the mutant catalog relies on. */
class HeadlinesTest {

  @ParameterizedTest
  @EnumSource(names = "CUSTOM", mode = EnumSource.Mode.EXCLUDE)
  void noTwoKindsReadAlike(ViolationKind kind) {
    String headline = kind.headline(1, 2, 3, 4, 5, 6);

    assertThat(Headlines.kindIn("first wrong: " + headline)).contains(kind);
    assertThat(Headlines.kindIn("observed: possible problem: 1.5 s " + headline + ": evidence"))
        .contains(kind);
  }

  @Test
  void otherFailuresHaveNoKind() {
    assertThat(Headlines.kindIn("Fatal: expected one leader, got none")).isEmpty();
  }
}
