package labkit.runner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import labkit.execution.TestMethod;
import org.junit.jupiter.api.Test;

class StartOrderTest {

  private static final List<TestMethod> TESTS =
      List.of(
          new TestMethod("raft", "TestA", null),
          new TestMethod("raft", "TestB", null),
          new TestMethod("raft", "TestFigure83C", null),
          new TestMethod("raft", "TestSpeed", null, true, null));

  @Test
  void eachRepetitionStartsWithSpeedTestsAndThenTheLongest() {
    assertThat(order("-count=2"))
        .containsExactly(
            "3 TestSpeed 7 alone",
            "2 TestFigure83C 7",
            "0 TestA 7",
            "1 TestB 7",
            "7 TestSpeed 8 alone",
            "6 TestFigure83C 8",
            "4 TestA 8",
            "5 TestB 8");
  }

  private List<String> order(String flag) {
    Flags flags = Flags.parse("raft.RaftTest", "-seed=7", flag);
    Suite suite = Suite.of(flags, TESTS, Set.of());
    StartOrder order = new StartOrder(RunList.of(flags, suite), suite.selected(), "raft");
    List<String> entries = new ArrayList<>();
    while (order.hasNext()) {
      StartOrder.Entry next = order.next();
      entries.add(
          "%d %s %d%s"
              .formatted(
                  next.index(),
                  next.run().test(),
                  next.run().seed(),
                  next.runsAlone() ? " alone" : ""));
    }
    return entries;
  }
}
