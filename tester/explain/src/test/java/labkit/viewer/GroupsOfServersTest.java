package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import labkit.GoldenFile;
import labkit.events.Event;
import labkit.timeline.ServerTable;
import labkit.timeline.SyntheticRun;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The reports of a run with several groups of servers. */
@Tag("golden")
class GroupsOfServersTest {

  /** Group 0 has one server. In group 2, S201 leads and S200 is isolated. */
  static SyntheticRun run() {
    SyntheticRun script = new SyntheticRun().start(1).startGroup(2);
    script.requestVote(201, 202, 7, 11).vote(202, 7).arrive();
    script.appendEntries(201, 202, 7, 11, 3, 11).accept(202, 7).arrive();
    script.partition(List.of(List.of(200), List.of(201, 202)));
    return script.add(new Event.Crashed(0));
  }

  @Test
  void theTableNamesTheServersOfAllGroups() {
    GoldenFile.assertMatches(
        "failure-summary/servers-in-groups", String.join("\n", ServerTable.of(run().timeline())));
  }

  @Test
  void thePageHasALaneForEachServerOfAGroup() {
    PageData page = SampleRuns.page(run(), "no");
    assertThat(page.servers())
        .extracting(PageData.Server::number)
        .containsExactly(0, 200, 201, 202);
    assertThat(page.servers().get(1).roles().getLast().isCutOff()).isTrue();
    assertThat(page.servers().getFirst().roles()).noneMatch(PageData.Phase::isCutOff);
  }

  @Test
  void aBandShowsThePartitionsOfAllGroups() {
    SyntheticRun script = run().partition(List.of(List.of(0), List.of(1)));
    script.partition(List.of(List.of(200, 201, 202))).partition(List.of(List.of(0, 1)));
    assertThat(SampleRuns.page(script, "no").bands())
        .extracting(PageData.Band::text)
        .containsExactly(
            "partition S200 | S201 S202",
            "partition S0 | S1; S200 | S201 S202",
            "partition S0 | S1");
  }

  @Test
  void reusedGroupNumberStartsWithFreshState() {
    SyntheticRun script = run().add(new Event.Crashed(201)).add(new Event.GroupAdded(2, 3));
    script.add(new Event.Started(201));
    assertThat(ServerTable.of(script.timeline()))
        .anyMatch(line -> line.matches("S201 +follower +- +- +- +0 +0"));
    assertThat(SampleRuns.page(script, "no").marks())
        .filteredOn(mark -> mark.server() == 201 && mark.kind() == PageData.MarkKind.START)
        .extracting(PageData.Mark::text, PageData.Mark::more)
        .containsOnly(org.assertj.core.api.Assertions.tuple("started", null));
  }

  @Test
  void theLogNamesGroupsAndTheirServers() throws IOException {
    SyntheticRun script = run().partition(List.of(List.of(200, 201, 202)));
    GoldenFile.assertMatches("text-log/groups", script.textLog(SyntheticRun.failed("no")));
  }
}
