package labkit.report;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.report.PageData.Check;
import labkit.report.PageData.Mark;
import labkit.report.PageData.Operation;
import labkit.report.PageData.Outcome;
import labkit.timeline.ClientRequests;
import labkit.timeline.EventFormatter;
import labkit.timeline.FirstDifference;
import labkit.timeline.RecordedRpc;
import labkit.timeline.RpcCounts;
import labkit.timeline.RunSummary;
import labkit.timeline.ShardOwners;
import labkit.timeline.SimilarRun;
import labkit.timeline.Timeline;
import shardkv.ShardConfig;

/** Builds the {@link PageData} for a run's HTML timeline. */
final class PageBuilder {

  private static final int MAX_KEY_LENGTH = 40;

  private final Timeline timeline;
  private final PageServers servers;
  private final ClientRequests requests;
  private final PageFocus focus;

  private PageBuilder(Timeline timeline) {
    this.timeline = timeline;
    this.servers = new PageServers(timeline);
    this.requests = new ClientRequests(timeline);
    this.focus = new PageFocus(timeline, servers, requests);
  }

  static PageData build(Timeline timeline, RunSummary summary) {
    return build(timeline, summary, Optional.empty(), Optional.empty());
  }

  /** Also includes a similar passing run for comparison, and the script that reproduces the run. */
  static PageData build(
      Timeline timeline,
      RunSummary summary,
      Optional<SimilarRun> similar,
      Optional<PageData.ReproScript> script) {
    return new PageBuilder(timeline).data(summary, similar, script);
  }

  private PageData data(
      RunSummary summary, Optional<SimilarRun> similar, Optional<PageData.ReproScript> script) {
    RecordedRun recording = timeline.recording();
    List<Operation> operations =
        timeline.operations().values().stream().map(PageBuilder::operation).toList();
    List<Check> checks = checks();
    List<Mark> marks = ProblemMarks.allMarks(servers, timeline);
    PageThinning thinning =
        new PageThinning(timeline, focus, marks, operations.size() + checks.size());
    List<PageData.Server> lanes = thinning.lanes(servers.lanes());
    List<PageData.Shard> shards = shards();
    List<RecordedRpc> rpcs = thinning.kept(timeline.rpcs().all());
    PageData.Focus initialFocus = focus.toData(rpcs);
    return new PageData(
        new PageData.Run(
            recording.test(),
            Long.toString(recording.seed()),
            summary.isSimulated(),
            summary.replay(),
            script.orElse(null)),
        ResultText.of(timeline, summary),
        initialFocus,
        timeline.endMicros(),
        lanes,
        groups(),
        shards,
        shards.isEmpty() ? Map.of() : shardsOfKeys(),
        operations.stream().map(Operation::client).distinct().sorted().toList(),
        operations,
        thinning.kept(marks),
        new PageMessages(rpcs, requests, timeline).columns(),
        PageBands.of(timeline),
        checks,
        servers.history().toData(thinning, ClusterProblem.of(timeline, initialFocus)),
        thinning.notes(),
        similar.flatMap(other -> comparison(other, summary)).orElse(null));
  }

  private Optional<PageData.Comparison> comparison(SimilarRun similar, RunSummary summary) {
    Timeline other = Timeline.of(similar.recording());
    RunSummary passed =
        new RunSummary(RunSummary.Result.PASSED, "", List.of(), "", summary.isSimulated());
    return FirstDifference.of(timeline, other)
        .map(first ->
            new PageData.Comparison(
                similar.label(),
                first.atMicros(),
                first.here(),
                first.there(),
                build(other, passed)));
  }

  private List<PageData.Group> groups() {
    List<PageData.Group> groups = new ArrayList<>();
    Map<Integer, Long> running = new TreeMap<>();
    for (RecordedEvent entry : timeline.entries()) {
      switch (entry.event()) {
        case Event.GroupAdded(int group, int _) -> running.put(group, entry.micros());
        case Event.GroupRemoved(int group) when running.containsKey(group) ->
            groups.add(new PageData.Group(group, running.remove(group), entry.micros()));
        default -> {}
      }
    }
    running.forEach((group, micros) -> groups.add(new PageData.Group(group, micros, null)));
    return groups;
  }

  private List<PageData.Shard> shards() {
    return ShardOwners.of(timeline, ShardConfig.SHARDS).entrySet().stream()
        .map(shard ->
            new PageData.Shard(shard.getKey(), shard.getValue().phases(), shard.getValue().steps()))
        .toList();
  }

  private Map<String, Integer> shardsOfKeys() {
    Map<String, Integer> shards = new TreeMap<>();
    for (Timeline.ClientCall call : timeline.operations().values()) {
      String key = call.called().key();
      if (!key.isEmpty()) {
        shards.put(key(key), ShardConfig.shardOf(key));
      }
    }
    return shards;
  }

  /** A key as the page shows it. */
  static String key(String key) {
    return OneLine.of(key, MAX_KEY_LENGTH);
  }

  private static Operation operation(Timeline.ClientCall call) {
    Event.Called called = call.called();
    return new Operation(
        called.client(),
        call.entry().micros(),
        call.returned().map(returned -> returned.entry().micros()).orElse(null),
        key(called.key()),
        OneLine.of(called.text()),
        call.returned().map(returned -> OneLine.of(returned.event().text())).orElse(""),
        call.returned()
            .map(returned -> Outcome.valueOf(returned.event().answer().name()))
            .orElse(Outcome.PENDING));
  }

  private List<Check> checks() {
    List<Check> checks = new ArrayList<>();
    ResultText.certainViolation(timeline)
        .ifPresent(violation ->
            checks.add(
                failedCheck(
                    violation.sinceNanos() / 1000, violation.title(), violation.evidence())));
    for (RecordedEvent entry : timeline.entries()) {
      long atMicros = entry.micros();
      switch (entry.event()) {
        case Event.Step(String what, Event.StepResult result) ->
            checks.add(new Check(atMicros, OneLine.of(what), result, null));
        case Event.GroupAdded _,
            Event.GroupRemoved _,
            Event.ClientReachChanged _,
            Event.ScriptLine _ -> {
          String text = new EventFormatter(timeline).of(entry.event());
          checks.add(new Check(atMicros, text, Event.StepResult.NONE, null));
        }
        case Event.Failed(String why) -> checks.add(failedCheck(atMicros, failureText(why), why));
        case Event.NotLinearizable illegal ->
            checks.add(
                failedCheck(
                    atMicros, ResultText.of(illegal), String.join("\n", illegal.explanation())));
        default -> {}
      }
    }
    checks.sort(Comparator.comparingLong(Check::atMicros));
    return checks;
  }

  /** Includes the full text as details, but only if it adds something. */
  private static Check failedCheck(long atMicros, String text, String fullText) {
    String shown = OneLine.of(text);
    return new Check(
        atMicros, shown, Event.StepResult.FAILED, ProblemMarks.details(fullText, shown));
  }

  /** The first line of the failure; if it is about the number of RPCs, with their counts. */
  private String failureText(String why) {
    String first = ResultText.firstLine(why).orElse("failed");
    return RpcCounts.of(timeline).map(counts -> first + ": " + counts.line()).orElse(first);
  }
}
