package labkit.report;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import labkit.events.Assumption;
import labkit.events.Event;
import labkit.events.MessageJson;
import labkit.events.RecordedEvent;
import labkit.index.Rpc;
import labkit.messages.MessageFields;
import labkit.script.Action;
import labkit.timeline.Timeline;

/** Follows Lab 6's configuration through the test's calls to read and change it. */
final class Memberships {

  private enum Status {
    VOTER,
    LEARNER,
    REMOVED
  }

  /** By server, what it may be. A change without a clear outcome leaves several possibilities. */
  private final Map<Integer, Set<Status>> statuses = new TreeMap<>();

  private boolean hasSeenCall;

  private Memberships() {}

  /** One line that lists the voters and learners; empty if the test never asked about them. */
  static Optional<String> describe(Timeline timeline) {
    if (timeline.diagnosis().assumes(Assumption.FIXED_MEMBERSHIP)) {
      return Optional.empty();
    }
    Memberships members = new Memberships();
    timeline.servers().forEach(it -> members.statuses.put(it, EnumSet.of(Status.VOTER)));
    for (Event.ScriptLine line : timeline.events(Event.ScriptLine.class).toList()) {
      if (line.action() instanceof Action.Voters(int count)) {
        members.setVoters(server -> server < count);
      }
    }

    for (RecordedEvent entry : timeline.untilFailure()) {

      if (entry.event() instanceof Event.Delivered it) {
        boolean isLeader = timeline.states().after(entry).orElseThrow().isLeader();
        // A deposed leader may have appended the change that it turns down, but a follower has not.
        timeline.rpcOf(it).filter(rpc -> isLeader || !rpc.isRejected()).ifPresent(members::update);
      }
    }
    String groups =
        members.list("voters", Set.of(Status.VOTER)::equals)
            + members.list("learners", Set.of(Status.LEARNER)::equals)
            + members.list("change unconfirmed for", it -> it.size() > 1);
    return Optional.of("members: " + groups + "inferred from the test's calls")
        .filter(_ -> members.hasSeenCall);
  }

  private String list(String label, Predicate<Set<Status>> filter) {
    String servers =
        statuses.entrySet().stream()
            .filter(it -> filter.test(it.getValue()))
            .map(it -> " S" + it.getKey())
            .collect(Collectors.joining());
    return servers.isEmpty() ? "" : label + servers + "; ";
  }

  private void update(Rpc rpc) {
    switch (rpc.sent.method()) {
      case "Store.addLearner" -> change(rpc, it -> it == Status.REMOVED ? Status.LEARNER : it);
      case "Store.promote" -> change(rpc, _ -> Status.VOTER);
      case "Store.remove" -> change(rpc, _ -> Status.REMOVED);
      case "Store.membership" -> rpc.replyJson().ifPresent(this::setInitialVoters);
      default -> {}
    }
  }

  private void setInitialVoters(MessageJson reply) {
    if (!hasSeenCall
        && !reply.isTruncated()
        && JsonParser.parseString(reply.text()) instanceof JsonObject object
        && object.get("voters") instanceof JsonArray voters) {
      setVoters(server -> voters.contains(new JsonPrimitive(server)));
    }
  }

  private void setVoters(Predicate<Integer> isVoter) {
    hasSeenCall = true;
    statuses.replaceAll((id, _) -> EnumSet.of(isVoter.test(id) ? Status.VOTER : Status.REMOVED));
  }

  private void change(Rpc rpc, UnaryOperator<Status> effect) {
    hasSeenCall = true;
    String outcome = rpc.replyField("outcome").orElse("");
    Set<Status> possible =
        statuses.computeIfAbsent(
            MessageFields.of(rpc.sent.request()).number("server"), _ -> EnumSet.of(Status.REMOVED));
    List<Status> changed = possible.stream().map(effect).toList();
    if (outcome.equals("OK")) {
      possible.clear();
    }
    if (!outcome.equals("REFUSED")) {
      possible.addAll(changed);
    }
  }
}
