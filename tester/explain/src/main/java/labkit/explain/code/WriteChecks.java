package labkit.explain.code;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.ContractEvent;
import labkit.events.Event;
import labkit.events.ServerId;
import labkit.messages.MessageFields;
import labkit.messages.RaftMessage;
import org.jspecify.annotations.Nullable;

/**
 * Checks each write to a field of Raft that has one of Figure 2's names, against what the servers'
 * messages show. It finds a term, commitIndex or lastApplied that goes down, and a commitIndex,
 * lastApplied or matchIndex beyond the entries that the server can have.
 *
 * <p>A name may mean something else, such as a count or a position in a trimmed log. So a field is
 * not checked if its first positive value is already too high, or if it falls behind the terms and
 * indexes that the servers use. Constructors are not checked, and neither is a matchIndex that is
 * not an array.
 *
 * @param <P> where a write was made
 */
final class WriteChecks<P> {

  /** Enough for the servers that are running, and for any messages with the same field names. */
  private static final int MAX_HOLDERS = 64;

  /** The first wrong write. The text starts with a verb, such as "lowered". */
  record Finding<P>(P place, int server, String text, int order) {}

  private enum Name {
    TERM,
    COMMIT_INDEX,
    LAST_APPLIED,
    MATCH_INDEX
  }

  /** What is known about the fields with one name, on all servers. */
  private static final class Usage<P> {
    long highest;
    boolean hasOtherMeaning;
    @Nullable Finding<P> finding;
  }

  /** One object's field, or an array and the field that refers to it. */
  private static final class Holder {
    final Object object;
    final Variable variable;
    long value;

    Holder(Object object, Variable variable) {
      this.object = object;
      this.variable = variable;
    }
  }

  /** What the messages and applied entries show about one server. */
  private static final class Server {
    /** No entry that it has received, started or sent has a higher index. */
    int lastIndex;

    int lastApplied;

    void extendTo(int index) {
      lastIndex = Math.max(lastIndex, index);
    }
  }

  /** The request extends a log through {@code last}, provided that it reaches {@code previous}. */
  private record Entries(int previous, int last) {}

  private final Map<Variable, Optional<Name>> names = new HashMap<>();
  private final Map<Name, Usage<P>> usages = new EnumMap<>(Name.class);
  private final Deque<Holder> holders = new ArrayDeque<>();
  private final Deque<Holder> arrays = new ArrayDeque<>();
  private final Map<Integer, Server> servers = new HashMap<>();
  private final Map<Long, Entries> undelivered = new HashMap<>();

  /** False once a message may have carried entries that the kit could not read. */
  private boolean areLogsKnown = true;

  private int findingCount;

  /** The request of an event that sends one. */
  static Optional<RaftMessage> requestIn(Event event) {
    return switch (event) {
      case Event.Sent sent -> Optional.of(RaftMessage.of(sent.method(), sent.request()));
      case Event.Redelivered(Event.Sent copy) -> requestIn(copy);
      default -> Optional.empty();
    };
  }

  void onEvent(Event event, Optional<RaftMessage> request) {
    switch (event) {
      case Event.Sent sent -> onSent(sent, request.orElseThrow());
      case Event.Redelivered(Event.Sent copy) -> {
        onSent(copy, request.orElseThrow());
        onDelivered(copy.rpc(), copy.to());
      }
      case Event.Delivered(long rpc, int server) -> onDelivered(rpc, server);
      case Event.Applied it -> server(it.server()).lastApplied = it.index();
      case Event.Accepted it -> server(it.server()).extendTo(it.index());
      case ContractEvent.StartReturned it -> server(it.server()).extendTo(it.index());
      default -> {}
    }
  }

  private void onSent(Event.Sent sent, RaftMessage request) {
    if (request.kind == RaftMessage.Kind.CLIENT || sent.from().server().isEmpty()) {
      return;
    }
    // A pre-vote asks about the next term.
    usage(Name.TERM).hasOtherMeaning |= isBehind(Name.TERM, request.term - 1L);
    usage(Name.COMMIT_INDEX).hasOtherMeaning |= isBehind(Name.COMMIT_INDEX, request.leaderCommit);
    Server sender = server(sent.from().number());
    if (request.isFromLeader()) {
      int last = request.lastCoveredIndex();
      areLogsKnown &=
          request.isAppend()
              ? request.hasEntryList && request.endsBefore(Integer.MAX_VALUE)
              : last >= 0;
      sender.extendTo(last);
      undelivered.put(sent.rpc(), new Entries(request.isAppend() ? request.prevLogIndex : 0, last));
    }
    areLogsKnown &= request.kind != RaftMessage.Kind.OTHER;
  }

  private boolean isBehind(Name name, long used) {
    return usage(name).highest > 0 && usage(name).highest < used;
  }

  private void onDelivered(long rpc, int id) {
    Entries entries = undelivered.remove(rpc);
    Server server = server(id);
    if (entries != null && entries.previous <= server.lastIndex) {
      server.extendTo(entries.last);
    }
  }

  private Server server(int id) {
    return servers.computeIfAbsent(id, _ -> new Server());
  }

  private Usage<P> usage(Name name) {
    return usages.computeIfAbsent(name, _ -> new Usage<>());
  }

  // ---- Writes

  private Optional<Name> nameOf(Variable field) {
    return names.computeIfAbsent(
        field,
        _ ->
            Optional.ofNullable(
                    switch (MessageFields.normalize(field.name())) {
                      case "currentterm" -> Name.TERM;
                      case "term" -> field.owner().equals("raft/Raft") ? Name.TERM : null;
                      case "commitindex" -> Name.COMMIT_INDEX;
                      case "lastapplied" -> Name.LAST_APPLIED;
                      case "matchindex" -> Name.MATCH_INDEX;
                      default -> null;
                    })
                .filter(_ -> field.owner().startsWith("raft/")));
  }

  /** Describes the writing thread. Its server is negative if it is one of the test's threads. */
  interface Writer<P> {
    int server();

    boolean isInConstructor();

    P place();
  }

  void onWrite(@Nullable Object owner, Variable field, @Nullable Object value, Writer<P> writer) {
    Name name = nameOf(field).orElse(null);
    if (owner == null || name == null) {
      return;
    }
    if (name == Name.MATCH_INDEX) {
      if (value instanceof int[] || value instanceof long[]) {
        Holder _ = holderOf(value, field, arrays);
      }
    } else if (value instanceof Integer || value instanceof Long) {
      long now = ((Number) value).longValue();
      Holder holder = holderOf(owner, field, holders);
      long before = holder.value;
      holder.value = now;
      if (!writer.isInConstructor()) {
        check(name, field.name(), before, now, writer);
      }
      usage(name).highest = Math.max(usage(name).highest, now);
    }
  }

  private void check(Name name, String field, long before, long now, Writer<P> writer) {
    Server server = server(writer.server());
    if (name == Name.LAST_APPLIED && Math.max(now, usage(name).highest) + 1 < server.lastApplied) {
      usage(name).hasOtherMeaning = true;
    }
    if (now < before && before > 0) {
      report(name, writer, "lowered %s from %d to %d".formatted(field, before, now));
    } else if (name != Name.TERM && now > before && isBeyondLog(writer.server(), now)) {
      reportTooHigh(name, writer, field, now, "this server");
    }
  }

  /** Only for an entry that others have, since a sole voter commits what it has never sent. */
  private boolean isBeyondLog(int id, long index) {
    Server server = server(id);
    return id >= 0
        && areLogsKnown
        && index > server.lastIndex
        && servers.entrySet().stream()
            .anyMatch(it ->
                ServerId.groupOf(it.getKey()) == ServerId.groupOf(id)
                    && it.getValue().lastIndex >= index);
  }

  void onElementWrite(@Nullable Object array, int peer, @Nullable Object value, Writer<P> writer) {
    if (!(value instanceof Integer || value instanceof Long) || writer.server() < 0) {
      return;
    }
    for (Holder holder : arrays) {
      int follower = ServerId.of(ServerId.groupOf(writer.server()), peer);
      if (OutgoingCall.isIdentical(holder.object, array) && follower != writer.server()) {
        long index = ((Number) value).longValue();
        // Counting a follower for an entry that is committed anyway does no harm.
        int harmless = Math.max(server(follower).lastIndex, server(writer.server()).lastApplied);
        if (areLogsKnown && index > harmless && !writer.isInConstructor()) {
          String field = "%s[%d]".formatted(holder.variable.name(), peer);
          reportTooHigh(Name.MATCH_INDEX, writer, field, index, "S" + follower);
        }
        usage(Name.MATCH_INDEX).highest = Math.max(usage(Name.MATCH_INDEX).highest, index);
      }
    }
  }

  private static Holder holderOf(Object object, Variable field, Deque<Holder> known) {
    for (Holder holder : known) {
      if (OutgoingCall.isIdentical(holder.object, object) && holder.variable.equals(field)) {
        return holder;
      }
    }
    known.addFirst(new Holder(object, field));
    if (known.size() > MAX_HOLDERS) {
      known.removeLast();
    }
    return known.getFirst();
  }

  private void reportTooHigh(Name name, Writer<P> writer, String field, long index, String whose) {
    usage(name).hasOtherMeaning |= usage(name).highest <= 0;
    report(
        name,
        writer,
        "set %s to %d, although %s does not have entry %2$d".formatted(field, index, whose));
  }

  private void report(Name name, Writer<P> writer, String text) {
    if (usage(name).finding == null) {
      usage(name).finding = new Finding<>(writer.place(), writer.server(), text, findingCount++);
    }
  }

  /** The first wrong write to a field that has shown no other meaning. */
  Optional<Finding<P>> first() {
    return usages.values().stream()
        .filter(it -> !it.hasOtherMeaning)
        .flatMap(it -> Stream.ofNullable(it.finding))
        .min((one, other) -> Integer.compare(one.order, other.order));
  }
}
