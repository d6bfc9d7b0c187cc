package labkit.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import labkit.GoldenFile;
import labkit.script.ScriptException;
import labkit.script.ScriptFile;
import org.apache.commons.lang3.StringUtils;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The playground's HTTP interface and access control. */
class PlaygroundServerTest {

  private final CurrentSolution solution = new CurrentSolution();
  private LocalServer server;

  @TempDir private Path scripts;
  @TempDir private Path drafts;

  @BeforeEach
  void start() throws IOException {
    server =
        new LocalServer(
            new PlaygroundServer(
                solution,
                new ScriptFolder("raft1", scripts, "make", Optional.empty()),
                new Drafts(drafts)));
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private String host() {
    return server.address().getAuthority();
  }

  private String path() {
    return server.address().getPath();
  }

  /** Sends a raw request, so that tests can set headers that a browser would not. */
  private String request(String method, String path, String headers, String body)
      throws IOException {
    URI address = server.address();
    try (Socket socket = new Socket(address.getHost(), address.getPort())) {
      byte[] bytes = body.getBytes(UTF_8);
      String head =
          "%s %s HTTP/1.1\r\n%sContent-Length: %d\r\nConnection: close\r\n\r\n"
              .formatted(method, path, headers, bytes.length);
      socket.getOutputStream().write(head.getBytes(UTF_8));
      socket.getOutputStream().write(bytes);
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }

  private String request(String what) throws IOException {
    return request("GET", path() + what, "Host: " + host() + "\r\n", "");
  }

  private String post(String what, String body) throws IOException {
    return request("POST", path() + what, "Host: " + host() + "\r\n", body);
  }

  @ParameterizedTest
  @ValueSource(strings = {"play.css", "play.js", "edit.js", "actions.js", "lesson", "drafts"})
  void servesEachResource(String part) throws IOException {
    assertThat(request(part))
        .startsWith("HTTP/1.1 200")
        .containsIgnoringCase("content-security-policy: default-src 'none'");
  }

  @Test
  void thePlaygroundAllowsOnlyItsOwnScriptsAndNoFraming() throws IOException {
    assertThat(request(""))
        .startsWith("HTTP/1.1 200")
        .containsIgnoringCase("content-security-policy: frame-ancestors 'none'")
        .containsPattern("content=\"default-src 'none';.* script-src 'sha256-[^']+' 'self';");
  }

  @ParameterizedTest
  @CsvSource({
    "example.org, ''",
    "localhost.example.org, ''",
    "127.0.0.1.example.org:80, http://127.0.0.1.example.org:80",
    "HOST, http://localhost:1",
    "HOST, http://example.org",
    "HOST, null",
  })
  void rejectsForeignHostOrOrigin(String host, String origin) throws IOException {
    String headers =
        "Host: %s\r\n%s"
            .formatted(
                host.replace("HOST", host()), origin.isEmpty() ? "" : "Origin: " + origin + "\r\n");
    assertThat(request("POST", path() + "run", headers, "wait 1")).startsWith("HTTP/1.1 403");
  }

  @ParameterizedTest
  @CsvSource({
    "localhost:8080, Origin: http://localhost:8080",
    "127.0.0.1:8080, Origin: http://127.0.0.1:8080",
    "[::1]:8080, Origin: http://[::1]:8080",
    "localhost, Origin: http://localhost",
    "localhost:8080, Origin: https://localhost:8080",
    "localhost:8080, Origin: https://proxy.example.org;Sec-Fetch-Site: same-origin",
  })
  void aForwardedPortIsAccepted(String host, String others) throws IOException {
    String headers = "Host: %s\r\n%s\r\n".formatted(host, others.replace(";", "\r\n"));
    assertThat(request("POST", path() + "run", headers, "wait 1")).startsWith("HTTP/1.1 200");
  }

  @Test
  void rejectsRequestWithoutSecret() throws IOException {
    String headers = "Host: " + host() + "\r\n";
    assertThat(request("GET", "/", headers, "")).startsWith("HTTP/1.1 403");
    assertThat(request("GET", "/aaaaaaaaaaaaaaaaaaaaaaaa/", headers, ""))
        .startsWith("HTTP/1.1 403");
    assertThat(request("none")).startsWith("HTTP/1.1 404");
  }

  @Test
  void reportsCompileErrors() throws IOException {
    solution.publishVersion(List.of("Raft.java:1: error: <b>"));
    assertThat(post("run", "wait 1"))
        .contains("\"version\":1", "\"problem\":[\"Raft.java:1: error: <b>\"]", "\"data\":null");
    assertThat(field(request("changes?0-"), "solution")).isEqualTo("1");
    assertThat(request("changes?x")).startsWith("HTTP/1.1 400");
  }

  @Test
  void theLongPollEndsWhenAScriptChanges() throws IOException {
    String before = field(request("lesson"), "version");
    Files.writeString(scripts.resolve("new.play"), "heal");

    assertThat(field(request("changes?0-" + before), "scripts"))
        .isNotEqualTo(before)
        .isEqualTo(field(request("lesson"), "version"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "?", "?a%2Fb", "?..%2Fx", "?a%20b", "?.hidden", "?nul", "?COM1"})
  void aBadNameIsRefused(String query) throws IOException {
    assertNotSaved(post("save" + query, "wait 1"));
    assertThat(scripts).isEmptyDirectory();
  }

  @Test
  void onlyPostSaves() throws IOException {
    assertThat(request("save?mine")).startsWith("HTTP/1.1 405");
    assertThat(scripts).isEmptyDirectory();
  }

  @Test
  void saveReplacesOnlyWhatItWroteItself() throws IOException {
    Path theirs = Files.writeString(scripts.resolve("theirs.play"), "heal");
    assertNotSaved(post("save?theirs", "wait 1"));
    assertThat(theirs).hasContent("heal");

    Path mine = scripts.resolve("mine.play");
    String first = revisionIn(post("save?mine.play", "wait 1"));
    assertNotSaved(post("save?mine", "wait 2"));
    String second = saveIfMatch(first, "wait 2");
    assertThat(second).contains("make SCRIPT=mine raft1");
    assertThat(mine).hasContent("wait 2");

    Files.writeString(mine, "wait 2 # edited");
    String refusal = saveIfMatch(revisionIn(second), "wait 3");
    assertNotSaved(refusal);
    assertThat(mine).hasContent("wait 2 # edited");

    String agreed = saveIfMatch(field(refusal, "conflict"), "wait 3");
    assertThat(field(agreed, "oldText")).isEqualTo("wait 2 # edited");
    assertThat(mine).hasContent("wait 3");
  }

  @Test
  void anOpenedScriptCanBeSavedAndItsOldTextBecomesADraft() throws IOException {
    Path mine = Files.writeString(scripts.resolve("mine.play"), "heal\r\n");
    String revision = StringUtils.substringBetween(request("lesson"), "{\"mine.play\":\"", "\"");

    saveIfMatch(String.valueOf(revision), "wait 1");

    assertThat(mine).hasContent("wait 1");
    assertThat(request("drafts")).contains("heal");
  }

  @Test
  void aTabDoesNotOverwriteAnotherTab() throws IOException {
    String first = revisionIn(saveIfMatch("", "wait 1"));
    assertNotSaved(saveIfMatch("", "heal"));
    assertThat(revisionIn(saveIfMatch(first, "wait 2"))).isNotEqualTo(first);
    assertNotSaved(saveIfMatch(first, "heal"));
    assertThat(scripts.resolve("mine.play")).hasContent("wait 2");
  }

  private String saveIfMatch(String revision, String script) throws IOException {
    String headers = "Host: %s\r\nIf-Match: \"%s\"\r\n".formatted(host(), revision);
    return request("POST", path() + "save?mine", headers, script);
  }

  private static String body(String response) {
    return StringUtils.substringAfter(response, "\r\n\r\n");
  }

  private static String field(String response, String name) {
    return JsonParser.parseString(body(response)).getAsJsonObject().get(name).getAsString();
  }

  private static String revisionIn(String response) {
    return field(response, "revision");
  }

  @Test
  void saveDoesNotWriteThroughALink() throws IOException {
    Files.createSymbolicLink(scripts.resolve("mine.play"), drafts.resolve("elsewhere"));
    assertNotSaved(post("save?mine", "wait 1"));
    assertThat(drafts).isEmptyDirectory();
  }

  @Test
  void aFolderThatCannotBeWrittenIsReported() throws IOException {
    Files.delete(scripts);
    Files.createFile(scripts);
    assertNotSaved(post("save?mine", "wait 1"));
    assertThat(request("lesson")).startsWith("HTTP/1.1 200").contains("\"problems\":[\"");
    Files.delete(scripts);
  }

  @Test
  void aScriptIsAcceptedOnlyIfItCanBeReadBack() throws IOException, ScriptException {
    String largest = "#".repeat(ScriptFile.MAX_BYTES);
    for (String tooLarge : List.of(largest + "#", largest.repeat(30))) {
      assertThat(post("run", tooLarge)).startsWith("HTTP/1.1 413");
      assertThat(post("save?large", tooLarge)).startsWith("HTTP/1.1 413");
    }
    assertThat(scripts).isEmptyDirectory();

    post("save?large", largest);
    assertThat(ScriptFile.of(scripts.resolve("large.play")).text()).isEqualTo(largest);
  }

  @Test
  void badFilesDoNotHideTheOtherScripts() throws IOException {
    Files.createSymbolicLink(scripts.resolve(".#a.play"), Path.of("ada@host.1234"));
    Files.createSymbolicLink(scripts.resolve("dangling.play"), Path.of("gone"));
    Files.createDirectory(scripts.resolve("folder.play"));
    Files.writeString(scripts.resolve("huge.play"), "#".repeat(1_000_000));
    for (String name : List.of("a", "b", "c")) {
      post("save?" + name, "#".repeat(60_000));
    }

    assertThat(request("lesson"))
        .startsWith("HTTP/1.1 200")
        .contains("\"a.play\"", "\"b.play\"", "\"c.play\"")
        .contains("dangling.play", "folder.play", "huge.play")
        .doesNotContain("\"dangling.play\"", "\"folder.play\"")
        .doesNotContain(".#a");
  }

  @Test
  void aDraftSurvivesARestartEvenIfItIsTooLargeToRun() throws IOException {
    String text = "#".repeat(ScriptFile.MAX_BYTES + 1);
    post("draft?1-a", "wait");
    post("draft?1-a", text);
    assertThat(post("draft?..%2Fx", "wait 1")).startsWith("HTTP/1.1 400");
    stop();
    start();

    assertThat(request("drafts")).endsWith("[{\"id\":\"1-a\",\"text\":\"" + text + "\"}]");
  }

  @Tag("golden")
  @Test
  void repliesMatchGoldenFile() throws IOException {
    Files.writeString(scripts.resolve("theirs.play"), "heal");
    List<String> responses =
        List.of(
            request("GET", "/", "Host: " + host() + "\r\n", ""),
            request("none"),
            request("save?mine"),
            request("changes?x"),
            post("draft?A", "wait 1"),
            post("run", "#".repeat(ScriptFile.MAX_BYTES + 1)),
            post("save?.hidden", "wait 1"),
            post("save?nul", "wait 1"),
            post("save?theirs", "wait 1"),
            post("save?mine", "wait 1"),
            saveIfMatch("stale", "heal"),
            saveIfMatch(revisionIn(post("save?mine", "wait 1")), "heal\nheal"));
    String bodies =
        responses.stream()
            .map(it -> body(it).startsWith("{") ? field(it, "message") : body(it))
            .collect(Collectors.joining("\n"));

    GoldenFile.assertMatches("playground-replies", bodies.replace(scripts.toString(), "scripts"));
  }

  private static void assertNotSaved(String response) {
    assertThat(response)
        .startsWith("HTTP/1.1 200")
        .contains("Not saved")
        .doesNotContain("\"revision\"");
  }
}
