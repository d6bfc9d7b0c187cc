package labkit.timeline;

import static labkit.timeline.MessageFields.UNKNOWN;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import labkit.events.Counted;
import labkit.events.MessageJson;
import labkit.events.OneLine;

/**
 * A request, read from the student's own message format. Fields are recognized by the paper's
 * names, and so are methods; a request of another method of Raft is recognized by its fields. Terms
 * and indices are {@link MessageFields#UNKNOWN} if the message lacks them.
 */
public class RaftMessage {

  static final int JSON_CHARACTERS = 60;
  static final int VALUE_CHARACTERS = 40;
  private static final int NAME_CHARACTERS = 30;
  private static final String RAFT = "raft";

  /** A reply may be sent as a request of its own. */
  private static final Pattern OF_REPLIES = Pattern.compile("reply|response|result");

  /** The constant of an enumeration. */
  private static final Pattern CONSTANT = Pattern.compile("[A-Z][A-Z_]*");

  /** How methods and fields mark a request for a pre-vote. */
  private static final Pattern OF_PRE_VOTES = Pattern.compile("pre.*vote|vote.*pre");

  public enum Kind {
    REQUEST_VOTE("RequestVote"),
    /** Only asks if the receiver would vote, before an election (Ongaro's thesis, 9.6). */
    PRE_VOTE("PreVote"),
    APPEND_ENTRIES("AppendEntries"),
    INSTALL_SNAPSHOT("InstallSnapshot"),
    /** An InstallSnapshot that is not done: nobody installs anything yet (Figure 13). */
    SNAPSHOT_PIECE("InstallSnapshot"),
    /** Any other request between Raft peers. It may say anything. */
    OTHER(""),
    /** A request to a service other than Raft, sent by a client. */
    CLIENT("");

    /** The name in the paper or the thesis; empty if there is none. */
    public final String paperName;

    Kind(String paperName) {
      this.paperName = paperName;
    }
  }

  public final Kind kind;
  public final int term;

  /** prevLogIndex and prevLogTerm. */
  public final int before;

  public final int termBefore;

  /** leaderCommit. */
  public final int commit;

  /** lastLogIndex and lastLogTerm, or lastIncludedIndex and lastIncludedTerm of a snapshot. */
  public final int last;

  public final int lastTerm;

  /** Whether the terms of all its entries are known, because the message was not cut before. */
  protected final boolean areEntriesWhole;

  /**
   * In a request for a vote, the values of all fields that may say what it is really for. Empty if
   * it has none, as in the paper.
   */
  final String marks;

  private final String method;
  private final MessageJson json;
  private final int[] entryTerms;
  private final int[] entryCommands;

  /** Reads a request without keeping it, so that it cannot be shown in words. */
  protected RaftMessage(Kind kind, MessageJson request) {
    this(kind, request, "", MessageJson.NONE);
  }

  private RaftMessage(Kind kind, MessageJson request, String method, MessageJson json) {
    this.method = method;
    this.json = json;
    MessageFields fields = MessageFields.of(request);
    if (kind != Kind.CLIENT) {
      fields = fields.unwrapped();
    }
    this.kind = kindWith(fields, kind == Kind.OTHER ? kindByFields(fields) : kind);
    marks = isVote() ? marks(fields) : "";
    term = fields.number("term");
    before = fields.number("prevlogindex");
    termBefore = fields.number("prevlogterm");
    commit = fields.number("leadercommit");
    String prefix = isSnapshot() || isPiece() ? "lastincluded" : "lastlog";
    last = fields.number(prefix + "index");
    lastTerm = fields.number(prefix + "term");
    entryTerms = fields.entryTerms();
    entryCommands = fields.entryCommands();
    areEntriesWhole = fields.areEntriesWhole();
  }

  /** Reads a request of any method. */
  public static RaftMessage of(String method, MessageJson request) {
    return new RaftMessage(kind(method), request, method, request);
  }

  /** The kind of request that a method such as {@code Raft.appendEntries} takes. */
  public static Kind kind(String method) {
    int dot = method.lastIndexOf('.');
    String service = dot < 0 ? RAFT : method.substring(0, dot);
    String name = MessageFields.plain(method.substring(dot + 1));
    if (!OF_REPLIES.matcher(name).find()) {
      if (OF_PRE_VOTES.matcher(name).find()) {
        return Kind.PRE_VOTE;
      } else if (name.contains("requestvote")) {
        return Kind.REQUEST_VOTE;
      } else if (name.contains("appendentries")) {
        return Kind.APPEND_ENTRIES;
      } else if (name.contains("installsnapshot")) {
        return Kind.INSTALL_SNAPSHOT;
      }
    }
    return MessageFields.plain(service).equals(RAFT) ? Kind.OTHER : Kind.CLIENT;
  }

  private static Kind kindByFields(MessageFields fields) {
    if (fields.has("success") || fields.has("votegranted")) {
      return Kind.OTHER; // a reply that is sent as a request of its own
    }
    if (fields.has("lastincludedindex")) {
      return Kind.INSTALL_SNAPSHOT;
    }
    if (fields.has("prevlogindex") || fields.has("leadercommit")) {
      return Kind.APPEND_ENTRIES;
    }
    return fields.has("candidateid") && fields.has("lastlogindex") ? Kind.REQUEST_VOTE : Kind.OTHER;
  }

  /** One method may take two kinds, with a field that tells them apart. */
  private static Kind kindWith(MessageFields fields, Kind kind) {
    return switch (kind) {
      case REQUEST_VOTE -> isMarkedAsPreVote(fields) ? Kind.PRE_VOTE : kind;
      case INSTALL_SNAPSHOT -> fields.isFalse("done") ? Kind.SNAPSHOT_PIECE : kind;
      default -> kind;
    };
  }

  private static String marks(MessageFields fields) {
    return fields
        .names()
        .filter(name -> !isNameOfPreVotes(name))
        .filter(name ->
            fields.isTrue(name)
                || fields.isFalse(name)
                || CONSTANT.matcher(fields.text(name).orElse("")).matches())
        .map(name -> name + " " + fields.text(name).orElse("" + fields.isTrue(name)))
        .collect(Collectors.joining(" "));
  }

  private static boolean isNameOfPreVotes(String name) {
    return name.startsWith("pre") || OF_PRE_VOTES.matcher(name).find();
  }

  private static boolean isMarkedAsPreVote(MessageFields fields) {
    return fields
        .names()
        .anyMatch(name ->
            fields.isTrue(name)
                ? isNameOfPreVotes(name)
                : MessageFields.plain(fields.text(name).orElse("")).contains("prevote"));
  }

  public final boolean isVote() {
    return kind == Kind.REQUEST_VOTE;
  }

  public final boolean isAppend() {
    return kind == Kind.APPEND_ENTRIES;
  }

  public final boolean isSnapshot() {
    return kind == Kind.INSTALL_SNAPSHOT;
  }

  public final boolean isPiece() {
    return kind == Kind.SNAPSHOT_PIECE;
  }

  public final boolean isLeaders() {
    return isAppend() || isSnapshot() || isPiece();
  }

  public final boolean isPreVote() {
    return kind == Kind.PRE_VOTE;
  }

  /** Whether it is one of the paper's requests and contains its sender's term. */
  public final boolean tellsTerm() {
    return term >= 0 && (isVote() || isLeaders());
  }

  /** Whether it is an AppendEntries without entries. */
  public final boolean isHeartbeat() {
    return isAppend() && areEntriesWhole && entryTerms.length == 0;
  }

  /** The number of entries, as far as the message was kept. */
  public final int entries() {
    return entryTerms.length;
  }

  /** Whether its entries, if it has any, tell their terms. */
  final boolean tellsTermsOfEntries() {
    return entryTerms.length == 0 || entryTerms[0] >= 0;
  }

  /** The last index that it tells: of its entries, of the candidate's log, or of the snapshot. */
  public int end() {
    if (!isAppend()) {
      return last;
    }
    return before < 0 ? UNKNOWN : before + entryTerms.length;
  }

  /**
   * The term of the sender's entry at an index. It is 0 at index 0, whatever the message says:
   * there is no entry. Term 0 counts as unknown above: no entry has it, so the sender has lost the
   * term, for example by compaction.
   */
  public final int termAt(int index) {
    int told = UNKNOWN;
    if (index == 0) {
      return 0;
    } else if (isSnapshot()) {
      told = index == last ? lastTerm : UNKNOWN;
    } else if (index == before) {
      told = termBefore;
    } else if (before >= 0 && index > before && index <= before + entryTerms.length) {
      told = entryTerms[index - before - 1];
    }
    return told == 0 ? UNKNOWN : told;
  }

  /** A number for the command of an entry, the same for equal commands; 0 if it is unknown. */
  public final int commandAt(int index) {
    int entry = index - before - 1;
    return before >= 0 && entry >= 0 && entry < entryCommands.length ? entryCommands[entry] : 0;
  }

  // ---- In words

  /** The method without its service, and the paper's name if only the fields tell it. */
  public final String name() {
    String name = OneLine.of(method.substring(method.lastIndexOf('.') + 1), NAME_CHARACTERS);
    return kind(method).paperName.equals(kind.paperName) ? name : name + ":" + kind.paperName;
  }

  /** The request in one line: {@code appendEntries t7 [12..14] commit 11}. */
  public final String what() {
    return what(JSON_CHARACTERS);
  }

  private String what(int jsonCharacters) {
    if (kind == Kind.CLIENT || !(tellsTerm() || (isPreVote() && term >= 0))) {
      Optional<String> call = kind == Kind.CLIENT ? clientsCall() : Optional.empty();
      return name() + " " + call.orElseGet(() -> json(json, jsonCharacters));
    }
    return switch (kind) {
      case REQUEST_VOTE, PRE_VOTE ->
          name() + number(" t", term, number(" last ", last, number(" (t", lastTerm, ")")));
      case INSTALL_SNAPSHOT -> name() + number(" t", term, number(" up to ", last, ""));
      case SNAPSHOT_PIECE ->
          name() + number(" t", term, number(" up to ", last, "")) + ", not done";
      default -> whatItBrings() + number(" commit ", commit, "");
    };
  }

  /** An AppendEntries with only its term and entries: {@code appendEntries t7 [12..14]}. */
  public final String whatItBrings() {
    return isAppend() && term >= 0 ? name() + " t" + term + range() : what();
  }

  /** The same as {@link #what}, with prevLogIndex and prevLogTerm: {@code prev 11 (t6)}. */
  public final String inFull() {
    return inFull(JSON_CHARACTERS);
  }

  /** The request in full, with more or less of its JSON if it is not the paper's. */
  final String inFull(int jsonCharacters) {
    return isAppend() && term >= 0 && before >= 0
        ? name()
            + " t"
            + term
            + number(" prev ", before, number(" (t", termBefore, ")"))
            + range()
            + number(" commit ", commit, "")
        : what(jsonCharacters);
  }

  private String range() {
    if (isHeartbeat()) {
      return " heartbeat";
    }
    String more = areEntriesWhole ? "" : " and more";
    if (before < 0) {
      return entries() == 0 ? "" : " " + Counted.entries(entries()) + more;
    }
    int first = before + 1;
    if (entries() == 0) {
      return " [" + first + "..]";
    }
    return entries() == 1 && areEntriesWhole
        ? " [" + first + "]"
        : " [" + first + ".." + end() + "]" + more;
  }

  private Optional<String> clientsCall() {
    MessageFields fields = MessageFields.of(json);
    return fields
        .text("key")
        .map(key ->
            quoted(key)
                + fields.text("value").map(value -> "=" + quoted(value)).orElse("")
                + version(fields));
  }

  /** The beginning of a message as one line. */
  static String json(MessageJson message, int most) {
    return OneLine.of(message.text(), most);
  }

  static String quoted(String value) {
    return "\"" + OneLine.of(value, VALUE_CHARACTERS) + "\"";
  }

  static String version(MessageFields fields) {
    return fields
        .text("version")
        .map(version -> " version " + OneLine.of(version, VALUE_CHARACTERS))
        .orElse("");
  }

  /** The number between two texts; empty if it is unknown. */
  static String number(String before, int number, String after) {
    return number < 0 ? "" : before + number + after;
  }
}
