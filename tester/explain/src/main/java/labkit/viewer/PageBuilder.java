package labkit.viewer;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordValue;
import labkit.events.RecordedEvent;
import labkit.events.RecordedRun;
import labkit.events.Report;
import labkit.index.Call;
import labkit.index.Rpc;
import labkit.report.ReproScript;
import labkit.report.ResultText;
import labkit.timeline.EventFormatter;
import labkit.timeline.FieldHistory;
import labkit.timeline.FirstDifference;
import labkit.timeline.RpcCounts;
import labkit.timeline.RunSummary;
import labkit.timeline.ShardOwners;
import labkit.timeline.SimilarRun;
import labkit.timeline.Timeline;
import labkit.timeline.service.ScriptedNames;
import labkit.timeline.service.ServiceHistory;
import labkit.viewer.PageData.Check;
import labkit.viewer.PageData.Mark;
import labkit.viewer.PageData.Operation;
import shardkv.ShardConfig;

/** Builds the {@link PageData} for a run's HTML timeline, which has a lane (row) per server. */
record PageBuilder(Timeline timeline, PageServers servers, int maxEvents) {

  PageBuilder(Timeline timeline) {
    this(timeline, new PageServers(timeline), PageThinning.MAX_EVENTS);
  }

  static PageData build(Timeline timeline, RunSummary summary) {
    return new PageBuilder(timeline).build(summary);
  }

  PageData build(RunSummary summary) {
    return build(summary, Optional.empty(), Optional.empty());
  }

  /** Also includes a similar passing run for comparison, and the script that reproduces the run. */
  PageData build(RunSummary summary, Optional<SimilarRun> similar, Optional<ReproScript> script) {
    ServiceHistory service = new ServiceHistory(timeline);
    PageFocus focus = new PageFocus(timeline, service.wrongResults());
    RecordedRun recording = timeline.recording();
    List<Operation> operations =
        timeline.calls().stream().map(call -> operation(call, service.names())).toList();
    List<Check> testSteps = testSteps();
    List<Mark> marks = ProblemMarks.allMarks(servers, timeline);
    PageThinning thinning = // limits the page's size by omitting the least important items
        new PageThinning(timeline, focus, marks, maxEvents - operations.size() - testSteps.size());
    List<ShardOwners.Shard> shards =
        List.copyOf(ShardOwners.of(timeline, ShardConfig.SHARDS).values());
    List<Rpc> rpcs = thinning.keptRpcs();
    return new PageData(
        new PageData.Run(
            recording.test(),
            Long.toString(recording.seed()),
            summary.isSimulated(),
            summary.replayCommand(),
            script.orElse(null)),
        PageVerdict.of(timeline, summary),
        focus.toData(rpcs),
        timeline.endMicros(),
        servers.lanes(),
        groups(),
        shards,
        shards.isEmpty() ? Map.of() : shardsOfKeys(),
        operations.stream().map(Operation::client).distinct().sorted().toList(),
        operations,
        thinning.keptMarks(),
        new PageMessages(rpcs, timeline).columns(),
        PageBands.of(timeline),
        testSteps,
        new ClusterHistory(timeline)
            .toData(thinning, focus.cause.map(it -> ClusterData.Problem.of(timeline, it))),
        service.toData(rpcs, focus.guilty),
        FieldData.of(FieldHistory.of(recording.log())),
        thinning.notes(),
        similar.flatMap(other -> comparison(other, summary)).orElse(null));
  }

  private Optional<PageData.Comparison> comparison(SimilarRun similar, RunSummary summary) {
    Timeline other = Timeline.of(similar.recording());
    RunSummary passed =
        new RunSummary(RunSummary.Result.PASSED, "", Report.EMPTY, "", summary.isSimulated());
    return FirstDifference.of(timeline, other)
        .map(it -> new PageData.Comparison(similar.label(), it, build(other, passed)));
  }

  private List<PageData.Group> groups() {
    return timeline.index.groups().stream()
        .flatMap(it ->
            it.start().stream()
                .map(added ->
                    new PageData.Group(
                        it.id, added.micros(), it.end().map(RecordedEvent::micros).orElse(null))))
        .toList();
  }

  private Map<String, Integer> shardsOfKeys() {
    Map<String, Integer> shards = new TreeMap<>();
    for (Call call : timeline.calls()) {
      String key = call.called.key();
      if (!key.isEmpty()) {
        shards.put(EventFormatter.shortenKey(key), ShardConfig.shardOf(key));
      }
    }
    return shards;
  }

  private Operation operation(Call call, ScriptedNames names) {
    Event.Called called = call.called;
    Function<Event.Returned, String> answer =
        it -> called.request().isReplicated() ? names.describeResult(it.response()) : it.text();
    return new Operation(
        called.client(),
        call.start.micros(),
        call.end().map(RecordedEvent::micros).orElse(null),
        timeline.indexOf(call.start),
        call.end().map(timeline::indexOf).orElse(-1),
        called.request() instanceof RecordValue ? called.target().orElseThrow() : null,
        called.request().isPut(),
        EventFormatter.shortenKey(called.key()),
        OneLine.of(names.describeCall(called)),
        names.aliasOf(called).orElse(null),
        called.request() instanceof RecordValue request ? OneLine.of(request.toString()) : null,
        OneLine.of(call.result().map(answer).orElse("")),
        call.result().map(it -> it.answer().name()).orElse("PENDING"));
  }

  /** The items in the test's own lane: its actions and checks, and any failure or violation. */
  private List<Check> testSteps() {
    List<Check> steps = new ArrayList<>();
    EventFormatter formatter = new EventFormatter(timeline);
    ResultText.certainViolation(timeline)
        .map(it -> failedStep(it.sinceNanos() / 1000, it.title(), it.evidence()))
        .ifPresent(steps::add);
    for (RecordedEvent entry : timeline.entries()) {
      long atMicros = entry.micros();
      switch (entry.event()) {
        case Event.Step(String what, Event.StepResult result) ->
            steps.add(new Check(atMicros, OneLine.of(what), result, null));
        case Event event when Timeline.isTestStep(event) ->
            steps.add(new Check(atMicros, formatter.describe(event), Event.StepResult.NONE, null));
        case Event.Failed(String why) -> {
          String counts =
              RpcCounts.ifLimitExceeded(timeline)
                  .map(it -> ": " + String.join("; ", it.lines()))
                  .orElse("");
          steps.add(failedStep(atMicros, ResultText.firstLine(why).orElse("failed") + counts, why));
        }
        case Event.NotLinearizable verdict -> {
          String proof = String.join("\n", verdict.explanation());
          steps.add(failedStep(atMicros, ResultText.describeNotLinearizable(verdict), proof));
        }
        default -> {}
      }
    }
    steps.sort(Comparator.comparingLong(Check::atMicros));
    return steps;
  }

  private static Check failedStep(long atMicros, String text, String fullText) {
    String shown = OneLine.of(text);
    return new Check(
        atMicros, shown, Event.StepResult.FAILED, ProblemMarks.extraDetails(fullText, shown));
  }
}
