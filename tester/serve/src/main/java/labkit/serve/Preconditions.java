package labkit.serve;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import labkit.serve.Response.Refusal;

/**
 * A request's If-Match and If-None-Match headers (RFC 9110, section 13). A key's entity tag is its
 * version. Keys have no modification dates and are never sent in part, so the RFC requires ignoring
 * the other conditional headers.
 *
 * @param ifMatch entity tags as they appear in a header, or {@code *}; empty without the header
 */
record Preconditions(Optional<List<String>> ifMatch, List<String> ifNoneMatch) {

  private static final String ANY = "*";

  /** The quotes around a version are optional, because they are easy to lose in a shell. */
  private static final Pattern ELEMENT =
      Pattern.compile(
          "\\G[ \\t]*+(?:((?:W/)?\"[!#-~\\x80-\\xff]*\")|([0-9]{1,18}))?[ \\t]*+(?:,|\\z)");

  private static final Pattern VERSION = Pattern.compile("\"(0|[1-9][0-9]{0,17})\"");

  static Preconditions of(Map<String, String> headers) throws Refusal {
    return new Preconditions(
        parse(headers, "If-Match"), parse(headers, "If-None-Match").orElse(List.of()));
  }

  private static Optional<List<String>> parse(Map<String, String> headers, String name)
      throws Refusal {
    String value = headers.get(name);
    if (value == null) {
      return Optional.empty();
    }
    if (value.equals(ANY)) {
      return Optional.of(List.of(ANY));
    }
    List<String> tags = new ArrayList<>();
    Matcher element = ELEMENT.matcher(value);
    do {
      if (!element.find()) {
        throw new Refusal(
            HttpStatus.BAD_REQUEST,
            "%s must be * or a list of ETags, as in %s: \"3\".".formatted(name, name));
      }
      if (element.group(1) != null) {
        tags.add(element.group(1));
      } else if (element.group(2) != null) {
        tags.add(etag(Long.parseLong(element.group(2))));
      }
    } while (element.end() < value.length());
    return Optional.of(tags);
  }

  static String etag(long version) {
    return "\"" + version + "\"";
  }

  /** Turns a successful response to a GET or HEAD into a 412 or 304, if a condition is false. */
  Response applyTo(Response found) {
    String etag = found.headers().getOrDefault("ETag", "");
    if (!passesIfMatch(etag)) {
      return Response.message(HttpStatus.PRECONDITION_FAILED, "If-Match does not match the ETag.");
    }
    return passesIfNoneMatch(etag)
        ? found
        : new Response(HttpStatus.NOT_MODIFIED, "", found.headers());
  }

  /**
   * Whether a Put may replace this version, which is 0 for a missing key. Without If-Match, a Put
   * can only create a key.
   */
  boolean allowsPutAt(long version) {
    String etag = etag(version);
    return version == 0
        ? ifMatch.map(tags -> tags.contains(etag)).orElse(true)
        : ifMatch.isPresent() && passesIfMatch(etag) && passesIfNoneMatch(etag);
  }

  /** The version for a Put, if the headers determine it without a look at the key. */
  Optional<Long> onlyVersion() {
    Matcher only = VERSION.matcher(String.join(",", ifMatch.orElse(List.of(etag(0)))));
    return only.matches()
        ? Optional.of(Long.parseLong(only.group(1))).filter(this::allowsPutAt)
        : Optional.empty();
  }

  /** Uses the strong comparison, in which a weak tag matches nothing. */
  private boolean passesIfMatch(String etag) {
    return ifMatch.map(tags -> tags.contains(ANY) || tags.contains(etag)).orElse(true);
  }

  private boolean passesIfNoneMatch(String etag) {
    return Collections.disjoint(ifNoneMatch, List.of(ANY, etag, "W/" + etag));
  }
}
