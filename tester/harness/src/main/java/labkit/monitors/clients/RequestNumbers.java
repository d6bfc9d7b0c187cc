package labkit.monitors.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.events.Harm;
import labkit.events.ViolationKind;
import labkit.messages.MessageFields;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.monitors.facts.ServerFacts;

/**
 * Heuristic checks on services that deduplicate by request ID: clients must not share IDs, and a
 * retry must get the same reply as the original.
 *
 * <p>Any field beyond the lab's standard fields counts as an ID. Only retries of a client's latest
 * request are checked, since it no longer waits for earlier ones.
 */
public final class RequestNumbers extends Monitor implements Monitor.SingleGroup {

  private static final Set<String> STANDARD_FIELDS = Set.of("key", "value", "version");

  /** With fewer clients, it is unclear whether the extra fields are IDs. */
  private static final int MIN_CLIENTS_TO_COMPARE = 4;

  private record Request(String content, String ids) {}

  private final Map<Integer, Request> lastRequestByClient = new HashMap<>();

  /** The error code, possibly OK, in the first reply to the client's latest request. */
  private final Map<Integer, String> firstCodeByClient = new HashMap<>();

  private final Map<Integer, Evidence> changedReplyByClient = new HashMap<>();
  private final Map<Integer, String> firstIdsByClient = new HashMap<>();
  private boolean isDuplicateReported;

  public boolean usesRequestIds(int client) {
    return lastRequestByClient.containsKey(client);
  }

  /** The evidence that a retry of the client's last request got a different reply, if it did. */
  public Optional<Evidence> changedReply(int client) {
    return Optional.ofNullable(changedReplyByClient.get(client));
  }

  @Override
  public void onClientRequestSent(ClientExchange request) {
    MessageFields fields = MessageFields.of(request.sent.request());
    String ids =
        fields
            .names()
            .filter(name -> !STANDARD_FIELDS.contains(name))
            .map(name -> name + "=" + fields.text(name).orElse("?"))
            .collect(Collectors.joining(", "));
    if (ids.isEmpty() || request.server < 0) {
      return;
    }
    int client = request.client;
    Request current = new Request(request.sent.request().text(), ids);
    if (!current.equals(lastRequestByClient.put(client, current))) {
      firstCodeByClient.remove(client);
      changedReplyByClient.remove(client);
    }
    if (firstIdsByClient.putIfAbsent(client, ids) == null && !isDuplicateReported) {
      checkUniqueIds();
    }
  }

  /** Reports two clients with the same IDs, provided that most clients' IDs differ. */
  private void checkUniqueIds() {
    if (firstIdsByClient.size() < MIN_CLIENTS_TO_COMPARE
        || 2 * new HashSet<>(firstIdsByClient.values()).size() <= firstIdsByClient.size()) {
      return;
    }
    Map<String, Integer> clientByIds = new HashMap<>();
    firstIdsByClient.forEach((client, ids) -> {
      Integer other = clientByIds.putIfAbsent(ids, client);
      if (other != null && !isDuplicateReported) {
        isDuplicateReported = true;
        reportSuspicion(ViolationKind.DUPLICATE_CLIENT_ID, other, client)
            .because("each one's first request contained {%s}", ids)
            .harms(Harm.DATA);
      }
    });
  }

  @Override
  public void onClientReplySent(ClientExchange request) {
    Request latest = lastRequestByClient.get(request.client);
    String code = request.replyCode();
    if (latest == null
        || code.isEmpty()
        || request.isWrongLeader()
        || !latest.content.equals(request.sent.request().text())) {
      return;
    }
    String firstCode = firstCodeByClient.putIfAbsent(request.client, code);
    if (firstCode != null && !firstCode.equals(code)) {
      ServerFacts server = facts.server(request.server);
      Evidence evidence =
          reportSuspicion(server, ViolationKind.RETRY_GOT_DIFFERENT_REPLY, code, firstCode)
              .because(
                  "client %d sent the same request {%s} more than once", request.client, latest.ids)
              .harms(Harm.DATA);
      changedReplyByClient.put(request.client, evidence);
    }
  }
}
