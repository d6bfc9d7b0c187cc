package labkit.serve;

import java.util.Map;

/** An HTTP response. Its headers override those that every response has. */
record Response(HttpStatus status, String body, Map<String, String> headers) {

  /** A response with one line of text for a person. */
  static Response message(HttpStatus status, String text) {
    return new Response(status, text + "\n", Map.of());
  }

  static Response message(HttpStatus status, String text, String header, String value) {
    return new Response(status, text + "\n", Map.of(header, value));
  }

  /** Ends the handling of a request that will not be executed. */
  static final class Refusal extends Exception {

    private final Response response;

    Refusal(Response response) {
      super(response.body(), null, false, false);
      this.response = response;
    }

    Refusal(HttpStatus status, String text) {
      this(message(status, text));
    }

    Response response() {
      return response;
    }
  }
}
