package labkit.solution;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import rsm.Rsm;

/** A mutant is instrumented like a student's solution, or its tasks could hide exceptions. */
class InstrumentedMutantsTest {

  @Test
  void aClassIsTheSolutionsEvenIfTheReferencesIsOnTheClassPath() {
    String file = Rsm.class.getName().replace('.', '/') + ".class";

    assertThat(TaskInstrumenter.isSolutionClass(file, '/')).isTrue();
  }
}
