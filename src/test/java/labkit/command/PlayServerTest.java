package labkit.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the page that the command has opened reaches the solution. */
class PlayServerTest {

  private final CurrentSolution solution = new CurrentSolution();
  private PlayServer server;

  @BeforeEach
  void start() throws IOException {
    server = new PlayServer(solution, new ScriptFolder("raft1", "raft", "make", ""));
  }

  @AfterEach
  void end() {
    server.close();
  }

  private String host() {
    return server.address().getAuthority();
  }

  private String path() {
    return server.address().getPath();
  }

  /** Sends a request as it is written here, which no browser would do. */
  private String ask(String method, String path, String headers, String body) throws IOException {
    URI address = server.address();
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), address.getPort())) {
      byte[] bytes = body.getBytes(UTF_8);
      String head =
          "%s %s HTTP/1.1\r\n%sContent-Length: %d\r\nConnection: close\r\n\r\n"
              .formatted(method, path, headers, bytes.length);
      socket.getOutputStream().write(head.getBytes(UTF_8));
      socket.getOutputStream().write(bytes);
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private String ask(String what) throws IOException {
    return ask("GET", path() + what, "Host: " + host() + "\r\n", "");
  }

  private String post(String what, String body) throws IOException {
    return ask("POST", path() + what, "Host: " + host() + "\r\n", body);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "play.css", "play.js", "edit.js", "lesson"})
  void thePageIsThere(String part) throws IOException {
    assertThat(ask(part))
        .startsWith("HTTP/1.1 200")
        .containsIgnoringCase("content-security-policy: default-src 'none'");
  }

  @ParameterizedTest
  @CsvSource({
    "example.org, ''",
    "localhost, ''",
    "HOST, http://example.org",
    "HOST, null",
  })
  void aForeignPageIsRefused(String host, String origin) throws IOException {
    String headers =
        "Host: %s\r\n%s"
            .formatted(
                host.replace("HOST", host()), origin.isEmpty() ? "" : "Origin: " + origin + "\r\n");
    assertThat(ask("POST", path() + "run", headers, "wait 1")).startsWith("HTTP/1.1 403");
  }

  @Test
  void whoDoesNotKnowTheSecretIsRefused() throws IOException {
    String headers = "Host: " + host() + "\r\n";
    assertThat(ask("GET", "/", headers, "")).startsWith("HTTP/1.1 403");
    assertThat(ask("GET", "/aaaaaaaaaaaaaaaaaaaaaaaa/", headers, "")).startsWith("HTTP/1.1 403");
    assertThat(ask("none")).startsWith("HTTP/1.1 404");
  }

  @Test
  void aSolutionThatDoesNotCompileSaysWhy() throws IOException {
    solution.change(List.of("Raft.java:1: error: <b>"));
    assertThat(post("run", "wait 1"))
        .contains("\"version\":1", "\"problem\":[\"Raft.java:1: error: <b>\"]", "\"data\":null");
    assertThat(ask("solution?0")).endsWith("1");
    assertThat(ask("solution?x")).startsWith("HTTP/1.1 400");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "a%2Fb", "..%2Fx", "a%20b", "figure-8"})
  void aScriptIsNotSavedElsewhereOrOverAnotherOne(String name) throws IOException {
    assertThat(post("save?" + name, "wait 1")).contains("name");
  }
}
