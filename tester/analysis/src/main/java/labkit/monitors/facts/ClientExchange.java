package labkit.monitors.facts;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.ServerId;
import labkit.timeline.MessageFields;
import labkit.timeline.RecordedRpc;
import labkit.timeline.ShardStep;
import org.jspecify.annotations.Nullable;

/** A request of a client to a server, and what has become of it so far. */
public final class ClientExchange {

  private static final String WRONG_LEADER = "ErrWrongLeader";
  private static final MessageFields NO_FIELDS = MessageFields.of(MessageJson.NONE);

  public final Event.Sent sent;
  public final int client;

  /** Negative if the client has named a server that there never is. */
  public final int server;

  /** The Get or Put that it asks for, and the step of a move; empty if it is another request. */
  public final Optional<KvOperation> operation;

  public final Optional<ShardStep> step;

  /** The number of the event in which it was sent, and the time. */
  public final long sentAt;

  public final long sentNanos;

  private long deliveredAt = -1;
  private boolean isLate;
  private Event.@Nullable Loss loss;
  private boolean isAnswered;
  private MessageJson reply = MessageJson.NONE;
  private MessageFields replyFields = NO_FIELDS;
  private String error = "";

  private ClientExchange(Event.Sent sent, long event, long nanos) {
    this.sent = sent;
    client = sent.from().number();
    server = sent.to();
    operation = KvOperation.of(sent);
    step = ShardStep.of(sent);
    sentAt = event;
    sentNanos = nanos;
  }

  public int group() {
    return ServerId.groupOf(server);
  }

  /** The number of the event in which the server got it; -1 if it has not. */
  public long deliveredAt() {
    return deliveredAt;
  }

  /** Whether the server got it while the client still waited for the reply. */
  public boolean isDeliveredInTime() {
    return deliveredAt >= 0 && !isLate;
  }

  /** Why no reply will reach the client; empty if one has, or may still. */
  public Optional<Event.Loss> loss() {
    return Optional.ofNullable(loss);
  }

  public boolean isAnswered() {
    return isAnswered;
  }

  /** Empty until the server has answered. */
  public MessageJson reply() {
    return reply;
  }

  public MessageFields replyFields() {
    return replyFields;
  }

  /** The error in the reply, which may be OK; empty if there is none, or if it cannot be read. */
  public String error() {
    return error;
  }

  public boolean isOk() {
    return error().equals(KvModelState.OK);
  }

  /** After such a reply the clerk has to ask another server. */
  public boolean isWrongLeader() {
    return error().equals(WRONG_LEADER);
  }

  /** Joins the events of clients' requests. Copies that the network has made are left out. */
  public static final class Joiner {

    /** The requests of which more events may come. */
    private final Map<Long, ClientExchange> open = new HashMap<>();

    /**
     * Returns the request that an event belongs to, updated with it; empty if it belongs to none.
     *
     * @param number that of the event
     */
    public Optional<ClientExchange> take(Event event, long number, long nanos) {
      if (event instanceof Event.Sent sent && sent.from().kind() == Caller.Kind.CLIENT) {
        ClientExchange request = new ClientExchange(sent, number, nanos);
        open.put(sent.rpc(), request);
        return Optional.of(request);
      }
      ClientExchange request = open.isEmpty() ? null : open.get(RecordedRpc.numberIn(event));
      if (request == null) {
        return Optional.empty();
      }
      request.take(event, number);
      if (event instanceof Event.Arrived || request.isLostForGood()) {
        open.remove(request.sent.rpc());
      }
      return Optional.of(request);
    }
  }

  private void take(Event event, long number) {
    switch (event) {
      case Event.Delivered _ -> {
        deliveredAt = number;
        isLate = loss != null;
      }
      case Event.Answered answered -> {
        isAnswered = true;
        reply = answered.reply();
        replyFields = MessageFields.of(reply);
        error = replyFields.text("err").orElse("");
      }
      case Event.Lost lost -> loss = lost.why();
      default -> {}
    }
  }

  /** If the client was cut off, the server may still get the request and answer it. */
  private boolean isLostForGood() {
    return loss != null && (isAnswered || loss != Event.Loss.CUT);
  }
}
