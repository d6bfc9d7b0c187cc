package labkit.monitors.facts;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.MessageJson;
import labkit.events.Response.Code;
import labkit.events.ServerId;
import labkit.messages.MessageFields;
import labkit.messages.ShardStep;
import labkit.messages.StandardRequests;
import org.jspecify.annotations.Nullable;

/** A client's request to a server, and its outcome so far. */
public final class ClientExchange {

  private static final String WRONG_LEADER = "ErrWrongLeader";
  private static final MessageFields NO_FIELDS = MessageFields.of(MessageJson.NONE);

  public final Event.Sent sent;
  public final int client;

  /** Negative if the client named a server that does not exist. */
  public final int server;

  /** The Get or Put that the request carries, if any. */
  public final @Nullable KvOperation operation;

  /** The step of a Lab 5 shard move (freeze, install or delete) that it carries, if any. */
  public final @Nullable ShardStep shardStep;

  public final long sentEventNumber;
  public final long sentNanos;
  private long deliveryEventNumber = -1;
  private boolean isDeliveredAfterLoss;
  private Event.@Nullable Loss loss;
  private boolean isAnswered;
  private MessageJson reply = MessageJson.NONE;
  private MessageFields replyFields = NO_FIELDS;
  private String replyCode = "";

  private ClientExchange(Event.Sent sent, long eventNumber, long nanos) {
    this.sent = sent;
    client = sent.from().number();
    server = sent.to();
    operation = StandardRequests.readRpc(sent).orElse(null);
    shardStep = ShardStep.of(sent).orElse(null);
    sentEventNumber = eventNumber;
    sentNanos = nanos;
  }

  public int group() {
    return ServerId.groupOf(server);
  }

  /** The number of the event that delivered the request, or -1. */
  public long deliveryEventNumber() {
    return deliveryEventNumber;
  }

  /** Whether the request reached the server while the client was still waiting for the reply. */
  public boolean isDeliveredWhileAwaited() {
    return deliveryEventNumber >= 0 && !isDeliveredAfterLoss;
  }

  /** Why no reply will reach the client, or empty if one has or still can. */
  public Optional<Event.Loss> loss() {
    return Optional.ofNullable(loss);
  }

  public MessageJson reply() {
    return reply;
  }

  public MessageFields replyFields() {
    return replyFields;
  }

  /** The reply's err field, such as "OK"; empty if it is missing or unreadable. */
  public String replyCode() {
    return replyCode;
  }

  public boolean isOk() {
    return replyCode().equals(Code.OK.name());
  }

  /** The request's step of a shard move, if the group has replied OK to it. */
  public @Nullable ShardStep confirmedStep() {
    return shardStep != null && ShardStep.isConfirmed(replyFields) ? shardStep : null;
  }

  public boolean isWrongLeader() {
    return replyCode().equals(WRONG_LEADER);
  }

  /** Matches events to the client request that they belong to. Ignores network duplicates. */
  public static final class Tracker {

    private final Map<Long, ClientExchange> openByRpc = new HashMap<>();

    /** Updates and returns the request that the event belongs to, if any. */
    public Optional<ClientExchange> update(Event event, long eventNumber, long nanos) {
      if (event instanceof Event.Sent sent && sent.from().kind() == Caller.Kind.CLIENT) {
        ClientExchange request = new ClientExchange(sent, eventNumber, nanos);
        openByRpc.put(sent.rpc(), request);
        return Optional.of(request);
      }
      ClientExchange request = openByRpc.isEmpty() ? null : openByRpc.get(Event.rpcNumberOf(event));
      if (request == null) {
        return Optional.empty();
      }
      request.update(event, eventNumber);
      if (event instanceof Event.Arrived || request.isLostForGood()) {
        openByRpc.remove(request.sent.rpc());
      }
      return Optional.of(request);
    }
  }

  private void update(Event event, long eventNumber) {
    switch (event) {
      case Event.Delivered _ -> {
        deliveryEventNumber = eventNumber;
        isDeliveredAfterLoss = loss != null;
      }
      case Event.Answered answered -> {
        isAnswered = true;
        reply = answered.reply();
        replyFields = MessageFields.of(reply);
        replyCode = replyFields.text("err").orElse("");
      }
      case Event.Lost lost -> loss = lost.reason();
      default -> {}
    }
  }

  /**
   * Whether no more events will follow. After a CUT (a disconnection or crash), the server may
   * still answer, although the client will not get the reply.
   */
  private boolean isLostForGood() {
    return loss != null && (isAnswered || loss != Event.Loss.CUT);
  }
}
