package labkit.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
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
        .doesNotContain("Content-Length")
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

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Content-Length: 0\r\nContent-Length: 1\r\n\r\n",
        "Host: localhost\r\n\r\n",
        " folded\r\n\r\n",
        "Transfer-Encoding: gzip, chunked\r\n\r\n0\r\n\r\n",
        CHUNKED + "1\r\nnew\r\n0\r\n\r\n",
        CHUNKED + "100000000\r\n\r\n",
        CHUNKED + "\r\n\r\n"
      })
  void executesNothingAfterAFramingError(String ending) throws IOException {
    assertThat(sendRaw(PUT + ending + PUT + "\r\n"))
        .containsOnlyOnce("HTTP/1.1 ")
        .contains("Connection: close");
    assertThat(http.get("k").body()).isEqualTo("old");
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
