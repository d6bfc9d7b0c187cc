package labkit.command;

import static java.net.HttpURLConnection.HTTP_BAD_METHOD;
import static java.net.HttpURLConnection.HTTP_BAD_REQUEST;
import static java.net.HttpURLConnection.HTTP_ENTITY_TOO_LARGE;
import static java.net.HttpURLConnection.HTTP_INTERNAL_ERROR;
import static java.net.HttpURLConnection.HTTP_NOT_FOUND;
import static java.net.HttpURLConnection.HTTP_OK;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import java.io.IOException;
import java.io.OutputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.Resources;
import labkit.command.CurrentSolution.VersionedResult;
import labkit.runner.ScriptPlayer;
import labkit.script.ScriptFile;
import labkit.viewer.PageWriter;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.function.FailableFunction;

/** Serves the {@link Playground}'s files, and answers its requests. */
record PlaygroundServer(CurrentSolution solution, ScriptFolder scripts, Drafts drafts)
    implements HttpHandler {

  private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();

  private static final long LONG_POLL_MILLIS = 20_000;
  private static final long SCRIPT_POLL_MILLIS = 500;
  private static final Pattern VERSIONS = Pattern.compile("([0-9]{1,9})-([0-9a-f]*)");

  /**
   * Browsers honor this Content Security Policy (CSP) directive only in a header. The page sets its
   * other directives itself.
   */
  private static final String HTML_CSP = "frame-ancestors 'none'";

  private static final String DEFAULT_CSP = "default-src 'none'; " + HTML_CSP;

  private record Reply(int status, String type, String text) {}

  // ---- HTTP

  @Override
  public void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Reply reply = reply(exchange);
      // Drain the body, or a browser that is still sending would report a broken connection.
      if (reply.status == HTTP_ENTITY_TOO_LARGE) {
        exchange.getRequestBody().transferTo(OutputStream.nullOutputStream());
      }
      byte[] bytes = reply.text.getBytes(UTF_8);
      Headers headers = exchange.getResponseHeaders();
      headers.set("Content-Type", reply.type + "; charset=utf-8");
      headers.set("X-Content-Type-Options", "nosniff");
      headers.set(
          "Content-Security-Policy", reply.type.equals("text/html") ? HTML_CSP : DEFAULT_CSP);
      exchange.sendResponseHeaders(reply.status, bytes.length);
      exchange.getResponseBody().write(bytes);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private Reply reply(HttpExchange exchange) throws InterruptedException {
    String path = exchange.getRequestURI().getPath();

    try {
      return route(path.substring(exchange.getHttpContext().getPath().length()), exchange);
    } catch (IOException | RuntimeException e) {
      // Without a reply, the web page would report that the server has stopped.
      return error(HTTP_INTERNAL_ERROR, "The request failed: " + e);
    }
  }

  /** {@code name} is the part of the path after the secret. */
  private Reply route(String name, HttpExchange request) throws IOException, InterruptedException {
    return switch (name) {
      case "" -> new Reply(HTTP_OK, "text/html", PageWriter.servedHtml(resource("play.html")));
      case "play.css" -> new Reply(HTTP_OK, "text/css", resource(name));
      case "play.js",
          "edit.js",
          "drafts.js",
          "files.js",
          "history.js",
          "actions.js",
          "run.js",
          "server.js",
          "elements.js" ->
          new Reply(HTTP_OK, "text/javascript", resource(name));
      // The available scripts, and the kinds of line that this lab's scripts may use.
      case "lesson" -> json(scripts.catalog(solution.syntax()));
      case "changes" -> awaitChange(request);
      case "drafts" -> json(drafts.recent());
      case "draft" -> handlePost(request, Drafts.MAX_BYTES, script -> storeDraft(request, script));
      case "run" -> handlePost(request, ScriptFile.MAX_BYTES, this::run);
      case "save" -> handlePost(request, ScriptFile.MAX_BYTES, script -> save(request, script));
      default -> error(HTTP_NOT_FOUND, "Page not found.");
    };
  }

  /** Accepts only a POST, and refuses an oversized script rather than truncating it. */
  private static Reply handlePost(
      HttpExchange request, int maxBytes, FailableFunction<String, Reply, IOException> handler)
      throws IOException {
    if (!request.getRequestMethod().equals("POST")) {
      request.getResponseHeaders().set("Allow", "POST");
      return error(HTTP_BAD_METHOD, "Send the script with POST.");
    }
    byte[] body = request.getRequestBody().readNBytes(maxBytes + 1);
    if (body.length > maxBytes) {
      return error(
          HTTP_ENTITY_TOO_LARGE,
          "The script is too large: the limit is %,d bytes.".formatted(maxBytes));
    }
    return handler.apply(new String(body, UTF_8));
  }

  private static Reply error(int status, String message) {
    return new Reply(status, "text/plain", message);
  }

  private static Reply json(Object value) {
    return new Reply(HTTP_OK, "application/json", GSON.toJson(value));
  }

  private static String query(HttpExchange request) {
    return Objects.requireNonNullElse(request.getRequestURI().getQuery(), "");
  }

  private static String resource(String name) {
    return Resources.text(PlaygroundServer.class, "page/" + name);
  }

  // ---- Handlers

  private Reply storeDraft(HttpExchange request, String script) throws IOException {
    String id = query(request);
    if (!Drafts.isId(id)) {
      return error(
          HTTP_BAD_REQUEST, "A draft ID may contain only lowercase letters, digits and hyphens.");
    }
    drafts.store(new Drafts.Draft(id, script));
    return json(id);
  }

  private record Versions(int solution, String scripts) {}

  /** Replies once a version differs from the browser's, or the long poll times out. */
  private Reply awaitChange(HttpExchange request) throws InterruptedException {
    Matcher query = VERSIONS.matcher(query(request));
    if (!query.matches()) {
      return error(HTTP_BAD_REQUEST, "The request must include the versions that the page has.");
    }
    Versions known = new Versions(Integer.parseInt(query.group(1)), query.group(2));
    Versions now = known;
    for (int i = 0; now.equals(known) && i < LONG_POLL_MILLIS / SCRIPT_POLL_MILLIS; i++) {
      int version = solution.awaitNewVersion(known.solution, SCRIPT_POLL_MILLIS);
      now = new Versions(version, scripts.version());
    }
    return json(now);
  }

  /** Each tab sends the revision that it has opened or saved, and may replace only that. */
  private Reply save(HttpExchange request, String script) {
    String revision =
        Optional.ofNullable(request.getRequestHeaders().getFirst("If-Match"))
            .map(tag -> StringUtils.substringBetween(tag, "\""))
            .orElse("");
    return json(scripts.save(query(request), script, revision, drafts));
  }

  /**
   * The reply to a {@code run} request, except for the timeline data.
   *
   * @param version the version of the solution that ran the script
   * @param isReady whether the solution has compiled and started
   * @param problem why the script failed or could not run; empty if it passed
   * @param printed the solution's output
   */
  private record RunReply(
      int version, boolean isReady, List<String> problem, List<String> printed) {}

  private Reply run(String script) throws IOException {
    VersionedResult played = solution.play(new ScriptFile("script", script));
    ScriptPlayer.Result result = played.result();
    String fields =
        GSON.toJson(
            new RunReply(
                played.version(), played.isReady(), result.failureLines(), result.printed()));
    String data = result.timelineJson().isEmpty() ? "null" : result.timelineJson();
    // The timeline data is already JSON, so splice it in before the closing brace.
    return new Reply(
        HTTP_OK, "application/json", StringUtils.chop(fields) + ",\"data\":" + data + "}");
  }
}
