package labkit.timeline;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.events.Caller;
import labkit.events.CodePosition;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.OneLine;
import labkit.events.RecordedEvent;
import labkit.messages.RaftMessage;
import labkit.messages.RaftReply;
import org.jspecify.annotations.Nullable;

/**
 * One RPC, with its request, its reply and their events. Unless a message is lost, the request is
 * <em>sent</em> and <em>delivered</em>, the handler <em>answers</em>, and the reply
 * <em>arrives</em> at the caller. If the request was delivered twice, only the first delivery and
 * reply count. In a long run, the event log may have evicted some of the events.
 */
public final class RecordedRpc {

  private final RecordedEvent sentEntry;
  private final Event.Sent sent;
  private final RaftMessage request;

  /** The event log has evicted the receiver's events before this time. */
  private final long receiverEvictedUntilNanos;

  private @Nullable RecordedEvent delivered;
  private @Nullable RecordedEvent answered;
  private @Nullable RaftReply reply;
  private @Nullable RecordedEvent arrived;
  private @Nullable RecordedEvent lost;
  @Nullable ClientCall call;

  RecordedRpc(RecordedEvent sentEntry, Event.Sent sent, long receiverEvictedUntilNanos) {
    this.sentEntry = sentEntry;
    this.sent = sent;
    this.request = RaftMessage.of(sent.method(), sent.request());
    this.receiverEvictedUntilNanos = receiverEvictedUntilNanos;
  }

  public long number() {
    return sent.rpc();
  }

  public Event.Sent sent() {
    return sent;
  }

  /** The thread and the line of code that sent the request; empty if unknown. */
  public String describeCodePosition() {
    return sentEntry.describePosition();
  }

  public Optional<CodePosition> codePosition() {
    return Optional.ofNullable(sentEntry.position());
  }

  public long sentNanos() {
    return sentEntry.nanos();
  }

  public long sentMicros() {
    return sentEntry.micros();
  }

  /** The client operation that sent it, if any. */
  public Optional<ClientCall> call() {
    return Optional.ofNullable(call);
  }

  public RaftMessage request() {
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

  public Optional<RaftReply> reply() {
    return Optional.ofNullable(reply);
  }

  /** Whether the receiver granted its vote, or accepted the entries or snapshot. */
  public boolean isAccepted() {
    return reply != null && reply.isYes();
  }

  public boolean isRejected() {
    return reply != null && reply.isNo();
  }

  /** Parses a specific reply. There are several if the request was delivered twice. */
  public RaftReply reply(Event.Answered event) {
    return reply != null && answered != null && answered.event().equals(event)
        ? reply
        : RaftReply.of(request, event.reply());
  }

  public Optional<MessageJson> replyPayload() {
    return reply().map(RaftReply::json);
  }

  public int eventCount() {
    var afterSending = Stream.of(delivered(), answered(), arrived(), lost());
    return 1 + (int) afterSending.filter(Optional::isPresent).count();
  }

  public String describeOutcome() {
    String replyText = reply == null ? "" : OneLine.of(reply.describe());
    if (arrived != null) {
      return replyText.isEmpty() ? "arrived" : replyText;
    }
    String replySuffix = replyText.isEmpty() ? "" : " (" + replyText + ")";
    if (lost != null && lost.event() instanceof Event.Lost(long _, Caller _, Event.Loss why)) {
      return describeLoss(why) + replySuffix;
    }
    if (sentNanos() < receiverEvictedUntilNanos && answered == null) {
      return "the outcome was not recorded";
    }
    if (answered != null) {
      return "reply in flight" + replySuffix;
    }
    return delivered == null ? "still in flight" : "no reply yet";
  }

  static String describeLoss(Event.Loss why) {
    return switch (why) {
      case UNREACHABLE -> "lost: receiver unreachable";
      case REQUEST_LOST -> "lost: request dropped";
      case REPLY_LOST -> "lost: reply dropped";
      case HANDLER_FAILED -> "no reply: the handler threw";
      case CUT -> "lost: disconnected or crashed in flight";
    };
  }

  /** Records an event of this RPC, unless one of the same kind came first. */
  void add(RecordedEvent entry) {
    switch (entry.event()) {
      case Event.Delivered _ -> delivered = Objects.requireNonNullElse(delivered, entry);
      case Event.Answered it -> {
        answered = Objects.requireNonNullElse(answered, entry);
        reply = reply == null ? RaftReply.of(request, it.reply()) : reply;
      }
      case Event.Arrived _ -> arrived = Objects.requireNonNullElse(arrived, entry);
      case Event.Lost _ -> lost = Objects.requireNonNullElse(lost, entry);
      default -> throw new IllegalArgumentException("not part of an RPC: " + entry);
    }
  }

  /**
   * Overridden because all identity hashes are 1 in a simulating JVM, which would make lookups
   * linear.
   */
  @Override
  public int hashCode() {
    return Long.hashCode(number());
  }
}
