package labkit.runner.workers;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import labkit.runner.execution.TestClasses;
import labkit.runner.execution.TestMethod;
import org.junit.jupiter.api.Test;

class TestOrderTest {

  @Test
  void scriptsComeFirstInTheirPart() throws ClassNotFoundException {
    Class<?> testClass = Class.forName("raft.RaftTest");
    List<TestMethod> inSource =
        Stream.of(
                "TestInitialElection3A",
                "TestBasicAgree3B",
                "TestPersist13C",
                "TestScriptMinority3B",
                "TestScriptOldLeader3B",
                "TestScriptLateVote3C")
            .map(name -> new TestMethod("raft", name, null))
            .toList();
    assertThat(TestClasses.quickFirst(testClass, inSource))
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
  void theTestsOfAClerkAloneComeFirstAndTheOthersInTheirOrder() throws ClassNotFoundException {
    Class<?> testClass = Class.forName("kvraft.KvRaftTest");
    List<TestMethod> inSource = TestClasses.forRealTime(testClass);
    List<TestMethod> inRun = TestClasses.quickFirst(testClass, inSource);

    assertThat(inRun)
        .extracting(TestMethod::name)
        .startsWith("TestContractMaybe4B", "TestContractGet4B", "TestBasic4B", "TestSpeed4B");
    assertThat(inRun).containsExactlyInAnyOrderElementsOf(inSource);
    assertThat(inRun.subList(2, inRun.size()))
        .isSubsetOf(inSource)
        .isSortedAccordingTo(Comparator.comparingInt(inSource::indexOf));
  }
}
