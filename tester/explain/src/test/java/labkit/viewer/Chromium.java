package labkit.viewer;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import labkit.files.FileTree;
import org.jspecify.annotations.Nullable;

/**
 * Drives a headless Chromium, one page at a time, through a small part of the DevTools protocol.
 *
 * <p>Threading: not thread-safe.
 */
final class Chromium implements AutoCloseable {

  /** The message for a machine without Chromium. */
  static final String MISSING =
      "no Chromium here, so the pages are not tested: apt-get install chromium, or set CHROMIUM";

  /**
   * In order of preference. The headless shell is the fastest, and Ubuntu's AppArmor policy allows
   * Chrome's sandbox but blocks it in some Chromium builds.
   */
  private static final List<String> NAMES =
      List.of(
          "chromium-headless-shell",
          "google-chrome",
          "google-chrome-stable",
          "chromium",
          "chromium-browser",
          "chrome");

  private static final List<String> FLAGS =
      List.of(
          "--headless=new",
          "--disable-gpu",
          "--disable-quic",
          "--disable-dev-shm-usage",
          "--no-first-run",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync",
          "--disable-extensions",
          // Starting a renderer takes longer than most tests.
          "--renderer-process-limit=1",
          "--disable-site-isolation-trials",
          "--remote-debugging-port=0");

  /** The protocol's bit masks for modifier keys. */
  static final int CTRL = 2;

  static final int SHIFT = 8;

  private static final String LISTENING = "DevTools listening on ";
  private static final long TIMEOUT_SECONDS = 60;

  private final Process process;
  private final Path folder;
  private final HttpClient http = HttpClient.newHttpClient();
  private final WebSocket socket;
  private final Inbox inbox = new Inbox();
  private int commands;

  // The state of the current page.
  private final List<String> problems = new ArrayList<>();
  private @Nullable String session;
  private boolean isBlank = true;
  private boolean hasLoaded;

  private Chromium(Path program) throws IOException {
    Path target = Files.createDirectories(Path.of("target").toAbsolutePath());
    folder = Files.createTempDirectory(target, "chromium");
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(FLAGS);
    if ("root".equals(System.getProperty("user.name"))) {
      command.add("--no-sandbox"); // as root, Chromium does not start without it
    }
    command.addAll(List.of("--user-data-dir=" + folder, "about:blank"));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    // Keep everything that the browser writes in the temporary folder.
    builder.environment().put("HOME", folder.toString());
    process = builder.start();
    try {
      socket = http.newWebSocketBuilder().buildAsync(address(), inbox).join();
    } catch (RuntimeException | IOException e) {
      stop();
      throw e;
    }
  }

  /** Starts the browser, or returns empty if none is installed. */
  static Optional<Chromium> start() throws IOException {
    Optional<Path> program = find();
    return program.isPresent() ? Optional.of(new Chromium(program.get())) : Optional.empty();
  }

  private static Optional<Path> find() {
    String named = System.getenv("CHROMIUM");
    if (named != null) {
      return Optional.of(Path.of(named));
    }
    String path = System.getenv().getOrDefault("PATH", "");
    return Stream.of(path.split(File.pathSeparator))
        .flatMap(directory -> NAMES.stream().map(name -> Path.of(directory, name)))
        .filter(Files::isExecutable)
        .findFirst();
  }

  // Chromium prints its address. The rest of its output must be drained, or it would block.
  private URI address() throws IOException {
    BufferedReader output = process.inputReader();
    List<String> lines = new ArrayList<>();
    for (String line = output.readLine(); line != null; line = output.readLine()) {
      lines.add(line);
      if (line.startsWith(LISTENING)) {
        Thread.startVirtualThread(new FutureTask<>(() -> output.transferTo(Writer.nullWriter())));
        return URI.create(line.substring(LISTENING.length()));
      }
    }
    throw new IOException("Chromium has ended: " + lines);
  }

  // ---- The page

  /** Replaces the current page, and waits until the first frame is drawn. */
  void open(Path file, int width, int height) {
    open(file.toUri(), width, height);
  }

  /** The same for a URL, such as that of a local server. */
  void open(URI address, int width, int height) {
    // The old page is closed second, because a renderer exits with its last page.
    String target = string(send("Target.createTarget", Map.of("url", "about:blank")), "targetId");
    closePage();
    Map<String, ?> attach = Map.of("targetId", target, "flatten", true);
    session = string(send("Target.attachToTarget", attach), "sessionId");
    problems.clear();
    List.of("Runtime", "Log", "Page").forEach(events -> send(events + ".enable", Map.of()));
    resize(width, height);
    navigate(() -> send("Page.navigate", Map.of("url", address.toString())));
  }

  void reload() {
    navigate(() -> send("Page.reload", Map.of()));
  }

  /** Presses the browser's button for "back" or "forward", which must stay within the page. */
  void traverseHistory(String direction) {
    evaluate(
        """
        new Promise((done) => {
          addEventListener('popstate', () => done(), { once: true });
          history.%s();
        })
        """
            .formatted(direction));
    frame();
  }

  void closePage() {
    if (session != null) {
      send("Page.close", Map.of());
      session = null;
    }
  }

  /** Clicks the link that an expression returns, and waits for the next page to load. */
  void follow(String link) {
    // Click asynchronously, because a page that has been unloaded cannot reply.
    navigate(() -> evaluate("void setTimeout(() => " + link + ".click())"));
  }

  // Evaluating an expression fails during a navigation, so wait for the browser's load event
  // instead of polling the page.
  private void navigate(Runnable navigation) {
    hasLoaded = false;
    navigation.run();
    while (!hasLoaded) {
      receive("the next page");
    }
    evaluate("typeof page === 'undefined' || page.ready.catch(() => null)");
  }

  void resize(int width, int height) {
    send(
        "Emulation.setDeviceMetricsOverride",
        Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
  }

  /** Emulates the user's preferred color scheme: dark or light. */
  void prefer(String scheme) {
    Map<String, String> feature = Map.of("name", "prefers-color-scheme", "value", scheme);
    send("Emulation.setEmulatedMedia", Map.of("features", List.of(feature)));
    frame();
  }

  /** The console errors and uncaught exceptions since the page was opened. */
  List<String> problems() {
    evaluate("0"); // receives the events up to now
    return List.copyOf(problems);
  }

  /** The value of an expression, or of its promise, as JSON. */
  JsonElement evaluate(String expression) {
    JsonObject answer =
        send(
            "Runtime.evaluate",
            Map.of("expression", expression, "returnByValue", true, "awaitPromise", true));
    if (answer.has("exceptionDetails")) {
      throw new IllegalStateException(expression + ": " + answer.get("exceptionDetails"));
    }
    JsonElement value = answer.getAsJsonObject("result").get("value");
    return value == null ? JsonNull.INSTANCE : value;
  }

  double number(String expression) {
    return evaluate(expression).getAsDouble();
  }

  String text(String expression) {
    return evaluate(expression).getAsString();
  }

  List<String> strings(String expression) {
    return List.of(new Gson().fromJson(evaluate(expression), String[].class));
  }

  /** Waits until an expression is true. */
  void await(String condition) {
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
    while (!evaluate("Boolean(" + condition + ")").getAsBoolean()) {
      if (System.nanoTime() > end) {
        throw new IllegalStateException("waited in vain for " + condition);
      }
      frame();
    }
  }

  /** Waits until all pending drawing is done. */
  void frame() {
    evaluate(
        "new Promise(done => requestAnimationFrame(() => requestAnimationFrame(() => done())))");
  }

  // ---- Keys and the pointer

  /** Presses a key: a character, or a name such as ArrowLeft. */
  void press(String key) {
    press(key, 0);
  }

  void press(String key, int modifiers) {
    String text = key.length() == 1 ? key : key.equals("Enter") ? "\r" : "";
    send(
        "Input.dispatchKeyEvent",
        Map.of("type", "keyDown", "key", key, "text", text, "modifiers", modifiers));
    send("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", key));
    frame();
  }

  /** Clicks the center of the first element that matches, or whatever covers it. */
  void clickOn(String selector) {
    clickOn(selector, 0);
  }

  void clickOn(String selector, int modifiers) {
    String element = "document.querySelector(" + new Gson().toJson(selector) + ")";
    JsonObject bounds = evaluate(element + ".getBoundingClientRect().toJSON()").getAsJsonObject();
    double x = bounds.get("x").getAsDouble() + bounds.get("width").getAsDouble() / 2;
    double y = bounds.get("y").getAsDouble() + bounds.get("height").getAsDouble() / 2;
    mouse("mousePressed", x, y, 1, modifiers);
    mouse("mouseReleased", x, y, 0, modifiers);
    frame();
  }

  void type(String text) {
    send("Input.insertText", Map.of("text", text));
    frame();
  }

  void move(double x, double y) {
    mouse("mouseMoved", x, y, 0, 0);
    frame();
  }

  void click(double x, double y) {
    drag(x, y, x, y);
  }

  void drag(double x1, double y1, double x2, double y2) {
    mouse("mouseMoved", x1, y1, 0, 0);
    mouse("mousePressed", x1, y1, 1, 0);
    if (x1 != x2 || y1 != y2) {
      mouse("mouseMoved", (x1 + x2) / 2, (y1 + y2) / 2, 1, 0);
      mouse("mouseMoved", x2, y2, 1, 0);
    }
    mouse("mouseReleased", x2, y2, 0, 0);
    frame();
  }

  void wheel(double x, double y, double deltaY) {
    send(
        "Input.dispatchMouseEvent",
        Map.of("type", "mouseWheel", "x", x, "y", y, "deltaX", 0, "deltaY", deltaY));
    frame();
  }

  private void mouse(String type, double x, double y, int buttons, int modifiers) {
    String button = type.equals("mouseMoved") && buttons == 0 ? "none" : "left";
    Map<String, Object> event = new HashMap<>(Map.of("type", type, "x", x, "y", y));
    event.putAll(
        Map.of("button", button, "buttons", buttons, "clickCount", 1, "modifiers", modifiers));
    send("Input.dispatchMouseEvent", event);
  }

  /** Takes a screenshot. */
  byte[] png() {
    JsonObject answer = send("Page.captureScreenshot", Map.of("format", "png"));
    return Base64.getDecoder().decode(string(answer, "data"));
  }

  // ---- The protocol

  /** Sends a command and waits for its result. */
  private JsonObject send(String method, Map<String, ?> parameters) {
    Command command = new Command(++commands, method, session, parameters);
    socket.sendText(new Gson().toJson(command), true).join();
    JsonObject reply;
    do {
      reply = receive(command);
    } while (!reply.has("id") || reply.get("id").getAsInt() != command.id);
    if (reply.has("error")) {
      throw new IllegalStateException(command + ": " + reply.get("error"));
    }
    return reply.getAsJsonObject("result");
  }

  private record Command(
      int id, String method, @Nullable String sessionId, Map<String, ?> params) {}

  /** Reads the browser's next reply or event, and handles it if it is an event. */
  private JsonObject receive(Object awaited) {
    String text;
    try {
      text = inbox.messages.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
    if (text == null) {
      throw new IllegalStateException("waited in vain for " + awaited);
    }
    JsonObject message = JsonParser.parseString(text).getAsJsonObject();
    if (message.has("method")) {
      onBrowserEvent(string(message, "method"), message.getAsJsonObject("params"));
    }
    return message;
  }

  private void onBrowserEvent(String event, JsonObject parameters) {
    if (event.equals("Page.frameNavigated")) {
      JsonObject frame = parameters.getAsJsonObject("frame");
      isBlank = frame.has("parentId") ? isBlank : string(frame, "url").startsWith("about:");
    }
    hasLoaded |= event.equals("Page.loadEventFired") && !isBlank;
    boolean isProblem =
        switch (event) {
          case "Runtime.exceptionThrown" -> true;
          case "Runtime.consoleAPICalled" -> string(parameters, "type").equals("error");
          case "Log.entryAdded" ->
              string(parameters.getAsJsonObject("entry"), "level").equals("error");
          default -> false;
        };
    if (isProblem) {
      problems.add(event + " " + parameters);
    }
  }

  private static String string(JsonObject from, String name) {
    return from.get(name).getAsString();
  }

  /** Kills the browser, and deletes its files. */
  @Override
  public void close() {
    socket.abort();
    stop();
  }

  private void stop() {
    http.shutdownNow();
    List<ProcessHandle> all = new ArrayList<>(process.descendants().toList());
    all.add(process.toHandle());
    all.forEach(ProcessHandle::destroyForcibly);
    all.forEach(handle -> handle.onExit().join());
    try {
      FileTree.delete(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Reassembles fragmented messages on the socket's thread. */
  private static final class Inbox implements WebSocket.Listener {

    private final BlockingQueue<String> messages = new LinkedBlockingQueue<>();
    private final StringBuilder pieces = new StringBuilder();

    @Override
    public @Nullable CompletionStage<?> onText(WebSocket socket, CharSequence data, boolean last) {
      pieces.append(data);
      if (last) {
        messages.add(pieces.toString());
        pieces.setLength(0);
      }
      socket.request(1);
      return null;
    }
  }
}
