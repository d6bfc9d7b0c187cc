package labkit.serve;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.serve.Response.Refusal;

/**
 * A request without its body. Each character of its strings stands for one byte. Section numbers
 * refer to RFC 9112.
 *
 * @param target a path and perhaps a query, except for {@code CONNECT} and {@code OPTIONS *}
 * @param headers names are case-insensitive, and repeated headers are joined with {@code ", "}.
 *     {@code Host} names the host that the request is for, wherever the client put it.
 */
record RequestHead(String method, String target, boolean isHttp10, Map<String, String> headers) {

  private static final Pattern ABSOLUTE_TARGET =
      Pattern.compile("(?s)([A-Za-z][-+.A-Za-z0-9]*)://([^/?#]*)/?(.*)");

  /** It allows no space, so it also rejects a repeated header. */
  private static final Pattern HOST =
      Pattern.compile(
          "(\\[[-\\w.~!$&'()*+,;=:]+]|(?:[-\\w.~!$&'()*+,;=]|%\\p{XDigit}{2})++)(?:(:[0-9]+)|:)?");

  /** Finds the host and the path that a request is for (§3.2, §3.3). It updates the headers. */
  static RequestHead of(String method, String target, boolean isHttp10, Map<String, String> headers)
      throws Refusal {
    String host = headers.get("Host");
    if (host == null && !isHttp10) {
      throw new Refusal(HttpStatus.BAD_REQUEST, "An HTTP/1.1 request needs a Host header.");
    }
    headers.put("Host", host == null ? "localhost" : parseHost(host));
    if (target.startsWith("/")
        || method.equals("CONNECT")
        || (method.equals("OPTIONS") && target.equals("*"))) {
      return new RequestHead(method, target, isHttp10, headers);
    }
    Matcher absolute = ABSOLUTE_TARGET.matcher(target);
    if (!absolute.matches()) {
      throw new Refusal(HttpStatus.BAD_REQUEST, "The path must start with a slash.");
    }
    if (!absolute.group(1).equalsIgnoreCase("http")) {
      throw new Refusal(HttpStatus.MISDIRECTED_REQUEST, "The URL must start with http://.");
    }
    headers.put("Host", parseHost(absolute.group(2)));
    return new RequestHead(method, "/" + absolute.group(3), isHttp10, headers);
  }

  private static String parseHost(String text) throws Refusal {
    Matcher host = HOST.matcher(text);
    if (!host.matches()) {
      throw new Refusal(
          HttpStatus.BAD_REQUEST, "A request must name one valid host, as in Host: localhost.");
    }
    return host.group(2) == null ? host.group(1) : text;
  }

  /** The members of a comma-separated header, in lowercase (RFC 9110, section 5.6.1). */
  List<String> list(String header) {
    return Arrays.stream(headers.getOrDefault(header, "").split(",", -1))
        .map(member -> member.strip().toLowerCase(Locale.ROOT))
        .filter(member -> !member.isEmpty())
        .toList();
  }

  /** Whether the client wants to send another request on this connection (§9.3). */
  boolean keepsAlive() {
    List<String> options = list("Connection");
    return !options.contains("close") && (!isHttp10 || options.contains("keep-alive"));
  }

  /** Whether the client may hold its body back until we ask for it (RFC 9110, section 10.1.1). */
  boolean expectsContinue() {
    return !isHttp10 && list("Expect").contains("100-continue");
  }

  /** Whether the body comes in chunks. Refuses a body that could end in two places (§6.1, §6.3). */
  boolean isChunked() throws Refusal {
    if (!headers.containsKey("Transfer-Encoding")) {
      return false;
    }
    if (isHttp10) {
      throw new Refusal(
          HttpStatus.BAD_REQUEST, "HTTP/1.0 has no Transfer-Encoding, so send Content-Length.");
    }
    if (headers.containsKey("Content-Length")) {
      throw new Refusal(
          HttpStatus.BAD_REQUEST, "Send Content-Length or Transfer-Encoding, not both.");
    }
    List<String> codings = list("Transfer-Encoding");
    if (codings.isEmpty() || codings.indexOf("chunked") != codings.size() - 1) {
      throw new Refusal(
          HttpStatus.BAD_REQUEST, "Transfer-Encoding must list chunked once, at the end.");
    }
    if (codings.size() > 1) {
      throw new Refusal(
          HttpStatus.NOT_IMPLEMENTED, "The only supported Transfer-Encoding is chunked.");
    }
    return true;
  }
}
