package labkit.checker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.GoldenFile;
import labkit.checker.KvInput.Get;
import labkit.checker.KvInput.Put;
import labkit.checker.KvOutput.Found;
import labkit.checker.KvOutput.Maybe;
import labkit.checker.KvOutput.NoKey;
import labkit.checker.KvOutput.Stored;
import labkit.checker.KvOutput.WrongVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Histories survive a round trip through a file, and invalid files are rejected. */
@Tag("golden")
class HistoryFileTest {

  private static final String CALL =
      "{\"seq\":1,\"t\":0.5,\"ev\":\"call\",\"op\":7,\"client\":3,\"f\":\"get\",\"key\":\"k\"}";

  @TempDir private Path folder;

  @Test
  void roundTripsUnusualStringsAndVersions() throws IOException {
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
    assertThat(Files.readAllLines(file)).startsWith("{\"format\":1}");
  }

  @Test
  void acceptsUnorderedAndBlankLines() throws IOException {
    Path file =
        file("", "{\"seq\":2,\"t\":0.6,\"ev\":\"return\",\"op\":7,\"err\":\"ErrNoKey\"}", CALL);

    var answer = new Operation.Return<KvOutput>(new NoKey(), 2, 0.6);
    assertThat(HistoryFile.read(file))
        .containsExactly(new Operation<>(7, 3, new Get("k"), 1, 0.5, Optional.of(answer)));
  }

  @Test
  void reportsTheInvalidLine() throws IOException {
    String secondLines =
        """
        rubbish
        null
        []
        {"seq":2,"t":0.6,"ev":"ret
        {"seq":2}{"seq":3}
        {"seq":2,"t":NaN}
        {"seq":2,"t":1e999}
        {"seq":2,"t":"n/a"}
        {"seq":2,"t":"NaN"}
        {"seq":true}
        {"seq":2,"client":"c1"}
        {"seq":2,"val":["a"]}
        {"format":"one"}
        {"seq":2,"op":null}
        {"seq":2,"op":4294967303}
        {"seq":2.5}
        {"seq":2,"op":7,"t":1,"ev":"return","err":"OK","err":"ErrNoKey"}
        {}
        {"seq":2}
        {"seq":2,"op":8}
        {"seq":2,"op":8,"t":1}
        {"seq":2,"op":8,"t":1,"ev":"crash"}
        {"seq":2,"op":8,"t":1,"ev":"call"}
        {"seq":2,"op":8,"t":1,"ev":"call","client":1}
        {"seq":2,"op":8,"t":1,"ev":"call","client":1,"key":"k"}
        {"seq":2,"op":8,"t":1,"ev":"call","client":1,"key":"k","f":"cas"}
        {"seq":2,"op":8,"t":1,"ev":"call","client":1,"key":"k","f":"put","ver":0}
        {"seq":2,"op":8,"t":1,"ev":"call","client":1,"key":"k","f":"put","val":"a"}
        {"seq":2,"op":7,"t":1,"ev":"call","client":1,"key":"k","f":"get"}
        {"seq":1,"op":8,"t":1,"ev":"call","client":1,"key":"k","f":"get"}
        {"seq":2,"op":8,"t":1,"ev":"return","err":"ErrNoKey"}
        {"seq":0,"op":7,"t":1,"ev":"return","err":"ErrNoKey"}
        {"seq":9223372036854775807,"op":7,"t":1,"ev":"return","err":"ErrNoKey"}
        {"seq":2,"op":7,"t":1,"ev":"return"}
        {"seq":2,"op":7,"t":1,"ev":"return","err":"Oops"}
        {"seq":2,"op":7,"t":1,"ev":"return","err":"ErrMaybe"}
        {"seq":2,"op":7,"t":1,"ev":"return","err":"OK"}
        {"seq":2,"op":7,"t":1,"ev":"return","err":"OK","val":"a"}
        """;
    StringBuilder errors = new StringBuilder();
    for (String line : secondLines.lines().toList()) {
      Path file = file(CALL, line);
      String error =
          assertThatIOException()
              .isThrownBy(() -> HistoryFile.read(file))
              .withMessageStartingWith("line 2: ")
              .actual()
              .getMessage();
      errors.append(line).append("\n    ").append(error).append('\n');
    }
    GoldenFile.assertMatches("history-file-errors", errors.toString());
  }

  @Test
  void rejectsBinaryFile() throws IOException {
    Path file = Files.write(folder.resolve("binary"), new byte[] {(byte) 0xff, (byte) 0xfd, 1});

    assertThatThrownBy(() -> HistoryFile.read(file))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("UTF-8");
  }

  @ParameterizedTest
  @CsvSource({
    "UTF-8, '\uFEFF'",
    "UTF-16LE, '\uFEFF'",
    "UTF-16BE, '\uFEFF'",
  })
  void readsUtf16AndByteOrderMarks(Charset charset, String mark) throws IOException {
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
        .hasMessageStartingWith("line 2: ")
        .hasMessageEndingWith("rubbish");
  }

  @Test
  void refusesUtf16WithoutAMark() throws IOException {
    Path file = Files.writeString(folder.resolve("saved.jsonl"), CALL, Charset.forName("UTF-16LE"));

    assertThatThrownBy(() -> HistoryFile.read(file)).hasMessageEndingWith("save it as UTF-8");
  }

  @Test
  void readsFormat1AndRejectsNewerFormats() throws IOException {
    assertThat(HistoryFile.read(file("{\"format\":1}", CALL))).hasSize(1);

    for (String first : List.of("{\"format\":2}", "{ \"format\": 2, \"keys\": [] }")) {
      Path file = file(first, "what nobody knows yet");
      assertThatThrownBy(() -> HistoryFile.read(file))
          .isInstanceOf(IOException.class)
          .hasMessageContaining("format 2");
    }
  }

  private Path file(String... lines) throws IOException {
    return Files.write(folder.resolve("history.jsonl"), List.of(lines));
  }
}
