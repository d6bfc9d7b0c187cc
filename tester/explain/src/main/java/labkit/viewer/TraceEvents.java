package labkit.viewer;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.stream.JsonWriter;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.zip.GZIPOutputStream;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.index.Call;
import labkit.index.Rpc;
import labkit.report.ResultText;
import labkit.timeline.EventFormatter;
import labkit.timeline.RunSummary;
import labkit.timeline.ServerRole;
import labkit.timeline.ServerState;
import labkit.timeline.Timeline;
import labkit.viewer.PageData.Mark;
import labkit.viewer.PageData.Phase;

/**
 * Writes a run as Chrome trace events, which Perfetto opens. There is a process for the servers,
 * one for the clients and one for the test. Each server is a thread, its roles are slices (time
 * spans), and messages are arrows between slices. The format's event types are M (metadata), X
 * (slice), i (instant), C (counter), b and e (asynchronous slice), and s and f (start and finish of
 * an arrow).
 */
record TraceEvents(Timeline timeline, EventFormatter formatter, JsonWriter out) {

  /** A row in the trace. Events that belong to a whole process go on its thread 0. */
  private record Track(int process, int thread) {

    /** Client numbers are shifted up by 1, because the test itself is client -1. */
    static Track of(Caller caller) {
      return caller.server().isPresent()
          ? SERVERS.withThread(caller.number())
          : CLIENTS.withThread(caller.number() + 1);
    }

    Track withThread(int otherThread) {
      return new Track(process, otherThread);
    }
  }

  private static final Track SERVERS = new Track(1, 0);
  private static final Track CLIENTS = new Track(2, 0);
  private static final Track TEST = new Track(3, 0);
  private static final Track NETWORK = TEST.withThread(1);

  /** Spaces out thread IDs, so that they are unique across processes. */
  private static final int THREADS_PER_PROCESS = 10_000;

  /** An operation that overlaps another of its client's goes on a thread from this number up. */
  private static final int FIRST_SPARE_THREAD = 5000;

  private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

  static void write(Path file, Timeline timeline, PageServers servers, RunSummary summary)
      throws IOException {
    try (OutputStream bytes = new GZIPOutputStream(Files.newOutputStream(file));
        JsonWriter out =
            new JsonWriter(
                new BufferedWriter(new OutputStreamWriter(bytes, StandardCharsets.UTF_8)))) {
      out.beginObject().name("displayTimeUnit").value("ms").name("traceEvents").beginArray();
      new TraceEvents(timeline, new EventFormatter(timeline), out).writeEvents(servers);
      out.endArray().name("otherData").beginObject();
      out.name("test").value(OneLine.of(timeline.recording().test()));
      out.name("seed").value(String.valueOf(timeline.recording().seed()));
      out.name("verdict").value(ResultText.sentence(timeline, summary));
      out.name("reason").value(OneLine.of(summary.reason()));
      out.name("replay").value(OneLine.of(summary.replayCommand()));
      out.endObject().endObject();
    }
  }

  private void writeEvents(PageServers servers) {
    metadata(SERVERS, "process_name", Map.of("name", "servers"));
    metadata(CLIENTS, "process_name", Map.of("name", "clients"));
    metadata(TEST, "process_name", Map.of("name", "test"));
    nameThread(TEST, "test");
    nameThread(NETWORK, "network");
    servers.lanes().forEach(this::writeServer);
    for (Mark mark : servers.marks()) {
      Track track = mark.server() == Caller.TESTER ? TEST : SERVERS.withThread(mark.server());
      instant(track, mark.atMicros(), mark.text());
    }
    // The order matters: Perfetto attaches an arrow to the thread's latest slice, and reads
    // simultaneous events in file order. So write replies, then operations, then requests.
    timeline.rpcs().forEach(this::writeReply);
    writeOperations();
    timeline.rpcs().forEach(this::writeRequest);
    timeline.entries().forEach(this::writeTestEvent);
  }

  private void writeServer(PageData.Server server) {
    Track track = SERVERS.withThread(server.number());
    String name = "S" + server.number();
    nameThread(track, name);
    List<Phase> roles = server.roles();
    for (int i = 0; i < roles.size(); i++) {
      Phase phase = roles.get(i);
      long untilMicros = i + 1 < roles.size() ? roles.get(i + 1).atMicros() : timeline.endMicros();
      String term = phase.term() > 0 && phase.role() != ServerRole.DOWN ? " t" + phase.term() : "";
      String role = phase.role().label() + term + (phase.isCutOff() ? ", isolated" : "");
      slice(track, phase.atMicros(), untilMicros, role);
    }
    counter(name + " term", server.number(), ServerState::term);
    if (roles.stream().noneMatch(it -> it.role() == ServerRole.RUNNING)) {
      counter(name + " commit", server.number(), ServerState::knownCommit);
      counter(name + " applied", server.number(), ServerState::applied);
    }
  }

  private void writeRequest(Rpc rpc) {
    Caller from = rpc.from();
    String name = rpc.request().describe();
    rpc.lost()
        .ifPresent(lost -> {
          String text = name + " -> S" + rpc.to() + " " + formatter.describeOutcome(rpc);
          if (from.server().isPresent()) {
            instant(Track.of(from), lost.micros(), text);
          } else { // use process scope ("p"); on the client's track, later arrows would bind to it
            event("i", from + " " + text, CLIENTS, lost.micros(), Map.of("s", "p"));
          }
        });
    Track to = SERVERS.withThread(rpc.to());
    rpc.delivered()
        .ifPresent(it -> arrow(2 * rpc.number(), name, Track.of(from), rpc.start, to, it));
  }

  private void writeReply(Rpc rpc) {
    if (rpc.delivered().isEmpty() || rpc.answered().isEmpty()) {
      return;
    }
    Track server = SERVERS.withThread(rpc.to());
    RecordedEvent answered = rpc.answered().get();
    // Handlers are asynchronous slices, because several can run at once.
    String name = rpc.request().describe();
    Map<String, String> reply = Map.of("reply", OneLine.of(rpc.reply().orElseThrow().describe()));
    Map<String, Object> handler =
        Map.of("cat", "S" + rpc.to() + " handlers", "id", rpc.number(), "args", reply);
    event("b", name, server, rpc.delivered().get().micros(), handler);
    event("e", name, server, answered.micros(), handler);
    long id = 2 * rpc.number() + 1; // the request's arrow has the even ID
    rpc.arrived()
        .ifPresent(it ->
            arrow(id, formatter.describeOutcome(rpc), server, answered, Track.of(rpc.from()), it));
  }

  // Slices of one thread must not overlap. The test itself may have several operations at once, so
  // each operation goes on its client's first free track, which is added if necessary.
  private void writeOperations() {
    Map<Caller, List<Track>> tracksByClient = new HashMap<>();
    Map<Track, Long> busyUntilMicros = new HashMap<>();
    int nextSpareThread = FIRST_SPARE_THREAD;
    for (Call call : timeline.calls()) {
      Caller client = call.client();
      long fromMicros = call.start.micros();
      long toMicros = call.end().map(RecordedEvent::micros).orElse(timeline.endMicros());
      List<Track> tracks = tracksByClient.computeIfAbsent(client, _ -> new ArrayList<>());
      Track free =
          tracks.stream()
              .filter(track -> busyUntilMicros.getOrDefault(track, 0L) <= fromMicros)
              .findFirst()
              .orElse(null);
      if (free == null) {
        free = tracks.isEmpty() ? Track.of(client) : CLIENTS.withThread(nextSpareThread++);
        tracks.add(free);
        nameThread(free, client.toString());
      }
      busyUntilMicros.put(free, toMicros);
      String answer =
          call.result()
              .map(end -> EventFormatter.describeAnswer(end.answer(), end.text()))
              .orElse("no reply");
      String name = "op%d %s: %s".formatted(call.called.operation(), call.called.text(), answer);
      slice(free, fromMicros, toMicros, name);
    }
  }

  private void writeTestEvent(RecordedEvent entry) {
    if (entry.event() instanceof Event.PartitionChanged
        || entry.event() instanceof Event.NetworkModeChanged) {
      instant(NETWORK, entry.micros(), formatter.describe(entry));
    } else if (Timeline.isTestStep(entry.event()) || Timeline.isFailure(entry.event())) {
      instant(TEST, entry.micros(), formatter.describe(entry));
    }
  }

  // ---- Trace event format

  private void nameThread(Track track, String name) {
    metadata(track, "thread_name", Map.of("name", name));
    metadata(track, "thread_sort_index", Map.of("sort_index", track.thread));
  }

  private void metadata(Track track, String name, Map<String, ?> arguments) {
    event("M", name, track, 0, Map.of("args", arguments));
  }

  private void slice(Track track, long fromMicros, long toMicros, String name) {
    event("X", name, track, fromMicros, Map.of("dur", Math.max(0, toMicros - fromMicros)));
  }

  private void instant(Track track, long atMicros, String name) {
    event("i", name, track, atMicros, Map.of("s", "t")); // thread scope
  }

  private void counter(String name, int server, ToIntFunction<ServerState> field) {
    int last = -1;
    for (var change : timeline.states().historyOf(server).tailMap(0).entrySet()) {
      int value = field.applyAsInt(change.getValue());
      if (value >= 0 && value != last) {
        last = value;
        long atMicros = timeline.entries().get(change.getKey()).micros();
        event("C", name, SERVERS, atMicros, Map.of("args", Map.of("index", value)));
      }
    }
  }

  /** A message, as an arrow from the slice that sends it to the one that encloses ("e") its end. */
  private void arrow(
      long id, String name, Track from, RecordedEvent sent, Track to, RecordedEvent received) {
    event("s", name, from, sent.micros(), Map.of("cat", "message", "id", id));
    event("f", name, to, received.micros(), Map.of("cat", "message", "id", id, "bp", "e"));
  }

  private void event(String type, String name, Track track, long atMicros, Map<String, ?> more) {
    int thread = track.process * THREADS_PER_PROCESS + track.thread;
    Map<String, Object> fields = new TreeMap<>(more);
    fields.putAll(
        Map.of(
            "ph",
            type,
            "name",
            OneLine.of(name),
            "pid",
            track.process,
            "tid",
            thread,
            "ts",
            atMicros));
    GSON.toJson(fields, Map.class, out);
  }
}
