package labkit.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import labkit.processes.Frame.Kind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The frames, byte by byte, as docs/internals/processes.md describes them. */
class FramesTest {

  @Test
  void aFrameIsItsLengthItsKindItsNumberAndItsParts() {
    Frame frame = new Frame(Kind.ANSWER, 258, Arrays.asList(new byte[] {7}, null));

    assertThat(HexFormat.of().formatHex(frame.toBytes()))
        .isEqualTo("0000000e" + "01" + "00000102" + "0000000107" + "ffffffff");
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void eachKindComesBackAsItWasSent(Kind kind) throws IOException {
    Frame sent = new Frame(kind, -5, Arrays.asList(new byte[] {1, 2, 3}, null, new byte[0]));

    Frame read = readAll(sent.toBytes()).getFirst();

    assertThat(read).usingRecursiveComparison().isEqualTo(sent);
  }

  @Test
  void aFrameThatWasCutOffIsIgnored() throws IOException {
    byte[] whole = new Frame(Kind.CALL, 0, List.of(new byte[100])).toBytes();
    for (int length = 0; length < whole.length; length++) {
      assertThat(readAll(Arrays.copyOf(whole, length))).isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "00000004, an invalid frame: its length would be 4",
    "48656c6c, an invalid frame: its length would be 1214606444",
    "ffffffff, an invalid frame: its length would be -1",
    "00000005fe00000000, a frame of an unknown kind: -2",
    "00000006000000000000, a frame with 1 bytes too many",
    "0000000900000000000000000a, 'a part that announces 10 bytes, but has 0'",
    "00000009000000000080000000, 'a part that announces -2147483648 bytes, but has 0'",
  })
  void anInvalidFrameIsRefused(String hex, String message) {
    byte[] bytes = HexFormat.of().parseHex(hex);

    assertThatThrownBy(() -> readAll(bytes))
        .isInstanceOf(BadFrameException.class)
        .hasMessage(message);
  }

  @Test
  void aFrameThatIsTooLongIsNotSent() {
    Frame frame = new Frame(Kind.CALL, 0, List.of(new byte[Frame.LONGEST]));

    assertThatThrownBy(frame::toBytes)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("16,777,225 bytes are too many");
  }

  private static List<Frame> readAll(byte[] bytes) throws IOException {
    List<Frame> frames = new ArrayList<>();
    Frame.readAll(new ByteArrayInputStream(bytes), frames::add);
    return frames;
  }
}
