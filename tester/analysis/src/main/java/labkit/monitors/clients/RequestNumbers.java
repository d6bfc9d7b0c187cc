package labkit.monitors.clients;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.events.Event;
import labkit.events.Harm;
import labkit.events.ViolationKind;
import labkit.monitors.facts.ClientExchange;
import labkit.monitors.facts.Evidence;
import labkit.monitors.facts.Monitor;
import labkit.timeline.MessageFields;

/**
 * Suspicions about services that recognize repeated requests by numbers in them: no two clients may
 * have the same ones, and a repeated request gets the answer that the first one got.
 *
 * <p>Numbers are all fields that the lab's own requests do not have. Judges only the request that
 * the client has sent last, since it waits for no other.
 */
public final class RequestNumbers extends Monitor {

  /** The fields of the lab's own requests. */
  private static final Set<String> OPERATION = Set.of("key", "value", "version");

  /**
   * So many clients must have sent something before it is clear that they number their requests.
   */
  private static final int SEVERAL = 4;

  private record Request(String content, String numbers) {}

  /** By client: its last request, and the errors in the answers to it. */
  private final Map<Integer, Request> last = new HashMap<>();

  private final Map<Integer, String> answers = new HashMap<>();

  /** By client: what is wrong about the last answer to its last request. */
  private final Map<Integer, Evidence> changed = new HashMap<>();

  /** By client: the numbers of its first request. */
  private final Map<Integer, String> first = new HashMap<>();

  private boolean isSameReported;

  /** Whether the client numbers its requests, so that servers can recognize repeated ones. */
  public boolean isNumbering(int client) {
    return last.containsKey(client);
  }

  /** What is wrong if a server has answered the client's last request otherwise than before. */
  public Optional<Evidence> changedAnswer(int client) {
    return Optional.ofNullable(changed.get(client));
  }

  @Override
  public boolean needsOnlyGroup() {
    return true;
  }

  @Override
  public void event(Event event) {
    switch (event) {
      case Event.Sent sent when sent.to() >= 0 -> facts.request().ifPresent(this::sent);
      case Event.Answered _ -> facts.request().ifPresent(this::answered);
      default -> {}
    }
  }

  private void sent(ClientExchange request) {
    MessageFields fields = MessageFields.of(request.sent.request());
    String numbers =
        fields
            .names()
            .filter(name -> !OPERATION.contains(name))
            .map(name -> name + " " + fields.text(name).orElse(""))
            .collect(Collectors.joining(", "));
    if (numbers.isEmpty()) {
      return;
    }
    int client = request.client;
    Request now = new Request(request.sent.request().text(), numbers);
    if (!now.equals(last.put(client, now))) {
      answers.remove(client);
      changed.remove(client);
    }
    if (first.putIfAbsent(client, numbers) == null && !isSameReported) {
      lookForSame();
    }
  }

  /** Looks for two clients with the same numbers where most have others. */
  private void lookForSame() {
    if (first.size() < SEVERAL || 2 * new HashSet<>(first.values()).size() <= first.size()) {
      return;
    }
    Map<String, Integer> clients = new HashMap<>();
    first.forEach((client, numbers) -> {
      Integer other = clients.putIfAbsent(numbers, client);
      if (other != null && !isSameReported) {
        isSameReported = true;
        suspicious(Evidence.of(ViolationKind.DUPLICATE_CLIENT_ID, other, client))
            .because("the first request from each had %s", numbers)
            .harms(Harm.DATA);
      }
    });
  }

  private void answered(ClientExchange request) {
    Request awaited = last.get(request.client);
    String error = request.error();
    if (awaited == null
        || error.isEmpty()
        || request.isWrongLeader()
        || !awaited.content.equals(request.sent.request().text())) {
      return;
    }
    String before = answers.putIfAbsent(request.client, error);
    if (before != null && !before.equals(error)) {

      Evidence evidence =
          suspicious(
                  facts.peer(request.server),
                  ViolationKind.RETRY_GOT_DIFFERENT_REPLY,
                  error,
                  before)
              .because("client %d retried the request with %s", request.client, awaited.numbers)
              .harms(Harm.DATA);
      changed.put(request.client, evidence);
    }
  }
}
