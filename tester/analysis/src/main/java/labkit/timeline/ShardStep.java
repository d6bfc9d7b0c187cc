package labkit.timeline;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.ServerId;

/**
 * A request that moves a shard of Lab 5 from one group to another.
 *
 * @param group the group that is asked
 * @param num the number of the configuration that moves the shard
 */
public record ShardStep(Kind kind, int shard, int group, int num) {

  /** The steps of a move, in their order. */
  public enum Kind {
    FREEZE,
    INSTALL,
    DELETE;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The handlers of the lab that move nothing. */
  private static final Set<String> OPERATIONS = Set.of("get", "put");

  /** The step that a request asks for; empty if it is another request. */
  public static Optional<ShardStep> of(Event.Sent sent) {
    Optional<Kind> kind =
        switch (handler(sent)) {
          case "freezeShard" -> Optional.of(Kind.FREEZE);
          case "installShard" -> Optional.of(Kind.INSTALL);
          case "deleteShard" -> Optional.of(Kind.DELETE);
          default -> Optional.empty();
        };
    return kind.map(step -> {
      MessageFields fields = MessageFields.of(sent.request());
      int group = ServerId.groupOf(sent.to());
      return new ShardStep(step, fields.number("shard"), group, fields.number("num"));
    });
  }

  /**
   * Whether a request comes to a group from outside and is none of the lab's. Solutions may have
   * messages of their own: such a one may move one shard or several.
   */
  public static boolean isUnread(Event.Sent sent) {
    int group = ServerId.groupOf(sent.to());
    boolean isFromOutside =
        sent.from().kind() == Caller.Kind.CLIENT || ServerId.groupOf(sent.from().number()) != group;
    return group > 0 && isFromOutside && !OPERATIONS.contains(handler(sent)) && of(sent).isEmpty();
  }

  private static String handler(Event.Sent sent) {
    return sent.method().substring(sent.method().indexOf('.') + 1);
  }

  /**
   * Whether an install has brought this version of a key; version 0: not the key.
   *
   * @param value what it must have brought; empty: any
   */
  public static boolean hasBrought(
      Event.Sent install, String key, Optional<String> value, long version) {
    try {
      JsonObject message = JsonParser.parseString(install.request().text()).getAsJsonObject();
      JsonObject entries = message.getAsJsonObject("data").getAsJsonObject("entries");
      JsonObject entry = entries.getAsJsonObject(key);
      return entry == null
          ? version == 0
          : entry.get("version").getAsLong() == version
              && value.filter(it -> !entry.get("value").getAsString().equals(it)).isEmpty();
    } catch (RuntimeException _) {
      return false; // the message was cut
    }
  }

  /** What the group has answered; empty if it has not, or if that cannot be read. */
  public static String outcome(MessageFields reply) {
    return reply.text("outcome").orElse("");
  }

  /** Whether the group has confirmed the step. */
  public static boolean isDone(MessageFields reply) {
    return outcome(reply).equals("OK");
  }
}
