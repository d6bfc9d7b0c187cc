package labkit.viewer;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageDetail;
import labkit.events.RecordedRun;
import labkit.events.Report;
import labkit.script.ScriptCommand;
import labkit.timeline.CodeTrace;
import labkit.timeline.RunSummary;
import labkit.timeline.SyntheticRun;
import labkit.timeline.Timeline;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A run's files, and the trace format that Perfetto requires. */
class RunFilesTest {

  private static final Set<String> PHASES = Set.of("M", "X", "i", "C", "s", "f", "b", "e");

  private static final int CLIENTS = 2;

  private record Trace(List<TraceEvent> traceEvents, Map<String, String> otherData) {}

  /** Required fields are boxed, so that a missing one shows up as null. */
  private record TraceEvent(
      String ph,
      String name,
      Integer pid,
      Integer tid,
      Long ts,
      Long dur,
      Long id,
      String s,
      JsonObject args) {}

  private record WrittenFiles(Path page) {
    Path log() {
      return sibling(".log");
    }

    Path trace() {
      return sibling(".trace.json.gz");
    }

    Optional<Path> script() {
      return Optional.of(sibling(".play")).filter(Files::exists);
    }

    Path sibling(String suffix) {
      return Path.of(page.toString().replace(".html", suffix));
    }
  }

  @TempDir Path folder;

  private final SyntheticRun script = new SyntheticRun();
  private RecordedRun recording = script.recording();
  private RunSummary summary = SyntheticRun.failed("no");

  @Test
  void namesFilesAfterTestAndSeed() throws IOException {
    Path target = folder.resolve("new").resolve("pictures");
    WrittenFiles files = write(target, Optional.empty());
    assertThat(files.page()).isEqualTo(target.resolve("TestSomething-17.html")).isNotEmptyFile();
    assertThat(files.log()).isEqualTo(target.resolve("TestSomething-17.log")).isNotEmptyFile();
    assertThat(files.trace())
        .isEqualTo(target.resolve("TestSomething-17.trace.json.gz"))
        .isNotEmptyFile();
  }

  @Test
  void replacesItsOwnLogButNotAnAnnotatedOne() throws IOException {
    Path log = write(folder, Optional.empty()).log();
    assertThat(write(folder, Optional.empty()).sibling(".2.log")).doesNotExist();

    Files.writeString(log, "my notes");
    assertThat(write(folder, Optional.empty()).sibling(".2.log")).isNotEmptyFile();
    assertThat(log).hasContent("my notes");
  }

  @Test
  void writesTheTimelineToTheRequestedPath() throws IOException {
    Path page = folder.resolve("other").resolve("my.html");
    WrittenFiles files = write(folder, Optional.of(page));
    assertThat(files.page()).isEqualTo(page).isNotEmptyFile();
  }

  @Test
  void onlyTheCodeFileHasTheSolution() throws IOException {
    Path page = writeWithCode(folder).page();

    assertThat(unpacked(page)).contains("Raft.java:3").doesNotContain("canary");
    assertThat(folder.resolve("TestSomething-17.log")).content().doesNotContain("canaryLine");
    assertThat(unpacked(folder.resolve("TestSomething-17.code.js")))
        .contains("canaryFile", "canaryLine", "canaryFact");
  }

  @Test
  void aCopyFromASandboxKeepsTheDataOfBothFilesAndNoScript() throws IOException {
    Path page = writeWithCode(folder.resolve("sandbox")).page();
    Path code = page.resolveSibling("TestSomething-17.code.js");
    Files.writeString(code, "alert(1);" + Files.readString(code));

    assertThat(RunFiles.copyUntrustedPage(page, folder.resolve("ada.html"))).isTrue();

    assertThat(folder.resolve("ada.html")).hasSameTextualContentAs(page);
    assertThat(folder.resolve("ada.code.js")).content().doesNotContain("alert(");
    assertThat(unpacked(folder.resolve("ada.code.js"))).isEqualTo(unpacked(code));
  }

  private WrittenFiles writeWithCode(Path target) throws IOException {
    CodeTrace trace =
        new CodeTrace(
            List.of(new CodeTrace.SourceFile("raft/Raft.java", "class canaryFile {}")),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            List.of(),
            0,
            0,
            true);
    recording.log().details().attach(CodeTrace.class, () -> Optional.of(trace));
    Report.Line suspect =
        new Report.Line(
            Report.Role.SUSPECT, 0, "Raft.java:3", "canaryLine();", Report.Visibility.ALWAYS);
    summary =
        summary.plus(new Report(List.of(suspect)).plus(Report.Role.FACT, 0, "canaryFact() = 1"));
    return write(target, Optional.empty());
  }

  /** A file's text, followed by all the data that is compressed in it. */
  private static String unpacked(Path file) throws IOException {
    String text = Files.readString(file);
    StringBuilder data = new StringBuilder(file.toString().endsWith(".html") ? text : "");
    for (MatchResult gzip : Pattern.compile("H4sI[\\w+/=]+").matcher(text).results().toList()) {
      byte[] bytes = Base64.getDecoder().decode(gzip.group());
      try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
        data.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return data.toString();
  }

  @Test
  void writesAScriptThatRepeatsTheRun() throws IOException {
    script.start(3).at(0.41).add(new Event.StateObserved(1, 1, true));
    script.at(0.5).add(new Event.Accepted(1, 1, 1));
    script.at(0.7).partition(List.of(List.of(0, 2), List.of(1))).at(0.701).fail("no");
    assertThat(write(folder, Optional.empty()).script()).isEmpty();
    ScriptCommand scripts = new ScriptCommand("make", "RACE=1 ", "raft1");
    summary = new RunSummary(RunSummary.Result.FAILED, "no", Report.EMPTY, "", true, scripts);
    WrittenFiles files = write(folder, Optional.empty());
    assertThat(files.script().orElseThrow())
        .isEqualTo(folder.resolve("TestSomething-17.play"))
        .content()
        .containsPattern("\\A# .*TestSomething.* 17: no\n")
        .endsWith(
            """
            servers 3
            wait 0.05
            try elect S1
            wait 0.45
            try submit S1 x1
            wait 0.2
            partition S0 S2 | S1
            wait 0.001
            expect agreement
            """);
  }

  @Test
  void sanitizesTheTestName() throws IOException {
    recording = new RecordedRun("../../a b/é", -3, script.recording().log());
    WrittenFiles files = write(folder, Optional.empty());
    assertThat(files.log()).isEqualTo(folder.resolve("______a_b__--3.log"));
  }

  @Test
  void theTraceIsValid() throws IOException {
    recordSampleRun();
    Trace trace = trace();
    assertThat(trace.traceEvents)
        .allMatch(it -> PHASES.contains(it.ph) && it.ts >= 0 && it.tid >= 0)
        .allMatch(it -> it.pid != null && it.name != null);
    assertThat(extract(trace, "X", TraceEvent::dur)).allMatch(micros -> micros >= 0);
    assertThat(extract(trace, "s", TraceEvent::id))
        .containsExactlyInAnyOrderElementsOf(extract(trace, "f", TraceEvent::id))
        .doesNotHaveDuplicates()
        .isNotEmpty();
    assertThat(extract(trace, "b", TraceEvent::id))
        .containsExactlyInAnyOrderElementsOf(extract(trace, "e", TraceEvent::id))
        .isNotEmpty();
  }

  @Test
  void traceIdentifiesTheRunAndItsEvents() throws IOException {
    recordSampleRun();
    Trace trace = trace();
    assertThat(trace.otherData)
        .containsEntry("test", "TestSomething")
        .containsEntry("seed", "17")
        .containsEntry("verdict", "no")
        .containsEntry("replay", "make SEED=17 kvraft1");
    assertThat(extract(trace, "X", TraceEvent::name))
        .contains("leader t7", "op1 Put(\"x\"): OK", "op2 Get(\"x\"): no reply");
    assertThat(extract(trace, "i", TraceEvent::name))
        .contains("applied 1: x", "partition: S0 | S1", "FAILED: no")
        .anyMatch(name -> name.startsWith("requestVote t8 last 14 (t1) -> S0 lost:"));
    assertThat(extract(trace, "C", TraceEvent::name))
        .contains("S0 commit", "S0 applied", "S1 commit", "S0 term", "S1 term");
    assertThat(extract(trace, "M", event -> event.args.toString()))
        .contains("{\"name\":\"servers\"}", "{\"name\":\"S1\"}", "{\"name\":\"C0\"}");
  }

  @Test
  void slicesOfAThreadDoNotOverlap() throws IOException {
    script.call(-1, "Start(1)").call(-1, "Start(2)").call(-1, "Start(3)");
    script.add(new Event.Returned(2, Event.Answer.DONE, "")).call(-1, "Start(4)").at(1);
    script.add(new Event.Step("end", Event.StepResult.OK));
    List<Integer> threads = extract(trace(), "X", TraceEvent::tid);
    assertThat(threads).hasSize(4).contains(20_000);
    assertThat(threads.get(3)).isEqualTo(threads.get(1));
    assertThat(Set.copyOf(threads)).hasSize(3);
  }

  /** Perfetto sorts events by time, and attaches an arrow to its thread's latest slice. */
  @Test
  void arrowsBeginAndEndAtTheOperationOfTheirClient() throws IOException {
    script.start(1).at(1).call(0, "Get(\"a\")").at(1).request(0, "a").at(1);
    script.add(new Event.Lost(script.lastRpc(), Caller.client(0), Event.Loss.REQUEST_LOST));
    script.request(0, "a").answer(0, "{'value':'1'}").at(2).arrive().at(2).done("1");
    script.at(2).call(0, "Get(\"b\")").at(2).request(0, "b").answer(0, "{'value':'2'}");
    script.at(3).arrive().at(3).done("2").at(3).call(0, "Get(\"c\")");
    Map<Integer, String> last = new HashMap<>();
    List<String> ends = new ArrayList<>();
    List<TraceEvent> events = trace().traceEvents;
    events.sort(Comparator.comparing(TraceEvent::ts));
    for (TraceEvent event : events) {
      if (event.ph.equals("X") || (event.ph.equals("i") && event.s.equals("t"))) {
        last.put(event.tid, event.name);
      } else if (Set.of("s", "f").contains(event.ph) && event.pid == CLIENTS) {
        ends.add(event.ph + " " + last.get(event.tid));
      }
    }
    assertThat(ends)
        .containsExactly(
            "s op1 Get(\"a\"): 1",
            "f op1 Get(\"a\"): 1",
            "s op2 Get(\"b\"): 2",
            "f op2 Get(\"b\"): 2");
  }

  private void recordSampleRun() {
    script.start(2).call(0, "Put(\"x\")").done("OK").call(1, "Get(\"x\")");
    script.appendEntries(0, 1, 7, 11, 3, 11).accept(1, 7).arrive();
    script.appendEntries(0, 1, 7, 14, 0, 11).accept(1, 7).lose(0, Event.Loss.REPLY_LOST);
    script.requestVote(1, 0, 8, 14).lose(1, Event.Loss.REQUEST_LOST);
    script.add(new Event.Applied(0, 1, "x")).add(new Event.Annotated(-1, "look"));
    script.partition(List.of(List.of(0), List.of(1))).fail("no");
  }

  private Trace trace() throws IOException {
    Path file = write(folder, Optional.empty()).trace();
    try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
      return new Gson()
          .fromJson(new String(in.readAllBytes(), StandardCharsets.UTF_8), Trace.class);
    }
  }

  /** Extracts one field from every event in the given phase. */
  private static <T> List<T> extract(Trace trace, String phase, Function<TraceEvent, T> part) {
    return trace.traceEvents.stream().filter(event -> event.ph.equals(phase)).map(part).toList();
  }

  private WrittenFiles write(Path target, Optional<Path> page) throws IOException {
    return new WrittenFiles(
        new RunFiles(Timeline.of(recording), summary)
            .write(target, page, MessageDetail.SHORT, Optional.empty()));
  }
}
