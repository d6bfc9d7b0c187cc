package labkit.verdict;

import static org.assertj.core.api.Assertions.assertThat;

import labkit.TestName;
import labkit.events.WorkDone;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VacuousRunsTest {

  @ParameterizedTest
  @CsvSource({
    // test class, RPCs, operations, peers, clients, passes
    "kvsrv.KvSrvTest,   4, 4, false, true,  true",
    "kvsrv.KvSrvTest,   3, 4, false, true,  false",
    "kvsrv.KvSrvTest,   0, 0, false, true,  false",
    "kvraft.KvRaftTest, 3, 4, true,  true,  false",
    "rsm.RsmTest,       3, 4, true,  false, true",
    "rsm.RsmTest,       0, 4, true,  false, false",
    "raft.RaftTest,     0, 0, true,  false, false",
    "raft.RaftTest,     0, 0, false, false, true",
    "echo.EchoTest,     1, 9, false, true,  true",
    "echo.EchoTest,     0, 1, false, true,  false",
    "echo.EchoTest,     0, 0, false, true,  true",
    "echo.EchoTest,     0, 1, true,  false, false",
    "echo.EchoTest,     0, 0, true,  false, true",
    "echo.EchoTest,     0, 9, false, false, true",
  })
  void aPassNeedsRpcsOnlyIfTheTestCallsForThem(
      String testClass,
      long rpcs,
      long operations,
      boolean peers,
      boolean clients,
      boolean passes) {
    WorkDone work = new WorkDone(rpcs, operations, peers, clients);

    assertThat(VacuousRuns.checkPass(testClass, work).isEmpty()).isEqualTo(passes);
  }

  @ParameterizedTest
  @CsvSource({"TestContractA, true", "TestScriptA, true", "TestTortureA, true", "TestA, false"})
  void saysWhenASkipCostsPoints(String test, boolean isFree) {
    assertThat(VacuousRuns.describeSkip(TestName.of(test), "why").equals("why")).isEqualTo(isFree);
  }
}
