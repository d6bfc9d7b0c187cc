package labkit.command;

import static java.net.HttpURLConnection.HTTP_OK;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.List;
import labkit.ProjectLayout;
import labkit.UsageException;

/**
 * {@code make timeline}: serves the timelines on the loopback address, for a browser that reaches
 * this machine only through a forwarded port.
 */
final class TimelineServer extends LocalServer {

  static final String NAME = "timeline";

  private final TimelineList.Page newest;

  /** Starts the server on a free port. */
  TimelineServer(ProjectLayout project) throws IOException {
    newest =
        TimelineList.of(project)
            .newest()
            .orElseThrow(() ->
                new UsageException(
                    "%s has no timeline yet; run a failing test, or its replay command"
                        .formatted(project.timelines())));
    HttpHandler files = SimpleFileServer.createFileHandler(project.timelines().toRealPath());
    super(exchange -> (isForList(exchange) ? list(project) : files).handle(exchange));
  }

  private static boolean isForList(HttpExchange exchange) {
    return exchange.getRequestURI().getPath().equals(exchange.getHttpContext().getPath());
  }

  private static HttpHandler list(ProjectLayout project) throws IOException {
    Headers headers = Headers.of("Content-Type", "text/html; charset=utf-8");
    return HttpHandlers.of(HTTP_OK, headers, TimelineList.of(project).html());
  }

  /** Runs until the user ends the process. */
  static int run(ProjectLayout project) throws IOException, InterruptedException {
    try (TimelineServer server = new TimelineServer(project)) {
      server.printAddresses(System.out);
      Thread.currentThread().join();
    }
    return 0;
  }

  /** A report links to a file, which a browser on another machine cannot open. */
  static void mentionIfRemote(ProjectLayout project, UserShell shell) {
    long startMs =
        ProcessHandle.current().info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    try {
      if (shell.isRemote()
          && shell.isTerminal()
          && TimelineList.of(project)
              .newest()
              .filter(it -> it.writtenMs() >= startMs)
              .isPresent()) {
        System.err.printf(
            "note: to open the timeline in your own browser, run %s %s%n", shell.program(), NAME);
      }
    } catch (IOException _) {
      // Then there is nothing to open.
    }
  }

  void printAddresses(PrintStream out) {
    List.of(
            "Newest timeline: " + address() + newest.link(),
            "All timelines:   " + address(),
            "VS Code forwards the port when you click a link. With plain SSH, first run this on your computer:",
            "  ssh -N -L %1$d:%2$s:%1$d HOST".formatted(address().getPort(), address().getHost()),
            "Press Ctrl-C to stop.")
        .forEach(out::println);
  }
}
