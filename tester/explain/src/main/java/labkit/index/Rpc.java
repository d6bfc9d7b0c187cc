package labkit.index;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.RecordedEvent;
import labkit.messages.MessageFields;
import labkit.messages.RaftMessage;
import labkit.messages.RaftReply;
import org.jspecify.annotations.Nullable;

/**
 * One RPC, with its request, its reply and their events. Unless a message is lost, the request is
 * <em>sent</em> and <em>delivered</em>, the handler <em>answers</em>, and the reply
 * <em>arrives</em> at the caller. Only the first event of each kind counts. Messages are parsed on
 * demand, because the hints read few of them.
 */
public final class Rpc {

  /** The event that sent the request or, for a copy, redelivered it. */
  public final RecordedEvent start;

  public final Event.Sent sent;

  /** The calls that its client had pending, outermost first, such as release() and its Put. */
  public final List<Call> calls;

  private @Nullable RecordedEvent delivered;
  private @Nullable RecordedEvent answered;
  private @Nullable RecordedEvent arrived;
  private @Nullable RecordedEvent lost;
  private @Nullable RaftMessage request;
  private @Nullable RaftReply reply;
  private @Nullable String key;

  Rpc(RecordedEvent start, Event.Sent sent, List<Call> calls) {
    this.start = start;
    this.sent = sent;
    this.calls = calls;
    delivered = isCopy() ? start : null;
  }

  public long number() {
    return sent.rpc();
  }

  public Caller from() {
    return sent.from();
  }

  /** Negative if a client named a server that does not exist. */
  public int to() {
    return sent.to();
  }

  /** Whether it is a late or duplicate request, whose reply nobody waits for. */
  public boolean isCopy() {
    return start.event() instanceof Event.Redelivered;
  }

  /** The call that sent it: the innermost one that is not for a different key. */
  public Optional<Call> call() {
    return calls.reversed().stream().filter(it -> mayBeFor(it.called.key())).findFirst();
  }

  private boolean mayBeFor(String callKey) {
    if (key == null) {
      key = MessageFields.of(sent.request()).text("key").orElse("");
    }
    return key.isEmpty() || callKey.isEmpty() || key.equals(callKey);
  }

  public RaftMessage request() {
    if (request == null) {
      request = RaftMessage.of(sent.method(), sent.request());
    }
    return request;
  }

  public Optional<RecordedEvent> delivered() {
    return Optional.ofNullable(delivered);
  }

  public Optional<RecordedEvent> answered() {
    return Optional.ofNullable(answered);
  }

  public Optional<RecordedEvent> arrived() {
    return Optional.ofNullable(arrived);
  }

  public Optional<RecordedEvent> lost() {
    return Optional.ofNullable(lost);
  }

  /** Why no reply will arrive; empty if one has, or still can. */
  public Optional<Event.Loss> loss() {
    return lost().map(it -> ((Event.Lost) it.event()).reason());
  }

  public int eventCount() {
    return (int)
        Stream.of(start, delivered, answered, arrived, lost).filter(Objects::nonNull).count();
  }

  /** What the handler returned, even if it was then lost. */
  public Optional<MessageJson> replyJson() {
    return answered().map(it -> ((Event.Answered) it.event()).reply());
  }

  /** A text field of the reply, such as {@code err}. */
  public Optional<String> replyField(String name) {
    return replyJson().flatMap(it -> MessageFields.of(it).text(name));
  }

  public Optional<RaftReply> reply() {
    if (reply == null) {
      reply = replyJson().map(it -> RaftReply.of(request(), it)).orElse(null);
    }
    return Optional.ofNullable(reply);
  }

  /** Parses a specific reply. There are several if the request was delivered twice. */
  public RaftReply reply(Event.Answered event) {
    return reply()
        .filter(it -> it.json().equals(event.reply()))
        .orElseGet(() -> RaftReply.of(request(), event.reply()));
  }

  /** Whether the receiver granted its vote, or accepted the entries or snapshot. */
  public boolean isAccepted() {
    return reply().filter(RaftReply::isYes).isPresent();
  }

  public boolean isRejected() {
    return reply().filter(RaftReply::isNo).isPresent();
  }

  void add(RecordedEvent entry) {
    switch (entry.event()) {
      case Event.Delivered _ -> delivered = Objects.requireNonNullElse(delivered, entry);
      case Event.Answered _ -> answered = Objects.requireNonNullElse(answered, entry);
      case Event.Arrived _ -> arrived = Objects.requireNonNullElse(arrived, entry);
      case Event.Lost _ -> lost = Objects.requireNonNullElse(lost, entry);
      default -> throw new IllegalArgumentException("not part of an RPC: " + entry);
    }
  }

  /** All identity hashes are 1 in a simulating JVM, which would make lookups linear. */
  @Override
  @SuppressWarnings("EqualsHashCode")
  public int hashCode() {
    return Long.hashCode(number());
  }
}
