package labkit.command;

import com.sun.net.httpserver.SimpleFileServer;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import labkit.ProjectLayout;
import labkit.UsageException;
import labkit.files.FileTree;

/**
 * {@code make timeline}: serves the timelines on the loopback address, for a browser that reaches
 * this machine only through a forwarded port.
 */
final class TimelineServer extends LocalServer {

  static final String NAME = "timeline";

  private final Path newest;

  /** Starts the server on a free port. */
  TimelineServer(ProjectLayout project) throws IOException {
    newest =
        newestPage(project)
            .orElseThrow(() ->
                new UsageException(
                    "%s has no timeline yet; run a failing test, or its replay command"
                        .formatted(project.timelines())));
    super(SimpleFileServer.createFileHandler(project.timelines().toRealPath()));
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

  void printAddresses(PrintStream out) {
    String name =
        URLEncoder.encode(newest.getFileName().toString(), StandardCharsets.UTF_8)
            .replace("+", "%20");
    List.of(
            "Newest timeline: " + address() + name,
            "All timelines:   " + address(),
            "VS Code forwards the port when you click a link. With plain SSH, first run this on your computer:",
            "  ssh -N -L %1$d:%2$s:%1$d HOST".formatted(address().getPort(), address().getHost()),
            "Press Ctrl-C to stop.")
        .forEach(out::println);
  }
}
