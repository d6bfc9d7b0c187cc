package labkit.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Conditional requests (RFC 9110) and framing (RFC 9112). The key k starts at version 1. */
class HttpConformanceTest {

  private static final byte[] EMPTY = {};
  private static final byte[] NEW = "new".getBytes(UTF_8);
  private static final String PUT = "PUT /kv/k HTTP/1.1\r\nHost: localhost\r\nIf-Match: *\r\n";
  private static final String CHUNKED = "Transfer-Encoding: chunked\r\n\r\n";

  private final Layout layout;
  private final Replica replica;
  private final HttpConnection http;

  HttpConformanceTest(@TempDir Path data) throws IOException, ServeException {
    layout = FreePorts.layout(1, data);
    Replica.Solution solution =
        new Replica.Solution(
            (peers, _, persister, _) -> new FakeSolution.Server(peers, persister),
            ends -> new FakeSolution.Clerk(ends, Set.of()),
            "");
    replica = Replica.start(layout, 0, solution, new VolatileStorage(), _ -> {});
    http = new HttpConnection(layout.httpAddress(0));
    http.put("k", "old", 0);
  }

  @AfterEach
  void stop() throws IOException {
    http.close();
    replica.close();
  }

  private String sendRaw(String text) throws IOException {
    try (HttpConnection connection = new HttpConnection(layout.httpAddress(0))) {
      return connection.sendRaw(text);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          If-Match: *                                        | 200 | 200 | 412
          If-Match: "1"                                      | 200 | 200 | 412
          if-match: 1                                        | 200 | 200 | 412
          If-Match: "7"                                      | 412 | 412 | 412
          If-Match: "0"                                      | 412 | 412 | 200
          If-Match: "01"                                     | 412 | 412 | 412
          If-Match: W/"1"                                    | 412 | 412 | 412
          If-Match: "*"                                      | 412 | 412 | 412
          If-Match:                                          | 412 | 412 | 412
          If-Match: , "a,b",, "1" ,                          | 200 | 200 | 412
          If-Match: "7" & If-Match: "1"                      | 200 | 200 | 412
          If-None-Match: *                                   | 304 | 412 | 200
          If-None-Match: "7", W/"1"                          | 304 | 412 | 200
          If-None-Match: "7"                                 | 200 | 412 | 200
          If-Match: "7" & If-None-Match: "1"                 | 412 | 412 | 412
          If-Match: "1" & If-None-Match: *                   | 304 | 412 | 412
          If-Match: * & If-None-Match: "7"                   | 200 | 200 | 412
          If-Modified-Since: Fri, 01 Jan 2100 00:00:00 GMT   | 200 | 412 | 200
          If-Unmodified-Since: Sat, 01 Jan 2000 00:00:00 GMT | 200 | 412 | 200
          Range: bytes=0-0 & If-Range: "1"                   | 200 | 412 | 200
          """)
  void evaluatesConditions(String conditions, int read, int replace, int create)
      throws IOException {
    String[] headers = conditions.split(" & ", -1);
    for (String method : List.of("GET", "HEAD")) {
      assertThat(http.send(method, "/kv/k", EMPTY, headers).status()).isEqualTo(read);
      assertThat(http.send(method, "/kv/missing", EMPTY, headers).status()).isEqualTo(404);
    }
    assertThat(http.send("PUT", "/kv/k", NEW, headers).status()).isEqualTo(replace);
    assertThat(http.get("k").body()).isEqualTo(replace == 200 ? "new" : "old");
    assertThat(http.send("PUT", "/kv/missing", NEW, headers).status()).isEqualTo(create);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {"* | 200 | new", "1, 7 | 412 | rival"})
  void reevaluatesConditionsAfterLosingARace(String tags, int status, String value)
      throws IOException {
    String key = FakeSolution.CONTENDED;
    http.put(key, "old", 0);
    assertThat(http.send("PUT", "/kv/" + key, NEW, "If-Match: " + tags).status()).isEqualTo(status);
    assertThat(http.get(key).body()).isEqualTo(value);
  }

  @Test
  void headAndNotModifiedDescribeTheValueWithoutSendingIt() throws IOException {
    assertThat(sendRaw("HEAD /kv/k HTTP/1.1\r\nHost: localhost\r\n\r\n"))
        .contains("Content-Length: 3\r\n", "ETag: \"1\"")
        .endsWith("\r\n\r\n");
    assertThat(sendRaw("GET /kv/k HTTP/1.1\r\nHost: localhost\r\nIf-None-Match: *\r\n\r\n"))
        .contains("ETag: \"1\"")
        .doesNotContain("Content-Length", "Content-Type:")
        .endsWith("\r\n\r\n");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "\r\n",
        "Content-Length: 0\r\n\r\n",
        "Content-Length: 3\r\n\r\nnew",
        CHUNKED + "1;a=b\r\nn\r\n2\r\new\r\n0\r\nChecked: yes\r\n\r\n"
      })
  void executesAPutOnlyIfItsLastByteArrives(String ending) throws IOException {
    String request = PUT + ending;
    for (int length = 1; length < request.length(); length++) {
      assertThat(sendRaw(request.substring(0, length))).startsWith("HTTP/1.1 400");
    }
    assertThat(http.get("k").body()).isEqualTo("old");
    assertThat(sendRaw(request)).startsWith("HTTP/1.1 200");
    assertThat(http.get("k").body()).isEqualTo(ending.contains("ew") ? "new" : "");
  }

  static Stream<Arguments> unreadableRequests() {
    String host = "\r\nHost: localhost\r\n\r\n";
    String half = "x".repeat(HttpReader.MAX_HEAD_BYTES / 2);
    String end = "0\r\n\r\n";
    return Stream.of(
        arguments(400, "GET /status\r\n"),
        arguments(400, "GET status HTTP/1.1" + host),
        arguments(400, "GET * HTTP/1.1" + host),
        arguments(400, "\rGET /status HTTP/1.1" + host),
        arguments(505, "GET /status HTTP/2.0" + host),
        arguments(414, "GET /" + half + half + " HTTP/1.1" + host),
        arguments(400, "GET http://me@localhost/status HTTP/1.1" + host),
        arguments(400, "GET http:///status HTTP/1.1" + host),
        arguments(421, "GET https://localhost/status HTTP/1.1" + host),
        arguments(400, "GET /status HTTP/1.1\r\n\r\n"),
        arguments(400, "GET /status HTTP/1.0\r\nHost: a b\r\n\r\n"),
        arguments(400, "GET /status HTTP/1.1\r\nHost: localhost:x\r\n\r\n"),
        arguments(400, PUT + "Host: localhost\r\n\r\n"),
        arguments(400, PUT + " folded\r\n\r\n"),
        arguments(400, PUT + "A: b\rc\r\n\r\n"),
        arguments(400, PUT + "Content-Length: \f0\r\n\r\n"),
        arguments(400, PUT + "Content-Length: 0\r\nContent-Length: 1\r\n\r\n"),
        arguments(413, PUT + "Content-Length: 1" + "0".repeat(30) + "\r\n\r\n"),
        arguments(501, PUT + "Transfer-Encoding: gzip, chunked\r\n\r\n" + end),
        arguments(400, PUT + "Transfer-Encoding: chunked, gzip\r\n\r\n" + end),
        arguments(400, PUT + "Transfer-Encoding: gzip\r\n\r\n"),
        arguments(400, PUT + "Transfer-Encoding:\r\n\r\n"),
        arguments(400, PUT + "Transfer-Encoding: chunked\r\n" + CHUNKED + end),
        arguments(400, PUT.replace("1.1", "1.0") + "Connection: keep-alive\r\n" + CHUNKED + end),
        arguments(400, PUT + CHUNKED + "2\r\nnew\r\n" + end),
        arguments(400, PUT + CHUNKED + "4\r\nnew\r\n" + end),
        arguments(400, PUT + CHUNKED + "5\r\nnew\r\n" + end),
        arguments(400, PUT + CHUNKED + "3\nnew\r\n" + end),
        arguments(400, PUT + CHUNKED + "3;a\rb\r\nnew\r\n" + end),
        arguments(400, PUT + CHUNKED + "3;a=\"b\r\nnew\r\n" + end),
        arguments(400, PUT + CHUNKED + "0\r\n\n"),
        arguments(400, PUT + CHUNKED + "\r\n\r\n"),
        arguments(413, PUT + CHUNKED + "1" + "0".repeat(30) + "\r\n\r\n"),
        arguments(413, PUT + CHUNKED + ("1;" + half + "\r\nx\r\n").repeat(2) + end),
        arguments(431, PUT + CHUNKED + "0\r\nA: " + half + half + "\r\n\r\n"));
  }

  @ParameterizedTest(name = "{index}: {0}")
  @MethodSource("unreadableRequests")
  void executesNothingAfterAnUnreadableRequest(int status, String request) throws IOException {
    assertThat(sendRaw(request + PUT + "\r\n"))
        .startsWith("HTTP/1.1 " + status)
        .containsOnlyOnce("\r\nDate: ")
        .contains("Connection: close");
    assertThat(http.get("k").body()).isEqualTo("old");
  }

  static Stream<String> unusualRequests() {
    String body = "Content-Length: 3\r\n\r\nnew";
    return Stream.of(
        "PUT /kv/k HTTP/1.0\r\nIf-Match: *\r\n" + body,
        "\r\n\n" + PUT + body + "\r\n",
        (PUT + body).replace("\r", ""),
        PUT.replace("localhost", "LOCALHOST:") + body,
        PUT.replace("localhost", "[::1]:80") + body,
        PUT.replace("localhost", "elsewhere").replace("/kv", "HTTP://localhost/kv") + body,
        PUT + "Content-Length:\t" + "0".repeat(30) + "3 \r\n\r\nnew",
        PUT + "Transfer-Encoding: , Chunked,\r\n\r\n003 ; a = \"\\\";\" ;b\r\nnew\r\n00\r\n\r\n",
        PUT + CHUNKED + "3" + ";a".repeat(10_000) + "\r\nnew\r\n0\r\nIf-Match: 7\r\n\r\n");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("unusualRequests")
  void acceptsWhatTheGrammarAllows(String request) throws IOException {
    assertThat(sendRaw(request)).startsWith("HTTP/1.1 200").containsOnlyOnce("\r\nDate: ");
    assertThat(http.get("k").body()).isEqualTo("new");
  }

  @Test
  void limitsAValueRatherThanItsChunks() throws IOException {
    String full = PUT + CHUNKED + "1\r\nx\r\n".repeat(Request.MAX_VALUE_BYTES);
    assertThat(sendRaw(full + "1\r\nx\r\n0\r\n\r\n")).startsWith("HTTP/1.1 413");
    assertThat(sendRaw(full + "0\r\n\r\n")).startsWith("HTTP/1.1 200");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          1.1 | TE, Close         | close
          1.1 | closed            | keep-alive
          1.0 | Keep-Alive        | keep-alive
          1.0 | keep-alive, close | close
          1.0 | no-keep-alive     | close
          """)
  void readsConnectionAsAList(String version, String options, String expected) throws IOException {
    String request =
        "GET /status HTTP/%s\r\nHost: localhost\r\nConnection: %s\r\n\r\n"
            .formatted(version, options);
    assertThat(sendRaw(request)).contains("Connection: " + expected);
  }

  @ParameterizedTest
  @ValueSource(strings = {"HEAD /kv/k HTTP/2.0\r\n", "HEAD /kv/k", "HEAD / HTTP/1.0\r\n\r\n"})
  void refusesHeadWithoutABody(String request) throws IOException {
    assertThat(sendRaw(request)).matches("(?s)HTTP/1.1 [45].*\r\n\r\n");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          PUT /kv/k  | Content-Length: 65537                      | 413
          PUT /kv/k  | Content-Length: three                      | 400
          PUT /kv/k  | Transfer-Encoding: gzip, chunked           | 501
          PUT /kv/k  | Content-Length: 3 & Content-Encoding: gzip | 415
          PUT /kv/k  | Content-Length: 3 & If-Match: x            | 400
          PUT /kv/k  | Content-Length: 3 & Origin: null           | 403
          PUT /k     | Content-Length: 3                          | 404
          POST /kv/k | Transfer-Encoding: chunked                 | 405
          """)
  void doesNotAskForABodyThatItWouldRefuse(String start, String headers, int status)
      throws IOException {
    http.write(
        "%s HTTP/1.1\r\nHost: localhost\r\nExpect: 100-continue\r\n%s\r\n\r\n"
            .formatted(start, headers.replace(" & ", "\r\n")));
    assertThat(http.readToEnd()).startsWith("HTTP/1.1 " + status).contains("Connection: close");
  }

  @Test
  void asksForAnAcceptableBody() throws IOException {
    http.write(PUT + "Expect: 100-Continue\r\nContent-Length: 3\r\n\r\n");
    assertThat(http.readReply("PUT").status()).isEqualTo(100);
    assertThat(http.sendRaw("new")).startsWith("HTTP/1.1 200");
  }

  @Test
  void refusalReachesAClientThatIsStillSending() throws IOException {
    String large = "x".repeat(8 << 20);
    assertThat(sendRaw(PUT + "Cookie: " + large)).startsWith("HTTP/1.1 431");
    assertThat(http.put("k", large, 1).status()).isEqualTo(413);
  }

  @Test
  void answersPipelinedRequestsInOrder() throws IOException {
    String put = PUT + "Expect: 100-continue\r\nContent-Length: 3\r\n\r\nnew";
    String get = "GET http://localhost/kv/k HTTP/1.0\r\nHost: localhost\r\n\r\n";
    assertThat(sendRaw(put + get))
        .containsSubsequence("100 Continue", "200 OK", "200 OK", "Connection: close")
        .endsWith("new");
  }
}
