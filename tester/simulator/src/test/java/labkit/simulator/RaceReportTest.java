package labkit.simulator;

import static labkit.simulator.hooks.Access.Kind.READ;
import static labkit.simulator.hooks.Access.Kind.WRITE;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import labkit.GoldenFile;
import labkit.simulator.hooks.Access;
import labkit.simulator.hooks.Access.Kind;
import labkit.simulator.hooks.AccessContext;
import labkit.simulator.hooks.AccessSite;
import labkit.simulator.hooks.DataRace;
import labkit.simulator.hooks.FakeThread;
import labkit.simulator.hooks.ThreadDescriptor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A race report says which lock to take, and where. */
@Tag("simulated")
@Tag("golden")
class RaceReportTest {

  /** An access in the given class, called from Ticker.java:53. */
  private static DataRace.Side access(
      Kind kind, int server, String type, int line, String... locks) {
    ThreadDescriptor thread = new FakeThread(7 + server, OptionalInt.of(server));
    AccessSite site = new AccessSite("Log.entries", type + ".java", line, "raft/" + type, "does");
    List<StackTraceElement> frames =
        List.of(
            new StackTraceElement("raft." + type, "does", "", 1),
            new StackTraceElement("raft.Ticker", "tick", "Ticker.java", 53));
    return new DataRace.Side(
        new Access(kind, site, new AccessContext(thread, new Object[0])),
        List.of(locks),
        Optional.of(new DataRace.Stack(0, frames)));
  }

  /** Omits the first access's stack, as in a run that was not repeated. */
  private static List<String> report(DataRace.Side first, DataRace.Side second) {
    DataRace.Side earlier = new DataRace.Side(first.access(), first.locks(), Optional.empty());
    return RaceReport.of(new DataRace("Log.entries", "ArrayList", -1, earlier, second)).lines();
  }

  @Test
  void suggestsLockingInTheCallerOfAHelper() {
    List<String> lines =
        report(access(WRITE, 1, "Log", 119, "Raft.lock"), access(READ, 1, "Log", 48));
    assertThat(lines.getLast()).contains("Raft.lock", "Ticker.java:53");
    GoldenFile.assertMatches("races/missing-lock", String.join("\n", lines));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Rsm.lock", "the monitor of Rsm.recent", "the monitor of an Rsm"})
  void suggestsLockingInTheClassThatOwnsTheLock(String lock) {
    assertThat(report(access(WRITE, 1, "Rsm", 145, lock), access(READ, 1, "Rsm", 90)))
        .last()
        .asString()
        .contains(lock, "Rsm.java:90");
  }

  @Test
  void reportsTwoDifferentLocks() {
    List<String> lines =
        report(
            access(WRITE, 1, "Raft", 1, "Raft.lock"),
            access(WRITE, 1, "Raft", 2, "the monitor of a Raft"));
    GoldenFile.assertMatches("races/two-locks", String.join("\n", lines));
  }

  @Test
  void reportsStateSharedBetweenServers() {
    List<String> lines = report(access(WRITE, 1, "Log", 1), access(READ, 2, "Log", 2));
    GoldenFile.assertMatches("races/shared-by-servers", String.join("\n", lines));
  }

  @Test
  void doesNotAdviseLockingABoxedValue() {
    Access write = access(WRITE, 1, "Rsm", 68).access();
    AccessContext context = new AccessContext(write.context().thread(), new Object[] {7L});
    DataRace.Side locked =
        new DataRace.Side(
            new Access(WRITE, write.site(), context),
            List.of("the monitor of a Long"),
            Optional.empty());
    assertThat(report(locked, access(READ, 1, "Rsm", 67)).getLast()).contains("final field");
  }
}
