package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import labkit.runner.workers.WorkerCommand;
import labkit.runner.workers.WorkerSetup.Monitors;
import labkit.runner.workers.WorkerSetup.Races;
import labkit.simulator.Fault;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The flags: which are taken, in which notations, and what is said about those that are not. */
class FlagsTest {

  @Test
  void givesWorkersWithAThousandRunsTheCompilerThatPaysThen() {
    assertThat(order(999).isLong(2)).isFalse();
    assertThat(order(1000).isLong(2)).isTrue();

    assertThat(WorkerCommand.forLong(WorkerCommand.ofSweep(Races.IGNORED, "a.jar")))
        .containsSubsequence("@build/sim.args", "-XX:TieredStopAtLevel=4", "-cp");
  }

  private static RunList order(long lastSeed) {
    SeedRange seeds = new SeedRange(1, lastSeed);
    return new RunList(
        List.of(new RunList.Part("TestA", seeds), new RunList.Part("TestB", seeds)), 1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # One dash or two, with an equals sign or without; of two values the last counts.
          -run=4A                      | run     | 4A
          --run=4A                     | run     | 4A
          -run 4A                      | run     | 4A
          --run 4A                     | run     | 4A
          -count 2 -count 3            | count   | 3
          ''                           | verbose | true
          -v                           | verbose | true
          -v=true                      | verbose | true
          -v=false                     | verbose | false
          ''                           | drawn   | FAILED
          -vis always                  | drawn   | ALL
          -vis=never                   | drawn   | NONE
          # Durations as Go writes them.
          -timeout 90s                 | timeout | PT1M30S
          -timeout 10m                 | timeout | PT10M
          -timeout 1h30m               | timeout | PT1H30M
          -timeout 1.5s                | timeout | PT1.5S
          -timeout 500ms               | timeout | PT0.5S
          -timeout 0                   | timeout | PT0S
          # Real time, unless it is told to simulate or gets seeds.
          ''                           | sim     | false
          -sim                         | sim     | true
          -sim=false                   | sim     | false
          -seeds=5                     | sim     | true
          -run TestX/seed=2            | sim     | true
          -run TestX/seed=2            | seed    | 2
          -seeds 3-17                  | seeds   | SeedRange[first=3, last=17]
          -seeds=5                     | seeds   | SeedRange[first=5, last=5]
          -seeds=1-5 -run TestX/seed=2 | seeds   | SeedRange[first=1, last=5]
          """)
  void readsAFlag(String typed, String field, String value) {
    assertThat(parse(typed)).extracting(field).hasToString(value);
  }

  @Test
  void theMonitorsShowWhenToAttackInTortureUnlessToldOtherwise() {
    assertThat(monitors("raft.RaftTest")).isEqualTo(Monitors.EXPLAIN);
    assertThat(monitors("raft.RaftTest", "-monitors=strict")).isEqualTo(Monitors.STRICT);
    assertThat(monitors("raft.TortureTest")).isEqualTo(Monitors.ATTACK);
    assertThat(monitors("raft.TortureTest", "-monitors=strict")).isEqualTo(Monitors.STRICT);
    assertThat(monitors("raft.TortureTest", "-monitors=explain")).isEqualTo(Monitors.EXPLAIN);
  }

  private static Monitors monitors(String... typed) {
    return Flags.parse(typed).setup().monitors();
  }

  @Test
  void drawsASeedIfNoneIsGiven() {
    assertThat(parse("").seed).isBetween(1L, 999_999L);
  }

  @Test
  void asksForARangeIfSeveralSeedsAreNamed() {
    assertThatThrownBy(() -> parse("-run=X/seed=2|Y/seed=7"))
        .isInstanceOf(UsageException.class)
        .hasMessage("-run names several seeds: add -seeds=2-7");
  }

  @Test
  void readsAListOfFaults() {
    assertThat(parse("-sim -faults pause,slow-disk").faults)
        .containsExactly(Fault.PAUSE, Fault.SLOW_DISK);
  }

  @Test
  void startsNoMoreWorkersThanTheMemoryHolds() {
    assertThat(WorkerCommand.ofSweep(Races.IGNORED, "a.jar")).contains("-Xmx1024m");
    assertThat(parse("-seeds=1-9 -j=1000000").workers()).isBetween(1, 100_000);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          -cover             | unknown flag -cover; the flags are -run -skip
          sometimes          | unknown flag sometimes; the flags are -run -skip
          -run=(             | option '-run': '(' is not a regular expression: Unclosed group
          -skip=*            | option '-skip': '*' is not a regular expression: Dangling meta
          -run=*/seed=2      | option '-run': '*' is not a regular expression: Dangling meta
          -run=TestX/y       | option '-run': 'TestX/y' has no seed after the slash
          -run=X/seed=2/y    | option '-run': 'X/seed=2/y' has no seed after the slash
          -run=X/seed=2 -seed=3 | -run names seed 2, but -seed is 3
          -run               | Missing required parameter for option '-run'
          -count=x           | option '-count': 'x' is not an int
          -count=0           | -count must be at least 1, not 0
          -timeout=3x        | option '-timeout': '3x' is not a duration such as 90s
          -timeout=-3s       | -timeout must not be negative
          -seed=1.5          | option '-seed': '1.5' is not a long
          -v=maybe           | option '-v': 'maybe' is not a boolean
          -xml=no/such/x.xml | no/such/x.xml does not exist
          -xml=src           | is a folder; name a file
          -xml=/             | is a folder; name a file
          -sim=maybe         | option '-sim': 'maybe' is not a boolean
          -seeds=9-3         | option '-seeds': '9-3' ends before it begins
          -seeds=few         | option '-seeds': 'few' is not a range of seeds such as 1-1000
          -seeds=-3          | option '-seeds': '-3' is not a range of seeds
          -seeds=1 -seed=1   | -seed and -seeds exclude each other
          -seeds=1 -count=2  | -count is not for -seeds
          -seeds=1 -xml=x    | -xml is not for -seeds
          -vis sometimes     | 'sometimes' is neither always nor never
          -vis-file src      | src is a folder; name a file
          -j=0               | -j must be at least 1, not 0
          -j=many            | option '-j': 'many' is not an int
          -monitors=x        | 'x' is none of attack, strict, explain
          -twice             | -twice is for simulated runs: add -sim or -seeds
          -race              | -race is for simulated runs: add -sim or -seeds
          -faults=pause      | -faults is for simulated runs: add -sim or -seeds
          -sim -faults=x     | no fault 'x': pause, slow-disk
          """)
  void saysInOneLineWhatIsWrong(String typed, String message) {
    assertThatThrownBy(() -> parse(typed))
        .isInstanceOf(UsageException.class)
        .hasMessageContaining(message)
        .message()
        .hasLineCount(1);
  }

  private static Flags parse(String typed) {
    return Flags.parse(("some.Class " + typed).strip().split(" ", -1));
  }
}
