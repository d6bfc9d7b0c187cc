package codec.json;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kit's fast JSON writer behaves exactly like Gson's. */
class QuickWriterTest {

  private static final String ALPHABET =
      "ab\"\\/\b\t\n\f\r\0\u001f\u007fäß€\u2027\u2028\u2029\u202a\ud83d\ude00";

  private static String writeSample(JsonWriter out, String text, long number) throws IOException {
    out.beginArray().value(text).value(number).value(number / 7.0).value(true).nullValue();
    out.beginObject().name(text).value(number).name("x").beginArray().endArray().endObject();
    out.endArray();
    return text;
  }

  /** Random strings made of characters that need escaping, including unpaired surrogates. */
  private static List<String> sampleStrings() {
    Random random = new Random(1);
    return random
        .ints(500, 0, 12)
        .mapToObj(length ->
            random
                .ints(length, 0, ALPHABET.length())
                .collect(
                    StringBuilder::new,
                    (text, i) -> text.append(ALPHABET.charAt(i)),
                    StringBuilder::append)
                .toString())
        .toList();
  }

  @Test
  void writesTheSameAsGson() throws IOException {
    for (String text : sampleStrings()) {
      StringWriter expected = new StringWriter();
      QuickWriter quick = QuickWriter.acquire();
      writeSample(new JsonWriter(expected), text, text.hashCode());
      writeSample(quick.beginArray(), text, text.hashCode());
      quick.endArray();
      // Gson leaves unpaired surrogates to the charset, which cannot encode them.
      String escaped =
          Pattern.compile("\\p{Cs}")
              .matcher("[" + expected + "]")
              .replaceAll(it -> "\\\\u%04x".formatted((int) it.group().charAt(0)));
      assertThat(new String(quick.finish(), UTF_8)).isEqualTo(escaped);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 12_287, 12_288, 12_289, 100_000})
  void writesBase64OfAnyLength(int length) {
    byte[] data = new byte[length];
    new Random(length).nextBytes(data);
    assertThat(new String(Json.encode(data), UTF_8))
        .isEqualTo('"' + Base64.getEncoder().encodeToString(data) + '"');
  }

  @ParameterizedTest
  @ValueSource(longs = {-1, 0, 9, 10, 999_999_999, 1_000_000_000, Integer.MAX_VALUE, 1L << 31})
  void writesLongs(long number) {
    assertThat(new String(Json.encode(number), UTF_8)).isEqualTo(Long.toString(number));
  }

  @ParameterizedTest
  @ValueSource(ints = {511, 65_535, 65_536, 65_537, 1_000_000})
  void escapesEveryCharacterOfALongString(int length) {
    assertThat(new String(Json.encode("\"".repeat(length)), UTF_8))
        .isEqualTo('"' + "\\\"".repeat(length) + '"');
  }

  @Test
  void stringsSurviveARoundTrip() {
    for (String text : sampleStrings()) {
      assertThat(Json.decode(Json.encode(text), String.class)).isEqualTo(text);
    }
    String large = ALPHABET.repeat(30_000);
    assertThat(Json.decode(Json.encode(large), String.class)).isEqualTo(large);
  }

  /** Such JSON may be written by hand or by another program. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{ \"a\" : 1, \"b\" : \"x\" }",
        "{\"b\":\"x\",\"a\":\"1\"}",
        "{\"a\":1.0,\"b\":\"\\u0078\"}"
      })
  void decodesNonCanonicalJson(String json) {
    assertThat(Json.decode(json.getBytes(UTF_8), Pair.class)).isEqualTo(new Pair(1, "x"));
  }

  record Pair(int a, String b) {}
}
