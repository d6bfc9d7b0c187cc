package labkit.viewer;

import static org.junit.jupiter.api.Named.named;

import java.io.IOException;
import java.util.List;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each kind of page keeps one place. {@code PlaceTest} does the same for pages that have code. */
class RandomWalkTest extends BrowserTest {

  static List<Named<PageData>> pages() {
    SyntheticRun passing = twoCalls().at(0.3).done("1");
    return List.of(
        named("stale read", ServiceRun.staleAfterSnapshot().page()),
        named("election", SampleRuns.splitVotes()),
        named("script", ScriptedRuns.passed(ScriptedRuns.story("Why?"))),
        named("groups", SampleRuns.page(GroupsOfServersTest.run(), "wrong")),
        named("comparison", SampleRuns.withPassingRun(twoCalls().at(2).fail("wrong"), passing)));
  }

  private static SyntheticRun twoCalls() {
    return new SyntheticRun().start(3).at(0.1).call(0, "Put").at(0.2).done("OK").call(1, "Get");
  }

  @ParameterizedTest
  @MethodSource("pages")
  void viewsAgreeAndReloadGivesTheSameScreen(PageData page) throws IOException {
    browser().open(write(page), WIDTH, HEIGHT);
    RandomWalk.check(browser(), /* seed= */ page.endMicros());
  }

  @Test
  void backUndoesEveryControlThatMovesEvenFromACopiedAddress() throws IOException {
    open(ScriptedRuns.passed(ScriptedRuns.story("Why?")), "view=cluster&t=0.2", WIDTH, HEIGHT);
    RandomWalk.checkEveryControl(browser());
    PageData staleRead = ServiceRun.staleAfterSnapshot().page();
    for (String view : List.of("cluster", "timeline")) {
      open(staleRead, "view=" + view, WIDTH, HEIGHT);
      RandomWalk.checkEveryControl(browser());
    }
  }
}
