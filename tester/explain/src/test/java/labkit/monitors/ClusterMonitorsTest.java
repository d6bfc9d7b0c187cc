package labkit.monitors;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import labkit.events.Event;
import labkit.events.Request;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.timeline.SyntheticRun;
import labkit.timeline.SyntheticRunParser;
import org.junit.jupiter.api.Test;

/** The cases that the text format of the synthetic runs cannot express. */
class ClusterMonitorsTest {

  @Test
  void attributesAViolationToTheServerInItsGroup() {
    SyntheticRunParser run = new SyntheticRunParser();
    run.step("group 2 begins; S200 asks S201 t1 0: granted; S202 asks S201 t1 0: granted");
    assertThat(run.run().monitors().violations().getFirst().servers()).containsExactly(201);
  }

  @Test
  void allowsAWinnerToAppendBeforeAnyoneHearsFromIt() {
    SyntheticRunParser run = new SyntheticRunParser();
    run.step("S0 asks S1 t1 0: granted; S0 asks S2 t1 0: lost; S0 asks S1 t2 1");

    assertThat(run.run().monitors().violations()).isEmpty();
  }

  @Test
  void reportsAResultThatAModelRejects() {
    SyntheticRun script = new SyntheticRun().start(1);
    script
        .add(new Event.Called(0, 7, "Add", Request.Simple.OTHER))
        .add(new Event.Returned(7, Event.Answer.DONE, "2"))
        .add(new Event.NotLinearizable("impossible result", List.of("Add returned 2"), List.of(7)));
    Violation violation = script.monitors().violations().getFirst();
    assertThat(violation.kind()).isEqualTo(ViolationKind.IMPOSSIBLE_RESULT);
    assertThat(violation.evidence()).contains("Add returned 2");
  }

  @Test
  void neverCallsACommandsMethods() {
    SyntheticRun script = new SyntheticRun().start(3);
    script
        .add(new Event.Applied(0, 1, new ThrowingCommand(1)))
        .add(new Event.Applied(1, 1, new ThrowingCommand(2)));
    Violation violation = script.monitors().violations().getFirst();
    assertThat(violation.kind()).isEqualTo(ViolationKind.STATE_MACHINE_SAFETY);
    assertThat(violation.evidence()).contains("ThrowingCommand[id=1]", "ThrowingCommand[id=2]");
  }

  @SuppressWarnings("UnusedMethod") // they must never be called
  private record ThrowingCommand(int id) {

    @Override
    public int id() {
      throw new IllegalStateException("called");
    }

    @Override
    public boolean equals(Object other) {
      throw new IllegalStateException("called");
    }

    @Override
    public int hashCode() {
      throw new IllegalStateException("called");
    }

    @Override
    public String toString() {
      throw new IllegalStateException("called");
    }
  }
}
