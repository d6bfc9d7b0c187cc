package labkit.monitors;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.GoldenFile;
import labkit.events.Analysis;
import labkit.events.Assumption;
import labkit.events.EventListener;
import labkit.events.RuleId;
import labkit.events.Violation;
import labkit.events.ViolationKind;
import labkit.report.EntryHistory;
import labkit.timeline.EventFormatter;
import labkit.timeline.ServerState;
import labkit.timeline.ServerStates;
import labkit.timeline.ServerTable;
import labkit.timeline.ShardOwners;
import labkit.timeline.SyntheticRun;
import labkit.timeline.SyntheticRunParser;
import labkit.timeline.Timeline;
import labkit.timeline.UnrecognizedMessages;
import labkit.timeline.service.RequestReader;
import org.apache.commons.lang3.concurrent.ConcurrentException;
import org.apache.commons.lang3.concurrent.LazyInitializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the analysis of synthetic runs. You write a title and the steps for {@link
 * SyntheticRunParser}, and {@code make golden} regenerates the indented answers. A {@code ?} line,
 * or the end of the run, lists the violations. {@code S1?} shows S1's role, term, vote, log, commit
 * index and last applied index. See {@link #answer} for the other questions.
 */
@Tag("golden")
class SyntheticRunsTest {

  private static final Path FOLDER = Path.of("tester/explain/src/test/resources/runs");

  private static final LazyInitializer<List<Violation>> VIOLATIONS =
      LazyInitializer.<List<Violation>>builder()
          .setInitializer(() -> violationsOfAllRuns().toList())
          .get();

  record Run(Path file, String text) {

    @Override
    public String toString() {
      return text.lines().findFirst().orElse("");
    }
  }

  static List<Run> runs() throws IOException {
    List<Run> runs = new ArrayList<>();
    try (Stream<Path> files = Files.list(FOLDER)) {
      for (Path file : files.sorted().toList()) {
        Arrays.stream(Files.readString(file).strip().split("\n\n", -1))
            .map(text -> new Run(file, text))
            .forEach(runs::add);
      }
    }
    return runs;
  }

  /** The monitors that report something in at least one run. */
  static Set<RuleId> rulesViolated() throws IOException {
    return violationsOfAllRuns().map(Violation::rule).collect(Collectors.toSet());
  }

  private static Stream<Violation> violationsOfAllRuns(Assumption... waived) throws IOException {
    List<Violation> found = new ArrayList<>();
    for (Run known : runs()) {
      SyntheticRunParser run = new SyntheticRunParser();
      known.text.lines().filter(line -> !line.matches("[ #].*|.*\\?")).forEach(run::step);
      EventListener monitors = SyntheticRun.newMonitors(Pace.STEADY);
      Stream.of(waived).forEach(monitors::waive);
      found.addAll(run.run().replayTo(monitors).violations());
    }
    return found.stream();
  }

  @ParameterizedTest
  @MethodSource("runs")
  void matchesTheRecordedAnswers(Run known) throws IOException {
    SyntheticRunParser run = new SyntheticRunParser();
    List<String> actual = new ArrayList<>();
    List<String> input = known.text.lines().filter(it -> !it.startsWith(" ")).toList();
    for (String line : input) {
      actual.add(line);
      if (line.endsWith("?")) {
        answer(line, run.run()).forEach(row -> actual.add("    " + row));
      } else if (!line.startsWith("#")) {
        run.step(line);
      }
    }
    if (input.stream().noneMatch(line -> line.endsWith("?"))) {
      violations(run.run().monitors()).forEach(row -> actual.add("    " + row));
    }
    String text = String.join("\n", actual);
    if (GoldenFile.isRewriting()) {
      Files.writeString(known.file, Files.readString(known.file).replace(known.text, text));
    } else {
      assertThat(text).isEqualTo(known.text);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "RAFT, VOTED_TWICE, EXECUTED_PUT_RETURNED_ERROR",
    "FIXED_MEMBERSHIP, ELECTED_WITHOUT_MAJORITY, VOTED_TWICE",
    "FIXED_MEMBERSHIP, COMMITTED_BEFORE_SENDING, LOG_MATCHING",
    "LOGGED_READS, STALE_READ_BYPASSED_LOG, STALE_READ",
    "REGULAR_TIMING, UNLUCKY_ELECTIONS, VOTED_TWICE"
  })
  @Tag("long")
  void waivingAnAssumptionExcusesOnlyWhatDependsOnIt(
      Assumption assumption, ViolationKind excused, ViolationKind stillReported)
      throws IOException, ConcurrentException {
    assertThat(VIOLATIONS.get()).extracting(Violation::kind).contains(excused);
    assertThat(violationsOfAllRuns(assumption).map(Violation::kind))
        .contains(stillReported)
        .doesNotContain(excused);
  }

  private static List<String> answer(String question, SyntheticRun synthetic) {
    Timeline timeline = synthetic.timeline();
    return switch (question) {
      case "?" -> violations(synthetic.monitors());
      case "what explains it?" -> explanations(synthetic.monitors());
      case "with unlogged reads?" -> explanations(withUnloggedReads(synthetic));
      case "what is stuck?" -> account(synthetic, Pace.STEADY);
      case "with pauses?" -> account(synthetic, Pace.MAY_PAUSE);
      case "the entry's history?" ->
          EntryHistory.of(timeline, synthetic.monitors().violations().getFirst())
              .orElseThrow()
              .lines();
      case "S0?", "S1?", "S2?" ->
          ServerTable.of(timeline).stream()
              .filter(row -> row.startsWith(question.substring(0, 2)))
              .toList();
      case "the log of S0?" -> List.of(logOfS0(timeline.states()));
      case "the last event of S0?" ->
          List.of(new EventFormatter(timeline).describe(timeline.entries().getLast()));
      case "how did S2's election go?" ->
          List.of(synthetic.monitors().describeVoteRequests(2).orElse("unknown"));
      case "who waits?" ->
          List.of(synthetic.monitors().ask(Analysis::describeBlockedClient).orElse("nobody"));
      case "what is unread?" ->
          List.of(
              UnrecognizedMessages.note(timeline)
                  .or(() -> RequestReader.noteIfUnreadable(timeline))
                  .orElse("nothing"));
      case "shard 0?" -> shard(ShardOwners.of(timeline, 2).get(0));
      case "shard 1?" -> shard(ShardOwners.of(timeline, 2).get(1));
      default -> throw new IllegalArgumentException("no answer to " + question);
    };
  }

  private static EventListener withUnloggedReads(SyntheticRun run) {
    EventListener monitors = SyntheticRun.newMonitors(Pace.STEADY);
    monitors.waive(Assumption.LOGGED_READS);
    return run.replayTo(monitors);
  }

  private static String logOfS0(ServerStates states) {
    ServerState state = states.at(0, Long.MAX_VALUE);
    List<String> runs =
        states
            .logs
            .segments(state.log())
            .map(it -> it.first() + "-" + it.last() + " t" + it.term())
            .toList();
    return (state.snapshotIndex() < 0 ? "… " : "") + String.join(", ", runs.reversed());
  }

  private static List<String> account(SyntheticRun run, Pace pace) {
    return run.replayTo(SyntheticRun.newMonitors(pace))
        .ask(it -> it.account(run.nowNanos(), null, List.of()))
        .map(it ->
            Stream.concat(Stream.of("[" + it.kind() + "] " + it.text()), it.moreEvidence().stream())
                .toList())
        .orElse(List.of("nothing"));
  }

  private static List<String> explanations(EventListener monitors) {
    return monitors
        .ask(Analysis::describeDivergence)
        .map(List::of)
        .orElseGet(() -> describe(monitors.ask(Analysis::explanatoryViolations)));
  }

  private static List<String> violations(EventListener monitors) {
    return describe(monitors.violations());
  }

  private static List<String> describe(List<Violation> violations) {
    List<String> found =
        violations.stream()
            .flatMap(it ->
                Stream.concat(
                    Stream.of(
                        "%.3f s [%s] %s%s"
                            .formatted(
                                it.sinceNanos() / 1e9,
                                it.kind(),
                                it.isSure() ? "" : "suspicious: ",
                                it.text())),
                    it.moreEvidence().stream().map("  "::concat)))
            .toList();
    return found.isEmpty() ? List.of("nothing is wrong") : found;
  }

  private static List<String> shard(ShardOwners.@Nullable Shard shard) {
    if (shard == null) {
      return List.of("nothing is known");
    }
    return Stream.concat(
            shard.phases().stream()
                .map(it ->
                    "served by %s, frozen by %s %s"
                        .formatted(it.serving(), it.frozen(), it.missing())
                        .strip()),
            shard.steps().stream().map(ShardOwners.ConfirmedStep::what))
        .toList();
  }
}
