package labkit.cluster.scripts;

import static java.nio.charset.StandardCharsets.UTF_8;

import codec.json.Json;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import labkit.cluster.RaftGroup;
import labkit.cluster.environment.NetworkRecorder.Request;
import labkit.events.Caller;
import labkit.events.MessageJson;
import labkit.events.ServerId;
import labkit.messages.RaftMessage;
import labkit.messages.RaftMessage.Kind;
import labkit.script.Action.Party;
import raft.RaftState;

/**
 * Decides whether a request is the RPC, such as AppendEntries, that a scenario script names. If the
 * solution's RPCs and fields have unrecognized names, the kind of request is guessed from the
 * sender's role.
 *
 * <p>Threading: any thread, but only the script's thread may ask a server for its role. A sender
 * may hold its lock while the network reports its request.
 */
public final class MessageKinds {

  public final ClientRequests clientRequests;

  private final Map<Integer, RaftGroup> groups = new ConcurrentHashMap<>();

  /** Whether each server was the leader when last polled, by {@link ServerId}. */
  private final Map<Integer, Boolean> isLeader = new ConcurrentHashMap<>();

  /**
   * The parsed kinds (including OTHER) of the servers' requests, up to the first recognized
   * AppendEntries. A kind in this set is never guessed.
   */
  private final Set<Kind> parsedKinds = ConcurrentHashMap.newKeySet();

  /** Assumed to be the method of the first request between servers: Raft begins with a vote. */
  private volatile String voteMethod = "";

  MessageKinds(ClientRequests clientRequests) {
    this.clientRequests = clientRequests;
  }

  static RaftMessage parse(Request request) {
    return RaftMessage.of(request.method(), MessageJson.whole(request.bytes()));
  }

  void addGroups(List<? extends RaftGroup> raftGroups) {
    raftGroups.forEach(group -> groups.put(group.servers().number(), group));
  }

  public boolean hasRaftGroups() {
    return !groups.isEmpty();
  }

  /** The group of the server with this {@link ServerId}. */
  public Optional<RaftGroup> groupOf(int server) {
    return Optional.ofNullable(groups.get(ServerId.groupOf(server)));
  }

  boolean pollIsLeader(RaftGroup group, int server) {
    boolean leads = group.state(server).filter(RaftState::isLeader).isPresent();
    isLeader.put(group.servers().id(server), leads);
    return leads;
  }

  /** Polls a sender's role, if the kinds of its requests may have to be guessed from that role. */
  void refreshRole(Party sender) {
    RaftGroup group = sender.isClient() ? null : groups.get(ServerId.groupOf(sender.number()));
    if (group != null && !parsedKinds.contains(Kind.APPEND_ENTRIES)) {
      boolean _ = pollIsLeader(group, ServerId.numberOf(sender.number()));
    }
  }

  /** Learns the solution's method names. Must see every request before it is matched. */
  void observe(Request request) {
    if (request.from().kind() != Caller.Kind.SERVER) {
      clientRequests.observe(request);
    } else if (!parsedKinds.contains(Kind.APPEND_ENTRIES)) {
      if (parsedKinds.isEmpty()) {
        voteMethod = request.method();
      }
      parsedKinds.add(parse(request).kind);
    }
  }

  /** Whether a request is not recognizably one of the paper's, so it may be a one-way reply. */
  static boolean mayBeReply(Request request) {
    return parse(request).kind == Kind.OTHER;
  }

  /** Whether a request has this name in the solution, in the Raft paper or in the lab. */
  boolean matches(String name, Request request) {
    if (methodOf(request).equalsIgnoreCase(name)) {
      return true;
    }
    return request.from().kind() == Caller.Kind.SERVER
        ? kindOf(request).paperName.equalsIgnoreCase(name)
        : clientRequests.standsFor(name.toLowerCase(Locale.ROOT), request);
  }

  /** Like {@link #matches}, but a pre-vote is not a RequestVote even if one method handles both. */
  boolean matchesExceptPreVote(String name, Request request) {
    return matches(name, request)
        && !(parse(request).isPreVote() && Kind.REQUEST_VOTE.paperName.equalsIgnoreCase(name));
  }

  private Kind kindOf(Request request) {
    Kind kind = parse(request).kind;
    if (kind != Kind.OTHER) {
      return kind;
    }
    Kind guess = guess(request);
    return parsedKinds.contains(guess) ? Kind.OTHER : guess;
  }

  /** In Figure 2, candidates send only RequestVote, and leaders send everything else. */
  private Kind guess(Request request) {
    int sender = request.from().number();
    String json = new String(request.bytes(), UTF_8);
    if (carriesSnapshotOf(sender, json)) {
      return Kind.INSTALL_SNAPSHOT;
    }
    // The role may have changed since it was observed; a list of entries is a second clue.
    boolean wasLeader = isLeader.getOrDefault(sender, false);
    boolean hasList = json.contains("[");
    boolean isFromLeader =
        request.method().equals(voteMethod) ? wasLeader && hasList : wasLeader || hasList;
    return isFromLeader ? Kind.APPEND_ENTRIES : Kind.REQUEST_VOTE;
  }

  private boolean carriesSnapshotOf(int sender, String json) {
    RaftGroup group = groups.get(ServerId.groupOf(sender));
    byte[] snapshot =
        group == null
            ? new byte[0]
            : group.servers().copyOfDisk(ServerId.numberOf(sender)).readSnapshot();
    return snapshot.length > 0 && json.contains(new String(Json.encode(snapshot), UTF_8));
  }

  static String methodOf(Request request) {
    String method = request.method();
    return method.substring(method.lastIndexOf('.') + 1).toLowerCase(Locale.ROOT);
  }
}
