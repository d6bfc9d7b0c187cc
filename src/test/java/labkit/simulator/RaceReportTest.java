package labkit.simulator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import labkit.simulator.hooks.Access;
import labkit.simulator.hooks.Access.Kind;
import labkit.simulator.hooks.AccessContext;
import labkit.simulator.hooks.AccessSite;
import labkit.simulator.hooks.Actor;
import labkit.simulator.hooks.DataRace;
import labkit.simulator.hooks.TestActor;
import org.junit.jupiter.api.Test;

/** A report says where to take which lock. */
class RaceReportTest {

  private static Access access(Kind kind, int server, String type, int line) {
    Actor actor = new TestActor(7 + server, OptionalInt.of(server));
    AccessSite site = new AccessSite("Log.entries", type + ".java", line, "raft/" + type, "does");
    return new Access(kind, site, new AccessContext(actor, new Object[0]));
  }

  /** A second access, which is called from Ticker.java:53. */
  private static List<String> report(
      Access first, List<String> firstLocks, Access second, List<String> secondLocks) {
    StackTraceElement itself =
        new StackTraceElement(second.site().type().replace('/', '.'), "does", "", 1);
    StackTraceElement caller = new StackTraceElement("raft.Ticker", "tick", "Ticker.java", 53);
    DataRace.Stack now = new DataRace.Stack(0, List.of(itself, caller));
    DataRace race =
        new DataRace(
            "Log.entries",
            "ArrayList",
            -1,
            new DataRace.Side(first, firstLocks, Optional.empty()),
            new DataRace.Side(second, secondLocks, Optional.of(now)));
    return RaceReport.of(race).lines();
  }

  @Test
  void aHelperIsCalledWithTheLock() {
    List<String> lines =
        report(
            access(Kind.WRITE, 1, "Log", 119),
            List.of("Raft.lock"),
            access(Kind.READ, 1, "Log", 48),
            List.of());
    assertThat(lines)
        .first()
        .isEqualTo(
            "data race: Log.entries (an ArrayList) of S1 is read without the lock that guards it");
    assertThat(lines).contains("    called from Ticker.java:53 tick");
    assertThat(lines).last().isEqualTo("  Hold Raft.lock at Ticker.java:53, too.");
  }

  @Test
  void whoeverHasTheLockTakesIt() {
    for (String lock : List.of("Rsm.lock", "the monitor of Rsm.recent", "the monitor of an Rsm")) {
      List<String> lines =
          report(
              access(Kind.WRITE, 1, "Rsm", 145),
              List.of(lock),
              access(Kind.READ, 1, "Rsm", 90),
              List.of());
      assertThat(lines).last().isEqualTo("  Hold " + lock + " at Rsm.java:90, too.");
    }
  }

  @Test
  void twoLocksAreNone() {
    List<String> lines =
        report(
            access(Kind.WRITE, 1, "Raft", 1),
            List.of("Raft.lock"),
            access(Kind.WRITE, 1, "Raft", 2),
            List.of("the monitor of a Raft"));
    assertThat(lines).first().asString().endsWith("is guarded by two different locks");
    assertThat(lines).last().isEqualTo("  Hold the same lock at both places.");
  }

  @Test
  void serversShareNothing() {
    List<String> lines =
        report(
            access(Kind.WRITE, 1, "Log", 1), List.of(), access(Kind.READ, 2, "Log", 2), List.of());
    assertThat(lines).first().asString().endsWith("is shared by S1 and S2");
    assertThat(lines).last().asString().contains("make it an instance field");
  }
}
