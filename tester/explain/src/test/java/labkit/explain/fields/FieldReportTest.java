package labkit.explain.fields;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import labkit.events.Caller;
import labkit.events.FieldChange;
import labkit.simulator.fields.FieldQuery;
import labkit.timeline.FieldHistory;
import org.junit.jupiter.api.Test;

/** Change N happens after event N, at 10 N ms, on S0 if N is even and otherwise on S1. */
class FieldReportTest {

  private static final long STEP_NANOS = 10_000_000;

  private static FieldChange change(int number) {
    FieldChange.Variable variable = new FieldChange.Variable("Rsm", 1, "count");
    return new FieldChange(
        FieldChange.Kind.ASSIGNMENT,
        number,
        number,
        number * STEP_NANOS,
        Caller.server(number % 2),
        variable,
        "",
        "",
        "",
        "");
  }

  private static String report(String field, FieldFocus focus) {
    List<FieldChange> changes =
        IntStream.rangeClosed(1, 99).mapToObj(FieldReportTest::change).toList();
    FieldHistory history =
        new FieldHistory(changes, List.of(), Set.of(), OptionalLong.empty(), List.of());
    FieldQuery query = new FieldQuery(List.of(FieldQuery.Selector.parse(field)), null);
    return String.join("\n", new FieldReport(query, history, focus).lines("make"));
  }

  @Test
  void listsTheBlamedServersChangesAroundTheBlamedEvent() {
    assertThat(report("count", new FieldFocus(41 * STEP_NANOS, 41, List.of(0))))
        .containsSubsequence("change 30:", "change 40:", "blames", "change 42:", "change 44:")
        .doesNotContain("S1", "change 46:")
        .endsWith("STOP=40");
  }

  @Test
  void stopsAtAChangeThatImmediatelyFollowsTheBlamedEvent() {
    assertThat(report("count", new FieldFocus(42 * STEP_NANOS - 1000, 42, List.of(0))))
        .endsWith("STOP=42");
  }

  @Test
  void listsAnotherServersChangesAtThatTimeOnRequest() {
    assertThat(report("S1.count", new FieldFocus(40 * STEP_NANOS, 40, List.of(0))))
        .containsSubsequence("change 39:", "blames", "change 41:")
        .endsWith("STOP=39");
  }

  @Test
  void listsTheLastChangesIfNothingIsBlamed() {
    assertThat(report("count", FieldFocus.NONE))
        .contains("change 92:")
        .doesNotContain("change 91:", "blames")
        .endsWith("STOP=99");
  }
}
