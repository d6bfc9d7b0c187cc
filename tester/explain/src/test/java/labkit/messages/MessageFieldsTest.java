package labkit.messages;

import static labkit.timeline.SyntheticRun.json;
import static org.assertj.core.api.Assertions.assertThat;

import codec.Codec;
import java.util.Arrays;
import java.util.List;
import labkit.events.MessageJson;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageFieldsTest {

  @Test
  void ignoresCaseAndUnderscoresInNames() {
    MessageFields fields = of("{'Term': 7, 'prev_log_index':12,'VoteGranted':true,'ok':false}");
    assertThat(fields.number("term")).isEqualTo(7);
    assertThat(fields.number("prevlogindex")).isEqualTo(12);
    assertThat(fields.isTrue("votegranted")).isTrue();
    assertThat(fields.isFalse("votegranted")).isFalse();
    assertThat(fields.isFalse("ok")).isTrue();
    assertThat(fields.isTrue("success") || fields.isFalse("success")).isFalse();
    assertThat(fields.number("leader")).isEqualTo(MessageFields.UNKNOWN);
  }

  @Test
  void hashesACommandAsItIsEncodedInARequest() {
    record Entry(int term, Object command) {}
    record Request(List<Entry> entries) {}
    byte[] request = Codec.encode(new Request(List.of(new Entry(1, -7), new Entry(1, "x y"))));

    assertThat(MessageFields.of(MessageJson.whole(request)).entries())
        .extracting(MessageFields.Entry::commandHash)
        .containsExactly(MessageFields.hashOf(-7), MessageFields.hashOf("x y"));
  }

  @Test
  void treatsInvalidNumbersAsUnknown() {
    MessageFields fields = of("{'a':-1,'b':1.5,'c':99999999999,'d':'12','e':'x','f':null}");

    assertThat(fields.names().map(fields::number)).containsExactly(-1, -1, -1, 12, -1, -1);
  }

  @Test
  void decodesStrings() {
    MessageFields fields = of("{'key':'a\\\\b\\u00e4','n':3,'o':{'x':['}',']']},'value':'}'}");
    assertThat(fields.text("key")).contains("a\\bä");
    assertThat(fields.text("n")).contains("3");
    assertThat(fields.text("value")).contains("}");
    assertThat(fields.text("o")).isEmpty();
  }

  @Test
  void readsEntryTerms() {
    assertThat(terms("{'entries':[{'term':1,'command':{'term':9}},{'command':5,'TERM':2}]}"))
        .containsExactly(1, 2);
    assertThat(terms("{'peers':[1,2],'entries':[{'term':3}]}")).containsExactly(3);
    assertThat(terms("{'items':[{'t':3},7]}"))
        .containsExactly(MessageFields.UNKNOWN, MessageFields.UNKNOWN);
    assertThat(terms("{'entries':[]}")).isEmpty();
    assertThat(terms("{'term':1}")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 12, 20, 31, 40, 52, 60})
  void readsATruncatedMessageUpToTheCut(int length) {
    byte[] whole =
        json("{'term':1234,'leader':true,'entries':[{'term':1},{'term':2}],'x':5}").bytes();
    MessageFields fields =
        MessageFields.of(new MessageJson(Arrays.copyOf(whole, length), whole.length));
    assertThat(fields.hasAllEntries()).isEqualTo(length > 58);
    assertThat(fields.number("term")).isEqualTo(length > 12 ? 1234 : MessageFields.UNKNOWN);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "7", "nonsense", "{", "{'a'", "{'a':}", "{7:8}", "[1]", "{'a':1 2}"})
  void toleratesMalformedJson(String text) {
    MessageFields fields = of(text);
    assertThat(fields.number("term")).isEqualTo(MessageFields.UNKNOWN);
    assertThat(fields.text("b")).isEmpty();
  }

  private static int[] terms(String json) {
    return of(json).entries().stream().mapToInt(MessageFields.Entry::term).toArray();
  }

  private static MessageFields of(String text) {
    return MessageFields.of(json(text));
  }
}
