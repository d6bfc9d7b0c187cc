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
 * Random output of a node: mostly calls that a node may make; some with wrong objects, methods or
 * arguments, and some bytes that are cut, or no frames at all.
 */
final class Babbler {

  private static final int MOST_FRAMES = 60;
  private static final int SENSIBLE_OF_TEN = 9;
  private static final int ONE_IS_HUGE = 500;
  private static final int HUGE = Frame.LONGEST - 1_000;

  /** The objects that the test exports: its reports, a disk, and the service of a Raft. */
  private static final int OBJECTS = 3;

  private static final List<String> METHODS =
      List.of(
          "0 ready()V",
          "0 logged(Ljava/lang/String;Ljava/lang/String;)V topic text",
          "0 annotated(Ljava/lang/String;)V text",
          "0 applied(ILjava/lang/String;)V 1234 command",
          "0 snapshotApplied(I)V 1234",
          "0 startsProcess()Z",
          "1 saved([B)V state",
          "1 saved([B[B)V state snapshot",
          "1 appended([B)V more",
          "2 take(Lraft/ApplyMsg;)V {\"Command\":{\"command\":\"text\",\"index\":7}}",
          "2 take(Lraft/ApplyMsg;)V {\"Snapshot\":{\"snapshot\":\"AQ==\",\"term\":1,\"index\":7}}");

  private final Random random;
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private int frames;

  Babbler(Random random) {
    this.random = random;
    for (int left = random.nextInt(1, MOST_FRAMES); left > 0; left--) {
      bytes.writeBytes(random.nextInt(10) < SENSIBLE_OF_TEN ? sensible() : nonsense());
      frames++;
    }
  }

  ByteArrayInputStream output() {
    return new ByteArrayInputStream(bytes.toByteArray());
  }

  /** How many frames there are. */
  int frames() {
    return frames;
  }

  private byte[] sensible() {
    if (random.nextInt(ONE_IS_HUGE) == 0) {
      return call("1 appended([B)V", new byte[random.nextInt(HUGE)]);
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

  private byte[] nonsense() {
    byte[] whole = sensible();
    return switch (random.nextInt(6)) {
      case 0 -> some(); // no frame
      case 1 ->
          new Frame(Kind.values()[random.nextInt(3)], random.nextInt(5), List.of(some())).toBytes();
      case 2 -> Arrays.copyOf(whole, random.nextInt(whole.length));
      case 3 -> { // another object
        String method = METHODS.get(random.nextInt(METHODS.size())).substring(2);
        yield call(random.nextInt(OBJECTS + 1) + " " + method);
      }
      case 4 -> { // wrong arguments
        String method = METHODS.get(random.nextInt(METHODS.size())).split(" ", -1)[1];
        yield call("0 " + method, some(), some());
      }
      default -> { // one byte is wrong
        whole[random.nextInt(Math.min(whole.length, 60))] = (byte) random.nextInt();
        yield whole;
      }
    };
  }

  private byte[] some() {
    byte[] some = new byte[random.nextInt(100)];
    random.nextBytes(some);
    return some;
  }
}
