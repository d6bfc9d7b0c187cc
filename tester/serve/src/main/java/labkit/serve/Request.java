package labkit.serve;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import labkit.RequestOrigin;
import labkit.serve.Response.Refusal;

/** A valid request to the HTTP interface. */
sealed interface Request {

  int MAX_KEY_BYTES = 1024;
  int MAX_VALUE_BYTES = 64 * 1024;

  String KEY_PREFIX = "/kv/";

  Pattern BAD_ESCAPE = Pattern.compile("%(?!\\p{XDigit}{2})");

  /** Any other method gets 501 rather than 405 (RFC 9110, section 9.1). */
  Set<String> KNOWN_METHODS =
      Set.of("GET", "HEAD", "PUT", "POST", "DELETE", "PATCH", "OPTIONS", "TRACE");

  record GetStatus(Preconditions conditions) implements Request {}

  record Get(String key, Preconditions conditions) implements Request {}

  record Put(String key, String value, Preconditions conditions) implements Request {}

  /** Refuses a request that no body could make valid. */
  static void checkHead(RequestHead head) throws Refusal {
    of(head, new byte[0]);
  }

  static Request of(RequestHead head, byte[] body) throws Refusal {
    Map<String, String> headers = head.headers();
    if (!RequestOrigin.isLocal(headers::get) || RequestOrigin.isFromAnotherSite(headers::get)) {
      throw new Refusal(
          HttpStatus.FORBIDDEN, "This service answers only at localhost, and not to web pages.");
    }
    String path = head.target();
    String method = head.method();
    if (!KNOWN_METHODS.contains(method) || path.equals("*")) {
      throw new Refusal(HttpStatus.NOT_IMPLEMENTED, "Use GET, HEAD or PUT, in capital letters.");
    }
    boolean reads = method.equals("GET") || method.equals("HEAD");
    if (path.equals("/status") || path.startsWith("/status?")) {
      if (!reads) {
        throw onlyAllows("GET, HEAD");
      }
      return new GetStatus(Preconditions.of(headers));
    }
    if (!path.startsWith(KEY_PREFIX)) {
      throw new Refusal(HttpStatus.NOT_FOUND, "No such path. Use /kv/KEY or /status.");
    }
    if (!reads && !method.equals("PUT")) {
      throw onlyAllows("GET, HEAD, PUT");
    }
    String key = key(path.substring(KEY_PREFIX.length()));
    Preconditions conditions = Preconditions.of(headers);
    return reads ? new Get(key, conditions) : new Put(key, value(head, body), conditions);
  }

  private static Refusal onlyAllows(String methods) {
    return new Refusal(
        Response.message(
            HttpStatus.METHOD_NOT_ALLOWED, "This path allows " + methods + ".", "Allow", methods));
  }

  /** The server has read each byte of the URL as one character, escaped or not. */
  private static String key(String escaped) throws Refusal {
    if (escaped.contains("?") || escaped.contains("#") || BAD_ESCAPE.matcher(escaped).find()) {
      throw new Refusal(
          HttpStatus.BAD_REQUEST, "In a key, write ? as %3F, # as %23, and % as %25.");
    }
    // A plus sign stands for a space only in forms.
    byte[] bytes = URLDecoder.decode(escaped.replace("+", "%2B"), ISO_8859_1).getBytes(ISO_8859_1);
    if (bytes.length == 0) {
      throw new Refusal(HttpStatus.BAD_REQUEST, "The key is missing. Use /kv/KEY.");
    }
    if (bytes.length > MAX_KEY_BYTES) {
      throw new Refusal(
          HttpStatus.URI_TOO_LONG, "A key is limited to " + MAX_KEY_BYTES + " bytes.");
    }
    return text(bytes, "key");
  }

  /** Refuses a body that is not the whole value as it is (RFC 9110, sections 14.5 and 15.5.16). */
  private static String value(RequestHead head, byte[] body) throws Refusal {
    if (head.headers().containsKey("Content-Range")) {
      throw new Refusal(
          HttpStatus.BAD_REQUEST, "A PUT replaces the whole value, so omit Content-Range.");
    }
    if (!head.list("Content-Encoding").stream().allMatch("identity"::equals)) {
      throw new Refusal(
          Response.message(
              HttpStatus.UNSUPPORTED_MEDIA_TYPE,
              "Send the value as plain text, without Content-Encoding.",
              "Accept-Encoding",
              "identity"));
    }
    return text(body, "value");
  }

  /** Refuses invalid UTF-8, because replacement characters would silently change the data. */
  private static String text(byte[] bytes, String what) throws Refusal {
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException _) {
      throw new Refusal(HttpStatus.BAD_REQUEST, "The " + what + " is not valid UTF-8 text.");
    }
  }
}
