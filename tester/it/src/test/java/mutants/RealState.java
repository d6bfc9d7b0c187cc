package mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.events.OperationText;

/**
 * Checks a report and its log against what the solution really did. Probes in the solution's source
 * write its variables to the log as annotations, which the kit's analysis never reads.
 */
final class RealState {

  /**
   * A regular expression for a statement of the three solutions, and that statement with a probe.
   */
  private static final Map<String, String> PROBES =
      Map.of(
          "(?m)^ +commitIndex = [^;]*;", "$0" + probe("commit", "commitIndex"),
          "persister.save\\(encodeLine", probe("snapshot", "log.snapshotIndex()") + "$0",
          "persister.save\\((new SavedState|out)",
              probe("snapshot", "log.lastIncludedIndex()") + "$0",
          "(?m)^.*stateMachine.doOp\\(", probe("executes", "index") + "$0",
          "raft.snapshot\\(([^,]*),", probe("compacts", "($1)") + "$0",
          "\\w+.put\\((\\w+).key\\(\\), new ", probe("put", "$1.value()") + "$0");

  private static final Pattern LOG_LINE =
      Pattern.compile(" *([\\d.]+)s (\\S+) +(?:(?:t\\d+|-) +\\w+ +)?(.*?)(?:  \\[.*)?");

  private record Line(String time, String lane, String text) {}

  private final List<Line> lines;
  private final String report;

  /** By server and probe, such as "S1 commit". */
  private final Map<String, Integer> values = new HashMap<>();

  private final Set<String> writtenValues = new HashSet<>();
  private final Set<String> checked = new TreeSet<>();

  private RealState(List<String> log) {
    report = String.join("\n", log.stream().filter(line -> line.startsWith("#")).toList());
    lines =
        log.stream()
            .map(LOG_LINE::matcher)
            .filter(Matcher::matches)
            .map(it -> new Line(it.group(1), it.group(2), it.group(3)))
            .toList();
  }

  private static String probe(String name, String expression) {
    return "trace.Trace.annotate(\"real %s \" + %s);".formatted(name, expression);
  }

  static String withProbes(String source) {
    for (Map.Entry<String, String> probe : PROBES.entrySet()) {
      source = source.replaceAll(probe.getKey(), probe.getValue());
    }
    return source;
  }

  /** Fails at the first false claim. Returns the kinds of claims that it found. */
  static Set<String> verify(List<String> log) {
    RealState state = new RealState(log);
    state.lines.forEach(state::verifyLine);
    state.verifyTable();
    state.verifyCause();
    return state.checked;
  }

  private void verifyLine(Line line) {
    each(
        "^note: real put (.*)",
        line.text,
        it -> writtenValues.add(OperationText.truncate(it.group(1))));
    each(
        "^note: real (\\w+) (\\d{1,9})$",
        line.text,
        it -> values.put(line.lane + " " + it.group(1), number(it, 2)));
    // The probe precedes the write, which a crash may prevent.
    each(
        "^persisted ",
        line.text,
        _ -> values.put(line.lane + " disk", value(line.lane, "snapshot")));
    each("^crashed", line.text, _ -> values.put(line.lane + " snapshot", value(line.lane, "disk")));
    each(
        "^(?:persisted|finds) .*snapshot through index (\\d+)",
        line.text,
        it -> expect("snapshot", line, number(it, 1) == value(line.lane, "disk")));
    each(
        "^Rsm calls snapshot\\((\\d+)",
        line.text,
        it -> expect("snapshot", line, number(it, 1) == value(line.lane, "compacts")));
    each(
        "^doOp for entry (\\d+)",
        line.text,
        it -> expect("executed", line, number(it, 1) == value(line.lane, "executes")));
    // No error that a client gets can prove this.
    each("^return .*not executed", line.text, _ -> expect("executed", line, false));
  }

  private void verifyTable() {
    each(
        "(?m)^# +(S\\d+) .* (?:\\[\\S+]|empty) +(\\d+) +\\d+",
        report,
        it -> expect("commit", it.group(), number(it, 2) <= value(it.group(1), "commit")));
    each(
        "(?m)^# +(S\\d+) .*  to (\\d+) ",
        report,
        it -> expect("snapshot", it.group(), number(it, 2) == value(it.group(1), "disk")));
  }

  private void verifyCause() {
    each(
        "a Put (was|that was never) executed.*?Put\\(\".*?\", \"(.*?)\", version",
        report,
        it ->
            expect(
                "executed",
                it.group(),
                it.group(1).equals("was") == writtenValues.contains(it.group(2))));
    each(
        "(?:first wrong|possible problem): ([\\d.]+) s .*?(S\\d+)(.*)",
        report,
        it -> verifyBlamedEvent(it.group(1), it.group(2), it.group(3)));
  }

  private void verifyBlamedEvent(String time, String server, String claim) {
    each(
        "^ calls snapshot\\((\\d+)\\) after executing entry (\\d+)",
        claim,
        it -> {
          expectAt(time, server, "Rsm calls snapshot\\(" + it.group(1) + "\\)");
          expect("executed", claim, valueAt(time, server, "executes") == number(it, 2));
        });
    each(
        "^ returns WrongLeader.* index (\\d+), .* at ([\\d.]+) s",
        claim,
        it -> {
          expectAt(time, server, "returns WrongLeader");
          expect("executed", claim, valueAt(it.group(2), server, "executes") >= number(it, 1));
        });
    each(
        "commits entry (\\d+)",
        claim,
        it -> expect("time", claim, valueAt(time, server, "commit") >= number(it, 1)));
    each(
        "^ applies (?:entry|at index) (\\d+)",
        claim,
        it -> expectAt(time, server, "^applied " + it.group(1) + ":"));
    each("^ accepts an AppendEntries", claim, _ -> expectAt(time, server, "^appendEntries .*<-"));
    each("^ replies to a", claim, _ -> expectAt(time, server, "-> C"));
  }

  private void expectAt(String time, String server, String event) {
    expect(
        "time",
        server + " at " + time + ": " + event,
        lines.stream()
            .filter(it -> it.time.equals(time) && it.lane.equals(server))
            .map(Line::text)
            .anyMatch(Pattern.compile(event).asPredicate()));
  }

  private int valueAt(String time, String server, String name) {
    String prefix = "note: real " + name + " ";
    return lines.stream()
        .filter(it -> it.lane.equals(server) && it.text.startsWith(prefix))
        .filter(it -> Double.parseDouble(it.time) <= Double.parseDouble(time))
        .map(it -> Integer.valueOf(it.text.substring(prefix.length())))
        .reduce(0, (_, last) -> last);
  }

  private int value(String server, String name) {
    return values.getOrDefault(server + " " + name, 0);
  }

  private void expect(String kind, Object claim, boolean isTrue) {
    assertThat(isTrue).as("false claim (%s): %s; real state: %s", kind, claim, values).isTrue();
    checked.add(kind);
  }

  private static void each(String regex, String text, Consumer<MatchResult> action) {
    Pattern.compile(regex).matcher(text).results().forEach(action);
  }

  private static int number(MatchResult match, int group) {
    return Integer.parseInt(match.group(group));
  }
}
