package labkit.command;

import static java.net.HttpURLConnection.HTTP_FORBIDDEN;

import com.sun.net.httpserver.Filter;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import labkit.ProjectLayout;
import labkit.RequestOrigin;
import labkit.UsageException;
import labkit.files.FileTree;
import org.apache.commons.lang3.RandomStringUtils;

/**
 * {@code make timeline}: serves the timelines on the loopback address, for a browser that reaches
 * this machine only through a forwarded port. They come with the student's code, so, as in the
 * playground, a secret in the URL keeps out the other users of the machine.
 */
final class TimelineServer implements AutoCloseable {

  static final String NAME = "timeline";

  private static final String LOOPBACK = "127.0.0.1";
  private static final int SECRET_CHARACTERS = 24;

  private final HttpServer server;
  private final String prefix =
      "/" + RandomStringUtils.secure().nextAlphanumeric(SECRET_CHARACTERS) + "/";
  private final Path newest;

  /** Starts the server on a free port. */
  TimelineServer(ProjectLayout project) throws IOException {
    newest =
        newestPage(project)
            .orElseThrow(() ->
                new UsageException(
                    "%s has no timeline yet; run a failing test, or its replay command"
                        .formatted(project.timelines())));
    HttpHandler handler =
        HttpHandlers.handleOrElse(
            request -> RequestOrigin.isLocal(request.getRequestHeaders()::getFirst),
            SimpleFileServer.createFileHandler(project.timelines().toRealPath()),
            HttpHandlers.of(HTTP_FORBIDDEN, new Headers(), "Access denied."));
    Filter headers =
        Filter.beforeHandler(
            "a rerun replaces a page, and the URL is secret",
            exchange -> {
              exchange.getResponseHeaders().set("Cache-Control", "no-store");
              exchange.getResponseHeaders().set("Referrer-Policy", "no-referrer");
            });
    InetSocketAddress address = new InetSocketAddress(InetAddress.ofLiteral(LOOPBACK), 0);
    server = HttpServer.create(address, 0, prefix, handler, headers);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.start();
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
          && newestPage(project).filter(it -> it.toFile().lastModified() >= startMs).isPresent()) {
        System.err.printf(
            "note: to open the timeline in your own browser, run %s %s%n", shell.program(), NAME);
      }
    } catch (IOException _) {
      // Then there is nothing to open.
    }
  }

  private static Optional<Path> newestPage(ProjectLayout project) throws IOException {
    return FileTree.entries(project.timelines()).stream()
        .filter(file -> file.toString().endsWith(".html"))
        .max(Comparator.comparingLong(file -> file.toFile().lastModified()));
  }

  /** The URL of the list of files, including the secret. */
  URI address() {
    return URI.create("http://%s:%d%s".formatted(LOOPBACK, server.getAddress().getPort(), prefix));
  }

  void printAddresses(PrintStream out) {
    String name =
        URLEncoder.encode(newest.getFileName().toString(), StandardCharsets.UTF_8)
            .replace("+", "%20");
    List.of(
            "Newest timeline: " + address() + name,
            "All timelines:   " + address(),
            "VS Code forwards the port when you click a link. With plain SSH, first run this on your computer:",
            "  ssh -N -L %1$d:%2$s:%1$d HOST".formatted(server.getAddress().getPort(), LOOPBACK),
            "Press Ctrl-C to stop.")
        .forEach(out::println);
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
