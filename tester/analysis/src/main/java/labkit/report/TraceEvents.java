package labkit.report;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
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
import java.util.zip.GZIPOutputStream;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.report.PageData.Mark;
import labkit.report.PageData.Phase;
import labkit.report.PageData.Progress;
import labkit.timeline.EventFormatter;
import labkit.timeline.RaftReply;
import labkit.timeline.RecordedRpc;
import labkit.timeline.RunSummary;
import labkit.timeline.ServerRole;
import labkit.timeline.Timeline;

/**
 * Writes a run as Chrome trace events, which Perfetto opens. There is a process for the servers,
 * one for the clients and one for the test. Each server is a thread, its roles are slices, and
 * messages are arrows between these slices. Times are in microseconds, as the format requires.
 */
final class TraceEvents {

  /** A thread of a process. What belongs to a whole process is written to its thread 0. */
  private record Track(int process, int thread) {

    /** The test itself is a client with number -1. */
    static Track of(Caller caller) {
      return caller.server().isPresent()
          ? SERVERS.with(caller.number())
          : CLIENTS.with(caller.number() + 1);
    }

    Track with(int otherThread) {
      return new Track(process, otherThread);
    }
  }

  private static final Track SERVERS = new Track(1, 0);
  private static final Track CLIENTS = new Track(2, 0);
  private static final Track TEST = new Track(3, 0);
  private static final Track NETWORK = TEST.with(1);

  /** The most threads of a process, so that thread numbers are unique over all processes. */
  private static final int MOST_THREADS = 10_000;

  /** The first thread for operations that overlap others of the same client. */
  private static final int SPARE_THREADS = 5000;

  private static final int BUFFER = 1 << 16;

  private final Timeline timeline;
  private final JsonWriter out;

  private TraceEvents(Timeline timeline, JsonWriter out) {
    this.timeline = timeline;
    this.out = out;
  }

  /** Writes the trace, compressed with gzip. */
  static void write(Path file, Timeline timeline, RunSummary summary) throws IOException {
    try (OutputStream bytes = new GZIPOutputStream(Files.newOutputStream(file), BUFFER);
        JsonWriter out =
            new JsonWriter(
                new BufferedWriter(
                    new OutputStreamWriter(bytes, StandardCharsets.UTF_8), BUFFER))) {
      out.beginObject().name("displayTimeUnit").value("ms").name("traceEvents").beginArray();
      new TraceEvents(timeline, out).events();
      out.endArray().name("otherData").beginObject();
      out.name("test").value(OneLine.of(timeline.recording().test()));
      out.name("seed").value(String.valueOf(timeline.recording().seed()));
      out.name("verdict").value(ResultText.sentence(timeline, summary));
      out.name("reason").value(OneLine.of(summary.reason()));
      out.name("replay").value(OneLine.of(summary.replay()));
      out.endObject().endObject();
    }
  }

  private void events() throws IOException {
    endWith(begin("M", "process_name", SERVERS, 0), "name", "servers");
    endWith(begin("M", "process_name", CLIENTS, 0), "name", "clients");
    endWith(begin("M", "process_name", TEST, 0), "name", "test");
    thread(TEST, "test");
    thread(NETWORK, "network");
    PageServers servers = new PageServers(timeline);
    for (PageData.Server lane : servers.lanes()) {
      server(lane);
    }
    for (Mark mark : servers.marks()) {
      Track track = mark.server() == Caller.TESTER ? TEST : SERVERS.with(mark.server());
      instant(track, mark.atMicros(), mark.text());
    }
    // Perfetto ties an arrow to the slice that has begun last in its thread, and of events at the
    // same time it reads the first one first. A client's operation ends with a reply, and the next
    // one begins with a request.
    for (RecordedRpc rpc : timeline.rpcs().all()) {
      reply(rpc);
    }
    operations();
    for (RecordedRpc rpc : timeline.rpcs().all()) {
      request(rpc);
    }
    test();
  }

  private void server(PageData.Server lane) throws IOException {
    Track track = SERVERS.with(lane.number());
    String name = "S" + lane.number();
    thread(track, name);
    List<Phase> roles = lane.roles();
    List<Progress> terms = new ArrayList<>();
    for (int i = 0; i < roles.size(); i++) {
      Phase phase = roles.get(i);
      long untilMicros = i + 1 < roles.size() ? roles.get(i + 1).atMicros() : timeline.endMicros();
      String term = phase.term() > 0 && phase.role() != ServerRole.DOWN ? " t" + phase.term() : "";
      String role = phase.role().label() + term + (phase.isCutOff() ? ", isolated" : "");
      slice(track, phase.atMicros(), untilMicros, role);
      terms.add(new Progress(phase.atMicros(), phase.term() > 0 ? phase.term() : Progress.UNKNOWN));
    }
    counter(name + " term", terms);
    counter(name + " commit", lane.commit());
    counter(name + " applied", lane.applied());
  }

  private void request(RecordedRpc rpc) throws IOException {
    Caller from = rpc.sent().from();
    String name = rpc.request().what();
    if (rpc.lost().isPresent()) {
      String text = name + " -> S" + rpc.sent().to() + " " + rpc.outcome();
      long atMicros = rpc.lost().get().micros();
      if (from.server().isPresent()) {
        instant(Track.of(from), atMicros, text);
      } else { // beside the operation: the arrows of its next requests would begin here
        begin("i", from + " " + text, CLIENTS, atMicros).name("s").value("p").endObject();
      }
    }
    if (rpc.delivered().isPresent()) {
      Track to = SERVERS.with(rpc.sent().to());
      long deliveredMicros = rpc.delivered().get().micros();
      arrow(2 * rpc.number(), name, Track.of(from), rpc.sentMicros(), to, deliveredMicros);
    }
  }

  private void reply(RecordedRpc rpc) throws IOException {
    if (rpc.delivered().isEmpty() || rpc.answered().isEmpty()) {
      return;
    }
    Track server = SERVERS.with(rpc.sent().to());
    long answeredMicros = rpc.answered().get().micros();
    // The time of a handler is an asynchronous slice, because several may run at the same time.
    String name = rpc.request().what();
    String handlers = "S" + server.thread + " handlers";
    begin("b", name, server, rpc.delivered().get().micros());
    endWith(id(handlers, rpc.number()), "reply", rpc.reply().map(RaftReply::what).orElse(""));
    begin("e", name, server, answeredMicros);
    id(handlers, rpc.number()).endObject();
    if (rpc.arrived().isPresent()) {
      Track caller = Track.of(rpc.sent().from());
      long arrivedMicros = rpc.arrived().get().micros();
      arrow(2 * rpc.number() + 1, rpc.outcome(), server, answeredMicros, caller, arrivedMicros);
    }
  }

  // Slices of one thread must not overlap. A client has only one operation at a time, but the test
  // itself may have several.
  private void operations() throws IOException {
    Map<Caller, List<Track>> tracksOfClients = new HashMap<>();
    Map<Track, Long> busyUntilMicros = new HashMap<>();
    int spare = SPARE_THREADS;
    for (Timeline.ClientCall call : timeline.operations().values()) {
      Caller client = Caller.client(call.called().client());
      long fromMicros = call.entry().micros();
      long toMicros = call.returned().map(end -> end.entry().micros()).orElse(timeline.endMicros());
      List<Track> tracks = tracksOfClients.computeIfAbsent(client, _ -> new ArrayList<>());
      Track free =
          tracks.stream()
              .filter(track -> busyUntilMicros.getOrDefault(track, 0L) <= fromMicros)
              .findFirst()
              .orElse(null);
      if (free == null) {
        free = tracks.isEmpty() ? Track.of(client) : CLIENTS.with(spare++);
        tracks.add(free);
        thread(free, client.toString());
      }
      busyUntilMicros.put(free, toMicros);
      String answer =
          call.returned()
              .map(end -> EventFormatter.answer(end.event().answer(), end.event().what()))
              .orElse("no reply");
      String name =
          "op%d %s: %s".formatted(call.called().operation(), call.called().what(), answer);
      slice(free, fromMicros, toMicros, name);
    }
  }

  private void test() throws IOException {
    EventFormatter words = new EventFormatter(timeline);
    PartitionEnds partitionEnds = new PartitionEnds(timeline);
    for (RecordedEvent entry : timeline.entries()) {
      switch (entry.event()) {
        case Event.Step _,
            Event.Reaches _,
            Event.ScriptLine _,
            Event.GroupAdded _,
            Event.GroupRemoved _,
            Event.Failed _,
            Event.Judged _ ->
            instant(TEST, entry.micros(), words.of(entry.event()));
        case Event.Parted _, Event.NetworkSet _ ->
            instant(
                NETWORK,
                entry.micros(),
                partitionEnds.describe(entry).orElseGet(() -> words.of(entry.event())));
        default -> {}
      }
    }
  }

  // ---- The format

  private void thread(Track track, String name) throws IOException {
    endWith(begin("M", "thread_name", track, 0), "name", name);
    begin("M", "thread_sort_index", track, 0);
    out.name("args").beginObject().name("sort_index").value(track.thread).endObject().endObject();
  }

  private void slice(Track track, long fromMicros, long toMicros, String name) throws IOException {
    begin("X", name, track, fromMicros);
    out.name("dur").value(Math.max(0, toMicros - fromMicros)).endObject();
  }

  private void instant(Track track, long atMicros, String name) throws IOException {
    begin("i", name, track, atMicros).name("s").value("t").endObject();
  }

  private void counter(String name, List<Progress> steps) throws IOException {
    for (Progress step : steps) {
      if (step.index() != Progress.UNKNOWN) {
        begin("C", name, SERVERS, step.atMicros());
        out.name("args").beginObject().name("index").value(step.index()).endObject().endObject();
      }
    }
  }

  /** A message, as an arrow from the slice that sends it to the slice that receives it. */
  private void arrow(long id, String name, Track from, long fromMicros, Track to, long toMicros)
      throws IOException {
    begin("s", name, from, fromMicros);
    id("message", id).endObject();
    begin("f", name, to, toMicros);
    id("message", id).name("bp").value("e").endObject();
  }

  /** Begins an event. The caller adds what its kind needs, and ends it. */
  @CanIgnoreReturnValue
  private JsonWriter begin(String kind, String name, Track track, long atMicros)
      throws IOException {
    out.beginObject().name("ph").value(kind).name("name").value(OneLine.of(name));
    out.name("pid").value(track.process);
    out.name("tid").value(track.process * MOST_THREADS + track.thread);
    return out.name("ts").value(atMicros);
  }

  /** Adds what joins two events. */
  private JsonWriter id(String category, long id) throws IOException {
    return out.name("cat").value(category).name("id").value(id);
  }

  private static void endWith(JsonWriter event, String argument, String value) throws IOException {
    event
        .name("args")
        .beginObject()
        .name(argument)
        .value(OneLine.of(value))
        .endObject()
        .endObject();
  }
}
