package labkit.simulator.choices;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import labkit.simulator.choices.ScheduleParameters.FaultProfile;
import labkit.simulator.choices.ScheduleParameters.SchedulingPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A few consecutive seeds should cover the range of every parameter. */
@Tag("simulated")
class ScheduleParametersTest {

  private static final double NANOS_PER_MS = 1e6;

  private static List<ScheduleParameters> of(long first, int count, FaultProfile profile) {
    return LongStream.range(first, first + count)
        .mapToObj(s -> ScheduleParameters.of(s, profile))
        .toList();
  }

  private static long count(
      List<ScheduleParameters> all,
      ToDoubleFunction<ScheduleParameters> parameter,
      double min,
      double max) {
    return all.stream().mapToDouble(parameter).filter(value -> value >= min && value < max).count();
  }

  // Includes large seeds, like those picked when the user does not choose one.
  @ParameterizedTest
  @ValueSource(longs = {1, 738_201_455})
  void twelveSeedsCoverEachThirdOfEveryRange(long first) {
    List<ScheduleParameters> twelve = of(first, 12, FaultProfile.COURSE);
    ToDoubleFunction<ScheduleParameters> messages =
        parameters -> parameters.messageNanos() / NANOS_PER_MS;
    assertThat(count(twelve, messages, 0.1, 0.32)).isBetween(2L, 6L);
    assertThat(count(twelve, messages, 0.32, 0.97)).isBetween(2L, 6L);
    assertThat(count(twelve, messages, 0.97, 3.001)).isBetween(2L, 6L);
    assertThat(count(twelve, ScheduleParameters::stepsPerTimeSlice, 2, 9.3)).isBetween(2L, 6L);
    assertThat(count(twelve, ScheduleParameters::stepsPerTimeSlice, 9.3, 43)).isBetween(2L, 6L);
    assertThat(count(twelve, ScheduleParameters::stepsPerTimeSlice, 43, 200.1)).isBetween(1L, 6L);
    assertThat(count(twelve, ScheduleParameters::stepsPerStall, 1, 1e9)).isBetween(4L, 8L);
  }

  @Test
  void fourSeedsCoverAllPolicies() {
    Set<SchedulingPolicy> found =
        of(77, 4, FaultProfile.COURSE).stream()
            .map(ScheduleParameters::policy)
            .collect(Collectors.toSet());
    assertThat(found).containsExactlyInAnyOrder(SchedulingPolicy.values());
  }

  @Test
  void onlyTortureAddsLatencyAndFaults() {
    ToDoubleFunction<ScheduleParameters> messages =
        parameters -> parameters.messageNanos() / NANOS_PER_MS;
    assertThat(count(of(1, 50, FaultProfile.COURSE), messages, 3, 10)).isZero();
    assertThat(count(of(1, 50, FaultProfile.TORTURE), messages, 3, 10)).isGreaterThan(5);
    for (Fault fault : Fault.values()) {
      assertThat(of(1, 50, FaultProfile.COURSE))
          .noneMatch(parameters -> parameters.injectsFault(fault));
      assertThat(
              of(1, 50, FaultProfile.TORTURE).stream().filter(w -> w.injectsFault(fault)).count())
          .as(fault.label())
          .isBetween(10L, 40L);
    }
  }

  @Test
  void printsOnOneLine() {
    assertThat(of(1, 20, FaultProfile.COURSE))
        .extracting(ScheduleParameters::toString)
        .allMatch(line ->
            line.matches(
                "latency \\d\\.\\d ms, (no stalls|stalls up to \\d+\\.\\d ms every \\d+ steps),"
                    + " preemption every \\d+ steps, policy (random|POS|PCT|SURW)"));
  }
}
