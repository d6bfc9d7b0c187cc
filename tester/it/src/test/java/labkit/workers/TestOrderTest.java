package labkit.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import labkit.execution.TestFinder;
import labkit.execution.TestMethod;
import org.junit.jupiter.api.Test;

class TestOrderTest {

  @Test
  void scriptsComeFirstInTheirPart() throws ClassNotFoundException {
    Class<?> testClass = Class.forName("raft.RaftTest");
    List<TestMethod> sourceOrder =
        Stream.of(
                "TestInitialElection3A",
                "TestBasicAgree3B",
                "TestPersist13C",
                "TestScriptMinority3B",
                "TestScriptOldLeader3B",
                "TestScriptLateVote3C")
            .map(name -> new TestMethod("raft", name, null))
            .toList();
    assertThat(TestFinder.withQuickTestsFirst(testClass, sourceOrder))
        .extracting(TestMethod::name)
        .containsExactly(
            "TestInitialElection3A",
            "TestScriptMinority3B",
            "TestScriptOldLeader3B",
            "TestBasicAgree3B",
            "TestScriptLateVote3C",
            "TestPersist13C");
  }

  @Test
  void clerkContractTestsComeFirstAndTheRestKeepTheirOrder() throws ClassNotFoundException {
    Class<?> testClass = Class.forName("kvraft.KvRaftTest");
    List<TestMethod> sourceOrder = TestFinder.forRealTime(testClass);
    List<TestMethod> runOrder = TestFinder.withQuickTestsFirst(testClass, sourceOrder);

    assertThat(runOrder)
        .extracting(TestMethod::name)
        .startsWith("TestContractMaybe4B", "TestContractGet4B", "TestBasic4B", "TestSpeed4B");
    assertThat(runOrder).containsExactlyInAnyOrderElementsOf(sourceOrder);
    assertThat(runOrder.subList(2, runOrder.size()))
        .isSubsetOf(sourceOrder)
        .isSortedAccordingTo(Comparator.comparingInt(sourceOrder::indexOf));
  }
}
