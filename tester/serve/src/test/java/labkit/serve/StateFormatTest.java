package labkit.serve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import labkit.serve.StateFormat.Contents;
import labkit.serve.StateFormat.Owner;
import labkit.serve.StateFormat.UnreadableException;
import org.junit.jupiter.api.Test;

class StateFormatTest {

  /** Written by the first version that had this format. Never change it. */
  static final String FORMAT_1 =
      "524146544c41420a00000001"
          + "000000176d9ea42f20c092d6000000010000000300000008736e617073686f746f6e65"
          + "0000000870485ac72182062c000000032074776f"
          + "00000005c6bb7cccda202eaf0000000432"
          + "0000000abffc2f7ff2fc287600000005207468726565";

  /** Never change this one either. */
  private static final String FORMAT_2 =
      "524146544c41420a00000002"
          + "000000374d232af1179ceb0d000000010000000300000000000000050000000000000006"
          + "0000000000000007000000000000000800000008736e617073686f746f6e65"
          + "000000085cb1853e2182062c000000032074776f"
          + "00000005dd13c99bda202eaf0000000432"
          + "0000000aa4549a28f2fc287600000005207468726565";

  private static final Owner OWNER = new Owner(new UUID(5, 6), 1, 3, 7);

  /** The Raft state after each record. */
  private static final List<String> STATES = List.of("one", "one two", "one 2", "one 2 three");

  private final List<Integer> recordEnds = new ArrayList<>();
  private final byte[] file = write();

  private byte[] write() {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    out.writeBytes(StateFormat.base(OWNER, 8, bytes("one"), bytes("snapshot")));
    recordEnds.add(out.size());
    append(out, 3, " two");
    append(out, 4, "2");
    append(out, 5, " three");
    return out.toByteArray();
  }

  private void append(ByteArrayOutputStream out, int keptLength, String text) {
    out.writeBytes(StateFormat.change(out.size(), keptLength, bytes(text)));
    recordEnds.add(out.size());
  }

  private static byte[] bytes(String text) {
    return text.getBytes(UTF_8);
  }

  private static String stateOf(byte[] file) throws UnreadableException {
    return new String(StateFormat.decode(file).raftState(), UTF_8);
  }

  @Test
  void readsAndWritesFormat2() throws UnreadableException {
    assertThat(HexFormat.of().formatHex(file)).isEqualTo(FORMAT_2);
    assertThat(StateFormat.decode(file))
        .usingRecursiveComparison()
        .isEqualTo(new Contents(OWNER, 11, bytes(STATES.getLast()), bytes("snapshot"), 0));
  }

  @Test
  void readsFormat1() throws UnreadableException {
    Contents contents = StateFormat.decode(HexFormat.of().parseHex(FORMAT_1));
    assertThat(contents.owner()).extracting(Owner::replica, Owner::servers).containsExactly(1, 3);
    assertThat(contents.snapshot()).asString(UTF_8).isEqualTo("snapshot");
    assertThat(contents.raftState()).asString(UTF_8).isEqualTo(STATES.getLast());
  }

  @Test
  void refusesANewerFormat() {
    file[11] = 3;
    assertThatThrownBy(() -> stateOf(file)).hasMessageContaining("has format 3");
  }

  @Test
  void dropsARecordThatIsCutOffAnywhere() throws UnreadableException {
    for (int record = 1; record < STATES.size(); record++) {
      for (int length = recordEnds.get(record - 1); length < recordEnds.get(record); length++) {
        assertThat(stateOf(Arrays.copyOf(file, length))).isEqualTo(STATES.get(record - 1));
      }
    }
  }

  /** A file system may extend a file before the data reaches the disk. */
  @Test
  void dropsALastRecordThatIsPartlyZeros() throws UnreadableException {
    int start = recordEnds.get(2);
    for (int split = start + 4; split < file.length; split++) {
      byte[] withoutHead = file.clone();
      Arrays.fill(withoutHead, start, split, (byte) 0);
      byte[] withoutTail = file.clone();
      Arrays.fill(withoutTail, split, file.length, (byte) 0);
      assertThat(List.of(stateOf(withoutHead), stateOf(withoutTail))).containsOnly(STATES.get(2));
    }
  }

  @Test
  void refusesAnyFlippedBitBeforeTheLastRecord() {
    for (int bit = 0; bit < 8 * recordEnds.get(2); bit++) {
      byte[] damaged = file.clone();
      damaged[bit / 8] ^= (byte) (1 << bit % 8);
      assertThatThrownBy(() -> stateOf(damaged)).isInstanceOf(UnreadableException.class);
    }
  }

  @Test
  void refusesAFileThatEndsInsideItsBase() {
    for (int length = 0; length < recordEnds.getFirst(); length++) {
      byte[] cut = Arrays.copyOf(file, length);
      assertThatThrownBy(() -> stateOf(cut)).isInstanceOf(UnreadableException.class);
    }
  }
}
