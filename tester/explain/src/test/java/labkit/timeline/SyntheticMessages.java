package labkit.timeline;

import static labkit.timeline.SyntheticRunParser.number;

import java.util.Arrays;
import kvraft.rpc.GetArgs;
import kvraft.rpc.PutArgs;
import labkit.events.ServerId;

/** Builds the messages and commands for the steps that {@link SyntheticRunParser} reads. */
final class SyntheticMessages {

  /** The operation of Lab 4A's counter. */
  record Inc() {}

  private SyntheticMessages() {}

  static String requestVote(int from, int term, String[] words) {
    return "Raft.requestVote {'term':%d,'candidateId':%d,'lastLogIndex':%s,'lastLogTerm':%d}"
        .formatted(term, from, words[1], words.length > 2 ? number(words[2]) : 1);
  }

  /** Returns the request's method and JSON, separated by a space. */
  static String request(int from, int to, String[] words) {
    String service = ServerId.groupOf(to) == 0 ? "KvServer" : "ShardServer";
    return switch (words[0]) {
      case "get" -> "%s.get {'key':'%s'}".formatted(service, words[1]);
      case "put" ->
          "%s.put {'key':'%s','value':'%s','version':%s}"
              .formatted(service, words[1], words[2], words[3]);
      case "freeze", "install", "delete" ->
          "%s.%sShard {'shard':0,'num':%s}".formatted(service, words[0], words[1]);
      default ->
          words[0].matches("t\\d+")
              ? leaderRequest(from, number(words[0]), words)
              : String.join(" ", words);
    };
  }

  private static String leaderRequest(int from, int term, String[] words) {
    if (words[1].equals("snapshot")) {
      return "Raft.installSnapshot {'term':%d,'lastIncludedIndex':%s,'lastIncludedTerm':%d}"
          .formatted(term, words[2], number(words[3]));
    }
    String[] entries = words[1].split("\\+", 2);
    int commit = words.length > 2 ? Integer.parseInt(words[3]) : 0;
    return "Raft.appendEntries "
        + SyntheticRun.appendEntries(
            from, term, Integer.parseInt(entries[0]), Integer.parseInt(entries[1]), commit);
  }

  /** Accepts JSON, a service's result, or "ok", "granted" or "refused" with an optional term. */
  static String reply(String method, int term, String reply) {
    if (reply.startsWith("{")) {
      return reply;
    }
    String[] words = reply.split(" ", -1);
    if (Character.isUpperCase(reply.charAt(0))) {
      String found =
          words.length > 1 ? "'value':'%s','version':%s,".formatted(words[1], words[2]) : "";
      return "{%s'%s':'%s'}"
          .formatted(found, method.endsWith("Shard") ? "outcome" : "err", words[0]);
    }
    return "{'term':%d,'%s':%b}"
        .formatted(
            words.length > 1 ? number(words[1]) : term,
            method.endsWith("requestVote") ? "voteGranted" : "success",
            !words[0].equals("refused"));
  }

  /** Converts Gets, Puts and Incs to the lab's records. */
  static Object command(String text) {
    String[] words = text.split(" ", -1);
    if (text.contains(", ")) {
      return Arrays.stream(text.split(", ", -1)).map(SyntheticMessages::command).toList();
    }
    return switch (words[0]) {
      case "Inc[]" -> new Inc();
      case "get" -> new GetArgs(words[1]);
      case "put" -> new PutArgs(words[1], words[2], Long.parseLong(words[3]));
      default -> text;
    };
  }
}
