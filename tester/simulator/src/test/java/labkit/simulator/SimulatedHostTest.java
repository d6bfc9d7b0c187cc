package labkit.simulator;

import static labkit.simulator.Samples.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.LongStream;
import labkit.events.Event;
import labkit.events.ThreadSentence;
import labkit.simulator.choices.Fault;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import simulated.HostSamples;

/** Tests crashes and injected faults, and the findings about blocked threads. */
@Tag("simulated")
class SimulatedHostTest {

  static {
    Simulation.prepare("simulated.HostSamples");
  }

  private static List<Long> runSeeds(Set<Fault> faults, Callable<Long> body) {
    return LongStream.range(0, 20).map(seed -> result(seed, faults, body)).boxed().toList();
  }

  @Test
  void aCrashStopsAllThreadsWhereTheyAre() {
    assertThat(result(HostSamples::crash)).containsExactly("word", "word", "word", "both stopped");
  }

  @ParameterizedTest
  @CsvSource({"monitor, 5", "monitor, 50", "lock, 5", "lock, 50"})
  void aCrashStrandsNoSharedLock(String kind, long askAfterMs) {
    assertThat(result(() -> HostSamples.crashInSharedLock(kind, askAfterMs)))
        .containsExactly("acquired");
  }

  @Test
  void pausesOnlyWithThePauseFault() {
    assertThat(runSeeds(Set.of(), HostSamples::longestDelayMs)).allMatch(ms -> ms < 2);
    assertThat(runSeeds(Set.of(Fault.PAUSE), HostSamples::longestDelayMs))
        .allMatch(ms -> ms >= 100 && ms <= 1000);
  }

  @Test
  void skewsClocksOnlyWithTheClockSkewFault() {
    assertThat(runSeeds(Set.of(), HostSamples::clockPercent)).containsOnly(100L);
    assertThat(runSeeds(Set.of(Fault.CLOCK_SKEW), HostSamples::clockPercent))
        .allMatch(percent -> percent >= 80 && percent <= 120)
        .anyMatch(percent -> percent < 90)
        .anyMatch(percent -> percent > 110);
  }

  @Test
  void slowsWritesOnlyWithTheSlowDiskFault() {
    assertThat(runSeeds(Set.of(), () -> HostSamples.writesMs(1))).allMatch(ms -> ms < 10);
    assertThat(runSeeds(Set.of(Fault.SLOW_DISK), () -> HostSamples.writesMs(1)))
        .allMatch(ms -> ms > 20 && ms < 1500);
  }

  @Test
  void suspendedFaultsDoNotHappenUntilTheyAreResumed() {
    Set<Fault> faults = Set.of(Fault.PAUSE, Fault.SLOW_DISK);
    Callable<Long> suspended =
        () -> {
          Runnable _ = Simulation.suspendFaults();
          return HostSamples.longestDelayMs() + HostSamples.writesMs(1);
        };
    Callable<Long> resumed =
        () -> {
          Simulation.suspendFaults().run();
          return HostSamples.longestDelayMs();
        };
    assertThat(runSeeds(faults, suspended)).allMatch(ms -> ms < 12);
    assertThat(runSeeds(faults, resumed)).allMatch(ms -> ms >= 100);
  }

  // Otherwise a Raft that persists its whole log would be as fast as one that persists little.
  @Test
  void aLargeWriteTakesLonger() {
    assertThat(runSeeds(Set.of(), () -> HostSamples.writesMs(100_000)))
        .allMatch(ms -> ms > 200 && ms < 300);
  }

  @Test
  void reportsTheThreadsInADeadlock() {
    List<Event.Warned> found = result(HostSamples::deadlock);
    assertThat(found).extracting(Event.Warned::kind).containsExactly(Event.Warning.DEADLOCK);
    assertThat(found.getFirst().summary().text()).startsWith("deadlock: ");
    assertThat(found.getFirst().details())
        .extracting(ThreadSentence::text)
        .hasSize(2)
        .allMatch(line -> line.matches("(first|second) in HostSamples\\..* waits for .*"))
        .anyMatch(line -> line.endsWith("waits for a monitor that first holds"))
        .anyMatch(line -> line.endsWith("waits for a lock that second holds"));
  }

  @Test
  void namesTheSynchronizedMethodThatADeadlockedThreadCannotEnter() {
    assertThat(result(HostSamples::deadlockAtSynchronizedMethod).replaceAll(":\\d+", ""))
        .matches(
            "deadlock: second of m holds a lock while it is blocked in \\S+lockInsideMethod .*, called"
                + " from .*; first of m needs that lock in \\S+lockInsideMethod \\(HostSamples.java\\)");
  }

  @Test
  void reportsADeadlockThroughAJoinOnce() {
    List<Event.Warned> found = result(HostSamples::deadlockThroughAJoin);
    assertThat(found).extracting(Event.Warned::kind).containsExactly(Event.Warning.DEADLOCK);
    assertThat(found.getFirst().details())
        .extracting(ThreadSentence::text)
        .anyMatch(line -> line.matches("killer.* waits for reader to end"))
        .anyMatch(line -> line.matches("reader.* waits for a monitor that killer holds"));
  }

  @Test
  void reportsTheServersInADeadlock() {
    Event.Warned found = result(HostSamples::deadlockOfServers).getFirst();
    assertThat(found.details())
        .hasSize(2)
        .allSatisfy(line -> assertThat(line.servers()).containsExactlyInAnyOrder(4, 2))
        .extracting(line -> line.servers().getFirst())
        .containsExactlyInAnyOrder(4, 2);
    assertThat(found.details())
        .extracting(ThreadSentence::text)
        .anyMatch(line -> line.matches("first of four in .* a lock that second of two holds"));
  }

  @Test
  void reportsADeadlockThroughTheApplyChannel() {
    List<String> found = result(HostSamples::deadlockThroughTheChannel);
    assertThat(found).hasSize(4);
    assertThat(found.getFirst()).startsWith("deadlock: ");
    assertThat(found.subList(1, 3))
        .anyMatch(line -> line.matches("applier of m in .* waits for service .*to receive.*"))
        .anyMatch(line -> line.matches("service of m in .* waits for a lock that applier.*"));
    assertThat(found.getLast())
        .startsWith("a lock is held across a send to the ApplyChannel in HostSamples.");
  }

  @Test
  void reportsAServiceThatBlocksItsApplier() {
    assertThat(result(() -> HostSamples.blockedReceiver(Duration.ofSeconds(5))))
        .singleElement()
        .asString()
        .matches("applier of m in HostSamples.*service of m .* is blocked in HostSamples.*");
  }

  @Test
  void reportsServersThatBlockAtTheSamePlaceOnce() {
    assertThat(result(() -> HostSamples.blockedReceivers(3))).hasSize(1);
  }

  @Test
  void doesNotReportABriefWaitForTheService() {
    assertThat(result(() -> HostSamples.blockedReceiver(Duration.ofMillis(100)))).isEmpty();
  }

  @Test
  void reportsTheMonitorOfAJdkObjectHeldAcrossAnRpc() {
    assertThat(result(HostSamples::callsInsideMonitor))
        .singleElement()
        .asString()
        .startsWith("a lock is held across an RPC in HostSamples.");
  }

  @Test
  void reportsALockHeldWhileJoiningAnRpcFuture() {
    assertThat(result(() -> HostSamples.joinsWhileLocked(true)))
        .singleElement()
        .asString()
        .startsWith("a lock is held across an RPC in HostSamples.");
    assertThat(result(() -> HostSamples.joinsWhileLocked(false))).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"RPC", "delayed RPC", "submitted RPC", "sleep"})
  void warnsOfBlockingInTheCommonPool(String kind) {
    assertThat(result(() -> HostSamples.usesCommonPool(kind)))
        .singleElement()
        .asString()
        .matches(".* at \\w+\\.java:\\d+ .*common pool.*newVirtualThreadPerTaskExecutor.*");
  }

  @ParameterizedTest
  @ValueSource(strings = {"computation", "join"})
  void acceptsHarmlessTasksInTheCommonPool(String kind) {
    assertThat(result(() -> HostSamples.usesCommonPool(kind))).isEmpty();
  }

  @Test
  void aTimedWaitIsNotADeadlock() {
    assertThat(result(HostSamples::noDeadlock)).isEmpty();
  }

  @Test
  void parsesFaultLabels() {
    assertThat(Fault.named("slow-disk")).isEqualTo(Fault.SLOW_DISK);
    assertThatThrownBy(() -> Fault.named("flood"))
        .hasMessageContainingAll("'flood'", "pause, slow-disk, clock-skew, one-way, duplicate");
  }

  @Test
  @Tag("long")
  void failsOnAThreadLeak() {
    assertThat(result(HostSamples::leakThreads)).contains("50,000");
    assertThat(result(HostSamples::leakBusyThreads)).contains("3,000");
  }

  @Test
  void reportsWhichSchedulesAreUnfair() {
    for (long seed = 1; seed <= 12; seed++) {
      String schedule = result(seed, Set.of(), Simulation::describeSchedule);
      assertThat(result(seed, Set.of(), Simulation::isScheduleUnfair))
          .as(schedule)
          .isEqualTo(schedule.contains("SURW") || schedule.contains("PCT"));
    }
  }
}
