package labkit.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.checker.KvInput.Get;
import labkit.checker.KvInput.Put;
import labkit.checker.KvOutput.Found;
import labkit.checker.KvOutput.Maybe;
import labkit.checker.KvOutput.NoKey;
import labkit.checker.KvOutput.Stored;
import labkit.checker.KvOutput.WrongVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A history goes to a file and comes back as it was; a file that is none is refused. */
class HistoryFileTest {

  private static final String CALL =
      "{\"seq\":1,\"t\":0.5,\"ev\":\"call\",\"op\":7,\"client\":3,\"f\":\"get\",\"key\":\"k\"}";

  @TempDir private Path folder;

  @Test
  void readsWhatItWritesEvenOddTextsAndVersions() throws IOException {
    History<KvInput, KvOutput> history = new History<>();
    history.call(1, new Get("k")).returned(new NoKey());
    var slow = history.call(2, new Put("k", "a \"quoted\"\nline, \u00fc", 0));
    history.call(3, new Put("k", "b", 1)).returned(new WrongVersion());
    slow.returned(new Stored());
    history.call(1, new Put("k", "c", 1)).returned(new Maybe());
    history.call(1, new Get("k")).returned(new Found("c", 2));
    history.call(4, new Get("never answered"));
    history.call(-1, new Put("\ud83d\ude00", "\u2028", Long.MAX_VALUE));
    history.call(2, new Get("")).returned(new Found("\u0000", -3));

    Path file = folder.resolve("a folder/history.jsonl");
    HistoryFile.write(file, history.operations());

    assertThat(HistoryFile.read(file)).isEqualTo(history.operations());
  }

  @Test
  void linesMayComeInAnyOrderAndBeBlank() throws IOException {
    Path file =
        file("", "{\"seq\":2,\"t\":0.6,\"ev\":\"return\",\"op\":7,\"err\":\"ErrNoKey\"}", CALL);

    var answer = new Operation.Return<KvOutput>(new NoKey(), 2, 0.6);
    assertThat(HistoryFile.read(file))
        .containsExactly(new Operation<>(7, 3, new Get("k"), 1, 0.5, Optional.of(answer)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          rubbish | this is no event: rubbish
          null | this is no event: null
          [] | this is no event: []
          {"seq":2,"t":0.6,"ev":"ret | this is no event: {"seq":2,"t":0.6,"ev":"ret
          {"seq":2}{"seq":3} | this is no event: {"seq":2}{"seq":3}
          {"seq":2,"t":NaN} | this is no event: {"seq":2,"t":NaN}
          {"seq":2,"t":1e999} | "t" must be a finite number, not 1e999
          {"seq":2,"t":"n/a"} | "t" must be a finite number, not "n/a"
          {"seq":2,"t":"NaN"} | "t" must be a finite number, not "NaN"
          {"seq":true} | "seq" must be a 64-bit integer, not true
          {"seq":2,"client":"c1"} | "client" must be a 32-bit integer, not "c1"
          {"seq":2,"val":["a"]} | "val" must be a string, not ["a"]
          {"format":"one"} | "format" must be a 32-bit integer, not "one"
          {"seq":2,"op":null} | "op" must not be null
          {"seq":2,"op":4294967303} | "op" must be a 32-bit integer, not 4294967303
          {"seq":2.5} | "seq" must be a 64-bit integer, not 2.5
          {} | "seq" is missing
          {"seq":2} | "op" is missing
          {"seq":2,"op":8} | "t" is missing
          {"seq":2,"op":8,"t":1} | "ev" is missing
          {"seq":2,"op":8,"t":1,"ev":"crash"} | "ev" must be call or return
          {"seq":2,"op":8,"t":1,"ev":"call"} | "client" is missing
          {"seq":2,"op":8,"t":1,"ev":"call","client":1} | "key" is missing
          {"seq":2,"op":8,"t":1,"ev":"call","client":1,"key":"k"} | "f" is missing
          {"seq":2,"op":8,"t":1,"ev":"call","client":1,"key":"k","f":"cas"} | "f" must be get or put
          {"seq":2,"op":8,"t":1,"ev":"call","client":1,"key":"k","f":"put","ver":0} | "val" is missing
          {"seq":2,"op":8,"t":1,"ev":"call","client":1,"key":"k","f":"put","val":"a"} | "ver" is missing
          {"seq":2,"op":7,"t":1,"ev":"call","client":1,"key":"k","f":"get"} | operation 7 was called before
          {"seq":1,"op":8,"t":1,"ev":"call","client":1,"key":"k","f":"get"} | another line has seq 1, too
          {"seq":2,"op":8,"t":1,"ev":"return","err":"ErrNoKey"} | operation 8 returns, but no call of it is pending
          {"seq":0,"op":7,"t":1,"ev":"return","err":"ErrNoKey"} | operation 7 returns, but no call of it is pending
          {"seq":9223372036854775807,"op":7,"t":1,"ev":"return","err":"ErrNoKey"} | a stamp is 9223372036854775807; no call or return is so early or so late
          {"seq":2,"op":7,"t":1,"ev":"return"} | "err" is missing
          {"seq":2,"op":7,"t":1,"ev":"return","err":"Oops"} | "err" must be OK, ErrNoKey, ErrVersion or ErrMaybe
          {"seq":2,"op":7,"t":1,"ev":"return","err":"ErrMaybe"} | a get cannot return ErrMaybe
          {"seq":2,"op":7,"t":1,"ev":"return","err":"OK"} | "val" is missing
          {"seq":2,"op":7,"t":1,"ev":"return","err":"OK","val":"a"} | "ver" is missing
          """)
  void namesTheLineThatIsWrong(String secondLine, String problem) throws IOException {
    Path file = file(CALL, secondLine);

    assertThatThrownBy(() -> HistoryFile.read(file)).hasMessage("line 2: " + problem);
  }

  @Test
  void refusesWhatIsNoText() throws IOException {
    Path file = Files.write(folder.resolve("binary"), new byte[] {(byte) 0xff, (byte) 0xfd, 1});

    assertThatThrownBy(() -> HistoryFile.read(file)).hasMessage("this is no UTF-8 text");
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8, '\uFEFF'",
    "UTF-16LE, '\uFEFF'",
    "UTF-16LE, ''",
    "UTF-16BE, '\uFEFF'",
    "UTF-16BE, ''",
  })
  void readsWhatEditorsAndShellsMakeOfAFile(Charset charset, String mark) throws IOException {
    String put =
        "{\"seq\":2,\"t\":1,\"ev\":\"call\",\"op\":8,\"client\":3,"
            + "\"f\":\"put\",\"key\":\"\u0a00\u010a\",\"val\":\"\ud83d\ude00\",\"ver\":0}";
    Path file = folder.resolve("saved.jsonl");
    Files.write(file, (mark + "\r\n" + CALL + "\r\n\r\n" + put).getBytes(charset));

    assertThat(HistoryFile.read(file))
        .extracting(Operation::input)
        .containsExactly(new Get("k"), new Put("\u0a00\u010a", "\ud83d\ude00", 0));

    Files.write(file, (mark + CALL + "\r\nrubbish").getBytes(charset));
    assertThatThrownBy(() -> HistoryFile.read(file))
        .hasMessage("line 2: this is no event: rubbish");
  }

  @Test
  void readsFormatOneAndRefusesLaterOnes() throws IOException {
    assertThat(HistoryFile.read(file("{\"format\":1}", CALL))).hasSize(1);

    for (String first : List.of("{\"format\":2}", "{ \"format\": 2, \"keys\": [] }")) {
      Path file = file(first, "what nobody knows yet");
      assertThatThrownBy(() -> HistoryFile.read(file))
          .hasMessage(
              "the history has format 2, but this version of the kit knows no format above 1:"
                  + " check it with the version that wrote it");
    }
  }

  private Path file(String... lines) throws IOException {
    return Files.write(folder.resolve("history.jsonl"), List.of(lines));
  }
}
