package labkit.processes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import labkit.cluster.GoldenMessages;
import labkit.processes.Frame.Kind;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The frames, byte by byte, as docs/contributors/processes.md describes them. */
@Tag("golden")
class FramesTest {

  private static final GoldenMessages GOLDEN = new GoldenMessages("frames");

  @Test
  void encodesLengthKindNumberAndParts() {
    Frame frame = new Frame(Kind.ANSWER, 258, Arrays.asList(new byte[] {7}, null));

    assertThat(HexFormat.of().formatHex(frame.toBytes()))
        .isEqualTo("0000000e" + "01" + "00000102" + "0000000107" + "ffffffff");
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  void everyKindRoundTrips(Kind kind) throws IOException {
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
  @ValueSource(
      strings = {
        "00000004",
        "48656c6c",
        "ffffffff",
        "00000005fe00000000",
        "00000006000000000000",
        "0000000900000000000000000a",
        "00000009000000000080000000"
      })
  void anInvalidFrameIsRefused(String hex) {
    byte[] bytes = HexFormat.of().parseHex(hex);

    assertThatThrownBy(() -> readAll(bytes))
        .isInstanceOf(BadFrameException.class)
        .satisfies(GOLDEN.entry(hex));
  }

  @Test
  void aFrameThatIsTooLongIsNotSent() {
    Frame frame = new Frame(Kind.CALL, 0, List.of(new byte[Frame.MAX_BYTES]));

    assertThatThrownBy(frame::toBytes)
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("16,777,225")
        .satisfies(GOLDEN.entry("too long to send"));
  }

  private static List<Frame> readAll(byte[] bytes) throws IOException {
    List<Frame> frames = new ArrayList<>();
    Frame.readAll(new ByteArrayInputStream(bytes), frames::add);
    return frames;
  }
}
