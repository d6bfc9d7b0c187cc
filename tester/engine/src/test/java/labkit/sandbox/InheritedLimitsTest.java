package labkit.sandbox;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InheritedLimitsTest {

  private static final long NONE = Long.MAX_VALUE;

  private static InheritedLimits with(String resource, String limit) {
    String row = "Max %-21s %-20s %-20s units\n".formatted(resource, limit, limit);
    return new InheritedLimits(row, NONE, "6.1.0");
  }

  private static List<String> workerPrefix(InheritedLimits limits) {
    return limits.commandPrefix(ProcessLimits.forWorker(1024), Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({
    "cpu time, 1800, --cpu=1800",
    "cpu time, 9000, --cpu=3600",
    "cpu time, unlimited, --cpu=3600",
    "processes, 512, --nproc=512",
    "address space, 4294967296, --as=4294967296"
  })
  void aSandboxGetsTheLowerLimit(String resource, String limit, String option) {
    assertThat(workerPrefix(with(resource, limit))).contains(option);
  }

  @ParameterizedTest
  @CsvSource({
    "cpu time, 60, -t",
    "file size, 1000000, -f",
    "address space, 4000000000, -v",
    "data size, 2000000000, -d"
  })
  void namesALimitThatCouldFailACorrectSolution(String resource, String limit, String option) {
    assertThatThrownBy(() -> workerPrefix(with(resource, limit)))
        .isInstanceOf(MachineException.class)
        .hasMessageStartingWith("ulimit " + option + " allows");
  }

  @ParameterizedTest
  @CsvSource({
    "4.18.0-553.el8.x86_64, false",
    "5.10.0-28-amd64, false",
    "5.14.0, true",
    "6.1.0, true"
  })
  void limitsProcessesOnlyIfTheKernelCountsThemPerSandbox(String kernel, boolean isLimited) {
    List<String> prefix = workerPrefix(new InheritedLimits("", NONE, kernel));
    assertThat(prefix.contains("--nproc=1024")).isEqualTo(isLimited);
  }

  @ParameterizedTest
  @CsvSource({
    "processes, 4096, 8",
    "processes, 200, 1",
    "open files, 1024, 16",
    "processes, unlimited, 133"
  })
  void manyCoresStartNoMoreRunsThanFit(String resource, String limit, int runs) {
    assertThat(with(resource, limit).maxParallelRuns()).isEqualTo(runs);
  }

  @Test
  void aControlGroupLimitsProcessesToo() {
    InheritedLimits container = new InheritedLimits("", 1024, "6.1.0");
    assertThat(container.maxParallelRuns()).isEqualTo(2);
    assertThat(container.findThreadShortage().orElseThrow()).contains("pids.max", "1024");
    assertThat(with("processes", "4096").findThreadShortage()).isEmpty();
  }

  @Test
  void blamesTheCpuLimitOnlyForAProcessThatCameNearIt() {
    InheritedLimits limits = with("cpu time", "600");
    assertThat(limits.explainKill(Duration.ofSeconds(597))).contains("ulimit -t", "600 s");
    assertThat(limits.explainKill(Duration.ofSeconds(5))).contains("memory");
  }
}
