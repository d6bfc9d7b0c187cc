package labkit.timeline;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognizes a reply that tells a client that the server is not the leader and has executed
 * nothing. Students choose the format, so names are compared by their letters only, without case.
 * These are checked in order:
 *
 * <ol>
 *   <li>a flag: {@code "wrongLeader":true} or {@code "isLeader":false};
 *   <li>the error, if there is one: {@code "err":"ErrWrongLeader"}, {@code "status":"NOT_LEADER"};
 *   <li>a nested object with such a name: {@code {"WrongLeader":{}}}, as sent for one of several
 *       types of replies;
 *   <li>any other text or nested object except keys and values, which come from the client.
 * </ol>
 *
 * <p>After any other reply the operation may have been executed.
 */
final class WrongLeader {

  private static final Pattern NO_LETTERS = Pattern.compile("[^A-Za-z]+");

  private static final List<String> WORDS =
      List.of("wrongleader", "notleader", "nottheleader", "notaleader", "noleader");

  private static final Set<String> LEADER_FLAGS = Set.of("isleader", "leader", "amleader");
  private static final List<String> ERRORS = List.of("err", "error", "errorcode", "status", "code");
  private static final Set<String> CLIENTS = Set.of("key", "value");

  /** How many levels of nested objects are read: a reply may have thousands. */
  private static final int DEPTH = 3;

  private WrongLeader() {}

  static boolean isSaidBy(MessageFields reply) {
    return isSaidBy(reply, DEPTH);
  }

  private static boolean isSaidBy(MessageFields reply, int depth) {
    if (reply.names().anyMatch(name -> isRaisedFlag(name, reply))) {
      return true;
    }
    Optional<String> error =
        ERRORS.stream()
            .flatMap(name -> reply.text(name).stream())
            .filter(text -> !text.isBlank())
            .findFirst();
    if (error.isPresent()) {
      return isWord(error.get());
    }
    return reply
        .names()
        .filter(name -> !CLIENTS.contains(name))
        .anyMatch(name -> isWord(reply.text(name).orElse("")) || isPart(name, reply, depth));
  }

  private static boolean isRaisedFlag(String name, MessageFields reply) {
    return reply.isTrue(name) ? isWord(name) : reply.isFalse(name) && LEADER_FLAGS.contains(name);
  }

  private static boolean isPart(String name, MessageFields reply, int depth) {
    Optional<MessageFields> part = depth == 0 ? Optional.empty() : reply.nested(name);
    return part.isPresent() && (isWord(name) || isSaidBy(part.get(), depth - 1));
  }

  private static boolean isWord(String text) {
    String letters = NO_LETTERS.matcher(text).replaceAll("").toLowerCase(Locale.ROOT);
    return WORDS.stream().anyMatch(letters::contains);
  }
}
