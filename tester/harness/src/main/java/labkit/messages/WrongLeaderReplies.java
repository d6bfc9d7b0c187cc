package labkit.messages;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognizes replies that tell a client that the server is not the leader. Students choose the
 * format, so only letters are compared, ignoring case. These forms are tried in order:
 *
 * <ol>
 *   <li>a flag: {@code "wrongLeader":true} or {@code "isLeader":false};
 *   <li>the error field, if any: {@code "err":"ErrWrongLeader"}, {@code "status":"NOT_LEADER"};
 *   <li>any other string or nested object, such as a sealed type's {@code {"WrongLeader":{}}},
 *       except the fields named {@code key} and {@code value}, which hold the client's data.
 * </ol>
 */
public final class WrongLeaderReplies {

  private static final Pattern NON_LETTERS = Pattern.compile("[^A-Za-z]+");

  private static final List<String> KEYWORDS =
      List.of("wrongleader", "notleader", "nottheleader", "notaleader", "noleader");

  private static final Set<String> LEADER_FLAGS = Set.of("isleader", "leader", "amleader");
  private static final List<String> ERROR_FIELDS =
      List.of("err", "error", "errorcode", "status", "code");
  private static final Set<String> CLIENT_DATA_FIELDS = Set.of("key", "value");

  /** A reply could be nested thousands of levels deep. */
  private static final int MAX_DEPTH = 3;

  private WrongLeaderReplies() {}

  public static boolean matches(MessageFields reply) {
    return matches(reply, MAX_DEPTH);
  }

  private static boolean matches(MessageFields reply, int levelsLeft) {
    if (reply.names().anyMatch(name -> isWrongLeaderFlag(name, reply))) {
      return true;
    }
    Optional<String> error =
        ERROR_FIELDS.stream()
            .flatMap(name -> reply.text(name).stream())
            .filter(text -> !text.isBlank())
            .findFirst();
    if (error.isPresent()) {
      return hasKeyword(error.get());
    }
    return reply
        .names()
        .filter(name -> !CLIENT_DATA_FIELDS.contains(name))
        .anyMatch(name ->
            hasKeyword(reply.text(name).orElse("")) || matchesNested(name, reply, levelsLeft));
  }

  private static boolean isWrongLeaderFlag(String name, MessageFields reply) {
    return reply.isTrue(name)
        ? hasKeyword(name)
        : reply.isFalse(name) && LEADER_FLAGS.contains(name);
  }

  private static boolean matchesNested(String name, MessageFields reply, int levelsLeft) {
    Optional<MessageFields> nested = levelsLeft == 0 ? Optional.empty() : reply.nested(name);
    return nested.isPresent() && (hasKeyword(name) || matches(nested.get(), levelsLeft - 1));
  }

  private static boolean hasKeyword(String text) {
    String letters = NON_LETTERS.matcher(text).replaceAll("").toLowerCase(Locale.ROOT);
    return KEYWORDS.stream().anyMatch(letters::contains);
  }
}
