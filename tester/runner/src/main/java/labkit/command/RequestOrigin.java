package labkit.command;

import com.sun.net.httpserver.Headers;
import java.util.regex.Pattern;

/** Decides whether a request comes from the kit's playground page rather than another site. */
final class RequestOrigin {

  /** Any port is accepted, because a forwarded port need not keep its number. */
  private static final Pattern LOOPBACK =
      Pattern.compile(
          "(localhost|127(\\.[0-9]{1,3}){3}|\\[::1])(:[0-9]{1,5})?", Pattern.CASE_INSENSITIVE);

  private RequestOrigin() {}

  /**
   * The Host check defeats DNS rebinding, in which a site points its own name at this machine. The
   * Origin check defeats a site that addresses this machine directly.
   */
  static boolean isPlayground(Headers request) {
    String host = request.getFirst("Host");
    return host != null && LOOPBACK.matcher(host).matches() && isSameOrigin(request, host);
  }

  private static boolean isSameOrigin(Headers request, String host) {
    String origin = request.getFirst("Origin");
    return origin == null
        || origin.equalsIgnoreCase("http://" + host)
        // Codespaces serves the port over TLS and rewrites both headers.
        || origin.equalsIgnoreCase("https://" + host)
        // Other proxies rewrite only Host. Browsers do not let a site forge this header.
        || "same-origin".equals(request.getFirst("Sec-Fetch-Site"));
  }
}
