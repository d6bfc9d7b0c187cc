package labkit.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import labkit.ProjectLayout;
import labkit.files.FileTree;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimelineServerTest {

  @TempDir private Path root;

  private Path write(String name, String text) throws IOException {
    return Files.writeString(FileTree.withParents(root.resolve("target/timeline/" + name)), text);
  }

  /** An HTTP client would neither send this Host nor leave the path as it is. */
  private static String get(TimelineServer server, String host, String path) throws IOException {
    try (Socket socket = new Socket(server.address().getHost(), server.address().getPort())) {
      String request = "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.formatted(path, host).getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  @Test
  void servesTheNewestPageAndItsCodeThroughAnyForwardedPort() throws IOException {
    Files.setLastModifiedTime(write("old.html", "older"), FileTime.fromMillis(0));
    write("my run#1.html", "the page");
    write("run.code.js", "the code");
    ByteArrayOutputStream printed = new ByteArrayOutputStream();

    try (TimelineServer server = new TimelineServer(new ProjectLayout(root))) {
      server.printAddresses(new PrintStream(printed, true, UTF_8));
      URI newest = URI.create(StringUtils.substringBetween(printed.toString(UTF_8), ": ", "\n"));
      String folder = server.address().getPath();

      assertThat(newest).hasHost("127.0.0.1");
      assertThat(get(server, "localhost:8080", newest.getRawPath()))
          .contains("text/html", "no-store")
          .endsWith("the page");
      assertThat(get(server, "localhost", folder + "run.code.js")).endsWith("the code");

      Files.setLastModifiedTime(write("<b>.html", "between"), FileTime.fromMillis(1000));
      assertThat(get(server, "localhost", folder))
          .containsSubsequence("\"my%20run%231.html\">my run#1<", ">&lt;b&gt;<", "\"old.html\"")
          .doesNotContain("run.code.js");
    }
  }

  @Test
  void servesNothingToOtherUsersOrSitesAndNothingOutsideItsFolder() throws IOException {
    Files.createSymbolicLink(
        write("run.html", "private").resolveSibling("link"), write("../outside", "private"));

    try (TimelineServer server = new TimelineServer(new ProjectLayout(root))) {
      String folder = server.address().getPath();
      for (String path : new String[] {"/", "/run.html", folder + "../outside", folder + "link"}) {
        assertThat(get(server, "localhost", path))
            .startsWith(path.startsWith(folder) ? "HTTP/1.1 404" : "HTTP/1.1 403")
            .doesNotContain("private");
      }
      assertThat(get(server, "example.org", folder + "run.html")).startsWith("HTTP/1.1 403");
    }
  }

  @Test
  void saysHowToGetATimelineIfThereIsNone() {
    assertThatThrownBy(() -> new TimelineServer(new ProjectLayout(root)))
        .hasMessageContaining("run a failing test");
  }
}
