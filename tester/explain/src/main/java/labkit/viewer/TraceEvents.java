package labkit.viewer;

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
import java.util.function.ToIntFunction;
import java.util.zip.GZIPOutputStream;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.index.Call;
import labkit.index.Rpc;
import labkit.messages.RaftReply;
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

  private static final int BUFFER_BYTES = 1 << 16;

  static void write(Path file, Timeline timeline, PageServers servers, RunSummary summary)
      throws IOException {
    try (OutputStream bytes = new GZIPOutputStream(Files.newOutputStream(file), BUFFER_BYTES);
        JsonWriter out =
            new JsonWriter(
                new BufferedWriter(
                    new OutputStreamWriter(bytes, StandardCharsets.UTF_8), BUFFER_BYTES))) {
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

  private void writeEvents(PageServers servers) throws IOException {
    endWithArgument(beginEvent("M", "process_name", SERVERS, 0), "name", "servers");
    endWithArgument(beginEvent("M", "process_name", CLIENTS, 0), "name", "clients");
    endWithArgument(beginEvent("M", "process_name", TEST, 0), "name", "test");
    nameThread(TEST, "test");
    nameThread(NETWORK, "network");

    for (PageData.Server server : servers.lanes()) {
      writeServer(server);
    }
    for (Mark mark : servers.marks()) {
      Track track = mark.server() == Caller.TESTER ? TEST : SERVERS.withThread(mark.server());
      instant(track, mark.atMicros(), mark.text());
    }
    // The order matters: Perfetto attaches an arrow to the thread's latest slice, and reads
    // simultaneous events in file order. So write replies, then operations, then requests.
    for (Rpc rpc : timeline.rpcs()) {
      writeReply(rpc);
    }
    writeOperations();
    for (Rpc rpc : timeline.rpcs()) {
      writeRequest(rpc);
    }
    writeTestEvents();
  }

  private void writeServer(PageData.Server server) throws IOException {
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

  private void writeRequest(Rpc rpc) throws IOException {
    Caller from = rpc.from();
    String name = rpc.request().describe();
    if (rpc.lost().isPresent()) {
      String text = name + " -> S" + rpc.to() + " " + formatter.describeOutcome(rpc);
      long atMicros = rpc.lost().get().micros();
      if (from.server().isPresent()) {
        instant(Track.of(from), atMicros, text);
      } else { // use process scope ("p"); on the client's track, later arrows would bind to it
        beginEvent("i", from + " " + text, CLIENTS, atMicros).name("s").value("p").endObject();
      }
    }
    if (rpc.delivered().isPresent()) {
      Track to = SERVERS.withThread(rpc.to());
      long deliveredMicros = rpc.delivered().get().micros();
      arrow(2 * rpc.number(), name, Track.of(from), rpc.start.micros(), to, deliveredMicros);
    }
  }

  private void writeReply(Rpc rpc) throws IOException {
    if (rpc.delivered().isEmpty() || rpc.answered().isEmpty()) {
      return;
    }
    Track server = SERVERS.withThread(rpc.to());
    long answeredMicros = rpc.answered().get().micros();
    // Handlers are asynchronous slices, because several can run at once.
    String name = rpc.request().describe();
    String category = "S" + server.thread + " handlers";
    beginEvent("b", name, server, rpc.delivered().get().micros());
    endWithArgument(
        addId(category, rpc.number()), "reply", rpc.reply().map(RaftReply::describe).orElse(""));
    beginEvent("e", name, server, answeredMicros);
    addId(category, rpc.number()).endObject();
    if (rpc.arrived().isPresent()) {
      Track caller = Track.of(rpc.from());
      long arrivedMicros = rpc.arrived().get().micros();
      long id = 2 * rpc.number() + 1; // the request's arrow has the even ID
      arrow(id, formatter.describeOutcome(rpc), server, answeredMicros, caller, arrivedMicros);
    }
  }

  // Slices of one thread must not overlap. The test itself may have several operations at once, so
  // each operation goes on its client's first free track, which is added if necessary.
  private void writeOperations() throws IOException {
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

  private void writeTestEvents() throws IOException {

    for (RecordedEvent entry : timeline.entries()) {
      switch (entry.event()) {
        case Event.Step _,
            Event.ClientReachChanged _,
            Event.ScriptLine _,
            Event.GroupAdded _,
            Event.GroupRemoved _,
            Event.Failed _,
            Event.NotLinearizable _ ->
            instant(TEST, entry.micros(), formatter.describe(entry.event()));
        case Event.PartitionChanged _, Event.NetworkModeChanged _ ->
            instant(NETWORK, entry.micros(), formatter.describe(entry));
        default -> {}
      }
    }
  }

  // ---- Trace event format

  private void nameThread(Track track, String name) throws IOException {
    endWithArgument(beginEvent("M", "thread_name", track, 0), "name", name);
    beginEvent("M", "thread_sort_index", track, 0);
    out.name("args").beginObject().name("sort_index").value(track.thread).endObject().endObject();
  }

  private void slice(Track track, long fromMicros, long toMicros, String name) throws IOException {
    beginEvent("X", name, track, fromMicros);
    out.name("dur").value(Math.max(0, toMicros - fromMicros)).endObject();
  }

  private void instant(Track track, long atMicros, String name) throws IOException {
    beginEvent("i", name, track, atMicros).name("s").value("t").endObject(); // thread scope
  }

  private void counter(String name, int server, ToIntFunction<ServerState> field)
      throws IOException {
    int last = -1;
    for (var change : timeline.states().historyOf(server).tailMap(0).entrySet()) {
      int value = field.applyAsInt(change.getValue());
      if (value >= 0 && value != last) {
        last = value;
        beginEvent("C", name, SERVERS, timeline.entries().get(change.getKey()).micros());
        out.name("args").beginObject().name("index").value(value).endObject().endObject();
      }
    }
  }

  /** A message, as an arrow from the slice that sends it to the slice that receives it. */
  private void arrow(long id, String name, Track from, long fromMicros, Track to, long toMicros)
      throws IOException {
    beginEvent("s", name, from, fromMicros);
    addId("message", id).endObject();
    beginEvent("f", name, to, toMicros);
    addId("message", id).name("bp").value("e").endObject(); // bind to the enclosing slice
  }

  /** Opens an event's JSON object. The caller adds the remaining fields and closes it. */
  private JsonWriter beginEvent(String type, String name, Track track, long atMicros)
      throws IOException {
    out.beginObject().name("ph").value(type).name("name").value(OneLine.of(name));
    out.name("pid").value(track.process);
    out.name("tid").value(track.process * THREADS_PER_PROCESS + track.thread);
    return out.name("ts").value(atMicros);
  }

  /** Adds the ID that pairs a start event with its end event. */
  private JsonWriter addId(String category, long id) throws IOException {
    return out.name("cat").value(category).name("id").value(id);
  }

  private static void endWithArgument(JsonWriter event, String name, String value)
      throws IOException {
    event.name("args").beginObject().name(name).value(OneLine.of(value)).endObject().endObject();
  }
}
