package labkit.processes.remote;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import labkit.processes.Frame;
import labkit.processes.Frame.Kind;
import org.jspecify.annotations.Nullable;

/**
 * Generates a node's output at random. Most frames are valid calls, but some have the wrong object,
 * method or arguments, are truncated, or are not frames at all.
 */
final class RandomFrames {

  private static final int MAX_FRAMES = 60;
  private static final int VALID_IN_TEN = 9;
  private static final int HUGE_FRAME_ODDS = 500;
  private static final int HUGE_BYTES = Frame.MAX_BYTES - 1_000;

  /** The test exports three objects: its reports, a disk and a Raft's service. */
  private static final int OBJECTS = 3;

  private static final List<String> METHODS =
      List.of(
          "0 ready()V",
          "0 logged(Ljava/lang/String;Ljava/lang/String;)V topic text",
          "0 annotated(Ljava/lang/String;)V text",
          "0 applied(ILjava/lang/String;)V 1234 command",
          "0 snapshotApplied(I)V 1234",
          "0 processStarting()Z",
          "1 saved([B)V state",
          "1 saved([B[B)V state snapshot",
          "1 appended([B)V more",
          "2 take(Lraft/ApplyMsg;)V {\"Command\":{\"command\":\"text\",\"index\":7}}",
          "2 take(Lraft/ApplyMsg;)V {\"Snapshot\":{\"snapshot\":\"AQ==\",\"term\":1,\"index\":7}}");

  private final Random random;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private int frames;

  RandomFrames(Random random) {
    this.random = random;
    for (int left = random.nextInt(1, MAX_FRAMES); left > 0; left--) {
      bytes.writeBytes(random.nextInt(10) < VALID_IN_TEN ? validFrame() : invalidFrame());
      frames++;
    }
  }

  ByteArrayInputStream output() {
    return new ByteArrayInputStream(bytes.toByteArray());
  }

  int frames() {
    return frames;
  }

  private byte[] validFrame() {
    if (random.nextInt(HUGE_FRAME_ODDS) == 0) {
      return call("1 appended([B)V", new byte[random.nextInt(HUGE_BYTES)]);
    }
    return call(METHODS.get(random.nextInt(METHODS.size())));
  }

  private byte[] call(String call, byte[]... more) {
    List<byte @Nullable []> parts = new ArrayList<>();
    for (String part : call.split(" ", -1)) {
      parts.add(
          part.matches("[0-9]+")
              ? number(Integer.parseInt(part))
              : part.getBytes(StandardCharsets.UTF_8));
    }
    parts.addAll(List.of(more));
    return new Frame(Kind.CALL, random.nextInt(5), parts).toBytes();
  }

  private static byte[] number(int number) {
    return ByteBuffer.allocate(4).putInt(number).array();
  }

  private byte[] invalidFrame() {
    byte[] whole = validFrame();
    return switch (random.nextInt(6)) {
      case 0 -> randomBytes(); // not a frame
      case 1 ->
          new Frame(Kind.values()[random.nextInt(3)], random.nextInt(5), List.of(randomBytes()))
              .toBytes();
      case 2 -> Arrays.copyOf(whole, random.nextInt(whole.length));
      case 3 -> { // wrong object
        String method = METHODS.get(random.nextInt(METHODS.size())).substring(2);
        yield call(random.nextInt(OBJECTS + 1) + " " + method);
      }
      case 4 -> { // wrong arguments
        String method = METHODS.get(random.nextInt(METHODS.size())).split(" ", -1)[1];
        yield call("0 " + method, randomBytes(), randomBytes());
      }
      default -> { // one byte is wrong
        whole[random.nextInt(Math.min(whole.length, 60))] = (byte) random.nextInt();
        yield whole;
      }
    };
  }

  private byte[] randomBytes() {
    byte[] result = new byte[random.nextInt(100)];
    random.nextBytes(result);
    return result;
  }
}
