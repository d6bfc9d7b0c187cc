package labkit.command;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.concurrent.Executors;
import labkit.RequestOrigin;
import org.apache.commons.lang3.RandomStringUtils;

/**
 * Serves pages that show a student's code, on a free port of the IPv4 loopback address. A secret in
 * the URL keeps out the other users of this machine, and {@link RequestOrigin} keeps out other web
 * sites.
 */
class LocalServer implements AutoCloseable {

  private static final String LOOPBACK = "127.0.0.1";
  private static final int SECRET_CHARACTERS = 24;

  private static final HttpHandler DENY =
      HttpHandlers.of(
          HTTP_FORBIDDEN,
          Headers.of("Content-Type", "text/plain"),
          "Access denied. Open the full URL that the command printed, including the part after the port.");

  private static final Filter HEADERS =
      Filter.beforeHandler(
          "a rerun replaces a page, and the URL is secret",
          exchange -> {
            exchange.getResponseHeaders().set("Cache-Control", "no-store");
            exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
          });

  private final HttpServer server;
  private final String prefix =
      "/" + RandomStringUtils.secure().nextAlphanumeric(SECRET_CHARACTERS) + "/";

  /** Starts the server. The path of the handler's context is the secret. */
  LocalServer(HttpHandler handler) throws IOException {
    HttpHandler guarded =
        HttpHandlers.handleOrElse(
            request -> RequestOrigin.isLocal(request.getRequestHeaders()::getFirst), handler, DENY);
    InetSocketAddress address = new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0);
    server = HttpServer.create(address, 0, prefix, guarded, HEADERS);
    server.createContext("/", DENY);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
  }

  /** The URL, including the secret. */
  URI address() {
    return URI.create("http://%s:%d%s".formatted(LOOPBACK, server.getAddress().getPort(), prefix));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
