package labkit.messages;

import static labkit.messages.MessageFields.UNKNOWN;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.events.MessageJson;
import labkit.events.OneLine;
import labkit.events.Plurals;

/**
 * A Raft or client request (never a reply), parsed from the student's own format. Methods and
 * fields are recognized by their names in the Raft paper, and a Raft method with another name is
 * recognized by its fields. Names are compared in lowercase without underscores. Terms and indexes
 * are {@link MessageFields#UNKNOWN} (negative) if the message lacks them.
 */
public class RaftMessage {

  public static final int MAX_JSON_LENGTH = 60;
  static final int MAX_VALUE_LENGTH = 40;
  private static final int MAX_NAME_LENGTH = 30;
  private static final int MAX_NESTING = 3;
  private static final String RAFT_SERVICE = "raft";

  /** Matches the method's name if a solution sends its replies as separate requests. */
  private static final Pattern REPLY_NAME = Pattern.compile("reply|response|result");

  private static final Pattern ENUM_CONSTANT = Pattern.compile("[A-Z][A-Z_]*");

  private static final Pattern PRE_VOTE_NAME = Pattern.compile("pre.*vote|vote.*pre");

  public enum Kind {
    REQUEST_VOTE("RequestVote"),
    /** Only asks whether the receiver would vote (Ongaro's thesis, §9.6). */
    PRE_VOTE("PreVote"),
    APPEND_ENTRIES("AppendEntries"),
    INSTALL_SNAPSHOT("InstallSnapshot"),
    /** An InstallSnapshot with done = false, which installs nothing yet (Figure 13). */
    SNAPSHOT_CHUNK("InstallSnapshot"),
    /** Any other request between Raft peers, which the kit cannot interpret. */
    OTHER(""),
    /** A request to a service other than Raft, such as a client's Get. */
    CLIENT("");

    /** The name in the paper or the thesis; empty if there is none. */
    public final String paperName;

    Kind(String paperName) {
      this.paperName = paperName;
    }
  }

  /** An entry's index and term, from the two fields whose names start with the same prefix. */
  private record Position(int index, int term) {

    static Position read(MessageFields fields, String prefix) {
      return new Position(fields.number(prefix + "index"), fields.number(prefix + "term"));
    }

    /** A snapshot may be an object of its own, with its position in a further object. */
    static Optional<Position> findNested(MessageFields outer, int depthLeft) {
      return outer
          .names()
          .filter(_ -> depthLeft > 0)
          .flatMap(name -> outer.nested(name).stream())
          .flatMap(inner ->
              Stream.of("lastincluded", "last", "")
                  .map(prefix -> read(inner, prefix))
                  .filter(it -> it.index >= 0 && it.term >= 0)
                  .findFirst()
                  .or(() -> findNested(inner, depthLeft - 1))
                  .stream())
          .findFirst();
    }
  }

  public final Kind kind;
  public final int term;
  public final int prevLogIndex;
  public final int prevLogTerm;
  public final int leaderCommit;

  /** lastLogIndex and lastLogTerm, or lastIncludedIndex and lastIncludedTerm of a snapshot. */
  public final int lastIndex;

  public final int lastTerm;

  /** False if the message was truncated before the end of its entries. */
  protected final boolean hasAllEntries;

  /** Whether it has a list for entries, even an empty one. */
  public final boolean hasEntryList;

  /**
   * A RequestVote's boolean and enum fields as one string, except for recognized pre-vote flags.
   * One of these fields may still mark a pre-vote under a name that the kit does not know.
   */
  final String unrecognizedFlags;

  private final String method;

  /** The request's JSON, kept only for descriptions. */
  private final MessageJson displayJson;

  private final List<MessageFields.Entry> entries;

  /** Keeps neither the method nor the JSON, so the result is not suitable for descriptions. */
  protected RaftMessage(Kind kind, MessageJson request) {
    this(kind, request, "", MessageJson.NONE);
  }

  private RaftMessage(Kind kind, MessageJson request, String method, MessageJson displayJson) {
    this.method = method;
    this.displayJson = displayJson;
    MessageFields fields = MessageFields.of(request);
    if (kind != Kind.CLIENT) {
      fields = fields.unwrapped(); // a solution may nest the paper's fields in an outer object
    }
    this.kind = refineKind(fields, kind == Kind.OTHER ? kindByFields(fields) : kind);
    unrecognizedFlags = isRequestVote() ? unrecognizedFlagsIn(fields) : "";
    term = fields.number("term");
    prevLogIndex = fields.number("prevlogindex");
    prevLogTerm = fields.number("prevlogterm");
    leaderCommit = fields.number("leadercommit");
    String prefix = isSnapshot() || isSnapshotChunk() ? "lastincluded" : "lastlog";
    Position last = Position.read(fields, prefix);
    if (isSnapshot() && last.index < 0) {
      last = Position.findNested(fields, MAX_NESTING).orElse(last);
    }
    lastIndex = last.index;
    lastTerm = last.term;
    entries = fields.entries();
    hasAllEntries = fields.hasAllEntries();
    hasEntryList = fields.hasEntryList();
  }

  public static RaftMessage of(String method, MessageJson request) {
    return new RaftMessage(kindOf(method), request, method, request);
  }

  /** The kind of request that a method such as {@code Raft.appendEntries} takes. */
  public static Kind kindOf(String method) {
    int dot = method.lastIndexOf('.');
    String service = dot < 0 ? RAFT_SERVICE : method.substring(0, dot);
    String name = MessageFields.normalize(method.substring(dot + 1));
    if (!REPLY_NAME.matcher(name).find()) {
      if (PRE_VOTE_NAME.matcher(name).find()) {
        return Kind.PRE_VOTE;
      } else if (name.contains("requestvote")) {
        return Kind.REQUEST_VOTE;
      } else if (name.contains("appendentries")) {
        return Kind.APPEND_ENTRIES;
      } else if (name.contains("installsnapshot")) {
        return Kind.INSTALL_SNAPSHOT;
      }
    }
    return MessageFields.normalize(service).equals(RAFT_SERVICE) ? Kind.OTHER : Kind.CLIENT;
  }

  private static Kind kindByFields(MessageFields fields) {
    if (fields.has("success") || fields.has("votegranted")) {
      return Kind.OTHER; // a reply that is sent as a separate request
    }
    if (fields.has("lastincludedindex")) {
      return Kind.INSTALL_SNAPSHOT;
    }
    if (fields.has("prevlogindex") || fields.has("leadercommit")) {
      return Kind.APPEND_ENTRIES;
    }
    return fields.has("candidateid") && fields.has("lastlogindex") ? Kind.REQUEST_VOTE : Kind.OTHER;
  }

  /** One method may handle two kinds of request, with a field that tells them apart. */
  private static Kind refineKind(MessageFields fields, Kind kind) {
    return switch (kind) {
      case REQUEST_VOTE -> hasPreVoteFlag(fields) ? Kind.PRE_VOTE : kind;
      case INSTALL_SNAPSHOT -> fields.isFalse("done") ? Kind.SNAPSHOT_CHUNK : kind;
      default -> kind;
    };
  }

  private static String unrecognizedFlagsIn(MessageFields fields) {
    return fields
        .names()
        .filter(name -> !isPreVoteName(name))
        .filter(name ->
            fields.isTrue(name)
                || fields.isFalse(name)
                || ENUM_CONSTANT.matcher(fields.text(name).orElse("")).matches())
        .map(name -> name + " " + fields.text(name).orElse("" + fields.isTrue(name)))
        .collect(Collectors.joining(" "));
  }

  private static boolean isPreVoteName(String name) {
    return name.startsWith("pre") || PRE_VOTE_NAME.matcher(name).find();
  }

  private static boolean hasPreVoteFlag(MessageFields fields) {
    return fields
        .names()
        .anyMatch(name ->
            fields.isTrue(name)
                ? isPreVoteName(name)
                : MessageFields.normalize(fields.text(name).orElse("")).contains("prevote"));
  }

  public final boolean isRequestVote() {
    return kind == Kind.REQUEST_VOTE;
  }

  public final boolean isAppend() {
    return kind == Kind.APPEND_ENTRIES;
  }

  public final boolean isSnapshot() {
    return kind == Kind.INSTALL_SNAPSHOT;
  }

  public final boolean isSnapshotChunk() {
    return kind == Kind.SNAPSHOT_CHUNK;
  }

  public final boolean isFromLeader() {
    return isAppend() || isSnapshot() || isSnapshotChunk();
  }

  public final boolean isPreVote() {
    return kind == Kind.PRE_VOTE;
  }

  /** Whether this is one of the paper's requests and contains its sender's term. */
  public final boolean hasTerm() {
    return term >= 0 && (isRequestVote() || isFromLeader());
  }

  public final boolean isHeartbeat() {
    return isAppend() && hasAllEntries && entries.isEmpty();
  }

  /** The number of entries, not counting any that truncation removed. */
  public final int entryCount() {
    return entries.size();
  }

  /** Whether the entries' terms could be read. Also true if there are no entries. */
  public final boolean hasEntryTerms() {
    return entries.isEmpty() || entries.getFirst().term() >= 0;
  }

  /** The index of the last entry in the request, in the candidate's log, or in the snapshot. */
  public int lastCoveredIndex() {
    if (!isAppend()) {
      return lastIndex;
    }
    return prevLogIndex < 0 ? UNKNOWN : prevLogIndex + entries.size();
  }

  /** Whether this AppendEntries is known to end before the index. */
  public final boolean endsBefore(int index) {
    return hasAllEntries && prevLogIndex >= 0 && lastCoveredIndex() < index;
  }

  /**
   * The term of the sender's entry at an index. Index 0 always has term 0. Elsewhere, term 0 counts
   * as unknown: no entry has it, so the sender must have lost the real term, perhaps to compaction.
   */
  public final int termAt(int index) {
    if (index == 0) {
      return 0;
    }
    int entry = index - prevLogIndex - 1;
    int found = index == prevLogIndex ? prevLogTerm : UNKNOWN;
    if (isSnapshot()) {
      found = index == lastIndex ? lastTerm : UNKNOWN;
    } else if (prevLogIndex >= 0 && entry >= 0 && entry < entries.size()) {
      found = entries.get(entry).term();
    }
    return found == 0 ? UNKNOWN : found;
  }

  /** A hash of the command at an index; 0 if it is unknown. */
  public final int commandHashAt(int index) {
    int entry = index - prevLogIndex - 1;
    return prevLogIndex >= 0 && entry >= 0 && entry < entries.size()
        ? entries.get(entry).commandHash()
        : 0;
  }

  // ---- Descriptions

  /** The method's name without its service's. */
  public final String methodName() {
    return method.substring(method.lastIndexOf('.') + 1);
  }

  /** The method's name, followed by the paper's name if only the fields revealed it. */
  public final String name() {
    String name = OneLine.of(methodName(), MAX_NAME_LENGTH);
    return kindOf(method).paperName.equals(kind.paperName) ? name : name + ":" + kind.paperName;
  }

  /** The request in one line: {@code appendEntries t7 [12..14] commit 11}. */
  public final String describe() {
    return describe(MAX_JSON_LENGTH, /* prev= */ "");
  }

  private String describe(int maxJsonLength, String prev) {
    if (!hasTerm() && !(isPreVote() && term >= 0)) {
      Optional<String> call = kind == Kind.CLIENT ? describeClientCall() : Optional.empty();
      return name() + " " + call.orElseGet(() -> OneLine.of(displayJson.text(), maxJsonLength));
    }
    String details =
        switch (kind) {
          case REQUEST_VOTE, PRE_VOTE -> describeEntry(" last ", lastIndex, lastTerm);
          case INSTALL_SNAPSHOT -> formatIfKnown(" up to ", lastIndex, "");
          case SNAPSHOT_CHUNK -> formatIfKnown(" up to ", lastIndex, "") + ", not done";
          default -> prev + describeRange() + formatIfKnown(" commit ", leaderCommit, "");
        };
    return name() + " t" + term + details;
  }

  /** An AppendEntries with only its term and entries: {@code appendEntries t7 [12..14]}. */
  public final String describeEntries() {
    return isAppend() && term >= 0 ? name() + " t" + term + describeRange() : describe();
  }

  /** Like {@link #describe}, plus prevLogIndex and prevLogTerm: {@code prev 11 (t6)}. */
  public final String describeFully() {
    return describeFully(MAX_JSON_LENGTH);
  }

  public final String describeFully(int maxJsonLength) {
    return describe(maxJsonLength, describeEntry(" prev ", prevLogIndex, prevLogTerm));
  }

  private static String describeEntry(String label, int index, int term) {
    return formatIfKnown(label, index, formatIfKnown(" (t", term, ")"));
  }

  private String describeRange() {
    if (isHeartbeat()) {
      return " heartbeat";
    }
    String more = hasAllEntries ? "" : " and more";
    if (prevLogIndex < 0) {
      return entryCount() == 0 ? "" : " " + Plurals.entries(entryCount()) + more;
    }
    int first = prevLogIndex + 1;
    if (entryCount() == 0) {
      return " [" + first + "..]";
    }
    return entryCount() == 1 && hasAllEntries
        ? " [" + first + "]"
        : " [" + first + ".." + lastCoveredIndex() + "]" + more;
  }

  private Optional<String> describeClientCall() {
    MessageFields fields = MessageFields.of(displayJson);
    String value = fields.text("value").map(it -> "=" + quoted(it)).orElse("");
    return fields.text("key").map(key -> quoted(key) + value + describeVersion(fields));
  }

  static String quoted(String value) {
    return "\"" + OneLine.of(value, MAX_VALUE_LENGTH) + "\"";
  }

  static String describeVersion(MessageFields fields) {
    return fields
        .text("version")
        .map(it -> " version " + OneLine.of(it, MAX_VALUE_LENGTH))
        .orElse("");
  }

  public static String formatIfKnown(String prefix, int number, String suffix) {
    return number < 0 ? "" : prefix + number + suffix;
  }
}
