package labkit.messages;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import labkit.events.Event;
import labkit.events.KvOperation;
import labkit.events.RecordValue;
import labkit.events.Request;
import labkit.events.Response;
import labkit.events.Response.Code;
import org.jspecify.annotations.Nullable;

/** Reads requests and replies that use the lab's own classes and names, and so are certain. */
public final class StandardRequests {

  private StandardRequests() {}

  /** The Gets, Puts and counter operations in an applied command, in order. */
  public static List<Request> readStandard(@Nullable Object command) {
    List<Request> found = new ArrayList<>(1);
    collect(CommandReader.json(command), "", StandardRequests::asStandard, found);
    return found;
  }

  /** Goes by the class's name, because a solution may declare its own GetArgs and PutArgs. */
  private static Optional<Request> asStandard(JsonObject object, String type) {
    if (ServiceModel.COUNTER_REQUESTS.contains(type) && object.isEmpty()) {
      return Optional.of(new RecordValue(type, Map.of()));
    }
    if (!(object.get("key") instanceof JsonPrimitive key)) {
      return Optional.empty();
    }
    if (type.equals("PutArgs")
        && object.get("value") instanceof JsonPrimitive value
        && object.get("version") instanceof JsonPrimitive version
        && version.isNumber()) {
      return Optional.of(
          KvOperation.put(key.getAsString(), value.getAsString(), version.getAsLong()));
    }
    return type.equals("GetArgs")
        ? Optional.of(KvOperation.get(key.getAsString()))
        : Optional.empty();
  }

  /** Parses a client's RPC; empty unless it is a Get or a Put with the standard fields. */
  public static Optional<KvOperation> readRpc(Event.Sent request) {
    boolean isPut = request.method().endsWith(".put");
    if (!isPut && !request.method().endsWith(".get")) {
      return Optional.empty();
    }
    MessageFields fields = MessageFields.of(request.request());
    Optional<String> key = fields.text("key");
    if (!isPut) {
      return key.map(KvOperation::get);
    }
    String value = fields.text("value").orElse("");
    long version = fields.largeNumber("version"); // negative if missing
    return version < 0 ? Optional.empty() : key.map(it -> KvOperation.put(it, value, version));
  }

  /** Parses the reply to a Get or a Put; empty unless it has the standard fields. */
  public static Optional<Response> readReply(MessageFields reply, Request request) {
    Optional<Response> code = reply.text("err").map(Code::new);
    if (request.isPut() || !code.equals(Optional.of(Code.OK))) {
      return code;
    }
    long version = reply.largeNumber("version");
    return reply.text("value").filter(_ -> version >= 0).map(it -> new Response.Found(it, version));
  }

  /** Adds what the matcher makes of each object, or else of the objects within it. */
  public static void collect(
      JsonElement json,
      String name,
      BiFunction<JsonObject, String, Optional<Request>> matcher,
      List<Request> found) {
    if (json instanceof JsonArray batch) {
      batch.forEach(element -> collect(element, name, matcher, found));
    } else if (json instanceof JsonObject object) {
      matcher
          .apply(object, name)
          .ifPresentOrElse(
              found::add,
              () ->
                  object.asMap().forEach((field, value) -> collect(value, field, matcher, found)));
    }
  }
}
