package labkit.processes;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One message between the test's process and a node. On the wire: the length of what follows (4
 * bytes), the kind (1 byte), the number (4 bytes), and each part after its length (4 bytes; -1 if
 * the part is null). Numbers are big-endian.
 *
 * @param number identifies a call and its answer; 0 for a call without an answer
 */
public record Frame(Kind kind, int number, List<byte @Nullable []> parts) {

  /** What the parts of a frame are. */
  public enum Kind {
    /** The number of an object, a method, and the arguments. */
    CALL,
    /** What the method has returned. */
    ANSWER,
    /** What it has thrown. */
    THREW
  }

  /** The longest frame, in bytes. */
  public static final int LONGEST = 16 << 20;

  private static final int HEAD = 5;
  private static final int BUFFER = 1 << 16;

  /**
   * The frame on the wire.
   *
   * @throws IllegalArgumentException if it is too long
   */
  public byte[] toBytes() {
    long length = HEAD;
    for (byte[] part : parts) {
      length += 4 + (part == null ? 0 : part.length);
    }
    if (length > LONGEST) {
      throw new IllegalArgumentException(
          "cannot send %,d bytes to another process; the limit is %,d".formatted(length, LONGEST));
    }
    ByteBuffer out = ByteBuffer.allocate(4 + (int) length);
    out.putInt((int) length).put((byte) kind.ordinal()).putInt(number);
    for (byte[] part : parts) {
      if (part == null) {
        out.putInt(-1);
      } else {
        out.putInt(part.length).put(part);
      }
    }
    return out.array();
  }

  /**
   * Reads frames until the stream ends. An incomplete frame, whose writer was killed, counts as not
   * sent. Only one frame is in memory at a time, and only the part of it that has arrived.
   *
   * @throws BadFrameException if the bytes are no frame
   */
  public static void readAll(InputStream stream, Consumer<Frame> receiver) throws IOException {
    DataInputStream in = new DataInputStream(new BufferedInputStream(stream, BUFFER));
    try {
      while (true) {
        int length = in.readInt();
        if (length < HEAD || length > LONGEST) {
          throw new BadFrameException("a frame with the invalid length " + length);
        }
        byte[] rest = in.readNBytes(length);
        if (rest.length < length) {
          return;
        }
        receiver.accept(of(ByteBuffer.wrap(rest)));
      }
    } catch (EOFException _) {
      // The other side has ended.
    }
  }

  private static Frame of(ByteBuffer in) {
    int kind = in.get();
    if (kind < 0 || kind >= Kind.values().length) {
      throw new BadFrameException("a frame of an unknown kind: " + kind);
    }
    int number = in.getInt();
    List<byte @Nullable []> parts = new ArrayList<>();
    while (in.remaining() >= 4) {
      int length = in.getInt();
      if (length < -1 || length > in.remaining()) {
        throw new BadFrameException(
            "a frame part that declares %d bytes, but has %d".formatted(length, in.remaining()));
      }
      byte[] part = length < 0 ? null : new byte[length];
      if (part != null) {
        in.get(part);
      }
      parts.add(part);
    }
    if (in.hasRemaining()) {
      throw new BadFrameException("a frame with " + in.remaining() + " extra bytes");
    }
    return new Frame(Kind.values()[kind], number, parts);
  }
}
