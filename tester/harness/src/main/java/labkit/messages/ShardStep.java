package labkit.messages;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import labkit.events.Caller;
import labkit.events.Event;
import labkit.events.ServerId;

/**
 * One of the requests that move a Lab 5 shard between groups.
 *
 * @param group the group that receives the request
 * @param configNum the number of the configuration that moves the shard
 */
public record ShardStep(Kind kind, int shard, int group, int configNum) {

  /** The steps of a migration, in order. */
  public enum Kind {
    FREEZE,
    INSTALL,
    DELETE;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  private static final Map<String, Kind> KINDS_BY_METHOD =
      Map.of("freezeShard", Kind.FREEZE, "installShard", Kind.INSTALL, "deleteShard", Kind.DELETE);

  /** The lab's RPC methods that do not move shards. */
  private static final Set<String> CLIENT_METHODS = Set.of("get", "put");

  /** Parses a request, or returns empty if it is not a migration step. */
  public static Optional<ShardStep> of(Event.Sent sent) {
    return Optional.ofNullable(KINDS_BY_METHOD.get(methodName(sent)))
        .map(step -> {
          MessageFields fields = MessageFields.of(sent.request());
          int group = ServerId.groupOf(sent.to());
          return new ShardStep(step, fields.number("shard"), group, fields.number("num"));
        });
  }

  /**
   * Whether this is a request from outside a shard group (any group but 0) to a method that the lab
   * does not define. The solution might use such a request to move any shard.
   */
  public static boolean isCustomRequest(Event.Sent sent) {
    int group = ServerId.groupOf(sent.to());
    boolean isFromOutside =
        sent.from().kind() == Caller.Kind.CLIENT || ServerId.groupOf(sent.from().number()) != group;
    return group > 0
        && isFromOutside
        && !CLIENT_METHODS.contains(methodName(sent))
        && of(sent).isEmpty();
  }

  /** The shard that a migration step or a custom request without a key names; otherwise -1. */
  public static int shardMovedBy(Event.Sent sent) {
    if (of(sent).isEmpty() && !isCustomRequest(sent)) {
      return MessageFields.UNKNOWN;
    }
    MessageFields fields = MessageFields.of(sent.request());
    return fields.has("key") ? MessageFields.UNKNOWN : fields.number("shard");
  }

  private static String methodName(Event.Sent sent) {
    return sent.method().substring(sent.method().indexOf('.') + 1);
  }

  /**
   * Whether an install request contains this version of a key. Version 0 matches a request that
   * lacks the key.
   *
   * @param value the required value; empty to accept any
   */
  public static boolean containsKeyVersion(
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
      return false; // the message is truncated or has a different structure
    }
  }

  /** The reply's outcome field, such as OK; empty if it is missing or unreadable. */
  public static String outcome(MessageFields reply) {
    return reply.text("outcome").orElse("");
  }

  public static boolean isConfirmed(MessageFields reply) {
    return outcome(reply).equals("OK");
  }
}
