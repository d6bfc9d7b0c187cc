package labkit.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import labkit.command.CurrentSolution.Shown;
import labkit.report.RunPage;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import org.apache.commons.lang3.RandomStringUtils;

/**
 * Serves the page to the browser of this computer alone. Its address has a secret, and a request
 * must name this server as its host: so neither other pages nor other users reach a solution.
 */
final class PlayServer implements AutoCloseable {

  private static final Gson GSON = new GsonBuilder().disableHtmlEscaping().create();
  private static final int SECRET_CHARACTERS = 24;
  private static final int MOST_BYTES = 200_000;
  private static final long LONGEST_WAIT_MILLIS = 20_000;
  private static final Pattern VERSION = Pattern.compile("[0-9]{1,9}");
  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self';"
          + " frame-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

  private static final int OK = 200;
  private static final int BAD_REQUEST = 400;
  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;

  private final CurrentSolution solution;
  private final ScriptFolder scripts;
  private final HttpServer server;
  private final String secret = RandomStringUtils.secure().nextAlphanumeric(SECRET_CHARACTERS);

  /** The data of the run that was shown last, with which its picture opens. */
  private volatile String latest = "";

  /** What the page asks for, by the last part of its address. */
  private final Map<String, Answer> answers =
      Map.of(
          "", _ -> new Reply(OK, "text/html", resource("play.html")),
          "play.css", _ -> new Reply(OK, "text/css", resource("play.css")),
          "play.js", _ -> new Reply(OK, "text/javascript", resource("play.js")),
          "edit.js", _ -> new Reply(OK, "text/javascript", resource("edit.js")),
          "run.html", _ -> new Reply(OK, "text/html", RunPage.html(latest)),
          "lesson", this::lesson,
          "solution", this::awaitSolution,
          "run", this::run,
          "save", this::save);

  /** A part of the page, or something that it asks for. */
  @FunctionalInterface
  private interface Answer {
    Reply to(HttpExchange request) throws IOException, InterruptedException;
  }

  private record Reply(int status, String type, String text) {}

  /** Starts the server at any free port. */
  PlayServer(CurrentSolution solution, ScriptFolder scripts) throws IOException {
    this.solution = solution;
    this.scripts = scripts;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::handle);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
  }

  /** What is typed into a browser. */
  URI address() {
    return URI.create("http://%s/%s/".formatted(host(), secret));
  }

  private String host() {
    return "127.0.0.1:" + server.getAddress().getPort();
  }

  @Override
  public void close() {
    server.stop(0);
  }

  // ---- HTTP

  private void handle(HttpExchange exchange) throws IOException {
    try (exchange) {
      Reply reply = reply(exchange);
      byte[] bytes = reply.text.getBytes(UTF_8);
      Headers headers = exchange.getResponseHeaders();
      headers.set("Content-Type", reply.type + "; charset=utf-8");
      headers.set("Cache-Control", "no-store");
      headers.set("X-Content-Type-Options", "nosniff");
      headers.set("Referrer-Policy", "no-referrer");
      if (!exchange.getRequestURI().getPath().endsWith("/run.html")) { // it has one of its own
        headers.set("Content-Security-Policy", POLICY);
      }
      exchange.sendResponseHeaders(reply.status, bytes.length);
      exchange.getResponseBody().write(bytes);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private Reply reply(HttpExchange exchange) throws IOException, InterruptedException {
    String path = exchange.getRequestURI().getPath();
    String prefix = "/" + secret + "/";
    if (!isFromPage(exchange) || !path.startsWith(prefix)) {
      return refused(FORBIDDEN, "Open the address that the command has printed.");
    }
    Answer answer = answers.get(path.substring(prefix.length()));
    return answer == null ? refused(NOT_FOUND, "There is no such page.") : answer.to(exchange);
  }

  /** Another page could have this server's address under a name of its own. */
  private boolean isFromPage(HttpExchange exchange) {
    String origin = exchange.getRequestHeaders().getFirst("Origin");
    return host().equals(exchange.getRequestHeaders().getFirst("Host"))
        && (origin == null || origin.equals("http://" + host()));
  }

  private static Reply refused(int status, String why) {
    return new Reply(status, "text/plain", why);
  }

  private static Reply json(Object value) {
    return new Reply(OK, "application/json", GSON.toJson(value));
  }

  private static String query(HttpExchange request) {
    return String.valueOf(request.getRequestURI().getQuery());
  }

  /** The text that was sent; a longer one is cut, and no script. */
  private static String body(HttpExchange request) throws IOException {
    return new String(request.getRequestBody().readNBytes(MOST_BYTES), UTF_8);
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = PlayServer.class.getResourceAsStream("page/" + name)) {
      if (in == null) {
        throw new IOException("the kit lacks page/" + name);
      }
      return new String(in.readAllBytes(), UTF_8);
    }
  }

  // ---- What the page asks for

  private Reply lesson(HttpExchange request) {
    try {
      return json(scripts.lesson(solution.forms()));
    } catch (ScriptException e) {
      return refused(BAD_REQUEST, String.valueOf(e.getMessage()));
    }
  }

  /** Answers as soon as the solution is another than the one that the page knows. */
  private Reply awaitSolution(HttpExchange request) throws InterruptedException {
    String known = query(request);
    return VERSION.matcher(known).matches()
        ? json(solution.awaitAnother(Integer.parseInt(known), LONGEST_WAIT_MILLIS))
        : refused(BAD_REQUEST, "No version is named.");
  }

  private Reply save(HttpExchange request) throws IOException {
    return json(scripts.save(query(request), body(request)));
  }

  /** What the page gets besides the data of the run, which are JSON already. */
  private record Result(int version, List<String> problem, List<String> printed) {}

  private Reply run(HttpExchange request) throws IOException {
    Shown shown = solution.show(new ScriptFile("script", body(request)));
    String data = shown.played().data();
    if (!data.isEmpty()) {
      latest = data;
    }
    String result =
        GSON.toJson(
            new Result(shown.version(), shown.played().problem(), shown.played().printed()));
    return new Reply(
        OK,
        "application/json",
        "%s,\"data\":%s}"
            .formatted(result.substring(0, result.length() - 1), data.isEmpty() ? null : data));
  }
}
